import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { memoryStore, type Payee, SdkError } from "@mobilecoin-ts/sdk";
import { describeError, INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { createIdempotencyKey, mainnet, openWallet, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { useBalance, useHistory, usePayment, useWallet } from "./index.ts";
import { mount, removeWindow } from "./testing/mount.ts";
import { cancel, readView, retry, reviewAgain } from "./testing/views.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;
const mnemonic = generateMnemonic();
const alice = AccountKey.fromMnemonic(mnemonic).defaultSubaddress;
const invoice = { to: AccountKey.random().defaultSubaddress, amount: "1 MOB" };

let ledger: MemoryLedger;
let worker: MessagePort;
const open = vi.fn((account: string) => openWallet({ account, network: mainnet, worker }));
const poll = <T>(read: () => T) => expect.poll(read, { timeout: 600_000, interval: 5 });
const countPayments = async () => (await ledger.networkState()).blockCount - 2n;

beforeEach(() => {
  open.mockClear();
  ledger = new MemoryLedger();
  ledger.fund(invoice.to, Array<bigint>(40).fill(1n));
  ledger.fund(alice, Array<bigint>(5).fill(3n * MOB));
  switchDevice();
});

/** Makes later wallets use a new worker with an empty store, unless one is specified. */
function switchDevice(store = memoryStore()) {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ network: ledger, store }, port2);
  port2.start();
  worker = port1;
  onTestFinished(() => port1.close());
}

afterAll(removeWindow);

function useApp(account = mnemonic, id?: string) {
  const opened = useWallet(() => open(account), [account]);
  const { wallet } = opened;
  return {
    ...opened,
    funds: useBalance(wallet),
    history: useHistory(wallet, { pageSize: 2 }),
    payment: usePayment(wallet, id),
  };
}

async function mountApp(id?: string) {
  const app = mount(() => useApp(mnemonic, id));
  await poll(() => app.now.history.entries).toBeDefined();
  return app;
}

async function openSynced(account = mnemonic) {
  const wallet = await open(account);
  onTestFinished(() => wallet.close());
  await wallet.sync();
  return wallet;
}

async function mountView(wallet: PageWallet, id: string) {
  const view = mount(() => usePayment(wallet, id));
  await poll(() => view.now).toBeDefined();
  return view;
}

/** Reviews a payment, mounts its view, and confirms it without waiting for the result. */
async function send(wallet: PageWallet, payee: Payee = invoice, idempotencyKey?: string) {
  const review = await wallet.review(payee, idempotencyKey === undefined ? {} : { idempotencyKey });
  const view = await mountView(wallet, review.id);
  return { review, view, id: review.id, paying: review.confirm() };
}

function goOffline() {
  return vi.spyOn(ledger, "networkState").mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
}

test("server rendering opens no wallet", async () => {
  function Page() {
    const { status, funds, history, payment } = useApp(mnemonic, "order-1");
    return `${status} ${funds.balance} ${history.entries} ${payment}`;
  }
  expect(await renderToString(createElement(Page))).toBe("opening undefined undefined undefined");
  expect(open).not.toHaveBeenCalled();
});

test("StrictMode opens one wallet, and another account never shows its balance", async () => {
  let account = mnemonic;
  const app = mount(() => useApp(account, "order-1"));
  await poll(() => app.now.funds.balance?.total.value).toBe(15n * MOB);
  expect(open).toHaveBeenCalledTimes(1);
  const first = app.now.wallet!;
  account = "not a phrase";
  app.renders.length = 0;
  app.render();
  await poll(() => app.now.status).toBe("error");
  expect(app.renders.filter(({ wallet, funds, payment }) => wallet || funds.balance || payment)).toEqual([]);
  await expect(first.sync()).rejects.toThrow("closed");
  app.now.retry();
  await poll(() => open.mock.calls.length).toBe(3);
});

test("a wallet that opens after its component has unmounted is closed", async () => {
  const wallet = await open(mnemonic);
  const close = vi.spyOn(wallet, "close");
  const app = mount(() =>
    useWallet(async () => {
      app.unmount();
      return wallet;
    }, []),
  );
  await poll(() => close.mock.calls.length).toBe(1);
});

test("an unsynced wallet has no balance, and an empty one has a balance of 0", async () => {
  await using wallet = await open(generateMnemonic());
  const outage = vi.spyOn(ledger, "networkState").mockRejectedValue(new Error("offline"));
  const useFunds = () => ({ ...useBalance(wallet), entries: useHistory(wallet).entries });
  const offline = mount(useFunds);
  await poll(() => offline.now.error).toBeDefined();
  expect(offline.now).toMatchObject({ balance: undefined, entries: undefined });
  offline.unmount();
  outage.mockRestore();
  const online = mount(useFunds);
  await poll(() => online.now).toMatchObject({
    balance: { total: { value: 0n } },
    entries: [],
    error: undefined,
  });
});

test("a reopened wallet does not show its stored balance of 0 before it has synced", async () => {
  const account = generateMnemonic();
  {
    await using empty = await open(account);
    await empty.sync();
  }
  ledger.fund(AccountKey.fromMnemonic(account).defaultSubaddress, [MOB]);
  const outage = vi.spyOn(ledger, "networkState").mockRejectedValue(new Error("offline"));
  await using wallet = await open(account);
  expect(wallet.snapshot.blockCount).toBeGreaterThan(0n);
  const useFunds = () => ({ ...useBalance(wallet), entries: useHistory(wallet).entries });
  const offline = mount(useFunds);
  await poll(() => offline.now.error).toBeDefined();
  await wallet.history();
  offline.unmount();
  outage.mockRestore();
  const online = mount(useFunds);
  await poll(() => online.now).toMatchObject({ balance: { total: { value: MOB } }, entries: [{}] });
  const renders = [...offline.renders, ...online.renders];
  expect(
    renders.filter(({ balance, entries }) => balance?.total.value === 0n || entries?.length === 0),
  ).toEqual([]);
});

test("a reopened wallet shows its stored balance as lagging until it has synced", async () => {
  await (await openSynced()).close();
  const outage = goOffline();
  await using wallet = await open(mnemonic);
  const offline = mount(() => useBalance(wallet));
  await poll(() => offline.now.error).toBeDefined();
  expect(offline.now).toMatchObject({ balance: { total: { value: 15n * MOB } }, isLagging: true });
  offline.unmount();
  outage.mockRestore();
  const online = mount(() => useBalance(wallet));
  await poll(() => online.now).toMatchObject({ balance: { total: { value: 15n * MOB } }, isLagging: false });
});

test("a balance that is mounted after a payment does not wait for a sync to include it", async () => {
  const wallet = await openSynced();
  await (await wallet.review(invoice)).confirm();
  await wallet.sync();
  vi.spyOn(ledger, "networkState").mockReturnValue(new Promise(() => {}));
  const funds = mount(() => useBalance(wallet));
  await poll(() => funds.now.balance?.total.value).toBe(14n * MOB - FEE);
});

test("paging loses and repeats nothing while new entries arrive", async () => {
  const app = await mountApp();
  const listIds = () => app.now.history.entries?.map(({ id }) => id);
  ledger.fund(alice, [1n, 2n, 3n]);
  const synced = app.now.wallet!.sync();
  app.now.history.loadMore();
  app.now.history.loadMore();
  await synced;
  const all = (await app.now.wallet!.history()).entries.map(({ id }) => id);
  await poll(listIds).toEqual(all.slice(0, 7));
  app.now.history.loadMore();
  await poll(listIds).toEqual(all);
  expect(app.now.history.hasMore).toBe(false);
});

test("double clicks and a remounted form pay once, until the user allows a repeat", async () => {
  await using wallet = await open(mnemonic);
  await expect(wallet.review({ ...invoice, to: "ann" })).rejects.toThrow();
  const pay = vi.spyOn(wallet, "pay");
  const first = await send(wallet);
  void first.review.confirm();
  first.view.unmount();
  const form = await mountView(wallet, first.id);
  void first.review.confirm();
  await poll(() => readView(form)).toBe("paid");
  await first.review.confirm();
  expect(pay).toHaveBeenCalledTimes(1);
  const again = await send(wallet);
  await poll(() => again.view.now?.error).toBe(again.review.warning);
  expect([again.review.warning !== undefined, await countPayments()]).toEqual([true, 1n]);
  await again.review.confirm({ allowRepeat: true });
  expect(await countPayments()).toBe(2n);
});

test("a screen that confirms after another one has paid sends its own payment, and shows only that", async () => {
  const wallet = await openSynced();
  const first = await send(wallet);
  await poll(() => readView(first.view)).toBe("paid");
  first.view.unmount();
  const topUp = { to: AccountKey.random().defaultSubaddress, amount: "5 MOB" };
  const review = await wallet.review(topUp);
  let { id } = first;
  const screen = mount(() => usePayment(wallet, id));
  await poll(() => readView(screen)).toBe("paid");
  ({ id } = review);
  screen.renders.length = 0;
  screen.render();
  await poll(() => readView(screen)).toBe("absent");
  expect(screen.renders.filter((view) => view !== undefined && view.id !== id)).toEqual([]);
  await review.confirm();
  await poll(() => screen.now).toMatchObject({ status: "paid", recipients: [String(topUp.to)] });
  expect((await wallet.sync()).balance().total).toBe(9n * MOB - 2n * FEE);
});

test.each(["online", "offline", "offline without synced state"])(
  "a failed payment is listed after a reload that is %s, and can be sent from its row",
  async (condition) => {
    const store = memoryStore();
    switchDevice(store);
    const before = await openSynced();
    const review = await before.review(invoice);
    let outage = goOffline();
    await expect(review.confirm()).rejects.toMatchObject({ code: "NodeUnavailable" });
    outage.mockRestore();
    await before.close();

    switchDevice(store);
    if (condition !== "online") outage = goOffline();
    await using wallet = await open(mnemonic);
    if (condition === "offline without synced state")
      vi.spyOn(wallet.snapshot, "blockCount", "get").mockReturnValue(0n);
    const history = mount(() => useHistory(wallet));
    await poll(() => history.now.unfinished).toEqual([review.id]);
    const row = await mountView(wallet, review.id);
    expect([readView(row), row.now?.amount?.value]).toEqual(["unpaid review cancel", MOB]);
    vi.restoreAllMocks();
    await retry(row);
    await wallet.sync();
    await poll(() => history.now).toMatchObject({ unfinished: [] });
    await poll(() => history.now.entries?.[0]?.paymentId).toBe(review.id);
  },
);

test("unfinished payments are listed newest first, with or without a review, until they are given up", async () => {
  const wallet = await openSynced();
  const history = mount(() => useHistory(wallet));
  ledger.fate = "forgotten";
  const direct = await wallet.pay({ ...invoice, amount: "2 MOB" });
  const review = await wallet.review(invoice);
  const outage = goOffline();
  await expect(review.confirm({ allowRepeat: true })).rejects.toThrow();
  outage.mockRestore();
  const latest = await wallet.pay({ ...invoice, amount: "0.5 MOB" });
  await poll(() => history.now.unfinished).toEqual([latest.id, review.id, direct.id]);
  const row = await mountView(wallet, review.id);
  expect(row.now?.error?.code).toBe("NodeUnavailable");
  await cancel(row);
  await poll(() => history.now.unfinished).toEqual([latest.id, direct.id]);
  await poll(() => [readView(row), row.now?.error]).toEqual(["unpaid", undefined]);
});

test.each(["review", "action", "reload"])("an unknown outcome keeps its key: %s", async (action) => {
  let wallet = await openSynced();
  ledger.fate = "rejected";
  let { id, view } = await send(wallet);
  await poll(() => readView(view)).toBe("unknown review cancel");
  await expect(send(wallet, { ...invoice, amount: "2 MOB" }, id)).rejects.toMatchObject({
    code: "IdempotencyKeyReused",
  });
  if (action === "reload") {
    view.unmount();
    await wallet.close();
    wallet = await openSynced();
    expect((await wallet.history()).unfinished).toEqual([id]);
    view = await mountView(wallet, id);
  }
  ledger.fate = "appended";
  await (action === "review" ? send(wallet, invoice, id) : retry(view));
  await poll(() => view.now).toMatchObject({ id, status: "paid", amount: { value: MOB }, error: undefined });
  expect(await countPayments()).toBe(1n);
});

test("a payment that was stopped offers no review", async () => {
  const wallet = await openSynced();
  ledger.fate = "forgotten";
  const { view } = await send(wallet, invoice, "order-1");
  await poll(() => ledger.proposed.length).toBeGreaterThan(0);
  await wallet[INTERNALS].stop("order-1");
  await poll(() => readView(view)).toBe("unknown cancel");
});

test.each([false, true])("a reload resumes a pending payment (stored key: %s)", async (hasKey) => {
  const before = await mountApp();
  ledger.fate = "forgotten";
  const { id, view } = await send(before.now.wallet!, invoice, hasKey ? createIdempotencyKey() : undefined);
  await poll(() => ledger.proposed.length).toBeGreaterThan(0);
  view.unmount();
  before.unmount();
  const app = await mountApp(id);
  await poll(() => [app.now.payment?.status, app.now.history.unfinished]).toEqual(["pending", [id]]);
  await send(app.now.wallet!, invoice, hasKey ? id : undefined);
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await app.now.wallet!.sync();
  await poll(() => app.now.payment?.status).toBe("paid");
  expect((await app.now.wallet!.payments()).payments).toHaveLength(1);
});

test.each(["paid", "cancelled", "unpaid"])(
  "an earlier error is cleared when the payment becomes %s",
  async (status) => {
    const wallet = await openSynced();
    ledger.fate = "rejected";
    const { id, view } = await send(wallet);
    await poll(() => view.now).toMatchObject({ status: "unknown", error: { code: "Rejected" } });
    ledger.fate = "appended";
    if (status === "paid") await ledger.propose(ledger.proposed[0]!);
    else if (status === "cancelled") await wallet.cancel(id);
    else for (let i = 0; i < 60; i++) ledger.fund(invoice.to, [1n]);
    await wallet.sync();
    await poll(() => view.now?.status).toBe(status);
    expect(view.now?.error).toBeUndefined();
  },
);

test.each([false, true])(
  "an order that another device has paid is never unpaid (prepared: %s)",
  async (isPrepared) => {
    const idempotencyKey = createIdempotencyKey();
    await using other = await open(mnemonic);
    switchDevice();
    const wallet = await openSynced();
    const stale = await wallet.review({ ...invoice, amount: "1.1 MOB" }, { idempotencyKey });
    if (isPrepared) await wallet.prepare(invoice, { idempotencyKey });
    await (await other.pay(invoice, { idempotencyKey })).confirmed();
    await wallet.sync();
    const view = await mountView(wallet, idempotencyKey);
    await expect(stale.confirm()).rejects.toMatchObject({ code: "IdempotencyKeyReused" });
    for (const mistake of [{ amount: "1.1 MOB" }, { to: "ann" }])
      await expect(wallet.review({ ...invoice, ...mistake }, { idempotencyKey })).rejects.toThrow();
    const { review, paying } = await send(wallet, invoice, idempotencyKey);
    await paying;
    await poll(() => readView(view)).toBe("paid");
    expect(view.renders.map((shown) => shown?.status)).not.toContain("unpaid");
    expect([review.isPaid, await countPayments()]).toEqual([true, 1n]);
  },
);

test("only the confirmed review pays, once, and the key returns the receipt after a restart", async () => {
  const options = { idempotencyKey: createIdempotencyKey() };
  const app = await mountApp(options.idempotencyKey);
  const wallet = app.now.wallet!;
  await expect(wallet.review({ ...invoice, amount: "99 MOB" }, options)).rejects.toMatchObject({
    code: "InsufficientFunds",
  });
  await wallet.review({ ...invoice, amount: "2 MOB" }, options);
  const review = await wallet.review(invoice, options);
  await poll(() => app.now.payment).toMatchObject({ status: "absent", error: undefined, receipt: undefined });
  expect(review.total).toEqual({ value: MOB + FEE, tokenId: 0n });
  void review.confirm();
  void review.confirm();
  await poll(() => app.now.payment).toMatchObject({ status: "paid", receipt: expect.any(String) });
  const { amount, receipt } = app.now.payment!;
  expect([await countPayments(), amount?.value]).toEqual([1n, MOB]);
  app.unmount();
  const restarted = await mountApp(options.idempotencyKey);
  await poll(() => restarted.now.payment?.receipt).toBe(receipt);
});

test("confirm never pays more than the reviewed fee", async () => {
  const wallet = await openSynced();
  const review = await wallet.review(invoice);
  const view = await mountView(wallet, review.id);
  ledger.minimumFees = new Map([[0n, 500_000_000n]]);
  void review.confirm();
  await poll(() => view.now?.error?.code ?? view.now?.status).toBe("FeeTooHigh");
  expect(await countPayments()).toBe(0n);
});

test("a hundred components share one sync loop", async () => {
  const wallet = await openSynced(mnemonic);
  const reads = vi.spyOn(ledger, "networkState");
  const components = Array.from({ length: 100 }, () => mount(() => useBalance(wallet)));
  await poll(() => reads.mock.calls.length > 0 && components.every(({ now }) => now.balance)).toBe(true);
  expect(reads.mock.calls.length).toBeLessThan(20);
});

test("the history follows the contact's name", async () => {
  const [wallet, contact] = [await openSynced(mnemonic), await openSynced(generateMnemonic())];
  const from = String(contact.address);
  await (await wallet.pay({ to: from, amount: "2 MOB" })).confirmed();

  switchDevice();
  const restored = await openSynced(mnemonic);
  let name = "Bob";
  const history = mount(() => useHistory(restored, { contacts: new Map([[name, from]]) }));
  await poll(() => history.now.entries?.[0]?.counterparties[0]?.contact).toBe("Bob");
  name = "Robert";
  history.render();
  await poll(() => history.now.entries?.[0]?.counterparties[0]?.contact).toBe("Robert");
});

test("the receipt is available while the node has not responded", async () => {
  const { promise, resolve } = Promise.withResolvers<void>();
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementation((tx) => promise.then(() => propose(tx)));
  const { view } = await send(await openSynced());
  await poll(() => view.now?.receipt).toBeDefined();
  expect(view.now?.status).toBe("pending");
  resolve();
  await poll(() => readView(view)).toBe("paid");
});

test.each([
  ["1 MOB", { amount: { value: MOB } }],
  ["3 MOB", { code: "InsufficientFunds" }],
])("a review of %s waits for the change of a pending payment", async (amount, result) => {
  const wallet = await openSynced();
  ledger.fund(invoice.to, Array<bigint>(20).fill(1n));
  ledger.fate = "forgotten";
  await wallet.pay({ ...invoice, amount: "13 MOB" });
  await expect(wallet.review({ ...invoice, amount: "99 MOB" })).rejects.toMatchObject({
    code: "InsufficientFunds",
  });
  const quote = vi.spyOn(wallet, "quote");
  const onEnd = vi.fn((ended: unknown) => ended);
  const review = wallet.review({ ...invoice, amount }).then(onEnd, onEnd);
  await poll(() => quote.mock.settledResults[0]?.type).toBe("rejected");
  await expect(wallet.quote(invoice)).rejects.toMatchObject({ data: { reserved: expect.any(BigInt) } });
  // 3 MOB exceeds the change, which the wallet's total does not show yet.
  expect(onEnd).not.toHaveBeenCalled();
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await wallet.sync();
  expect(await review).toMatchObject(result);
});

test("an eUSD payment can be cancelled, and another device that tries to pay it reports that", async () => {
  ledger.minimumFees = new Map([...ledger.minimumFees, [1n, 2_560n]]);
  ledger.fund(alice, [50_000_000n], 1n);
  const [idempotencyKey, payee] = [createIdempotencyKey(), { ...invoice, amount: "5 eUSD" }];
  const wallet = await openSynced();
  switchDevice();
  const other = await openSynced();
  const stale = await other.review(payee, { idempotencyKey });
  ledger.fate = "rejected";
  const { view } = await send(wallet, payee, idempotencyKey);
  await poll(() => readView(view)).toBe("unknown review cancel");
  ledger.fate = "appended";
  await cancel(view);
  await poll(() => readView(view)).toBe("cancelled");

  await expect(stale.confirm()).rejects.toMatchObject({ code: "IdempotencyKeyReused" });
  expect(readView(await mountView(other, idempotencyKey))).toBe("cancelled");
});

test("confirm sends the merges that its review includes, and pay sends none", async () => {
  ledger.fund(alice, Array<bigint>(4).fill(3n * MOB));
  const wallet = await openSynced();
  // This ledger has ring members for only four inputs.
  const payee = { ...invoice, amount: "16 MOB" };
  await expect(wallet.pay(payee)).rejects.toMatchObject({ code: "WouldNeedDefragmentation" });
  const { review, view } = await send(wallet, payee);
  expect([review.fee.value, review.total.value]).toEqual([2n * FEE, 16n * MOB + 2n * FEE]);
  await poll(() => readView(view)).toBe("paid");
  expect((await wallet.sync()).balance().total).toBe(27n * MOB - review.total.value);
});

test.each([{ from: 0n, changeTo: 0n }, { maxInputValue: "3 MOB" }])(
  "a review restricted by %o merges nothing",
  async (options) => {
    ledger.fund(alice, Array<bigint>(4).fill(3n * MOB));
    const wallet = await openSynced();
    const review = await wallet.review({ ...invoice, amount: "16 MOB" }, options);
    const view = await mountView(wallet, review.id);
    void review.confirm();
    await poll(() => view.now?.error).toBeDefined();
    expect([ledger.proposed.length, review.fee.value]).toEqual([0, FEE]);
    expect(view.now).toMatchObject({ status: "unpaid", error: { code: "WouldNeedDefragmentation" } });
  },
);

test("a merge's unknown outcome is not reported as the payment's", async () => {
  ledger.fund(alice, Array<bigint>(4).fill(3n * MOB));
  ledger.fate = "rejected";
  const { view } = await send(await openSynced(), { ...invoice, amount: "16 MOB" }, createIdempotencyKey());
  await poll(() => view.now?.error).toBeDefined();
  expect(ledger.proposed.length).toBeGreaterThan(0);
  expect(view.now).toMatchObject({ status: "unpaid", amount: { value: 16n * MOB }, receipt: undefined });
});

test("a view is undefined until the store shows whether its key has a payment", async () => {
  const wallet = await openSynced();
  await (await wallet.pay(invoice, { idempotencyKey: "sent" })).confirmed();
  const sent = await mountView(wallet, "sent");
  expect(new Set(sent.renders.map((view) => view?.status))).toEqual(new Set([undefined, "paid"]));
  for (const id of ["unsent", ""]) expect(readView(await mountView(wallet, id))).toBe("absent");
  expect(mount(() => usePayment(undefined, "sent")).now).toBeUndefined();
  for (const none of [undefined, null])
    expect(mount(() => Reflect.apply(usePayment, undefined, [wallet, none])).now).toBeUndefined();
});

test("a review uses its caller's key, so a repeated order is paid once", async () => {
  const wallet = await openSynced();
  for (const key of ["order-1", "order-2", "order-1"]) {
    const { view, paying } = await send(wallet, invoice, key);
    await paying;
    await poll(() => view.now).toMatchObject({ status: "paid", id: key });
  }
  expect(await countPayments()).toBe(2n);
});

test("a view ignores a payment with another key", async () => {
  const wallet = await openSynced();
  const view = await mountView(wallet, "order-1");
  const other = await send(wallet, invoice, "order-2");
  await poll(() => readView(other.view)).toBe("paid");
  expect(new Set(view.renders.map((shown) => shown?.status))).toEqual(new Set([undefined, "absent"]));
});

test("a rejected review does not warn that the payment may have gone through", async () => {
  const wallet = await openSynced();
  const form = { ...invoice, note: "Lunch" };
  expect(await wallet.review(form).catch(describeError)).toMatch(/not valid/);
  expect(await wallet.review(invoice, { idempotencyKey: "" }).catch(describeError)).toMatch(/not valid/);
  expect(await wallet.pay(form).catch(describeError)).toMatch(/may have gone through/);
});

test("orders with different keys can be pending together, and each view shows its own", async () => {
  const wallet = await openSynced();
  ledger.fate = "forgotten";
  const first = await send(wallet, invoice, "order-1");
  const second = await send(wallet, invoice, "order-2");
  await poll(() => wallet.openPayments.filter(({ txHash }) => txHash !== undefined).length).toBe(2);
  await poll(() => ledger.proposed.length).toBeGreaterThan(1);
  ledger.fates.push("appended");
  await ledger.propose(ledger.proposed[0]!);
  await wallet.sync();
  await poll(() => [first.view, second.view].map(readView).sort()).toEqual(["paid", "pending cancel"]);
});

test("a key that another device used for other terms is never unpaid, and does not block the next key", async () => {
  await using first = await open(mnemonic);
  switchDevice();
  const wallet = await openSynced();
  const stale = await wallet.review({ ...invoice, amount: "2 MOB" }, { idempotencyKey: "order-1" });
  await (await first.pay(invoice, { idempotencyKey: "order-1" })).confirmed();
  void stale.confirm();
  const view = await mountView(wallet, "order-1");
  await poll(() => view.now).toMatchObject({ status: "unknown", error: { code: "IdempotencyKeyReused" } });
  const next = await send(wallet, invoice, "order-2");
  await poll(() => next.view.now).toMatchObject({ status: "paid", error: undefined });
});

test("a view's cancel with a stray field stops the payment, and sends nothing", async () => {
  await using wallet = await open(mnemonic);
  const { id } = await wallet.prepare(invoice, { idempotencyKey: createIdempotencyKey() });
  await wallet.transaction(id);
  const { actions } = (await mountView(wallet, id)).now!;
  await expect(Reflect.apply(actions.cancel!, undefined, [{ reason: "refund" }])).rejects.toThrow(
    /cancel\(options\).*is stopped/,
  );
  expect(await wallet.payment(id)).toMatchObject({ isCancelRequested: true, outcome: "unknown" });
  expect(ledger.proposed).toEqual([]);
});

test("reviews and actions report misplaced arguments, and start no payment", async () => {
  await using wallet = await open(mnemonic);
  const mistakes = [
    [invoice, "order-1"],
    [{ ...invoice, idempotencyKey: "order-1" }],
    [invoice, { idempotency_key: "order-1" }],
    [invoice, { max_fee: 1n }],
  ];
  for (const args of mistakes)
    await expect(Reflect.apply(wallet.review, wallet, args)).rejects.toMatchObject({ data: { pays: "no" } });
  const review = await wallet.review(invoice);
  const view = await mountView(wallet, review.id);
  void Reflect.apply(review.confirm, undefined, [{ idempotencyKey: "order-1" }]);
  await poll(() => view.now?.error?.message).toContain("confirm(options)");
  await expect(Reflect.apply(view.now!.actions.review!, undefined, [{ fee: 1n }])).rejects.toThrow(
    "review(options)",
  );
  expect([(await reviewAgain(view)).id, ledger.proposed]).toEqual([review.id, []]);
});

test("every view of a confirmation names its recipient, even before the call is saved", async () => {
  const wallet = await openSynced();
  const first = await send(wallet);
  await first.paying;
  const refused = await send(wallet);
  await poll(() => refused.view.now?.error).toBeDefined();
  const views = [...first.view.renders, ...refused.view.renders].filter((view) => view?.amount !== undefined);
  expect(new Set(views.map((view) => view?.recipients.join()))).toEqual(new Set([String(invoice.to)]));
});

test("a stopped payment that `pay` sent without a key needs no cancellation once it has expired", async () => {
  const wallet = await openSynced();
  ledger.fate = "forgotten";
  const view = await mountView(wallet, (await wallet.pay(invoice)).id);
  await wallet[INTERNALS].stop(view.now!.id);
  for (let i = 0; i < 60; i++) ledger.fund(invoice.to, [1n]);
  await wallet.sync();
  await poll(() => view.now?.status).toBe("unpaid");
  expect(readView(view)).toBe("unpaid");
});

test("a listener that throws does not fail the confirmation", async () => {
  const wallet = await openSynced();
  const review = await wallet.review(invoice);
  const listener = vi.fn(() => {
    throw new Error("a bug in the app");
  });
  onTestFinished(wallet.watchPayment(review.id, listener));
  await poll(() => listener.mock.calls.length).toBe(1);
  expect(await review.confirm()).toMatchObject({ outcome: "paid" });
});

test("a review without a key does not repeat another tab's payment, however often the user taps", async () => {
  const [first, second] = [await openSynced(), await openSynced()];
  const early = await second.review(invoice);
  await (await send(first)).paying;

  const view = await mountView(second, early.id);
  await expect(early.confirm()).rejects.toMatchObject({ code: "RepeatedPayment" });
  await poll(() => view.now).toMatchObject({ status: "unpaid", error: { code: "RepeatedPayment" } });
  for (let tap = 0; tap < 2; tap++) {
    for (const review of [await reviewAgain(view), await second.review(invoice)])
      await expect(review.confirm()).rejects.toBe(review.warning);
  }
  expect(await countPayments()).toBe(1n);
  await (await send(second, invoice, createIdempotencyKey())).paying;
  expect(await countPayments()).toBe(2n);
});
