import {
  AccountError,
  AccountKey,
  encodePrintable,
  generateMnemonic,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { mainnet } from "../network/mainnet.ts";
import { parseViewKeys } from "../signing/view-keys.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { openWallet as openLocally } from "../wallet/open-wallet.ts";
import { openWallet } from "./open-wallet.ts";
import type { PageWallet, PageWalletOptions } from "./page-wallet.ts";
import { serveWallets } from "./serve-wallets.ts";

const MOB = 10n ** 12n;
const mnemonic = generateMnemonic();
const alice = AccountKey.fromMnemonic(mnemonic);
const bob = AccountKey.random();
const invoice = { to: bob.defaultSubaddress, amount: MOB };
const quickly = { pollInterval: 1 };

let ledger: MemoryLedger;
/** The two ends of a channel between a page and its worker. */
let channel: MessageChannel;

beforeEach(() => {
  ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(60).fill(1n));
  ledger.fund(alice.defaultSubaddress, [3n * MOB, 3n * MOB]);
  channel = new MessageChannel();
  serveWallets({ network: ledger, store: memoryStore() }, channel.port2);
  channel.port2.start();
});

afterEach(() => channel.port1.close());

const open = (options: Partial<PageWalletOptions> = {}): Promise<PageWallet> =>
  openWallet({ account: mnemonic, network: mainnet, worker: channel.port1, ...options });

test("a paged worker wallet lists only its unspent outputs", async () => {
  await using wallet = await open({ history: "paged" });
  const snapshot = await wallet.sync();
  const amount = { value: 3n * MOB, tokenId: 0n };
  expect((await snapshot.unspent).map((output) => output.amount)).toEqual([amount, amount]);
  await expect(snapshot.outputs).rejects.toMatchObject({ code: "HistoryPaged" });
});

test("a page uses a worker wallet like a local one", async () => {
  await using wallet = await open();
  expect([wallet.snapshot.blockCount, wallet.rebuilt]).toEqual([0n, []]);
  expect(wallet.address).toEqual(alice.defaultSubaddress);
  expect(await wallet.encodePrintable({ kind: "publicAddress", address: wallet.address })).toBe(
    encodePrintable({ kind: "publicAddress", address: alice.defaultSubaddress }),
  );
  expect(await wallet.readCode((await wallet.paymentRequest({ amount: 5n })).uri)).toMatchObject({
    kind: "paymentRequest",
    request: { address: wallet.address, value: 5n },
    addressHash: shortAddressHash(alice.defaultSubaddress),
  });
  const before = await wallet.sync();
  expect(wallet.blockCount).toBe(2n);
  expect(before.balance()).toEqual({ total: 6n * MOB, spendable: 6n * MOB, unverified: 0n });

  const prepared = await wallet.prepare(invoice, { idempotencyKey: "order-42" });
  expect(wallet.openPayments.map(({ id }) => id)).toEqual(["order-42"]);
  await expect(wallet.submit(prepared, { attempt: "00" })).rejects.toMatchObject({ code: "InvalidPayment" });
  const payment = await wallet.submit(prepared);
  expect(await payment.confirmed(quickly)).toBe(2n);
  expect((await wallet.payment("order-42"))?.status).toEqual({ state: "paid", blockIndex: 2n });
  const found = await wallet.findPayment({ tx: ledger.proposed[0]! });
  expect([found?.payment.id, found?.attempt?.state]).toEqual(["order-42", "paid"]);

  const { snapshot } = wallet;
  expect([snapshot.blockCount, snapshot.balance().total]).toEqual([3n, 5n * MOB - (payment.fee ?? 0n)]);
  expect((await snapshot.at(2n)).balance().total).toBe(6n * MOB);
  const contacts = new Map([["Bob", bob.defaultSubaddress]]);
  expect((await wallet.history({ contacts })).entries[0]).toMatchObject({
    kind: "sent",
    amount: { value: MOB },
    counterparties: [{ contact: "Bob" }],
  });
  expect((await wallet.history({ contacts, limit: 1 })).entries).toMatchObject([
    { paymentId: "order-42", counterparties: [{ contact: "Bob" }] },
  ]);
  expect((await snapshot.outputs)[0]?.amount).toEqual({ value: 3n * MOB, tokenId: 0n });
});

test("addresses convert to base58 in the page, and remain plain data", async () => {
  await using wallet = await open();
  const b58 = (index: bigint) => encodePrintable({ kind: "publicAddress", address: alice.subaddress(index) });
  expect([String(wallet.address), String(await wallet.addressAt(7n))]).toEqual([b58(0n), b58(7n)]);
  await wallet.sync();
  expect(`${wallet.address}`).toBe(b58(0n));
  expect(structuredClone(wallet.address)).toStrictEqual({ ...alice.defaultSubaddress });
});

test("a payment in the page serializes to JSON, and confirmed() updates it", async () => {
  await using wallet = await open();
  await wallet.sync();
  const states: string[] = [];
  const unsubscribe = await wallet.onPayment(({ status }) => void states.push(status.state));
  const payment = await wallet.pay(invoice);
  const json = (): unknown => JSON.parse(JSON.stringify(payment));
  expect(json()).toMatchObject({ amount: String(MOB), recipients: [String(invoice.to)] });

  const blockIndex = await payment.confirmed(quickly);
  expect(payment.status).toEqual({ state: "paid", blockIndex });
  expect(json()).toMatchObject({ status: { state: "paid", blockIndex: String(blockIndex) } });
  await unsubscribe();
  expect(states.at(-1)).toBe("paid");
  expect(JSON.stringify((await wallet.payments()).payments)).toBe(JSON.stringify([payment]));
});

test("a page can create gifts, merge and swap", async () => {
  await using wallet = await open();
  const gift = await wallet.gifts.create(MOB, quickly);
  expect(await wallet.gifts.inspect(gift.code)).toMatchObject({ state: "claimable", value: MOB });
  await (await wallet.gifts.cancel(gift)).confirmed(quickly);
  for await (const step of wallet.merge({ amount: 5n * MOB, outputs: 1 }, quickly)) await step.approve();
  await wallet.swaps.offer({ value: 5n * MOB, tokenId: 0n }, { value: 1n, tokenId: 1n });
  expect(await wallet.swaps.list()).toHaveLength(1);
  expect(wallet.snapshot.balance().spendable).toBeLessThan(MOB);
  const { id } = await wallet.paymentRequest({ amount: MOB });
  expect((await wallet.snapshot.paidRequests()).get(id)).toBeUndefined();
});

test("a worker that manages accounts opens the one that the page requests", async () => {
  const { port1, port2 } = new MessageChannel();
  const resolveAccount = async ({ account }: PageWalletOptions) => {
    if (account !== "savings") throw new SdkError("StoreUnavailable", "there is no such account");
    return { network: ledger, account: { rootEntropy: new Uint8Array(32).fill(7) } };
  };
  serveWallets(resolveAccount, port2);
  port2.start();
  await using wallet = await open({ account: "savings", worker: port1 });
  expect(wallet.address).toEqual(AccountKey.fromRootEntropy(new Uint8Array(32).fill(7)).defaultSubaddress);
  await expect(open({ account: "spendings", worker: port1 })).rejects.toMatchObject({
    code: "StoreUnavailable",
  });
  port1.close();
});

test("a page signs for a view-only wallet of the same account", async () => {
  await using wallet = await open();
  const watching = await openLocally({
    account: parseViewKeys(await wallet.viewKeysFile()),
    network: ledger,
  });
  const keyImageRequest = await watching.keyImageRequest();
  await watching.acceptKeyImages(await wallet.fulfillSignerRequest(keyImageRequest!));
  const payment = await watching.prepareUnsigned(invoice);
  const request = await payment.signingRequest();
  expect(await wallet.readSignerRequest(request)).toMatchObject({ kind: "payment" });
  const signed = await watching.acceptSigned(await wallet.fulfillSignerRequest(request));
  expect(signed.status.state).toBe("prepared");
  await watching.close();
});

test("acceptKeyImages returns a snapshot whose balance is available synchronously", async () => {
  const { port1, port2 } = new MessageChannel();
  await using signing = await open();
  serveWallets({ network: ledger, account: parseViewKeys(await signing.viewKeysFile()) }, port2);
  port2.start();
  await using watching = await open({ worker: port1 });
  const response = await signing.fulfillSignerRequest((await watching.keyImageRequest())!);
  expect((await watching.acceptKeyImages(response)).balance().total).toBe(6n * MOB);
  port1.close();
});

test("the addresses of a stored payment convert to printable codes", async () => {
  {
    await using wallet = await open();
    await (await wallet.pay(invoice, { idempotencyKey: "order" })).confirmed(quickly);
  }
  await using reopened = await open();
  await reopened.sync();
  const payment = await reopened.payment("order");
  const addresses = [
    payment?.recipients[0],
    payment?.transactionOutputs.find(({ role }) => role === "payee")?.recipient,
    (await payment?.receipts())?.[0]?.recipient,
    (await reopened.history()).entries[0]?.counterparties[0]?.address,
  ];
  expect(addresses.map(String)).toEqual(addresses.map(() => String(invoice.to)));
});

test("errors retain their code and data, and an abort rejects with the page's own reason", async () => {
  await using wallet = await open();
  const rejected = wallet.pay({ ...invoice, amount: 7n * MOB });
  await expect(rejected).rejects.toBeInstanceOf(SdkError);
  await expect(rejected).rejects.toMatchObject({ code: "InsufficientFunds", retryable: false });
  await expect(open({ account: "no phrase" })).rejects.toMatchObject({ code: "InvalidMnemonic" });
  await expect(wallet.pay({ to: "ann", amount: "1 MOB" })).rejects.toBeInstanceOf(AccountError);

  ledger.fate = "neverHeard";
  const stop = new AbortController();
  const reason = new Error("the user went away");
  const lost = wallet.pay(invoice, { signal: stop.signal, onRetry: () => stop.abort(reason) });
  await expect(lost).rejects.toBe(reason);
});

test("the page receives events until it stops listening or the wallet is closed", async () => {
  const wallet = await open();
  for await (const event of wallet.events(quickly)) {
    if (event.type !== "snapshot") continue;
    expect(event.snapshot.balance().total).toBe(6n * MOB);
    break;
  }
  const reported: string[] = [];
  void wallet.pay(invoice);
  for await (const event of wallet.events(quickly)) {
    reported.push(event.type === "payment" ? event.payment.status.state : event.type);
    if (reported.at(-1) === "paid") await wallet.close();
  }
  expect(reported).toContain("underWay");
  await expect(wallet.sync()).rejects.toMatchObject({ code: "WorkerUnavailable" });
});

test("closing the wallet during a proposal reports that the outcome is unknown", async () => {
  const wallet = await open();
  const response = Promise.withResolvers<never>();
  const propose = vi.spyOn(ledger, "propose").mockReturnValueOnce(response.promise);
  const paying = expect(wallet.pay(invoice)).rejects.toMatchObject({ code: "OutcomeUnknown" });
  await vi.waitFor(() => expect(propose).toHaveBeenCalled(), 10_000);
  await wallet.close();
  response.reject(new Error("the connection was closed"));
  await paying;
});

test("a page approves a sweep", async () => {
  await using wallet = await open();
  const decline = () => Promise.reject(new Error("declined"));
  await expect(wallet.sweep(invoice.to, { approve: decline })).rejects.toThrow("declined");
  const approve = vi.fn();
  const { amount } = await wallet.sweep(invoice.to, { reserve: MOB, approve });
  expect(approve.mock.calls).toMatchObject([[{ amount, total: 5n * MOB }]]);
});

test("an error keeps the worker's stack, and so does its cause", async () => {
  await expect(open({ account: "no phrase" })).rejects.toMatchObject({
    stack: expect.stringContaining("at readPhrase"),
  });
  await using wallet = await open();
  const error: unknown = await wallet.quote({ ...invoice, amount: "1,5 MOB" }).catch((thrown) => thrown);
  expect(error).toMatchObject({ cause: { stack: expect.stringContaining("at parseTokenAmount") } });
  expect(JSON.stringify(error)).not.toContain("stack");
});
