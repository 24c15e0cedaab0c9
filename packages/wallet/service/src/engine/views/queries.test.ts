import { AccountKey } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test, vi } from "vitest";
import type { LogFilter, WalletEngine } from "../../model/engine.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { AccountWallet } from "../wallet/account-wallet.ts";

const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];

/** Checks the idempotency keys of a list, and of each of its pages of two. */
async function expectListed({ reads }: WalletEngine, filter: LogFilter, keys: string) {
  const list = async (page = {}) =>
    (await Array.fromAsync(reads.transactionLogs({ ...filter, ...page }), (log) => log.idempotencyKey)).join(
      "",
    );
  expect(await list()).toBe(keys);
  for (let offset = 0; offset <= keys.length; offset++)
    expect(await list({ offset, limit: 2 })).toBe(keys.slice(offset, offset + 2));
}

test("a failed log that is shown as pending is listed and paged as pending", async () => {
  const [network, database, accountKey] = [ledgerOfStrangers(120), memoryDatabase(), AccountKey.random()];
  network.fund(accountKey.defaultSubaddress, Array<bigint>(6).fill(5n * MOB));
  const engine = await testEngine({ network, database });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount({ accountKey });
  await synced(engine, network);
  network.fate = "forgotten";
  const pay = (idempotencyKey: string, blocks: bigint) =>
    account.pay({ payees, idempotencyKey, tombstoneBlock: account.nextBlockIndex + blocks });
  const { outputs } = await pay("a", 2n);
  for (const key of "bcdef") await pay(key, "be".includes(key) ? 20n : 2n);
  for (let i = 0; i < 3; i++) network.append([]);
  await vi.waitFor(() => expectListed(engine, { status: "failed" }, "fdca"), { timeout: 60_000 });
  {
    using _byKey = engine.holdPayment({ idempotencyKey: "d" });
    using _byOutput = engine.holdPayment({ publicKeys: outputs.map(({ publicKey }) => publicKey) });
    await expectListed(engine, { status: "pending" }, "edba");
    await expectListed(engine, { status: "failed", accountId: account.id }, "fc");
  }
  await expectListed(engine, { status: "pending" }, "eb");

  // No failure is confirmed before the account's first sync.
  await engine.close();
  const sync = vi.spyOn(AccountWallet.prototype, "sync").mockRejectedValue(new Error("offline"));
  onTestFinished(() => sync.mockRestore());
  const reopened = await testEngine({ network, database });
  onTestFinished(() => reopened.close());
  await expectListed(reopened, { status: "pending" }, "fedcba");
  await expectListed(reopened, { status: "failed" }, "");
});
