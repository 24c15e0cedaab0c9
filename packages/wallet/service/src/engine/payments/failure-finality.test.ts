import { AccountKey } from "@mobilecoin-ts/account";
import { memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { TxStatus } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { expect, onTestFinished, test, vi } from "vitest";
import { createMark } from "../../backup/restore-mark.ts";
import { Mobilecoind } from "../../mobilecoind/mobilecoind.ts";
import { eventually } from "../../testing/eventually.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";

const owner = AccountKey.random();
const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];

async function openRestored(transactionLifetime: bigint) {
  const [network, store] = [ledgerOfStrangers(), memoryStore()];
  network.fund(owner.defaultSubaddress, [5n * MOB]);
  await (await testEngine({ network, store })).close();
  const { name, bytes } = createMark({ transactionLifetime });
  await store.update(name, () => bytes);
  const engine = await testEngine({ network, store });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount({ viewAccountKey: owner.viewAccountKey() });
  const advance = (blocks: number) => {
    for (let i = 0; i < blocks; i++) network.append([]);
    return synced(engine, network);
  };
  await advance(0);
  return { network, engine, account, advance };
}

test("a view-only account finds the lost retry of a failed payment without key images", async () => {
  const { network, engine, account, advance } = await openRestored(3n);
  const { log } = await account.build({
    payees,
    idempotencyKey: "a",
    tombstoneBlock: account.nextBlockIndex + 1n,
  });
  await advance(1);
  await using lost = await openWallet({ network, account: owner });
  await lost.pay(payees, { idempotencyKey: "a" });
  await advance(3);
  expect((await engine.reads.findPaymentLog(log.accountId, "a"))?.status).toBe("succeeded");
});

test("an unlogged receipt fails only after the horizon, and only if no output has its key", async () => {
  const { engine, advance } = await openRestored(2n);
  const { client } = new Mobilecoind({ engine, chainId: "local" });
  const readStatus = async (data: Uint8Array) => {
    const receipt = { txPublicKey: { data }, txOutHash: new Uint8Array(32), tombstone: 1n };
    return (await client.getTxStatusAsReceiver({ receipt })).status;
  };
  const absent = owner.defaultSubaddress.viewPublicKey;
  expect(await readStatus(absent)).toBe(TxStatus.Unknown);
  await advance(2);
  expect(await readStatus(absent)).toBe(TxStatus.TombstoneBlockExceeded);
  const { outputs } = await engine.ledger.blockOutputs(1n);
  expect(await readStatus(outputs[0]!.publicKey)).toBe(TxStatus.Unknown);
});

test("old blocks that a lagging node delivers late do not shorten the wait", async () => {
  const { engine, advance } = await openRestored(3n);
  const block = await engine.ledger.blockOutputs(1n);
  const old = vi.spyOn(engine.ledger, "blockOutputs").mockResolvedValue({ ...block, signedAt: 1n });
  await advance(5);
  await eventually(() => expect(engine.syncStatus.restoreBlocksRemaining).toBe(3n));
  old.mockRestore();
  await advance(3);
  expect(engine.syncStatus.restoreBlocksRemaining).toBeUndefined();
});
