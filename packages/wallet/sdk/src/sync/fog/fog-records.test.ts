import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { SEARCH_CODES, viewAnswerCodec } from "@mobilecoin-ts/fog";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import { receiptCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { openStatement } from "../../history/statement.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const bob = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4));

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    network.reports.fogAt("insecure-fog://localhost"),
  );
  network.fund(bob.defaultSubaddress, Array<bigint>(25).fill(MOB));
});

const open = (store = memoryStore()) =>
  openWallet({ account, network: network.fog, store, verifyBlocks: false });

/** Pays the account, and returns a receipt with the given tombstone block. */
async function receive(amount: bigint, tombstoneBlock: bigint): Promise<Uint8Array> {
  await using payer = await walletOf(bob, network);
  const payment = await payer.pay({ to: account.defaultSubaddress, amount }, QUICKLY);
  const receipt = receiptCodec.decode((await payment.receipts())[0]!.bytes, { form: "wire" });
  return receiptCodec.encode({ ...receipt, tombstoneBlock }, "wire");
}

test("a restored wallet finds gifts and redirected change, and Android does not receive them", async () => {
  network.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await open();
  const payee = { to: bob.defaultSubaddress, amount: 1n };
  await wallet.gifts.create(MOB);
  await wallet.pay(payee, { ...QUICKLY, changeTo: 7n });
  await wallet.pay(payee, { ...QUICKLY, from: 7n, changeTo: 7n, idempotencyKey: "order-1" });
  const services = { queryView: network.view.query, fogLedger: network.ledgerService.client };
  expect(await new StrictPhone(account, "android").sync(services)).toMatchObject({
    blockCount: 5n,
    balance: 0n,
  });
  await using restored = await open();
  await using full = await walletOf(account, network);
  expect((await restored.sync()).balance()).toEqual((await full.sync()).balance());
});

test.each([
  ["withheld", { code: SEARCH_CODES.notFound }],
  ["corrupt", { payloadLength: 100 }],
])("a %s record causes no block request, and is reported until a scan covers it", async (_, damage) => {
  const receipt = await receive(1n, 2n);
  network.fund(account.defaultSubaddress, [2n]);
  const { query } = network.view;
  const damaging = vi.spyOn(network.view, "query").mockImplementation(async (request) => {
    const response = viewAnswerCodec.decode(await query(request));
    const results = response.results.map((one, i) => (i === 0 ? { ...one, ...damage } : one));
    return viewAnswerCodec.encode({ ...response, results });
  });
  const blocks = vi.spyOn(network.ledgerService.client, "blocks");
  const store = memoryStore();
  const first = await open(store);
  expect((await first.sync()).balance().total).toBe(2n);
  await first.close();
  damaging.mockRestore();

  await using wallet = await open(store);
  expect(wallet.snapshot.coverage).toEqual({ kind: "fogOnly", hasMissingRecords: true });
  await expect(openStatement(wallet, { network, readComments: async () => [] })).rejects.toThrow(
    "Fog is missing",
  );
  expect(await wallet.verifyReceipt(receipt)).toEqual({ state: "pending" });
  expect(blocks).not.toHaveBeenCalled();
  expect((await wallet.recover({ firstBlock: 2n })).coverage.hasMissingRecords).toBe(true);
  const recovered = await wallet.recover({ firstBlock: 0n });
  expect(recovered.coverage).toEqual({ kind: "recovered", firstBlock: 0n, blockCount: 3n });
  expect(recovered.balance().total).toBe(3n);
});

test("verifying a receipt queries the node equally often before and after the payment arrives", async () => {
  network.isHeldBack = true;
  const receipt = await receive(1n, 1_000_000n);
  await using wallet = await open();
  const queries = vi.spyOn(network.fog, "networkState");
  expect((await wallet.verifyReceipt(receipt)).state).toBe("invalid");
  expect(queries).toHaveBeenCalledTimes(1);
  network.feed("view");
  network.feed("ledger");
  expect((await wallet.verifyReceipt(receipt)).state).toBe("received");
  expect(queries).toHaveBeenCalledTimes(2);
});

test("Fog delivers payments to the account's own change address and non-Fog addresses", async () => {
  network.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await open();
  const payees = [account.subaddress(CHANGE_SUBADDRESS), account.viewAccountKey().subaddress(7n)];
  await wallet.pay(
    payees.map((to) => ({ to, amount: MOB })),
    { ...QUICKLY, fee: MOB },
  );
  const services = { queryView: network.view.query, fogLedger: network.ledgerService.client };
  const phone = await new StrictPhone(account, "android").sync(services);
  await using restored = await open();
  expect([phone.balance, (await restored.sync()).balance().total]).toEqual([3n * MOB, 4n * MOB]);
});
