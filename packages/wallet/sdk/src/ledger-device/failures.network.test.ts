import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import type { UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { FEE, MOB } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { Instruction } from "./commands.ts";
import { ledgerSigner } from "./ledger-signer.ts";
import { deviceWallet, restore } from "./testing/device-wallet.ts";
import { simulatedLedgerDevice } from "./testing/index.ts";

const toBob = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const newDevice = () => simulatedLedgerDevice({ mnemonic: generateMnemonic() });

type Setup = Awaited<ReturnType<typeof deviceWallet>>;

/** Checks that nothing was sent or reserved, and that the wallet's only output can still be spent. */
async function expectRecovery({ ledger, wallet }: Setup): Promise<void> {
  expect(ledger.proposed).toEqual([]);
  expect(wallet.openPayments).toEqual([]);
  expect(wallet.snapshot.balance().spendable).toBe(10n * MOB);
  await (await wallet.pay(toBob, { idempotencyKey: "order" })).confirmed();
}

/** Runs `action` once, just before the device receives `instruction`. */
function before({ hooks }: Setup, instruction: number, action: () => unknown): void {
  hooks.beforeExchange = (apdu) => {
    if (apdu[1] !== instruction) return;
    delete hooks.beforeExchange;
    return action();
  };
}

describe("a failed payment reserves nothing, and the next one works", () => {
  const lock = ({ device }: Setup) => Object.assign(device, { isLocked: true });
  const cases: readonly [string, string, RegExp, (setup: Setup) => unknown][] = [
    ["no device", "DeviceNotConnected", /check its cable/, ({ device }) => device.unplug()],
    ["a locked device", "DeviceLocked", /enter its PIN/, lock],
    [
      "a lock while signing",
      "DeviceLocked",
      /enter its PIN/,
      (s) => before(s, Instruction.signRing, () => lock(s)),
    ],
    [
      "another app",
      "DeviceWrongApp",
      /MobileCoin app is not open/,
      ({ device }) => device.openApp("Bitcoin"),
    ],
    [
      "a rejected transaction",
      "DeviceRejected",
      /transaction was rejected/,
      ({ device }) => Object.assign(device.answers, { transaction: "reject" }),
    ],
    [
      "a cancellation while signing",
      "DeviceRejected",
      /transaction was rejected/,
      (s) => before(s, Instruction.ringMember, () => s.device.press("both")),
    ],
    [
      "a rejected sync request",
      "DeviceRejected",
      /sync request was rejected/,
      ({ device }) => {
        device.openApp("MobileCoin");
        device.answers.sync = "reject";
      },
    ],
  ];
  test.each(cases)("after %s", async (_, code, message, cause) => {
    const setup = await deviceWallet();
    cause(setup);
    const payment = setup.wallet.pay(toBob, { idempotencyKey: "order" });
    await expect(payment).rejects.toMatchObject({ code, message: expect.stringMatching(message) });
    restore(setup.device);
    await expectRecovery(setup);
  });

  test("after an abort at the prompt, which the signer withdraws", async () => {
    const setup = await deviceWallet();
    const { device, wallet } = setup;
    const controller = new AbortController();
    device.answers.transaction = "wait";
    before(setup, Instruction.state, () => controller.abort(new Error("cancelled")));
    await expect(wallet.pay(toBob, { signal: controller.signal })).rejects.toThrow("cancelled");
    await expect.poll(() => setup.statuses.at(-1)?.kind).toBe("idle");
    expect([device.prompts.at(-1), device.prompt]).toEqual(["transaction", undefined]);
    device.answers.transaction = "approve";
    await expectRecovery(setup);
  });
});

describe("a wallet", () => {
  test("pays although the app resets itself at the start of the transaction", async () => {
    const setup = await deviceWallet();
    setup.device.answers.transaction = "reject";
    await expect(setup.wallet.pay(toBob)).rejects.toMatchObject({ code: "DeviceRejected" });
    setup.device.answers.transaction = "approve";
    before(setup, Instruction.startSummary, () => setup.device.idle(5));
    await expectRecovery(setup);
  });

  test("confirms a payment without the device, and verifies the change once it is back", async () => {
    const setup = await deviceWallet();
    const { device, wallet } = setup;
    before(setup, Instruction.complete, () => device.unplug());
    await (await wallet.pay(toBob)).confirmed();
    const absent = { code: "SignerUnavailable", cause: { code: "DeviceNotConnected" } };
    await expect(wallet.sync()).rejects.toMatchObject(absent);
    expect(wallet.snapshot.balance()).toEqual({ total: 0n, spendable: 0n, unverified: 9n * MOB - FEE });
    await expect(wallet.pay(toBob, { idempotencyKey: "second" })).rejects.toMatchObject(absent);
    device.plugIn();
    expect((await wallet.sync()).balance().spendable).toBe(9n * MOB - FEE);
  });

  test("reports the missing device instead of missing funds", async () => {
    const { ledger, device, wallet } = await deviceWallet([]);
    device.unplug();
    ledger.fund(wallet.address, [10n * MOB]);
    const absent = { code: "SignerUnavailable", retryable: true, cause: { code: "DeviceNotConnected" } };
    await expect(wallet.quote(toBob)).rejects.toMatchObject(absent);
    await expect(wallet.merge({ amount: MOB }).next()).rejects.toMatchObject(absent);
    await expect(wallet.maxSpendable()).rejects.toMatchObject(absent);
    expect((await wallet.maxSpendable(1n)).atOnce).toBe(0n);
    device.plugIn();
    expect((await wallet.maxSpendable()).atOnce).toBe(10n * MOB - FEE);
    await expect(wallet.quote({ ...toBob, amount: 11n * MOB })).rejects.toMatchObject({
      code: "InsufficientFunds",
    });
  });

  test("without a signer reports only verified funds", async () => {
    const { account, ledger } = await deviceWallet();
    await using wallet = await openWallet({ network: ledger, account: account.viewAccountKey() });
    await expect(wallet.quote(toBob)).rejects.toMatchObject({ code: "InsufficientFunds" });
    expect((await wallet.maxSpendable()).atOnce).toBe(0n);
  });

  test("confirms a payment while a sync waits for the prompt, and verifies all outputs afterwards", async () => {
    const { ledger, device, wallet } = await deviceWallet();
    ledger.fate = "forgotten";
    const payment = await wallet.pay(toBob);
    device.openApp("MobileCoin");
    device.answers.sync = "wait";
    ledger.fund(wallet.address, [5n * MOB]);
    const sync = wallet.sync();
    await vi.waitUntil(() => device.prompt === "sync", { timeout: 30_000 });
    ledger.fate = "appended";
    await ledger.propose(ledger.proposed[0]!);
    await payment.confirmed();
    expect([device.prompt, wallet.snapshot.balance().unverified]).toEqual(["sync", 14n * MOB - FEE]);

    device.answers.sync = "approve";
    expect((await sync).balance()).toMatchObject({ spendable: 14n * MOB - FEE, unverified: 0n });
    expect(device.prompts).toEqual(["sync", "transaction", "sync"]);
  });

  test("withdraws an unanswered prompt for the change when it is closed", async () => {
    const setup = await deviceWallet();
    const { ledger, device, wallet } = setup;
    ledger.fate = "forgotten";
    const payment = await wallet.pay(toBob);
    device.openApp("MobileCoin");
    device.answers.sync = "wait";
    ledger.fate = "appended";
    await ledger.propose(ledger.proposed[0]!);
    await payment.confirmed();
    await vi.waitUntil(() => device.prompt === "sync", { timeout: 30_000 });
    await wallet.close();
    await vi.waitUntil(() => setup.statuses.at(-1)?.kind === "idle", { timeout: 30_000 });
  });

  test("syncs after a signature that is in progress, without disturbing it", async () => {
    const setup = await deviceWallet();
    const { ledger, wallet } = setup;
    let sync: Promise<unknown> | undefined;
    before(setup, Instruction.startRing, () => {
      ledger.fund(wallet.address, [5n * MOB]);
      sync = wallet.sync();
    });
    await (await wallet.pay(toBob)).confirmed();
    await sync;
    expect((await wallet.sync()).balance().total).toBe(14n * MOB - FEE);
  });

  test("needs another approval to retry a payment that has expired", async () => {
    const { ledger, device, wallet } = await deviceWallet();
    ledger.fate = "forgotten";
    const payment = await wallet.pay(toBob, { idempotencyKey: "order" });
    for (let i = 0; i < 101; i++) ledger.append([]);
    await expect(payment.confirmed()).rejects.toMatchObject({ code: "TombstonePassed" });
    ledger.fate = "appended";
    await (await wallet.pay(toBob, { idempotencyKey: "order" })).confirmed();
    expect(device.prompts).toEqual(["sync", "transaction", "transaction"]);
    expect((await wallet.sync()).balance().spendable).toBe(9n * MOB - FEE);
  });

  test.each(["device", "account index"])("stores no key images from another %s", async (kind) => {
    const { account, ledger, device } = await deviceWallet();
    const instructions = new Set<number>();
    const other = kind === "device" ? newDevice() : device;
    // The signer is not told which account to expect.
    await using signer = ledgerSigner({
      accountIndex: kind === "device" ? 0 : 1,
      async connect() {
        const { exchange, close } = await other.connect();
        const record = (apdu: Uint8Array) => {
          instructions.add(apdu[1]!);
          return exchange(apdu);
        };
        return { exchange: record, close };
      },
    });
    await using wallet = await openWallet({ network: ledger, account: account.viewAccountKey(), signer });
    await expect(wallet.sync()).rejects.toMatchObject({ cause: { code: "DeviceWrongAccount" } });
    expect(wallet.snapshot.balance()).toEqual({ total: 0n, spendable: 0n, unverified: 10n * MOB });
    expect([...instructions]).toEqual([Instruction.appInfo, Instruction.accountKeys]);
  });

  test("shows no transaction on another device", async () => {
    const { account, ledger, signer } = await deviceWallet();
    const device = newDevice();
    await using other = ledgerSigner({ connect: device.connect });
    for (const replaced of [{ memoMac: other.memoMac }, { sign: other.sign }]) {
      const options = { network: ledger, account: account.viewAccountKey() };
      await using wallet = await openWallet({ ...options, signer: { ...signer, ...replaced } });
      await expect(wallet.pay(toBob)).rejects.toMatchObject({ code: "DeviceWrongAccount" });
      expect(wallet.openPayments).toEqual([]);
    }
    expect([device.prompts, ledger.proposed]).toEqual([["sync"], []]);
  });

  test("does not submit a transaction whose key images differ from the stored ones", async () => {
    const { account, ledger, signer } = await deviceWallet();
    await using other = ledgerSigner({ connect: newDevice().connect });
    const mixed = { ...signer, keyImages: (outputs: readonly UnsyncedTxo[]) => other.keyImages(outputs) };
    await using wallet = await openWallet({
      network: ledger,
      account: account.viewAccountKey(),
      signer: mixed,
    });
    await expect(wallet.pay(toBob)).rejects.toMatchObject({ code: "ForeignAnswer" });
    expect(ledger.proposed).toEqual([]);
  });
});

describe("a signer", () => {
  const output = { subaddress: 0n, txOutPublicKey: toBob.to.viewPublicKey };

  test("derives nothing on a device with another account, or after the device is replaced", async () => {
    const [first, second] = [newDevice(), newDevice()];
    await using learning = ledgerSigner({ connect: () => first.connect().catch(second.connect) });
    const account = await learning.viewKeys();
    await using otherIndex = ledgerSigner({ connect: first.connect, account, accountIndex: 1 });
    await expect(otherIndex.keyImages([output])).rejects.toMatchObject({ code: "DeviceWrongAccount" });
    first.unplug();
    await expect(learning.keyImages([output])).rejects.toMatchObject({ code: "DeviceWrongAccount" });
  });

  test("connects at first use, and cancels its calls and releases the device when closed", async () => {
    const device = newDevice();
    device.answers.sync = "wait";
    const signer = ledgerSigner({ connect: device.connect });
    expect(device.connections).toBe(0);
    const calls = Promise.allSettled([signer.viewKeys(), signer.keyImages([output])]);
    await expect.poll(() => device.prompt).toBe("sync");
    await signer.close();
    const closed = { reason: { code: "DeviceNotConnected", retryable: false } };
    expect(await calls).toMatchObject([closed, closed]);
    await expect(signer.viewKeys()).rejects.toThrow("closed");
    expect(device.connections).toBe(0);
  });

  test.each([
    ["the user", "DeviceRejected", /within 60 seconds/],
    ["the device", "DeviceLocked", /enter its PIN/],
  ])("stops waiting if %s does not respond", async (silent, code, message) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const device = newDevice();
    device.answers.sync = "wait";
    const transport = await device.connect();
    // External firmware responds in real time, so the fake clock must not advance during an exchange.
    let response: Promise<Uint8Array> | undefined;
    const waiting = { ...transport, exchange: (apdu: Uint8Array) => (response = transport.exchange(apdu)) };
    const hung = { exchange: () => new Promise<never>(() => {}), close: () => new Promise<never>(() => {}) };
    await using signer = ledgerSigner({ connect: async () => (silent === "the user" ? waiting : hung) });
    let failure: unknown;
    signer.viewKeys().catch((error: unknown) => (failure = error));
    while (failure === undefined) {
      await vi.advanceTimersByTimeAsync(250);
      await response;
    }
    expect(failure).toMatchObject({ code, message: expect.stringMatching(message) });
  });

  test.each([-1, 0.5, 2 ** 31])("rejects the account index %d", (accountIndex) => {
    expect(() => ledgerSigner({ accountIndex })).toThrow(RangeError);
  });
});
