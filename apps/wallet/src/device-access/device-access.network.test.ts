import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { type SimulatedLedgerDevice, simulatedLedgerDevice } from "@mobilecoin-ts/sdk/ledger-device/testing";
import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { expect, test, vi } from "vitest";
import { failureReasonOf } from "../errors/transfers/failure.ts";
import { Merging } from "../pay/merging.ts";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { PASSWORD, TestBrowser } from "../session/testing/test-browser.ts";
import { cancelPaymentSpend, paymentSpend } from "../spend/payment-spend.ts";
import { SpendReview } from "../spend/spend-review.ts";
import type { DeviceKeysRequest } from "../vault/vault.ts";
import { DeviceAccess } from "./device-access.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;
const recipient = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });

/** Opens a wallet with a Ledger account that has received `values`. */
async function openAccount(values: readonly bigint[] = [3n * MOB], request: DeviceKeysRequest = {}) {
  const { accountIndex = 0 } = request;
  const mnemonic = generateMnemonic();
  const ledger = ledgerWithDecoys();
  const fund = (more: readonly bigint[]) =>
    ledger.fund(AccountKey.fromMnemonic(mnemonic, accountIndex).defaultSubaddress, more);
  fund(values);
  const device = simulatedLedgerDevice({ mnemonic });
  const port = { device };
  const access = new DeviceAccess({ choose: async () => {}, connect: () => port.device.connect() });
  const { session } = await new TestBrowser(ledger).openTab({ deviceGate: access.gate });
  const words = await access.use(() => session.vault.readDeviceKeys(access.gate, request));
  const { id } = await session.vault.addAccount({
    name: "Ledger",
    words,
    isLedgerDevice: true,
    deviceAccountIndex: accountIndex,
  });
  await session.refreshAccounts();
  await session.chooseAccount(id);
  const account = session.account.value;
  const { wallet, payments, view } = account;
  await account.refresh();
  const spender = { id, wallet, payments, session, device: access };
  /** Reviews and sends 1 MOB. Returns the reason if it was not sent. */
  const pay = async () => {
    const order = { id: createIdempotencyKey(), to: recipient, amount: MOB, tokenId: 0n };
    const review = new SpendReview(paymentSpend(spender, order));
    await review.quote();
    await review.confirm(review.state.value, review.repeats);
    if (review.state.value.is === "failed") return review.state.value.reason;
    await expect.poll(() => payments.attempts.value.get(order.id)?.isRunning).toBe(false);
    return payments.attempts.value.get(order.id)?.error === undefined;
  };
  const balance = async () => {
    await account.refresh();
    return view.value.balances.get(0n);
  };
  return { ...account, mnemonic, session, ledger, device, port, access, fund, pay, balance };
}

test("the device signs the cancellation of a pending payment", async () => {
  const account = await openAccount();
  const { ledger, view, pay, access } = account;
  ledger.fate = "forgotten";
  await pay();
  const review = new SpendReview(cancelPaymentSpend({ ...account, device: access }, view.value.outbox[0]!));
  await review.quote();
  expect(await review.confirm(review.state.value)).toBeDefined();
  ledger.fates.push("appended");
  await ledger.propose(ledger.proposed.at(-1)!);
  await expect
    .poll(() => account.refresh().then(() => view.value.outbox))
    .toMatchObject([{ isCancelled: true }]);
});

test("a device failure sends and reserves nothing, and a retry pays once", async () => {
  const { device, port, access, ledger, view, pay, balance } = await openAccount();
  /** Runs `action` once the device has reached a stage of the payment. */
  const when = (kind: string, action: () => void) => {
    const stop = access.status.subscribe((status) => {
      if (status.kind !== kind) return;
      stop();
      action();
    });
  };
  const faults: readonly (readonly [string, (device: SimulatedLedgerDevice) => void])[] = [
    ["deviceLocked", () => Object.assign(device, { isLocked: true })],
    ["deviceWrongApp", () => device.openApp("Bitcoin")],
    [
      "deviceWrongAccount",
      () => Object.assign(port, { device: simulatedLedgerDevice({ mnemonic: generateMnemonic() }) }),
    ],
    ["deviceRejected", () => Object.assign(device.answers, { transaction: "reject" })],
    ["deviceNotConnected", () => when("signing", () => device.unplug())],
    ["deviceCanceled", () => when("signing", () => access.cancel())],
  ];
  for (const [reason, fault] of faults) {
    fault(device);
    expect(await pay()).toBe(reason);
    expect(await balance()).toEqual({ total: 3n * MOB, spendable: 3n * MOB, unverified: 0n });
    expect([ledger.proposed, view.value.payments.size, device.connections]).toEqual([[], 0, 0]);
    Object.assign(device, { isLocked: false }).answers.transaction = "approve";
    device.plugIn();
    device.openApp("MobileCoin");
    port.device = device;
  }
  expect(await pay()).toBe(true);
  const rest = 2n * MOB - FEE;
  await vi.waitFor(
    async () => expect(await balance()).toEqual({ total: rest, spendable: rest, unverified: 0n }),
    { timeout: 60_000 },
  );
  expect([ledger.proposed.length, view.value.madeElsewhere]).toEqual([1, []]);
});

test("a sync stops using the device after it asks for approval, and reports new funds as unverified", async () => {
  const { device, access, wallet, view, refresh, fund, pay, balance } = await openAccount();
  // Reopening the app makes it ask for approval again.
  device.openApp("MobileCoin");
  device.answers.sync = "wait";
  fund([MOB]);
  expect(await balance()).toEqual({ total: 3n * MOB, spendable: 3n * MOB, unverified: MOB });
  const { exchanges } = device;
  await refresh();
  expect([device.exchanges, view.value.syncStatus.state]).toEqual([exchanges, "current"]);

  const quoting = wallet.quote({ to: recipient, amount: 3n * MOB });
  expect(await quoting.catch(failureReasonOf)).toBe("fundsUnchecked");

  device.answers.sync = "reject";
  expect(await access.use(refresh).catch(failureReasonOf)).toBe("deviceRejected");
  device.answers.sync = "approve";
  await access.use(refresh);
  expect(await balance()).toEqual({ total: 4n * MOB, spendable: 4n * MOB, unverified: 0n });
  expect(await pay()).toBe(true);
});

test("dismissing a warning does not hide an earlier payment that the device reveals later", async () => {
  const { mnemonic, device, access, ledger, view, refresh, fund, acceptElsewhere } = await openAccount();
  const flagged = () => view.value.madeElsewhere.map(({ amount }) => amount);
  device.unplug();
  fund([500n * MOB]);
  await using other = await openWallet({ account: mnemonic, network: ledger });
  await (await other.pay({ to: recipient, amount: 490n * MOB }, { memos: "none" })).confirmed();
  await (await other.pay({ to: recipient, amount: MOB })).confirmed();
  await refresh();
  expect(flagged()).toEqual([MOB]);
  await acceptElsewhere();
  expect(flagged()).toEqual([]);

  device.plugIn();
  await access.use(refresh);
  expect(flagged()).toEqual([490n * MOB + FEE]);
  await acceptElsewhere();
  expect(flagged()).toEqual([]);
});

test("a deposit during an approval does not replace the prompt", async () => {
  const { device, access, refresh, fund, pay } = await openAccount();
  device.answers.transaction = "wait";
  const paying = pay();
  await vi.waitFor(() => expect(access.status.value.kind).toBe("approveTransaction"), { timeout: 200_000 });
  fund([MOB]);
  const syncing = refresh();
  await vi.waitUntil(async () => (await navigator.locks.query()).pending?.length, { timeout: 200_000 });
  expect(access.status.value.kind).toBe("approveTransaction");
  device.answers.transaction = "approve";
  expect(await paying).toBe(true);
  await syncing;
  await vi.waitFor(() => expect(access.status.value.kind).toBe("idle"), { timeout: 60_000 });
});

test("resumed merging counts the steps of earlier attempts", async () => {
  const { device, access, wallet } = await openAccount(Array<bigint>(18).fill(MOB));
  const merging = new Merging(wallet, access);
  const goal = { amount: 17n * MOB, tokenId: 0n, maxFee: FEE, outputs: 1 };
  const stop = merging.state.subscribe((state) => {
    if (state.is === "merging" && state.done === 1) device.answers.transaction = "reject";
  });
  await merging.run(goal);
  stop();
  await merging.run(goal);
  expect(merging.state.value).toEqual({ is: "failed", done: 1, reason: "deviceRejected" });
});

test("merging asks for an approval on the device", async () => {
  const { device, access, wallet } = await openAccount([MOB, MOB]);
  const merging = new Merging(wallet, access);
  const goal = { amount: MOB + 1n, tokenId: 0n, maxFee: FEE, outputs: 1 };
  device.answers.transaction = "reject";
  await merging.run(goal);
  expect(merging.state.value).toEqual({ is: "failed", done: 0, reason: "deviceRejected" });
  device.answers.transaction = "approve";
  await merging.run(goal);
  expect(merging.state.value).toEqual({ is: "merged" });
});

test("locking the wallet during an approval releases the device and sends nothing", async () => {
  const { device, session, ledger, pay } = await openAccount();
  device.answers.transaction = "wait";
  const paying = pay();
  await vi.waitFor(() => expect(device.prompt).toBe("transaction"), { timeout: 200_000 });
  await session.lock();
  expect(await paying).not.toBe(true);
  await vi.waitFor(() => expect(device.connections).toBe(0), { timeout: 60_000 });
  expect(ledger.proposed).toEqual([]);
});

test("a backup restores a Ledger account", async () => {
  const { session, ledger } = await openAccount();
  const restored = new TestBrowser(ledger);
  await restored.restore(await session.vault.backup());
  const vault = await restored.openVault();
  const [own, onDevice] = await vault.accounts();
  expect([own?.isLedgerDevice, onDevice?.isLedgerDevice]).toEqual([undefined, true]);
  expect(await vault.words(onDevice?.id ?? "", PASSWORD)).toBe("");
});

test("another account index pays, and uses its Fog address only under that provider", async () => {
  const fog = { reportUrl: "fog://fog.example", reportId: "", authoritySpki: Uint8Array.of(1) };
  const { id, mnemonic, session, access, wallet, pay } = await openAccount([3n * MOB], {
    accountIndex: 3,
    fog,
  });
  const keys = AccountKey.fromMnemonic(mnemonic, 3);
  expect(await session.vault.addressOf(id, { fog })).toBe(String(keys.withFog(fog).defaultSubaddress));
  for (const other of [
    { reportUrl: "fog://other.example" },
    { reportId: "1" },
    { authoritySpki: Uint8Array.of(2) },
  ])
    expect(await session.vault.addressOf(id, { fog: { ...fog, ...other } })).toBe(
      String(keys.defaultSubaddress),
    );
  await access.use(() => wallet.sync());
  expect(await pay()).toBe(true);
});
