import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { INTERNALS } from "../internals-key.ts";
import { mainnet } from "../network/mainnet.ts";
import type { Payment } from "../payments/payment.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { generateMnemonic, type NativeWallet, openWalletOn } from "./open-wallet.ts";
import { PAGE_URL } from "./page.ts";
import { sqliteStore } from "./sqlite-store.ts";
import { account, expectPaid, fundedLedger, invoice, MOB } from "./testing/funded-ledger.ts";
import { nodeSqlite } from "./testing/native-libraries.ts";
import { SimulatedPhone } from "./testing/simulated-phone.ts";

type PaymentListener = (payment: Pick<Payment, "status">) => void;

let ledger: MemoryLedger;
let phone: SimulatedPhone;
let restarts: string[];

beforeEach(() => {
  ledger = fundedLedger();
  phone = new SimulatedPhone(ledger);
  restarts = [];
});

const open = () => phone.open({ account, onRestart: (reason) => restarts.push(reason) });

/** Calls `action` once, after the ledger has received a proposal and before the wallet has the response. */
function afterProposal<T>(action: () => T): Promise<T> {
  return new Promise((resolve) => {
    phone.onStep = () => {
      if (ledger.proposed.length === 0) return;
      phone.onStep = () => {};
      resolve(action());
    };
  });
}

test("a wallet in a WebView prepares and submits a valid payment", async () => {
  ledger.validates = true;
  const wallet = await open();
  expect(wallet.engine.kind).toBe("webview");
  const prepared = await wallet.prepare(invoice);
  expect(prepared.createdAt).toBeInstanceOf(Date);
  await expect(wallet.submit(prepared, { attempt: "00" })).rejects.toMatchObject({ code: "InvalidPayment" });
  expect(await (await wallet.submit(prepared)).confirmed()).toBe(1n);
  ledger.validates = false;
  expect((await wallet.findPayment({ tx: ledger.proposed[0]! }))?.attempt?.id).toBe(prepared.txHash);
  await expectPaid(ledger, wallet);
  expect((await wallet.history({ limit: 1 })).entries).toMatchObject([{ paymentId: prepared.id }]);
  expect(await wallet.snapshot.paidRequests()).toEqual(new Map());
  await expect(wallet.pay({ ...invoice, amount: 9n * MOB })).rejects.toMatchObject({
    code: "InsufficientFunds",
    data: { amount: 9n * MOB },
  });
  await wallet.close();
  expect(phone.views.map(({ isStopped }) => isStopped)).toEqual([true]);
  await expect(wallet.sync()).rejects.toMatchObject({ code: "WorkerUnavailable" });
});

test("options and accounts can inherit their members", async () => {
  class Limit {
    get maxFee() {
      return 1n;
    }
  }
  await using wallet = await open();
  await expect(wallet.pay(invoice, new Limit())).rejects.toMatchObject({ code: "FeeTooHigh" });
  await expect(wallet.prepare(invoice, new Limit())).rejects.toMatchObject({ code: "FeeTooHigh" });
  await expectPaid(ledger, wallet, 0n);

  const mnemonic = await generateMnemonic();
  await using second = await phone.open({ account: Object.create({ mnemonic, accountIndex: 1 }) });
  await using expected = await phone.open({ account: { mnemonic, accountIndex: 1 } });
  expect(String(second.address)).toBe(String(expected.address));
});

test.each([
  ["a plain object", Object.prototype],
  ["an object without a prototype", null],
  ["a class instance", class {}.prototype],
])("a payment uses %s as it was at the time of the call", async (_, prototype) => {
  await using wallet = await open();
  const payee: typeof invoice = Object.assign(Object.create(prototype), invoice);
  const paying = wallet.pay([payee]);
  payee.amount = 2n * MOB;
  await (await paying).confirmed();
  await expectPaid(ledger, wallet);
});

test("a gift object can be canceled", async () => {
  await using wallet = await open();
  await (await wallet.gifts.cancel(await wallet.gifts.create(MOB))).confirmed();
  expect(await wallet.gifts.list()).toMatchObject([{ state: "cancelled" }]);
});

test("a listener's errors are ignored, and a paid payment stays confirmed after closing", async () => {
  const wallet = await open();
  await wallet.onPayment(() => {
    throw new Error("a bug in the app");
  });
  const payment = await wallet.pay(invoice);
  const blockIndex = await payment.confirmed();
  await wallet.close();
  expect(await payment.confirmed()).toBe(blockIndex);
});

test("a wallet that fails to open removes its WebView", async () => {
  await expect(phone.open({ account: "not a phrase" })).rejects.toMatchObject({ code: "InvalidMnemonic" });
  expect(phone.views.map(({ isStopped }) => isStopped)).toEqual([true]);
});

test("the WebView cannot navigate away from its page", async () => {
  await using _wallet = await open();
  const urls = [PAGE_URL, `${PAGE_URL}other`, "https://example.com/", "file:///"];
  expect(urls.filter((url) => phone.view.props.onShouldStartLoadWithRequest({ url }))).toEqual([PAGE_URL]);
});

test("generateMnemonic returns a new valid phrase each time", async () => {
  const phrase = await generateMnemonic();
  expect(phrase.split(" ")).toHaveLength(24);
  expect(AccountKey.fromMnemonic(phrase)).toBeInstanceOf(AccountKey);
  expect(await generateMnemonic()).not.toBe(phrase);
});

test("two wallets on one database make a payment with the same key once", async () => {
  const directory = mkdtempSync(join(tmpdir(), "react-native-"));
  const stores = [1, 2].map(() => sqliteStore("wallet", nodeSqlite(directory)));
  const wallets = await Promise.all(stores.map((store) => phone.open({ account, store })));
  onTestFinished(async () => {
    for (const resource of [...wallets, ...stores]) await resource.close();
    rmSync(directory, { recursive: true });
  });
  const paying = wallets.map(async (wallet) =>
    (await wallet.pay(invoice, { idempotencyKey: "order" })).confirmed(),
  );
  expect(await Promise.all(paying)).toEqual([1n, 1n]);
  for (const wallet of wallets) await expectPaid(ledger, wallet);
});

describe("after a restart", () => {
  test("snapshots, payments, subscriptions and subaddresses keep working", async () => {
    await using wallet = await open();
    const before = await wallet.sync();
    const states: string[] = [];
    await wallet.onPayment(({ status }) => void states.push(status.state));
    const prepared = await wallet.prepare(invoice);
    await wallet.trackSubaddresses(5000n);
    const address = await wallet.addressAt(5000n);
    phone.view.terminate();

    await wallet.submit(prepared);
    await prepared.confirmed();
    expect(JSON.parse(JSON.stringify(prepared)).status).toEqual({ state: "paid", blockIndex: "1" });
    expect(states.at(-1)).toBe("paid");
    expect(await before.outputs).toHaveLength(2);
    ledger.fund(address, [7n], 1n);
    const after = await wallet.sync();
    expect(after.balance(1n).total).toBe(7n);
    expect(after.revision).toBeGreaterThan(before.revision);
    expect(restarts).toEqual(["the system stopped the WebView's process"]);
  });

  test("an event stream continues, and can be ended", async () => {
    await using wallet = await open();
    const events = wallet.events();
    for await (const event of events) {
      if (event.type !== "snapshot") continue;
      if (event.snapshot.balance().total === 7n * MOB) break;
      if (restarts.length > 0) continue;
      phone.view.terminate();
      ledger.fund(wallet.address, [MOB]);
    }
    expect(restarts).toHaveLength(1);

    const second = wallet.events();
    await second.next();
    phone.view.terminate();
    expect(await second.return(undefined)).toEqual({ done: true, value: undefined });
  });

  test.each([
    [
      "an event stream",
      async (wallet: NativeWallet, onPayment: PaymentListener) => {
        const read = async () => {
          for await (const event of wallet.events()) if (event.type === "payment") onPayment(event.payment);
        };
        void read();
      },
    ],
    ["a listener", (wallet: NativeWallet, onPayment: PaymentListener) => wallet.onPayment(onPayment)],
    ["a watcher", (wallet: NativeWallet, payment: PaymentListener) => wallet.watch({ output() {}, payment })],
  ])("%s receives a status that the stopped WebView stored but did not deliver", async (_, subscribe) => {
    const store = memoryStore();
    await using wallet = await phone.open({ account, store });
    const { id } = await wallet.prepare(invoice);
    const states: string[] = [];
    await subscribe(wallet, ({ status }) => void states.push(status.state));
    await expect.poll(() => states).toContain("prepared");

    const stopped = phone.view;
    stopped.stop();
    {
      await using other = await phone.open({ account, store });
      await (await other.submit(id)).confirmed();
    }
    stopped.terminate();
    await expect.poll(() => states.at(-1)).toBe("paid");

    // A final status is not repeated.
    await wallet.sync();
    phone.view.terminate();
    await wallet.sync();
    expect(states.filter((state) => state !== "prepared")).toEqual(["paid"]);
  });

  test("an interrupted gift is funded once, and its code is not logged", async () => {
    await using wallet = await open();
    void afterProposal(() => phone.view.terminate());
    const gift = await wallet.gifts.create(MOB);
    expect((await wallet.gifts.list()).map(({ code }) => code)).toEqual([gift.code]);
    expect(inspect(gift)).not.toContain(gift.code);
  });

  test("an interrupted call that cannot be repeated says what to check", async () => {
    await using wallet = await open();
    const { code } = await wallet.gifts.create(MOB);
    const canceling = wallet.gifts.cancel(code);
    phone.onStep = () => {
      phone.onStep = () => {};
      phone.view.terminate();
    };
    await expect(canceling).rejects.toMatchObject({
      code: "OutcomeUnknown",
      message: expect.stringContaining("openPayments"),
    });
  });

  test("a payment that expires is updated when its wait fails", async () => {
    await using wallet = await phone.open({ account, tombstoneDistance: 3n });
    ledger.fate = "forgotten";
    const payment = await wallet.pay(invoice);
    phone.view.terminate();
    for (let block = 0; block < 4; block++) ledger.fund(invoice.to, [1n]);
    await expect(payment.confirmed()).rejects.toMatchObject({ code: "TombstonePassed" });
    expect(payment.status.state).toBe("void");
  });

  test("a watcher does not see a spent output as unspent again, and receives all outputs even if it throws", async () => {
    await using wallet = await open();
    await wallet.sync();
    const isSpent: boolean[] = [];
    await wallet.watch({
      output: (found) => {
        if (found.state === "owned" && found.output.amount.value === 3n * MOB)
          isSpent.push(found.output.spentIn !== undefined);
        if (restarts.length > 0) throw new Error("a bug in the app");
      },
      payment() {},
    });
    {
      await using otherDevice = await openWallet({ account, network: ledger });
      await (await otherDevice.pay({ ...invoice, amount: 5n * MOB })).confirmed();
    }
    await wallet.sync();
    expect(isSpent.splice(0)).toEqual([false, false, true, true]);
    phone.view.terminate();
    await vi.waitUntil(() => isSpent.length >= 2);
    expect(isSpent).toEqual([true, true]);
  });

  test("the account is the same, even if the caller has erased its copy of the key", async () => {
    const rootEntropy = Buffer.from(account.rootEntropy);
    await using wallet = await phone.open({ account: { rootEntropy } });
    rootEntropy.fill(0);
    phone.view.terminate();
    expect((await wallet.sync()).balance().total).toBe(6n * MOB);
  });

  test("an event stream does not return to an older balance that was saved", async () => {
    await using wallet = await open();
    await wallet.sync();
    const totals: bigint[] = [];
    const read = async () => {
      for await (const event of wallet.events({ pollInterval: Number.POSITIVE_INFINITY }))
        if (event.type === "snapshot") totals.push(event.snapshot.balance().total / MOB);
    };
    void read();
    for (const total of [7n, 8n]) {
      ledger.fund(wallet.address, [MOB]);
      await wallet.sync();
      await expect.poll(() => totals.at(-1)).toBe(total);
      phone.view.terminate();
      await wallet.payments();
      await phone.tick(5);
    }
    expect(totals).toEqual(totals.toSorted());
  });

  test("a wallet that cannot reopen keeps trying without a call", async () => {
    await using wallet = await open();
    const states: string[] = [];
    await wallet.onPayment(({ status }) => void states.push(status.state));
    const stopped = afterProposal(() => {
      phone.view.terminate();
      phone.onStep = () => phone.view.terminate();
    });
    await expect(wallet.pay(invoice)).rejects.toMatchObject({ code: "OutcomeUnknown" });
    await stopped;
    await phone.tick(3);
    phone.onStep = () => {};
    await expect.poll(() => phone.tick(1).then(() => states.at(-1))).toBe("paid");
  });
});

describe("if no WebView keeps running", () => {
  const crashFromNowOn = () => {
    phone.view.terminate();
    phone.onStep = () => phone.view.terminate();
  };

  test("a submitted payment has an unknown outcome, and its key resumes it", async () => {
    await using wallet = await open();
    void afterProposal(crashFromNowOn);
    const error = await wallet.pay(invoice).catch((thrown) => thrown);
    expect(error).toMatchObject({ code: "OutcomeUnknown", retryable: false });
    phone.onStep = () => {};
    await (await wallet.pay(invoice, { idempotencyKey: error.data.idempotencyKey })).confirmed();
    await expectPaid(ledger, wallet);
  });

  test("waiting for confirmation reports an unknown outcome", async () => {
    await using wallet = await open();
    const payment = await wallet.pay(invoice);
    crashFromNowOn();
    await expect(payment.confirmed()).rejects.toMatchObject({ code: "OutcomeUnknown" });
    await expect(wallet.sync()).rejects.toMatchObject({ code: "WorkerUnavailable" });
  });

  test("a call that crashes every WebView fails after four attempts", async () => {
    await using wallet = await open();
    ledger.networkState = () => {
      phone.view.terminate();
      return new Promise(() => {});
    };
    await expect(wallet.sync()).rejects.toMatchObject({ code: "WorkerUnavailable" });
    expect(restarts).toHaveLength(4);
  });

  test("closing the wallet reports an unknown outcome", async () => {
    const wallet = await open();
    const closed = afterProposal(() => {
      phone.view.terminate();
      return wallet.close();
    });
    await expect(wallet.pay(invoice)).rejects.toMatchObject({ code: "OutcomeUnknown" });
    await closed;
    await expect.poll(() => phone.views.every(({ isStopped }) => isStopped)).toBe(true);
  });
});

test("a stop ends a call that has stored nothing", async () => {
  const wallet = await open();
  const authorize = async () => void (await wallet[INTERNALS].stop("order-1"));
  await expect(wallet.pay(invoice, { idempotencyKey: "order-1", authorize })).rejects.toMatchObject({
    retryable: false,
    data: { isCancelRequested: true },
  });
  expect(ledger.proposed).toEqual([]);
  await wallet.close();
});

test("a payment that is interrupted by closing the wallet reports its generated key", async () => {
  const wallet = await open();
  ledger.propose = () => {
    void wallet.close();
    return new Promise(() => {});
  };
  await expect(wallet.pay(invoice)).rejects.toMatchObject({
    code: "OutcomeUnknown",
    data: { idempotencyKey: expect.any(String) },
  });
});

describe("the watchdog", () => {
  test("does not restart an idle WebView", async () => {
    await using _wallet = await open();
    await phone.tick(200);
    expect(restarts).toEqual([]);
  });

  test.each([
    ["with the app, whose timer fires once when it resumes", 1, []],
    ["alone for less than a minute", 55, []],
    ["alone for more than a minute", 65, ["the WebView does not respond"]],
  ])("a payment completes if the WebView is suspended %s", async (_, ticks, expected) => {
    await using wallet = await open();
    const suspended = afterProposal(() => phone.view.suspend());
    const paying = wallet.pay(invoice);
    const resume = await suspended;
    await phone.tick(ticks);
    resume();
    await (await paying).confirmed();
    expect(restarts).toEqual(expected);
    await expectPaid(ledger, wallet);
  });

  test("gives up on a WebView that never starts", async () => {
    phone.onStep = () => phone.view.stop();
    const opening = openWalletOn(phone.platform, { account, network: mainnet, engine: "webview" });
    await Promise.all([expect(opening).rejects.toThrow("the WebView does not respond"), phone.tick(16)]);
  });
});

test.each([
  ["invalid JSON", 'm{"secret words', "the WebView sent a malformed message"],
  ["JSON that is not a message", "mnull", "the WebView sent a malformed message"],
  ["an oversized array", "l9999999999", "a bridge message is too large"],
  ["a second start message", "S", "the WebView reloaded"],
])("the wallet replaces a WebView that sends %s", async (_, frame, reason) => {
  await using wallet = await open();
  const syncing = wallet.sync();
  phone.view.say(frame);
  expect((await syncing).balance().total).toBe(6n * MOB);
  expect(restarts).toEqual([reason]);
});
