import { AccountKey, encodePrintable, mnemonicFromEntropy } from "@mobilecoin-ts/account";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { openEngine } from "@mobilecoin-ts/wallet-service";
import { describe, expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { claimGift } from "../packages/wallet/service/src/json-rpc/v1/claim-gift.ts";
import { FEE, MOB, synced } from "../packages/wallet/service/src/testing/test-engine.ts";

const NO_DEADLINE = Number.POSITIVE_INFINITY;

// The tests run concurrently, because a claim is resubmitted only after several seconds.
describe.concurrent.each(["a ledger", "Fog"])("a gift claim over %s", (backEnd) => {
  async function fundGift() {
    const network = await MemoryFogNetwork.create();
    const entropy = { kind: "bip39Entropy", bytes: new Uint8Array(32).fill(7) } as const;
    network.fund(AccountKey.fromMnemonic(mnemonicFromEntropy(entropy.bytes)).defaultSubaddress, [MOB]);
    network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(30).fill(1n));
    const txOutPublicKey = (await network.provenTxOuts([0n]))[0]!.txOut.publicKey;
    const code = encodePrintable({ kind: "transferPayload", payload: { entropy, txOutPublicKey, memo: "" } });
    const propose = vi.spyOn(network, "propose");
    const proposed = async () => {
      await vi.waitUntil(() => propose.mock.settledResults[0]?.type === "fulfilled", 240_000);
    };

    async function openService(store = memoryStore()) {
      const engine = await openEngine({
        store,
        passphrase: "correct horse",
        scryptCostLog2: 4,
        pollInterval: 10,
        network: backEnd === "Fog" ? network.fog : network,
      });
      const fog = network.reports.fogAt("insecure-fog://localhost");
      const account =
        engine.accounts[0] ?? (await engine.importAccount({ accountKey: AccountKey.random(undefined, fog) }));
      await synced(engine, network);
      const claim = (waitMs = NO_DEADLINE) => claimGift(engine, account, code, undefined, waitMs);
      return { engine, account, claim, [Symbol.asyncDispose]: () => engine.close() };
    }
    return { network, code, propose, proposed, openService };
  }

  test("returns the output that was paid after a fee increase", async () => {
    const { network, proposed, openService } = await fundGift();
    await using service = await openService();
    network.fate = "forgotten";
    const claiming = service.claim();
    await proposed();
    network.minimumFees = new Map([[0n, 2n * FEE]]);
    network.fate = "appended";
    const id = await claiming;
    expect(await service.engine.reads.txo({ id })).toMatchObject({
      status: "unspent",
      amount: { value: MOB - 2n * FEE },
    });
    await expect(service.claim()).rejects.toMatchObject({ data: { outcome: "paid", txoId: id } });
  });

  test("has an unknown outcome until it is paid, across a restart and a fee increase", async () => {
    const { network, openService } = await fundGift();
    const store = memoryStore();
    network.fate = "forgotten";
    {
      await using service = await openService(store);
      await expect(service.claim(0)).rejects.toMatchObject({ retryable: true, data: { outcome: "unknown" } });
    }
    network.minimumFees = new Map([[0n, 2n * FEE]]);
    network.fate = "appended";
    await using service = await openService(store);
    const txoId = await service.claim();
    await synced(service.engine, network);
    expect(await service.engine.reads.deposits()).toMatchObject([
      { txoId, amount: { value: MOB - 2n * FEE } },
    ]);
    expect(service.account.nextSubaddressIndex).toBe(3n);
  });

  test.each(["its own", "an external"])("to %s address fails if a competing claim wins", async (kind) => {
    const { network, code, propose, proposed, openService } = await fundGift();
    await using loser = await openService();
    await using winner = await openService();
    const address = kind === "its own" ? undefined : AccountKey.random().defaultSubaddress;
    network.fate = "forgotten";
    const winning = claimGift(winner.engine, winner.account, code, address, NO_DEADLINE);
    await proposed();
    const [tx] = propose.mock.calls[0]!;
    propose.mockClear();
    const losing = claimGift(loser.engine, loser.account, code, address, NO_DEADLINE).catch(
      (error: unknown) => error,
    );
    await proposed();
    network.fate = "appended";
    await network.propose(tx);
    expect(await winning).toMatch(/^[0-9a-f]{64}$/);
    expect(await losing).toHaveProperty("data", { state: "claimed" });
  });
});
