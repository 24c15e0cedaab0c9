import { setImmediate } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { expect, onTestFinished, test, vi } from "vitest";
import { AccountWallet } from "../../engine/wallet/account-wallet.ts";
import { ApiClient } from "../../testing/api-client.ts";
import { keyImagesFor } from "../../testing/bare-signer.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { openV1Wallet } from "../../testing/v1-wallet.ts";

test.each([
  { step: "sync", next: "0", unspent: undefined },
  { step: "save", next: "1", unspent: `${3n * MOB}` },
] as const)(
  "status methods show progress while a rescan waits for its $step",
  async ({ step, next, unspent }) => {
    await using wallet = await openV1Wallet();
    const { account_id, address } = await wallet.account([3n * MOB]);
    const v1 = wallet.client;
    const v2 = new ApiClient(wallet.engine);
    await expect.poll(() => wallet.engine.syncStatus.isSynced).toBe(true);
    const reached = Promise.withResolvers<void>();
    const released = Promise.withResolvers<void>();
    const held = vi.spyOn(AccountWallet.prototype, step).mockImplementation(() => {
      reached.resolve();
      return released.promise.then(() => Promise.reject(new Error("the step is repeated")));
    });
    onTestFinished(() => held.mockRestore());
    await v2.call("resync_account", { account_id });
    await reached.promise;

    try {
      for (const method of ["get_account_status", "get_balance"]) {
        const status = await v2.call(method, { account_id });
        expect(status).toMatchObject({ account: { next_block_index: next }, local_block_height: "2" });
        expect(status.balance_per_token[0]?.unspent).toBe(unspent);
      }
      expect(await v2.call("get_address_status", { address })).toMatchObject({ account_block_height: next });
      expect((await v2.call("get_wallet_status")).wallet_status.is_synced_all).toBe(false);
      const balance = { account_block_height: next, is_synced: false, unspent_pmob: unspent ?? "0" };
      expect(await v1.call("get_account_status", { account_id })).toMatchObject({ balance });
      expect(await v1.call("get_balance_for_account", { account_id })).toMatchObject({ balance });
      expect(await v1.call("get_balance_for_address", { address })).toMatchObject({ balance });

      const payment = {
        account_id,
        recipient_public_address: address,
        amount: { value: "1", token_id: "0" },
      };
      for (const [method, params] of [
        ["get_txos", { account_id }],
        ["build_and_submit_transaction", payment],
      ] as const)
        expect((await v2.refusal(method, params)).data).toMatchObject({ code: "Resyncing", retryable: true });
    } finally {
      held.mockRestore();
      released.resolve();
    }

    expect(await wallet.unspent({ account_id })).toBe(3n * MOB);
    expect((await v2.call("get_txos", { account_id })).txo_ids).toHaveLength(1);
  },
);

test("a restarted rescan reports no status until the ledger's height is known", async () => {
  const options = { network: ledgerOfStrangers(1), database: memoryDatabase() };
  vi.spyOn(options.network, "networkState").mockRejectedValue(new Error("the node is down"));
  const first = await testEngine(options);
  const account = await first.importAccount({ accountKey: AccountKey.random() });
  const params = { account_id: account.id };
  expect((await new ApiClient(first).call("get_account_status", params)).network_block_height).toBe("0");
  await account.resync();
  await first.close();

  await using restarted = await testEngine(options);
  const client = new ApiClient(restarted);
  const resyncing = { data: { code: "Resyncing", retryable: true } };
  expect(await client.refusal("get_account_status", params)).toMatchObject(resyncing);
  vi.spyOn(restarted, "heights", "get").mockReturnValue({ local: 0n, network: 5n });
  expect(await client.refusal("get_account_status", params)).toMatchObject(resyncing);
});

test("key images for outputs that a rescan has yet to find can be supplied again", async () => {
  const network = ledgerOfStrangers(1);
  const key = AccountKey.random();
  network.fund(key.defaultSubaddress, [MOB]);
  await using engine = await testEngine({ network });
  const account = await engine.importAccount({ viewAccountKey: key.viewAccountKey() });
  await synced(engine, network);
  const txos = account.unsyncedTxos();
  const synced_txos = keyImagesFor(key, txos).map((keyImage, i) => ({
    tx_out_public_key: bytesToHex(txos[i]!.txOutPublicKey),
    key_image: bytesToHex(keyImage),
  }));
  const params = { account_id: account.id, synced_txos };
  const client = new ApiClient(engine);

  const sync = vi
    .spyOn(AccountWallet.prototype, "sync")
    .mockRejectedValue(new Error("the rescan is stalled"));
  onTestFinished(() => sync.mockRestore());
  await account.resync();
  const { data } = await client.refusal("sync_view_only_account", params);
  expect(data).toMatchObject({ code: "Resyncing", retryable: true });
  sync.mockRestore();
  await synced(engine, network);
  await client.call("sync_view_only_account", params);
  expect(account.balances().get(0n)?.unspent).toBe(MOB);
});

test("a rescan that starts while the previous one is being saved does not count as finished", async () => {
  await using wallet = await openV1Wallet();
  const { account_id } = await wallet.account([MOB]);
  const account = wallet.engine.account(account_id);
  await expect.poll(() => wallet.engine.syncStatus.isSynced).toBe(true);
  const restarted = Promise.withResolvers<void>();
  const sync = vi.spyOn(AccountWallet.prototype, "sync");
  const save = vi.spyOn(AccountWallet.prototype, "save").mockImplementationOnce(async () => {
    sync.mockRejectedValue(new Error("the second rescan makes no progress"));
    await account.resync();
    restarted.resolve();
  });
  onTestFinished(() => {
    for (const spy of [sync, save]) spy.mockRestore();
  });
  await account.resync();
  await restarted.promise;
  await setImmediate();
  expect(account.isResyncing).toBe(true);
});
