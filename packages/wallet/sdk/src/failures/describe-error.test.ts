import { readFileSync } from "node:fs";
import { AccountKey } from "@mobilecoin-ts/account";
import { AccountError, type AccountErrorCode } from "@mobilecoin-ts/account/internal/error";
import type { ErrorData } from "@mobilecoin-ts/runtime";
import { expect, onTestFinished, test, vi } from "vitest";
import { SdkError, type SdkErrorCode } from "../error.ts";
import { parseAmount } from "../parse-amount.ts";
import { insufficientFunds, keyCancelled, keyReused, paymentStopped } from "../payments/model/errors.ts";
import { readOutcome, withOutcome } from "../payments/model/outcome.ts";
import { repeatedPayment } from "../payments/model/repeats.ts";
import { reportLag } from "../payments/plan/shortfall.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { describeError } from "./describe-error.ts";

const MESSAGE = "Fog view at insecure-fog-view://localhost:5200/ is not responding";
const WARNING = /do not send another/;

/** Returns the codes that an error module declares. */
function readCodes<Code extends string>(path: string): Code[] {
  const source = readFileSync(new URL(path, import.meta.url), "utf8");
  return [...source.matchAll(/^ {2}readonly ([A-Z]\w+):/gm)].map(([, code]) => code as Code);
}

const create = (code: SdkErrorCode, data: ErrorData = {}) => new SdkError(code, MESSAGE, { data });
const markUnpaid = (error: unknown) => withOutcome(error, { outcome: "unpaid", idempotencyKey: "key" });
const createAll = () => [
  ...readCodes<SdkErrorCode>("../error.ts").map((code) => create(code)),
  ...readCodes<AccountErrorCode>("../../../../protocol/account/src/error.ts").map(
    (code) => new AccountError(code, MESSAGE),
  ),
];

test("every code has a short sentence without developer terms, promises or invitations to pay", () => {
  expect(createAll().length).toBeGreaterThan(70);
  for (const error of [...createAll(), ...createAll().map(markUnpaid)]) {
    const sentence = describeError(error);
    expect(sentence).toMatch(/^[A-Z][\w ,.']{10,100}\.$/);
    expect(sentence).not.toMatch(/\b(fog|node|enclave|idempotency|outputs?|store|worker|token|localhost)\b/i);
    expect(sentence).not.toMatch(/nothing|not (sent|paid|made)|retry|(try|pay|send)( it)? again/i);
  }
  const generic = createAll().filter((error) => describeError(error) === describeError(undefined));
  expect(generic.map(({ code }) => code)).toEqual(["HistoryPaged"]);
});

test("any error of a payment that may have been made warns against another payment", () => {
  for (const error of [...createAll(), new Error(MESSAGE)])
    expect(describeError(withOutcome(error, { outcome: "unknown", idempotencyKey: "key" }))).toMatch(WARNING);
});

test.each(["Rejected", "TombstonePassed", "SpentByAnotherPayment", "UnknownPayment"] as const)(
  "%s reports a failed payment only if it is unpaid",
  (code) => {
    expect(describeError(create(code))).toMatch(WARNING);
    expect(describeError(markUnpaid(create(code)))).not.toMatch(WARNING);
  },
);

test.each([
  [
    create("FogUnavailable", { suspect: "connection" }),
    "Cannot reach the payment network. Check your connection.",
  ],
  [create("InsufficientFunds", { reserved: 2n }), "A pending payment is holding"],
  [create("InsufficientFunds", { reserved: 2n, offered: 1n }), "An open offer is holding"],
  [create("AttestationRefused", { clock: "behind" }), "date or time"],
  [create("FogKeyUnavailable", { reason: "invalidAddress" }), "cannot receive payments"],
  [create("GiftUnavailable", { state: "pending" }), "not ready yet"],
  [markUnpaid(keyCancelled()), "This payment was canceled."],
  [keyCancelled(), "This payment was canceled."],
  [markUnpaid(keyReused()), "do not send another"],
  [markUnpaid(paymentStopped()), "request to cancel"],
  [reportLag({ synced: 1n, network: 3n, usesFog: true }), "catching up"],
  [reportLag({ synced: 1n, network: 3n, usesFog: false }), "catching up"],
  [new SdkError("NotEnoughMixins", MESSAGE, { retryable: true }), "catching up"],
  [
    create("InsufficientFunds", { tokenId: 0n, required: 2n, available: 1n, blocksBehind: 1n }),
    "still syncing",
  ],
  [create("OfferUnavailable", { state: "taken" }), "already been accepted"],
  [create("NetworkNotTrusted", { reason: "chain" }), "different network"],
  [create("StoredState", { reason: "future" }), "cannot use its data"],
  [
    insufficientFunds("", { tokenId: 1n, amount: 5_000_000n, fee: 2_560n }, [1_000_000n]),
    "You need 5.00256 eUSD with the fee, but 1 eUSD is available.",
  ],
])("uses the error's data: %#", (error, sentence) => {
  expect(describeError(error)).toContain(sentence);
});

test.each(["reverted", "otherLedger"])("a changed chain is not reported as damage: %s", (reason) => {
  const sentence = describeError(create("StoredState", { reason }));
  expect(sentence).toMatch(/network/);
  expect(sentence).not.toMatch(/damaged|restore|recovery phrase/i);
});

test("a repeat points to the history, although its outcome is unknown", () => {
  for (const reason of ["equal", "interrupted", "request", "similar"] as const)
    expect(describeError(repeatedPayment(reason, undefined))).toMatch(
      /Check your history before you pay again/,
    );
});

test.each(["FogUnavailable", "NodeUnavailable", "ServiceUnavailable"] as const)(
  "%s does not blame the connection unless the browser is offline",
  (code) => {
    expect(describeError(create(code))).toBe(
      "The payment network is not available right now. Check back later.",
    );
    onTestFinished(() => void vi.unstubAllGlobals());
    vi.stubGlobal("navigator", { onLine: false });
    expect(describeError(create(code))).toMatch(/Check your connection/);
  },
);

test("a quote for a reserved or a spent input names that cause, and does not claim that its key is unpaid", async () => {
  const account = AccountKey.random();
  const ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await walletOf(account, ledger);
  const inputs = (await wallet.sync()).unspent.map(({ txOut }) => txOut.publicKey);
  const quote = () =>
    wallet.quote({ to: wallet.address, amount: MOB }, { inputs }).catch((error: unknown) => error);
  const offer = await wallet.swaps.offer(MOB, "1 eUSD");
  expect(describeError(await quote())).toMatch(/^These funds are reserved/);
  await (await wallet.swaps.cancel(offer)).confirmed(QUICKLY);
  expect(describeError(await quote())).toMatch(/^Another payment has used these funds/);
  expect(readOutcome(await quote()).outcome).toBe("unknown");
});

test("never shows the text of an unknown error", () => {
  const newer = [create("Future" as SdkErrorCode), new AccountError("Future" as AccountErrorCode, MESSAGE)];
  for (const error of [...newer, new TypeError(MESSAGE), MESSAGE, null, { code: "WrongPassword" }])
    expect(describeError(error)).toBe("Something went wrong.");
});

test("cancelling an unsent payment is described as a cancellation", async () => {
  const account = AccountKey.random();
  const ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await walletOf(account, ledger);
  const { id } = await wallet.prepare({ to: wallet.address, amount: MOB });
  expect(await wallet.cancel(id).catch(describeError)).toBe("This payment was canceled before it was sent.");
});

test("an action that a payment's state prevents does not blame the amount", async () => {
  const account = AccountKey.random();
  const ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await walletOf(account, ledger);
  const { id } = await wallet.pay({ to: wallet.address, amount: MOB });
  expect(await wallet.discard(id).catch(describeError)).toMatch(/Check its status/);
});

test.each([
  [
    `${"zoo ".repeat(6)}rokcet ${"zoo ".repeat(5)}`,
    "Word 7 of this recovery phrase is not valid. Check its spelling.",
  ],
  ["zoo ".repeat(23), "This recovery phrase has 23 words. Check for a missing or extra word."],
  ["zoo ".repeat(24), "This recovery phrase is not valid. Check each word and their order."],
  ["my password", "This recovery phrase is not valid. Check each word and their order."],
])("locates the mistake in a phrase without quoting it: %#", async (phrase, sentence) => {
  expect(await AccountKey.derive(phrase).catch(describeError)).toBe(sentence);
});

test.each([
  ["1,5 MOB", "Enter the amount with a decimal point and no other separators, as in 1500.25."],
  ["1.5.0 MOB", "Enter the amount with a decimal point and no other separators, as in 1500.25."],
  ["0.0000001 eUSD", "Enter an amount with at most 6 decimal places."],
  ["1.5 units of token 7", "Enter a whole number."],
  ["99999999 MOB", "This amount is too large."],
  ["five MOB", "This amount is not valid."],
])("explains the mistake in %s, also in a payment", async (amount, sentence) => {
  expect(await Promise.resolve(amount).then(parseAmount).catch(describeError)).toBe(sentence);
  await using wallet = await walletOf(AccountKey.random(), ledgerOfStrangers());
  expect(await wallet.quote({ to: wallet.address, amount }).catch(describeError)).toBe(sentence);
});

test("names the expected token of an amount", async () => {
  const parse = async () => parseAmount("5 MOB", 1n);
  expect(await parse().catch(describeError)).toBe("Enter the amount in eUSD.");
});
