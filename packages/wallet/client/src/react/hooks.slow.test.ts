import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { describeError, INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { createIdempotencyKey, mainnet, openWallet } from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { useBalance, useHistory, usePayment, useWallet } from "./index.ts";
import { mount, removeWindow } from "./testing/mount.ts";

const MOB = 10n ** 12n;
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

/** Makes later wallets use a new worker with an empty store. */
function switchDevice() {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ network: ledger, store: memoryStore() }, port2);
  port2.start();
  worker = port1;
  onTestFinished(() => port1.close());
}

afterAll(removeWindow);

function useApp(account = mnemonic, idempotencyKey?: string) {
  const opened = useWallet(() => open(account), [account]);
  const { wallet } = opened;
  return {
    ...opened,
    funds: useBalance(wallet),
    history: useHistory(wallet, { pageSize: 2 }),
    send: usePayment(wallet, { idempotencyKey }),
  };
}

async function mountApp(idempotencyKey?: string) {
  const app = mount(() => useApp(mnemonic, idempotencyKey));
  await poll(() => app.now.history.entries).toBeDefined();
  return app;
}

test("server rendering opens no wallet", async () => {
  function Page() {
    const { status, funds, history, send } = useApp();
    return `${status} ${funds.balance} ${history.entries} ${send.status}`;
  }
  expect(await renderToString(createElement(Page))).toBe("opening undefined undefined idle");
  expect(open).not.toHaveBeenCalled();
});

test("StrictMode opens one wallet, and another account never shows its balance", async () => {
  let account = mnemonic;
  const app = mount(() => useApp(account));
  await poll(() => app.now.funds.balance?.total.value).toBe(15n * MOB);
  expect(open).toHaveBeenCalledTimes(1);
  const first = app.now.wallet!;
  account = "not a phrase";
  app.renders.length = 0;
  app.render();
  await poll(() => app.now.status).toBe("error");
  expect(app.renders.filter(({ wallet, funds }) => wallet || funds.balance)).toEqual([]);
  await expect(first.sync()).rejects.toThrow("closed");
  expect(() => app.now.send.pay(invoice)).toThrow("not open");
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

test("double clicks and a remounted form pay once, until a new key is passed", async () => {
  await using wallet = await open(mnemonic);
  const first = mount(() => usePayment(wallet));
  first.now.pay({ ...invoice, to: "ann" });
  await poll(() => first.now.status).toBe("unpaid");
  expect(first.now.actions).toEqual({});
  const pay = vi.spyOn(wallet, "pay");
  first.now.pay(invoice);
  first.now.pay(invoice);
  first.unmount();
  const form = mount(() => usePayment(wallet));
  form.now.reset();
  form.now.pay(invoice);
  await poll(() => form.now.status).toBe("paid");
  form.now.pay(invoice);
  expect(pay).toHaveBeenCalledTimes(1);
  form.now.reset();
  form.now.pay(invoice);
  await poll(() => form.now.error).toMatchObject({ code: "RepeatedPayment" });
  form.now.pay(invoice, { idempotencyKey: createIdempotencyKey() });
  await poll(countPayments).toBe(2n);
});

test.each(["pay", "retry", "reload"])("an unknown outcome keeps its key: %s", async (action) => {
  let app = await mountApp();
  ledger.fate = "rejected";
  app.now.send.pay(invoice);
  await poll(() => app.now.send.status).toBe("unknown");
  const { id } = app.now.send.payment!;
  app.now.send.reset();
  app.now.send.pay({ ...invoice, amount: "2 MOB" });
  await poll(() => app.now.send).toMatchObject({
    status: "unknown",
    error: { code: "IdempotencyKeyReused" },
  });
  if (action === "reload") {
    app.unmount();
    app = await mountApp();
  }
  ledger.fate = "appended";
  if (action === "pay") app.now.send.pay(invoice);
  else app.now.send.retry();
  await poll(() => app.now.send).toMatchObject({
    status: "paid",
    payment: { id, amount: MOB },
    error: undefined,
  });
  expect(await countPayments()).toBe(1n);
});

test("retry does not request a payment that was stopped", async () => {
  const app = await mountApp("order-1");
  ledger.fate = "forgotten";
  app.now.send.pay(invoice);
  await poll(() => ledger.proposed.length).toBeGreaterThan(0);
  await app.now.wallet![INTERNALS].stop("order-1");
  await poll(() => app.now.send).toMatchObject({ status: "unknown", payment: { isCancelRequested: true } });
  const pay = vi.spyOn(app.now.wallet!, "pay");
  app.now.send.retry();
  expect(pay).not.toHaveBeenCalled();
});

test.each([false, true])("a reload resumes a pending payment (stored key: %s)", async (hasKey) => {
  const key = hasKey ? createIdempotencyKey() : undefined;
  const before = await mountApp(key);
  ledger.fate = "forgotten";
  before.now.send.pay(invoice);
  await poll(() => ledger.proposed.length).toBeGreaterThan(0);
  before.unmount();
  const app = await mountApp(key);
  await poll(() => app.now.send.status).toBe("pending");
  app.now.send.pay(invoice);
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await app.now.wallet!.sync();
  await poll(() => app.now.send.status).toBe("paid");
  expect((await app.now.wallet!.payments()).payments).toHaveLength(1);
});

test.each(["paid", "unpaid"])("an earlier error is cleared when the payment becomes %s", async (status) => {
  const app = await mountApp();
  ledger.fate = "rejected";
  app.now.send.pay(invoice);
  await poll(() => app.now.send.status).toBe("unknown");
  app.now.send.pay({ ...invoice, amount: "2 MOB" });
  await poll(() => app.now.send.error?.code).toBe("IdempotencyKeyReused");
  ledger.fate = "appended";
  if (status === "paid") await ledger.propose(ledger.proposed[0]!);
  else await app.now.wallet!.cancel(app.now.send.payment!.id);
  await app.now.wallet!.sync();
  await poll(() => app.now.send.status).toBe(status);
  expect(app.now.send.error).toBeUndefined();
});

test.each([false, true])(
  "an order that another device has paid is never unpaid (prepared: %s)",
  async (isPrepared) => {
    const idempotencyKey = createIdempotencyKey();
    await using other = await open(mnemonic);
    switchDevice();
    const app = await mountApp(idempotencyKey);
    if (isPrepared) await app.now.wallet!.prepare(invoice, { idempotencyKey });
    await (await other.pay(invoice, { idempotencyKey })).confirmed();
    for (const mistake of [{ amount: "1.1 MOB" }, { to: "ann" }]) {
      const previous = app.now.send.error;
      app.now.send.pay({ ...invoice, ...mistake });
      await poll(() => app.now.send.error ?? previous).not.toBe(previous);
      expect(app.now.send.status).not.toBe("unpaid");
    }
    app.now.send.pay(invoice);
    await poll(() => app.now.send.status).toBe("paid");
    expect(await countPayments()).toBe(1n);
  },
);

async function openSynced(account: string) {
  const wallet = await open(account);
  onTestFinished(() => wallet.close());
  await wallet.sync();
  return wallet;
}

test("confirm pays the last review once, and the key returns the receipt after a restart", async () => {
  const key = createIdempotencyKey();
  const app = await mountApp(key);
  app.now.send.review({ ...invoice, amount: "99 MOB" });
  await poll(() => app.now.send.error?.code).toBe("InsufficientFunds");
  app.now.send.review({ ...invoice, amount: "2 MOB" });
  app.now.send.confirm();
  app.now.send.review(invoice);
  await poll(() => app.now.send.quote).toBeDefined();
  expect(app.now.send).toMatchObject({ status: "idle", error: undefined, receipt: undefined });
  expect(app.now.send.quote?.total).toEqual({ value: MOB + 400_000_000n, tokenId: 0n });
  app.now.send.confirm();
  app.now.send.confirm();
  await poll(() => app.now.send.status === "paid" && app.now.send.receipt).toBeTypeOf("string");
  expect([await countPayments(), app.now.send.payment?.amount]).toEqual([1n, MOB]);
  app.unmount();
  const restarted = await mountApp(key);
  await poll(() => restarted.now.send.receipt).toBe(app.now.send.receipt);
});

test("confirm never pays more than the reviewed fee", async () => {
  const app = await mountApp();
  app.now.send.review(invoice);
  await poll(() => app.now.send.quote).toBeDefined();
  ledger.minimumFees = new Map([[0n, 500_000_000n]]);
  app.now.send.confirm();
  await poll(() => app.now.send.error !== undefined || app.now.send.status === "paid").toBe(true);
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
  const app = await mountApp();
  const { promise, resolve } = Promise.withResolvers<void>();
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementation((tx) => promise.then(() => propose(tx)));
  app.now.send.pay(invoice);
  await poll(() => app.now.send.receipt).toBeDefined();
  expect(app.now.send.status).toBe("pending");
  resolve();
  await poll(() => app.now.send.status).toBe("paid");
});

test.each([
  ["1 MOB", { quote: { amount: { value: MOB } }, error: undefined }],
  ["3 MOB", { quote: undefined, error: { code: "InsufficientFunds" } }],
])("a review of %s waits for the change of a pending payment", async (amount, result) => {
  const app = await mountApp("second");
  const wallet = app.now.wallet!;
  ledger.fund(invoice.to, Array<bigint>(20).fill(1n));
  ledger.fate = "forgotten";
  await wallet.pay({ ...invoice, amount: "13 MOB" });
  app.now.send.review({ ...invoice, amount: "99 MOB" });
  await poll(() => app.now.send.error?.code).toBe("InsufficientFunds");
  app.now.send.review({ ...invoice, amount });
  await expect(wallet.quote(invoice)).rejects.toMatchObject({ code: "InsufficientFunds" });
  app.render();
  expect(app.now.send).toMatchObject({ isReviewing: true, error: undefined });
  await poll(() => app.now.send.display.error).toMatchObject({ data: { reserved: expect.any(BigInt) } });
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await wallet.sync();
  await poll(() => app.now.send.isReviewing).toBe(false);
  expect(app.now.send).toMatchObject(result);
});

test("an eUSD payment can be cancelled, and another device that tries to pay it reports that", async () => {
  ledger.minimumFees = new Map([...ledger.minimumFees, [1n, 2_560n]]);
  ledger.fund(alice, [50_000_000n], 1n);
  const [key, payee] = [createIdempotencyKey(), { ...invoice, amount: "5 eUSD" }];
  const app = await mountApp(key);
  ledger.fate = "rejected";
  app.now.send.pay(payee);
  await poll(() => app.now.send.status).toBe("unknown");
  expect(app.now.send.isCancelled).toBe(false);
  ledger.fate = "appended";
  await app.now.send.cancel();
  await poll(() => app.now.send.isCancelled).toBe(true);

  switchDevice();
  const other = await mountApp(key);
  other.now.send.pay(payee);
  await poll(() => other.now.send.error).toBeDefined();
  expect(other.now.send).toMatchObject({ status: "unpaid", isCancelled: true });
});

test("confirm sends the merges that its quote includes, and pay sends none", async () => {
  ledger.fund(alice, Array<bigint>(4).fill(3n * MOB));
  const app = await mountApp();
  // This ledger has ring members for only four inputs.
  const payee = { ...invoice, amount: "16 MOB" };
  app.now.send.pay(payee);
  await poll(() => app.now.send.error?.code).toBe("WouldNeedDefragmentation");
  app.now.send.review(payee);
  await poll(() => app.now.send.quote).toBeDefined();
  const { fee, total } = app.now.send.quote!;
  expect([fee.value, total.value]).toEqual([800_000_000n, 16n * MOB + 800_000_000n]);
  app.now.send.confirm();
  await poll(() => app.now.send.status).toBe("paid");
  expect((await app.now.wallet!.sync()).balance().total).toBe(27n * MOB - total.value);
});

test.each([{ from: 0n }, { maxInputValue: "3 MOB" }])(
  "a review restricted by %o merges nothing",
  async (options) => {
    ledger.fund(alice, Array<bigint>(4).fill(3n * MOB));
    const app = await mountApp();
    app.now.send.review({ ...invoice, amount: "16 MOB" }, options);
    await poll(() => app.now.send.quote).toBeDefined();
    const { fee } = app.now.send.quote!;
    app.now.send.confirm();
    await poll(() => app.now.send.error).toBeDefined();
    expect(ledger.proposed.length).toBe(0);
    expect(fee.value).toBe(400_000_000n);
    expect(app.now.send).toMatchObject({ status: "unpaid", error: { code: "WouldNeedDefragmentation" } });
  },
);

test("a merge's unknown outcome is not reported as the payment's", async () => {
  ledger.fund(alice, Array<bigint>(4).fill(3n * MOB));
  const app = await mountApp(createIdempotencyKey());
  app.now.send.review({ ...invoice, amount: "16 MOB" });
  await poll(() => app.now.send.quote).toBeDefined();
  ledger.fate = "rejected";
  app.now.send.confirm();
  await poll(() => app.now.send.error).toBeDefined();
  expect(ledger.proposed.length).toBeGreaterThan(0);
  expect(app.now.send).toMatchObject({ status: "unpaid", payment: { amount: 16n * MOB, attempts: [] } });
});

test("a stored key is loading until the store shows whether it has a payment", async () => {
  const wallet = (await mountApp()).now.wallet!;
  await (await wallet.pay(invoice, { idempotencyKey: "sent" })).confirmed();
  const sent = mount(() => usePayment(wallet, { idempotencyKey: "sent" }));
  await poll(() => sent.now.status).toBe("paid");
  expect(sent.renders.filter(({ status, isLoading }) => (status === "idle") !== isLoading)).toEqual([]);
  const unsent = mount(() => usePayment(wallet, { idempotencyKey: "unsent" }));
  await poll(() => unsent.now.isLoading).toBe(false);
  expect(unsent.now.status).toBe("idle");
  expect(mount(() => usePayment(undefined, { idempotencyKey: "sent" })).now.isLoading).toBe(true);
  expect(mount(() => usePayment(wallet)).now.isLoading).toBe(false);
});

test("pay uses its caller's key, so a repeated order is paid once", async () => {
  const app = await mountApp();
  for (const idempotencyKey of ["order-1", "order-2", "order-1"]) {
    app.now.send.pay(invoice, { idempotencyKey });
    await poll(() => [app.now.send.status, app.now.send.payment?.id]).toEqual(["paid", idempotencyKey]);
  }
  expect(await countPayments()).toBe(2n);
});

test("pay and review refuse a key that differs from the hook's own", async () => {
  const app = await mountApp("order-1");
  for (const name of ["pay", "review"] as const) {
    app.now.send[name](invoice, { idempotencyKey: "order-2" });
    await poll(() => app.now.send.error?.message).toContain("differs from the hook's own");
    app.now.send.dismiss();
    await poll(() => app.now.send.error).toBeUndefined();
  }
  expect(ledger.proposed).toEqual([]);
  app.now.send.pay(invoice, { idempotencyKey: "order-1" });
  await poll(() => app.now.send.status).toBe("paid");
});

test("a rejected review does not warn that the payment may have gone through", async () => {
  const app = await mountApp("order-1");
  const form = { ...invoice, note: "Lunch" };
  const describeRefusal = async (call: () => void) => {
    call();
    await poll(() => app.now.send.error).toBeDefined();
    const sentence = describeError(app.now.send.error);
    app.now.send.dismiss();
    await poll(() => app.now.send.error).toBeUndefined();
    return sentence;
  };
  expect(await describeRefusal(() => app.now.send.review(form))).toMatch(/not valid/);
  expect(await describeRefusal(() => app.now.send.review(invoice, { idempotencyKey: "order-2" }))).toMatch(
    /not valid/,
  );
  expect(await describeRefusal(() => app.now.send.pay(form))).toMatch(/may have gone through/);
});

test("pay and confirm refuse another key while a payment can still land", async () => {
  const app = await mountApp();
  const other = mount(() => usePayment(app.now.wallet));
  other.now.review(invoice, { idempotencyKey: "order-3" });
  await poll(() => other.now.quote).toBeDefined();
  ledger.fate = "forgotten";
  app.now.send.pay(invoice, { idempotencyKey: "order-1" });
  app.now.send.pay(invoice, { idempotencyKey: "order-2" });
  other.now.confirm();
  await poll(() => app.now.send.error?.message).toContain("can still land");
  await poll(() => other.now.error?.message).toContain("can still land");
  await poll(() => app.now.wallet?.openPayments.map(({ id }) => id)).toEqual(["order-1"]);
});

test("a key that another device used for other terms is never unpaid, and does not block the next key", async () => {
  await using first = await open(mnemonic);
  await (await first.pay(invoice, { idempotencyKey: "order-1" })).confirmed();
  switchDevice();
  const app = await mountApp();
  app.now.send.pay({ ...invoice, amount: "2 MOB" }, { idempotencyKey: "order-1" });
  await poll(() => app.now.send).toMatchObject({
    status: "unknown",
    error: { code: "IdempotencyKeyReused" },
  });
  app.now.send.pay(invoice, { idempotencyKey: "order-2" });
  await poll(() => app.now.send).toMatchObject({ status: "paid", error: undefined });
});

test("the hook's cancel with a stray field stops the payment, and sends nothing", async () => {
  await using wallet = await open(mnemonic);
  const { id } = await wallet.prepare(invoice, { idempotencyKey: createIdempotencyKey() });
  await wallet.transaction(id);
  const hook = mount(() => usePayment(wallet, { idempotencyKey: id }));
  await poll(() => hook.now.payment).toBeDefined();
  await expect(Reflect.apply(hook.now.cancel, undefined, [{ reason: "refund" }])).rejects.toThrow(
    "is stopped",
  );
  expect(await wallet.payment(id)).toMatchObject({ isCancelRequested: true, outcome: "unknown" });
  expect(ledger.proposed).toEqual([]);
});

test("the hook reports misplaced arguments, and starts no payment", async () => {
  await using wallet = await open(mnemonic);
  const callHook = (hookOptions: unknown) =>
    mount((): ReturnType<typeof usePayment> => Reflect.apply(usePayment, undefined, [wallet, hookOptions]));
  const mistakes = [
    ["pay", {}, [invoice, "order-1"]],
    ["pay", {}, [{ ...invoice, idempotencyKey: "order-1" }]],
    ["pay", "order-1", [invoice]],
    ["review", { idempotency_key: "order-1" }, [invoice]],
    ["review", {}, [invoice, { max_fee: 1n }]],
    ["retry", {}, [{ maxFee: 1n }]],
  ] as const;
  for (const [name, hookOptions, args] of mistakes) {
    const hook = callHook(hookOptions);
    Reflect.apply(hook.now[name], undefined, args);
    const data = name === "review" ? { pays: "no" } : { outcome: "unknown" };
    await poll(() => hook.now).toMatchObject({ status: "idle", error: { data } });
  }
  const hook = callHook(null);
  hook.now.review(invoice);
  await poll(() => hook.now.quote).toBeDefined();
  Reflect.apply(hook.now.confirm, undefined, [{ idempotencyKey: "order-1" }]);
  await poll(() => hook.now.error?.message).toContain("confirm()");
  await expect(Reflect.apply(hook.now.cancel, undefined, [{ maxFee: 1n }])).rejects.toThrow("cancel()");
  expect(ledger.proposed).toEqual([]);
});

test("a hook without a key does not repeat another tab's payment, however often the user taps", async () => {
  const first = await mountApp();
  const second = await mountApp();
  first.now.send.pay(invoice);
  await poll(() => first.now.send.status).toBe("paid");

  for (let tap = 0; tap < 2; tap++) {
    const { error } = second.now.send;
    second.now.send.pay(invoice);
    await poll(() => (second.now.send.error ?? error) !== error).toBe(true);
    expect(second.now.send).toMatchObject({ status: "unknown", error: { code: "RepeatedPayment" } });
  }
  expect(await countPayments()).toBe(1n);
  second.now.send.pay(invoice, { idempotencyKey: createIdempotencyKey() });
  await poll(() => second.now.send.status).toBe("paid");
  expect(await countPayments()).toBe(2n);
});
