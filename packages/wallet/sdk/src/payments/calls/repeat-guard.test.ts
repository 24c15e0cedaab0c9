import { setImmediate } from "node:timers/promises";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { mainnet } from "../../network/mainnet.ts";
import { SimulatedPhone } from "../../react-native/testing/simulated-phone.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { openWallet as openInWorker } from "../../worker/open-wallet.ts";
import { serveWallets } from "../../worker/serve-wallets.ts";
import { readOutcome } from "../model/outcome.ts";
import { createIdempotencyKey } from "../model/random-key.ts";
import { INTERRUPTED_MS, REPEAT_MS } from "../model/repeats.ts";
import type { Payee } from "../payee.ts";

const phrase = generateMnemonic();
const alice = AccountKey.fromMnemonic(phrase);
const shop = AccountKey.random().defaultSubaddress;
const order = { to: shop, amount: MOB };
const REPEATED = { code: "RepeatedPayment" };

let ledger: MemoryLedger;
let store: Store;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, Array<bigint>(4).fill(5n * MOB));
  store = memoryStore();
  vi.useFakeTimers({ toFake: ["Date"] });
});
afterEach(() => vi.useRealTimers());

const open = () => walletOf(alice, ledger, store);
const leaveRecentPast = () => vi.setSystemTime(Date.now() + REPEAT_MS);

/** Returns options that abort a call once the node has its transaction. */
function abortingAfterProposal() {
  const stop = new AbortController();
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementationOnce(async (tx) => {
    await propose(tx);
    stop.abort();
    throw new Error("the connection was lost");
  });
  return { ...QUICKLY, signal: stop.signal };
}

/** Returns the id that a call's `RepeatedPayment` error names. */
async function readEarlierId(call: Promise<unknown>): Promise<string> {
  const error = await call.catch((thrown: unknown) => thrown);
  if (!(error instanceof SdkError && error.is("RepeatedPayment"))) throw new Error(`not rejected: ${error}`);
  expect([error.retryable, error.data.idempotencyKey]).toEqual([false, undefined]);
  expect(readOutcome(error)).toEqual({ outcome: "unknown", idempotencyKey: undefined });
  const { earlierPaymentId = "none" } = error.data;
  expect(error.message).toContain(`"${earlierPaymentId}"`);
  return earlierPaymentId;
}

const CALLS: [string, (wallet: OpenWallet, options: object) => Promise<unknown>][] = [
  ["pay", (wallet, options) => wallet.pay(order, options)],
  ["sweep", (wallet, options) => wallet.sweep(shop, options)],
  ["gifts.create", (wallet, options) => wallet.gifts.create(MOB, options)],
];

test.each(CALLS)("an interrupted %s rejects its repeats until it is resumed", async (_, call) => {
  await using first = await open();
  await expect(call(first, abortingAfterProposal())).rejects.toThrow();
  const idempotencyKey = await readEarlierId(call(first, QUICKLY));

  leaveRecentPast();
  await using second = await open();
  expect(await readEarlierId(call(second, QUICKLY))).toBe(idempotencyKey);
  await call(second, { ...QUICKLY, idempotencyKey });
  expect(listTransactions(ledger)).toHaveLength(1);

  ledger.fund(alice.defaultSubaddress, [MOB]);
  await call(second, QUICKLY);
  expect(listTransactions(ledger)).toHaveLength(2);
});

test.each(CALLS)("of concurrent calls of %s, one pays, and the others name it", async (_, call) => {
  await using wallet = await open();
  const [first, ...others] = [1, 2, 3].map(() => call(wallet, QUICKLY));
  const named = await Promise.all(others.map(readEarlierId));
  await first;
  const [payment] = (await wallet.payments()).payments;
  expect(named).toEqual([payment?.id, payment?.id]);
  expect(await readEarlierId(call(wallet, QUICKLY))).toBe(payment?.id);
  expect(listTransactions(ledger)).toHaveLength(1);
});

test("a payment rejects its repeats while it is open and for ten minutes, but a key pays again", async () => {
  await using wallet = await open();
  await using other = await open();
  ledger.fate = "forgotten";
  const payment = await wallet.pay(order, QUICKLY);
  leaveRecentPast();
  expect(await readEarlierId(wallet.pay(order))).toBe(payment.id);

  // The block has no timestamp, and the payment was created more than ten minutes before it.
  ledger.fate = "appended";
  await payment.confirmed({ ...QUICKLY, resubmitInterval: 1 });
  vi.setSystemTime(Date.now() + REPEAT_MS - 1);
  for (const caller of [wallet, other]) expect(await readEarlierId(caller.pay(order))).toBe(payment.id);
  vi.setSystemTime(Date.now() + 1);
  await wallet.pay(order, QUICKLY);
  await wallet.pay(order, { ...QUICKLY, idempotencyKey: "second order" });
  expect(listTransactions(ledger)).toHaveLength(3);
});

test("a retry is rejected while the first call waits before it has a record", async () => {
  await using wallet = await open();
  const reached = Promise.withResolvers<void>();
  const approved = Promise.withResolvers<void>();
  const authorize = () => {
    reached.resolve();
    return approved.promise;
  };
  const first = wallet.pay(order, { ...QUICKLY, authorize });
  await reached.promise;
  const named = await readEarlierId(wallet.pay(order, QUICKLY));
  approved.resolve();
  expect((await first).id).toBe(named);
  expect(listTransactions(ledger)).toHaveLength(1);
});

test("a retry is rejected while the first call waits for change", async () => {
  await using wallet = await open();
  ledger.fate = "forgotten";
  const holder = await wallet.pay({ to: shop, amount: 16n * MOB }, QUICKLY);
  const first = wallet.pay(order, QUICKLY);
  await vi.waitUntil(async () => (await wallet.payments()).payments.length === 2);
  const named = await readEarlierId(wallet.pay(order, QUICKLY));
  ledger.fate = "appended";
  await holder.confirmed({ ...QUICKLY, resubmitInterval: 1 });
  expect((await first).id).toBe(named);
  expect(listTransactions(ledger)).toHaveLength(2);
});

test("only an equal keyless request is rejected", async () => {
  await using wallet = await open();
  const other = { to: alice.defaultSubaddress, amount: 2n * MOB };
  await wallet.pay([order, other], abortingAfterProposal()).catch(() => {});
  await wallet.gifts.create(MOB, { ...abortingAfterProposal(), note: "Ann" }).catch(() => {});
  await expect(wallet.pay([other, order], { fee: MOB })).rejects.toMatchObject(REPEATED);
  await wallet.pay([order, other], { ...QUICKLY, idempotencyKey: `generated-${"0".repeat(32)}` });
  await wallet.pay(
    [order, other].map((payee) => ({ ...payee, paymentRequestId: 7n })),
    QUICKLY,
  );
  await wallet.gifts.create(MOB, { ...QUICKLY, note: "Bob" });
  expect(listTransactions(ledger)).toHaveLength(5);
});

test("an unpaid payment rejects nothing, even if it was interrupted", async () => {
  await using wallet = await open();
  ledger.fate = "forgotten";
  const payment = await wallet.pay(order, QUICKLY);
  await expect(payment.confirmed({ signal: AbortSignal.abort() })).rejects.toThrow();
  for (let block = 0; block < 51; block++) ledger.fund(shop, [1n]);
  await wallet.close();

  ledger.fate = "appended";
  await using other = await open();
  await (await other.pay(order, QUICKLY)).confirmed(QUICKLY);
});

test("an aborted wait marks a payment again", async () => {
  await using wallet = await open();
  const payment = await wallet.pay(order, QUICKLY);
  await expect(payment.confirmed({ signal: AbortSignal.abort() })).rejects.toThrow();
  await wallet.sync();
  leaveRecentPast();
  expect(await readEarlierId(wallet.pay(order))).toBe(payment.id);
  await wallet.submit(payment, QUICKLY);
  await wallet.pay(order, QUICKLY);
});

test("of two wallet objects that race, one pays, and the other names that payment", async () => {
  await using first = await open();
  await using second = await open();
  const calls = [first.pay(order, QUICKLY), second.pay(order, QUICKLY)];
  const results = await Promise.allSettled(calls);
  const winner = await Promise.any(calls);
  expect(await readEarlierId(calls[results.findIndex(({ status }) => status === "rejected")]!)).toBe(
    winner.id,
  );
  expect(listTransactions(ledger)).toHaveLength(1);
});

test.each([
  ["earlier", 0],
  ["later", 1],
])("the %s of two running calls cannot pay after the other one has", async (_, slow) => {
  await using first = await open();
  await using second = await open();
  const gates = [first, second].map((wallet) => ({
    wallet,
    reached: Promise.withResolvers<void>(),
    opened: Promise.withResolvers<void>(),
  }));
  const calls = [];
  for (const { wallet, reached, opened } of gates) {
    const authorize = () => {
      reached.resolve();
      return opened.promise;
    };
    calls.push(wallet.pay(order, { ...QUICKLY, authorize }));
    await Promise.race([reached.promise, calls.at(-1)]);
  }
  gates[1 - slow]!.opened.resolve();
  const winner = await calls[1 - slow]!;
  gates[slow]!.opened.resolve();
  expect(await readEarlierId(calls[slow]!)).toBe(winner.id);
  expect(listTransactions(ledger)).toHaveLength(1);
});

test("a call that has crashed before it stored a transaction rejects nothing", async () => {
  await using first = await open();
  const reached = Promise.withResolvers<void>();
  const authorize = () => new Promise<void>(() => reached.resolve());
  const crashed = first.pay(order, { authorize }).catch(() => {});
  await Promise.race([reached.promise, crashed]);
  await using second = await open();
  await (await second.pay(order, QUICKLY)).confirmed(QUICKLY);
  await first.close();
  await crashed;
});

test.each([true, false])(
  "a worker's payment is interrupted unless the page has it: %s",
  async (isDelivered) => {
    const channel = new MessageChannel();
    const answered = Promise.withResolvers<void>();
    serveWallets(
      { network: ledger, store },
      {
        addEventListener: (type, listener) =>
          channel.port2.addEventListener(type, ({ data, ports: [port] }) => {
            const post = port!.postMessage.bind(port);
            vi.spyOn(port!, "postMessage").mockImplementation((message) => {
              const isResult = message.kind === "answer" && ledger.proposed.length > 0;
              if (isResult) answered.resolve();
              if (isDelivered || !isResult) post(message);
            });
            listener({ data, ports: [port!] });
          }),
      },
    );
    channel.port2.start();
    const page = await openInWorker({ account: phrase, network: mainnet, worker: channel.port1 });
    const call = page.pay(order, QUICKLY);
    await Promise.race([answered.promise, call]);
    if (isDelivered) await call.then(() => page.close());
    else await setImmediate();
    channel.port1.close();

    leaveRecentPast();
    await using next = await open();
    await next.pay(order, QUICKLY).catch((error: unknown) => expect(error).toMatchObject(REPEATED));
    expect(listTransactions(ledger)).toHaveLength(isDelivered ? 2 : 1);
  },
);

test("a React Native wallet pays once across the crashes of its engine", async () => {
  const phone = new SimulatedPhone(ledger);
  await using wallet = await phone.open({ account: phrase, store });
  phone.onStep = () => {
    if (ledger.proposed.length > 0 && phone.views.length === 1) phone.view.terminate();
  };
  const payment = await wallet.pay(order);
  await payment.confirmed();
  phone.view.terminate();
  expect(await readEarlierId(wallet.pay(order))).toBe(payment.id);
  expect(listTransactions(ledger)).toHaveLength(1);
});

/** Returns the options of a client that has created the key, and whose user has approved these repeats. */
function approving(...approved: string[]) {
  return { ...QUICKLY, idempotencyKey: createIdempotencyKey(), repeats: { isKeyless: true, approved } };
}

/** Makes a payment whose call is aborted, and returns its id once it is no longer recent. */
async function interrupt(wallet: OpenWallet): Promise<string> {
  await expect(wallet.pay(order, abortingAfterProposal())).rejects.toThrow();
  await wallet.sync();
  leaveRecentPast();
  return readEarlierId(wallet.pay(order));
}

test("an approval covers only the payments that it names", async () => {
  await using first = await open();
  await using second = await open();
  const payment = await first.pay(order, QUICKLY);
  expect(await readEarlierId(second.pay(order, approving()))).toBe(payment.id);
  const approved = await second.pay(order, approving(payment.id));
  expect(await readEarlierId(first.pay(order, approving(payment.id)))).toBe(approved.id);
});

test("an interruption ends with an approved repeat that is sent", async () => {
  await using wallet = await open();
  const id = await interrupt(wallet);
  await expect(wallet.pay(order, { ...approving(id), maxFee: 1n })).rejects.toMatchObject({
    code: "FeeTooHigh",
  });
  await expect(wallet.pay(order)).rejects.toMatchObject({
    data: { reason: "interrupted", earlierPaymentId: id },
  });
  await (await wallet.pay(order, approving(id))).confirmed(QUICKLY);
  leaveRecentPast();
  await using other = await open();
  await other.pay(order, QUICKLY);
});

test("an interruption ends seven days after its payment has landed, but an undecided payment never does", async () => {
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  await using first = await open();
  ledger.fate = "forgotten";
  await expect(first.pay(order, abortingAfterProposal())).rejects.toThrow();
  await first.close();
  vi.setSystemTime(Date.now() + INTERRUPTED_MS);
  await using second = await open();
  const id = await readEarlierId(second.pay(order));
  await second.close();

  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  vi.setSystemTime(Date.now() + INTERRUPTED_MS - 1_000);
  await using third = await open();
  expect(await readEarlierId(third.pay(order))).toBe(id);
  vi.setSystemTime(Date.now() + 1_000);
  await third.pay(order, QUICKLY);
});

test("a mark that cannot be stored blocks calls without a key until it is stored", async () => {
  await using wallet = await open();
  const payment = await wallet.pay(order, QUICKLY);
  await payment.confirmed(QUICKLY);
  leaveRecentPast();
  const update = vi.spyOn(store, "update").mockRejectedValue(new Error("the store is unavailable"));
  await expect(wallet.pay({ ...order, amount: 1n }, { idempotencyKey: payment.id })).rejects.toThrow();
  await expect(wallet.pay(order)).rejects.toThrow("the store is unavailable");
  update.mockRestore();
  expect(await readEarlierId(wallet.pay(order))).toBe(payment.id);
});

test.each(CALLS)("a retry of %s is rejected as a repeat if it fails for another reason", async (_, call) => {
  await using wallet = await open();
  await call(wallet, abortingAfterProposal()).catch(() => {});
  const outage = new SdkError("NodeUnavailable", "offline");
  for (const method of ["networkState", "blocks"] as const)
    vi.spyOn(ledger, method).mockRejectedValue(outage);
  await readEarlierId(call(wallet, QUICKLY));
});

test("a repeat is rejected before it is signed", async () => {
  await using wallet = await open();
  await wallet.pay(order, QUICKLY);
  const authorize = vi.fn();
  await readEarlierId(wallet.pay(order, { authorize }));
  await readEarlierId(wallet.prepare(order, { ...approving(), authorize }));
  expect(authorize).not.toHaveBeenCalled();
});

test("of two wallet objects that would both wait for change, one pays", async () => {
  await using first = await open();
  await using second = await open();
  ledger.fate = "forgotten";
  const holder = await first.pay({ to: shop, amount: 16n * MOB }, QUICKLY);
  const calls = [first, second].map((wallet) => wallet.pay(order, QUICKLY));
  const named = await Promise.any(calls.map(readEarlierId));
  ledger.fate = "appended";
  await holder.confirmed({ ...QUICKLY, resubmitInterval: 1 });
  expect((await Promise.any(calls)).id).toBe(named);
  expect((await first.payments()).payments).toHaveLength(2);
});

test("a payment that waits for change is equal only to one for the same request", async () => {
  await using wallet = await open();
  ledger.fate = "forgotten";
  await wallet.pay({ to: shop, amount: 16n * MOB }, QUICKLY);
  const wait = async (payee: Payee, options = {}) => {
    const count = wallet.openPayments.length;
    wallet.pay(payee, options).catch(() => {});
    await vi.waitUntil(() => wallet.openPayments.length > count);
  };
  for (const paymentRequestId of [7n, 8n]) await wait({ ...order, paymentRequestId });
  // The store does not have this payment's request id.
  const keyed = { to: shop, amount: 2n * MOB, paymentRequestId: 9n };
  await wait(keyed, { idempotencyKey: "keyed" });
  expect(await readEarlierId(wallet.pay(keyed))).toBe("keyed");
});

describe("a rebuild", () => {
  /** Sends a payment that no node includes, and returns a function that makes it lose its input to another device. */
  async function sendStuck(wallet: OpenWallet, options: object) {
    ledger.fate = "forgotten";
    const payment = await wallet.pay(order, { ...options, resubmitInterval: 600_000 });
    ledger.fate = "appended";
    const overtake = async (payee: Payee) => {
      await using device = await walletOf(alice, ledger);
      await device.pay(payee, { ...QUICKLY, idempotencyKey: "other device" });
      await payment.confirmed(QUICKLY).catch(() => {});
      return (await wallet.payment(payment.id))?.outcome;
    };
    return { id: payment.id, overtake };
  }
  const unrelated = { to: AccountKey.random().defaultSubaddress, amount: MOB };

  test.each([
    ["without a key", () => QUICKLY, "unpaid"],
    ["after a review", () => approving(), "unpaid"],
    ["with a key", () => ({ ...QUICKLY, idempotencyKey: "order" }), "paid"],
  ])("%s, if an equal payment has taken its input", async (_, createOptions, outcome) => {
    await using wallet = await open();
    const { overtake } = await sendStuck(wallet, createOptions());
    expect(await overtake(order)).toBe(outcome);
  });

  test("is not stopped by an undecided payment of another amount", async () => {
    await using wallet = await open();
    const { overtake } = await sendStuck(wallet, approving());
    ledger.fates.push("forgotten");
    await wallet.pay({ ...order, amount: 2n * MOB }, { resubmitInterval: 600_000 });
    expect(await overtake(unrelated)).toBe("paid");
  });

  test.each([
    [true, "paid"],
    [false, "unpaid"],
  ])(
    "after a later equal payment whose user has approved the repeat (%s) is %s",
    async (isApproved, outcome) => {
      await using wallet = await open();
      const { id, overtake } = await sendStuck(wallet, approving());
      await wallet.pay(order, isApproved ? approving(id) : { ...QUICKLY, idempotencyKey: "later" });
      expect(await overtake(unrelated)).toBe(outcome);
    },
  );

  test("is not checked while an earlier transaction can land", async () => {
    await using wallet = await open();
    const options = approving();
    await sendStuck(wallet, options);
    await wallet.pay(order, { ...QUICKLY, idempotencyKey: "later" });
    await (await wallet.pay(order, { ...options, fee: MOB })).confirmed(QUICKLY);
    expect(await wallet.payment(options.idempotencyKey)).toMatchObject({ outcome: "paid", fee: MOB });
  });
});

test("a running call that has stored its transaction rejects a retry without waiting for the node", async () => {
  await using wallet = await open();
  const next = Promise.withResolvers<unknown>();
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementationOnce(async (tx) => {
    next.resolve(readEarlierId(wallet.pay(order, QUICKLY)));
    await next.promise.catch(() => {});
    return propose(tx);
  });
  const [payment, named] = await Promise.all([wallet.pay(order, QUICKLY), next.promise]);
  expect(named).toBe(payment.id);
  expect(listTransactions(ledger)).toHaveLength(1);
});

test("a keyless call that its layer repeats is not rejected by a later payment", async () => {
  await using first = await open();
  const options = { ...QUICKLY, idempotencyKey: "generated", repeats: { isKeyless: true } };
  await (await first.pay(order, options)).confirmed(QUICKLY);
  await first.pay(order, approving("generated"));
  await using second = await open();
  expect((await second.pay(order, options)).id).toBe("generated");
  expect(listTransactions(ledger)).toHaveLength(2);
});

test("another request id, or a sweep to another recipient, is not a repeat", async () => {
  await using first = await open();
  await using second = await open();
  await (await first.pay({ ...order, paymentRequestId: 7n }, QUICKLY)).confirmed(QUICKLY);
  await (await second.pay({ ...order, paymentRequestId: 8n }, QUICKLY)).confirmed(QUICKLY);
  await (await first.sweep(shop, QUICKLY)).confirmed(QUICKLY);
  ledger.fund(alice.defaultSubaddress, [MOB]);
  await second.sweep(AccountKey.random().defaultSubaddress, QUICKLY);
  expect(listTransactions(ledger)).toHaveLength(4);
});
