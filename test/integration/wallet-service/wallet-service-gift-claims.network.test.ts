import { AccountKey, encodePrintable, mnemonicFromEntropy } from "@mobilecoin-ts/account";
import { describe, expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { claimGift } from "../../../packages/wallet/service/src/api/json-rpc/v1/claim-gift.ts";
import { keyOfClaim } from "../../../packages/wallet/service/src/engine/indexing/payment-ids.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { copyDatabase, memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";
import { FEE, MOB, synced } from "../../../packages/wallet/service/src/testing/test-engine.ts";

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
    // A spy would lose its calls, because Vitest clears all mocks whenever a concurrent test starts.
    const proposed = async (count = 1) => {
      await vi.waitUntil(() => network.proposed.length >= count, 240_000);
    };

    async function openService(database = memoryDatabase()) {
      const shutdown = new AbortController();
      const engine = await openEngineOn(database, {
        shutdown: shutdown.signal,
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
      return { engine, account, claim, shutdown, [Symbol.asyncDispose]: () => engine.close() };
    }
    return { network, code, proposed, openService };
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
    const database = memoryDatabase();
    network.fate = "forgotten";
    {
      await using service = await openService(database);
      await expect(service.claim(0)).rejects.toMatchObject({ retryable: true, data: { outcome: "unknown" } });
    }
    network.minimumFees = new Map([[0n, 2n * FEE]]);
    network.fate = "appended";
    await using service = await openService(database);
    const txoId = await service.claim();
    await synced(service.engine, network);
    expect(await service.engine.reads.deposits()).toMatchObject([
      { txoId, amount: { value: MOB - 2n * FEE } },
    ]);
    expect(service.account.nextSubaddressIndex).toBe(3n);
  });

  test("has an unknown outcome at shutdown, and a restored log describes the replacement", async () => {
    const { network, code, proposed, openService } = await fundGift();
    const database = memoryDatabase();
    network.fate = "forgotten";
    {
      await using service = await openService(database);
      const claiming = service.claim();
      await proposed();
      service.shutdown.abort();
      await expect(claiming).rejects.toMatchObject({ retryable: true, data: { outcome: "unknown" } });
    }
    const backup = await copyDatabase(database);
    network.minimumFees = new Map([[0n, 2n * FEE]]);
    network.fate = "appended";
    await using original = await openService(database);
    const txoId = await original.claim();
    await using restored = await openService(backup);
    await expect(restored.claim()).rejects.toMatchObject({ data: { outcome: "paid", txoId } });
    expect(await restored.engine.reads.findPaymentLog(restored.account.id, keyOfClaim(code))).toMatchObject({
      status: "succeeded",
      fee: { value: 2n * FEE },
      outputs: [{ amount: { value: MOB - 2n * FEE } }],
    });
  });

  test("regains its address after a restore, and a payment from it regains its fee", async () => {
    const { openService } = await fundGift();
    const database = memoryDatabase();
    await (await openService(database)).engine.close();
    const backup = await copyDatabase(database);
    await using original = await openService(database);
    await original.account.assignAddress("customer");
    const txoId = await original.claim();
    const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: FEE, tokenId: 0n } }];
    const order = { payees, idempotencyKey: "withdrawal" };
    await original.account.pay(order);

    await using restored = await openService(backup);
    const { account, engine } = restored;
    await expect(restored.claim()).rejects.toMatchObject({ data: { outcome: "paid", txoId } });
    await expect(account.assignAddress("newcomer")).rejects.toThrow("set_next_subaddress_index");
    await account.assignAddress("customer", 2n);
    await account.setNextSubaddressIndex(4n);
    await expect(restored.claim()).rejects.toMatchObject({ data: { outcome: "paid", txoId } });
    expect(await engine.reads.address(account.id, 3n)).toMatchObject({ comment: '{"gift_code_memo":""}' });
    expect(account.nextSubaddressIndex).toBe(4n);
    await account.pay(order);
    expect(await engine.reads.findPaymentLog(account.id, order.idempotencyKey)).toMatchObject({
      status: "succeeded",
      fee: { value: FEE },
    });
  });

  test.each(["its own", "an external"])("to %s address fails if a competing claim wins", async (kind) => {
    const { network, code, proposed, openService } = await fundGift();
    await using loser = await openService();
    await using winner = await openService();
    const address = kind === "its own" ? undefined : AccountKey.random().defaultSubaddress;
    network.fate = "forgotten";
    const winning = claimGift(winner.engine, winner.account, code, address, NO_DEADLINE);
    await proposed();
    const tx = network.proposed[0]!;
    const before = network.proposed.length;
    const losing = claimGift(loser.engine, loser.account, code, address, NO_DEADLINE).catch(
      (error: unknown) => error,
    );
    await proposed(before + 1);
    network.fate = "appended";
    await network.propose(tx);
    expect(await winning).toMatch(/^[0-9a-f]{64}$/);
    expect(await losing).toHaveProperty("data", { state: "claimed" });
  });
});
