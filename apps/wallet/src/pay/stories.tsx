import { mainnet, testnet } from "@mobilecoin-ts/sdk";
import type { ComponentChildren } from "preact";
import { presetSource } from "../network/rates/rate-preset.ts";
import { BURN, type Payee } from "../recipients/payee.ts";
import { SessionProvider, tokenOf } from "../session/index.ts";
import {
  emptyView,
  SAMPLE_CODE,
  SAMPLE_NOW,
  type SampleSessionOptions,
  sampleBalance,
  sampleContacts,
  sampleSession,
} from "../session/testing/sample-session.ts";
import { PasswordSheet } from "../spend/password-sheet.tsx";
import type { AccountRepeat } from "../spend/repeat-list.ts";
import type { Cost, ReviewState } from "../spend/spend-review.ts";
import { sampleRepeat } from "../spend/testing/sample-repeat.ts";
import { AmountPage } from "./amount-page.tsx";
import { MergePage } from "./merge-page.tsx";
import type { MergeState } from "./merging.ts";
import type { Draft, Order } from "./pay-flow.ts";
import { RecipientPage } from "./recipient-page.tsx";
import { ReviewPage } from "./review-page.tsx";
import { ScanView } from "./scan/scan-sheet.tsx";

const MOB = 10n ** 12n;
const noop = () => {};

const [alice, , longName] = sampleContacts;

const payeeOf = (addressHash: string, asked?: Payee["asked"]): Payee => ({
  ...{
    code: SAMPLE_CODE.slice(1),
    address: SAMPLE_CODE.slice(1),
    addressHash,
    isBurn: false,
    fogHost: undefined,
    asked,
  },
});
const toAlice = payeeOf(alice!.addressHash);
const toLongName = payeeOf(longName!.addressHash);
const toRequest = payeeOf(alice!.addressHash, { id: 7n, amount: 3n * MOB, tokenId: 0n, note: "Two coffees" });
const toNewRecipient = payeeOf("99".repeat(16));

const draft: Draft = { payee: toAlice, tokenId: 0n, typed: "12.5", note: "Lunch", redemption: "" };

const order: Order = {
  ...{ id: "1", payee: toAlice, tokenId: 0n, amount: 12_500_000_000_000n },
  ...{ note: "Lunch", redemption: "" },
};

const cost: Cost = { tokenId: 0n, fee: 400_000_000n, merges: 0 };

const inSession = (children: ComponentChildren, options: SampleSessionOptions = {}) => (
  <SessionProvider
    value={sampleSession({ vault: { addressOf: async (id) => `${id}${SAMPLE_CODE}` }, ...options })}
  >
    {children}
  </SessionProvider>
);

const recipient = (text: string, options: SampleSessionOptions = {}) =>
  inSession(<RecipientPage text={text} onPayee={noop} onGift={noop} onOffer={noop} />, options);

const amount = (change: Partial<Draft>, options: SampleSessionOptions = {}) =>
  inSession(<AmountPage draft={{ ...draft, ...change }} onChange={noop} onNext={noop} />, options);

const review = (
  state: ReviewState,
  change: Partial<Order> = {},
  options: SampleSessionOptions = {},
  repeats: readonly AccountRepeat[] = [],
) =>
  inSession(
    <ReviewPage
      order={{ ...order, ...change }}
      review={{ state, repeats, outflow: undefined, confirm: noop, allowFee: noop, quoteAgain: noop }}
      onBack={noop}
    />,
    options,
  );

const ready: ReviewState = { is: "ready", cost };

const merge = (state: MergeState) =>
  inSession(
    <MergePage
      amount={120n * MOB}
      cost={{ ...cost, merges: 7 }}
      back="/pay/amount"
      maxWithoutMerging={48n * MOB}
      state={state}
      onMerge={async () => {}}
      onContinue={noop}
      onStop={noop}
    />,
  );

const priced = {
  settings: { rates: presetSource("EUR") },
  rate: { value: 0.0841, currency: "EUR", at: new Date() },
};

const repeat = (change: Partial<AccountRepeat>): AccountRepeat => ({
  ...sampleRepeat,
  paidAt: Date.now(),
  ...change,
});

const paidRequest = (value: bigint) => repeat({ reason: "request", amount: { value, tokenId: 0n } });

const toInvoice = (total: bigint): Payee => ({
  ...toRequest,
  code: `mob:///b58/${toRequest.code}?total=${total}`,
});

const warned = (repeats: readonly AccountRepeat[], change: Partial<Order> = {}, state = ready) =>
  review(state, change, {}, repeats);

const onLedgerDevice = {
  accounts: [{ id: "a1", name: "Ledger", createdAt: 1, wordCount: 0, isWatched: true, isLedgerDevice: true }],
};

const maxAmount = 18_446_744_073_709_551_615n;

export const stories = {
  "pay/recipient": () => recipient(""),
  "pay/recipient-same-name": () =>
    recipient("", {
      people: [alice!, { ...alice!, id: "p9", code: SAMPLE_CODE.slice(4, -4), isVerified: false }],
    }),
  "pay/recipient-chosen": () =>
    inSession(<RecipientPage chosenCode={toAlice.code} onPayee={noop} onGift={noop} onOffer={noop} />),
  "pay/recipient-search": () => recipient("wolf"),
  "pay/recipient-no-match": () => recipient("Zacharias"),
  "pay/recipient-first": () => recipient("", { people: [], view: emptyView }),
  "pay/recipient-mistyped": () => recipient(`${SAMPLE_CODE.slice(0, 80)}`),
  "pay/amount": () => amount({}),
  "pay/amount-fiat": () => amount({}, priced),
  "pay/amount-fiat-testnet": () => amount({}, { ...priced, network: testnet }),
  "pay/amount-fee": () => amount({ typed: "1234.5678" }),
  "pay/amount-own-account": () => amount({ payee: { ...toNewRecipient, address: `a2${SAMPLE_CODE}` } }),
  "pay/amount-empty": () => amount({ payee: toNewRecipient, typed: "", note: "" }),
  "pay/amount-only-eusd": () =>
    amount(
      { typed: "", tokenId: undefined },
      { view: { balances: new Map([[1n, sampleBalance(19_990_000n)]]) } },
    ),
  "pay/amount-places": () => amount({ typed: "1.0000001", tokenId: 1n }),
  "pay/amount-hidden": () => amount({ typed: "5000" }, { settings: { hidesBalances: true } }),
  "pay/amount-too-much": () => amount({ typed: "5000", payee: toLongName }),
  "pay/request-amount": () => amount({ payee: toRequest, typed: "3" }, priced),
  "pay/request-amount-changed": () => amount({ payee: toRequest }),
  "pay/request-paid": () =>
    amount(
      { payee: toInvoice(3n * MOB), typed: "3" },
      {
        internals: { findRepeats: async () => ({ repeats: [paidRequest(3n * MOB)], period: { since: 0 } }) },
      },
    ),
  "pay/request-partly-paid": () =>
    warned([paidRequest(7n * MOB)], { payee: toInvoice(10n * MOB), amount: 3n * MOB }),
  "pay/request-paid-before": () => warned([paidRequest(7n * MOB)], { payee: toRequest, amount: 3n * MOB }),
  "pay/repeat-rejected": () =>
    warned(
      [paidRequest(3n * MOB)],
      { payee: toRequest, amount: 3n * MOB },
      { is: "ready", cost, wasRejected: true },
    ),
  "pay/repeat-equal": () => warned([repeat({}), repeat({ id: "2", accountId: "a2" })]),
  "pay/repeat-undecided": () => warned([repeat({ blockIndex: undefined, paidAt: undefined })]),
  "pay/repeat-interrupted": () =>
    warned([repeat({ reason: "interrupted", paidAt: Date.now() - 3 * 86_400_000 })]),
  "pay/request-expired": () =>
    review(ready, {
      payee: { ...toRequest, code: `mob:///b58/${toRequest.code}?expires=1700000000` },
      amount: 3n * MOB,
    }),
  "pay/request-review": () => review(ready, { payee: toRequest, amount: 3n * MOB }),
  "pay/request-review-shop": () =>
    review(ready, {
      payee: { ...toNewRecipient, asked: { id: 7n, amount: 3n * MOB, tokenId: 0n, note: "Order 1042" } },
      amount: 3n * MOB,
      note: "Order 1042",
      returnUrl: new URL("https://pay.tea-and-cake.example/1042"),
    }),
  "pay/request-review-link": () => {
    const note = "Order https://shop.example/orders/3f9a1c7e5b2d48f0a6c4e8b1d7f3a9c5";
    const asked = { id: 7n, amount: 3n * MOB, tokenId: 0n, note };
    return review(ready, { payee: { ...toNewRecipient, asked }, amount: 3n * MOB, note });
  },
  "pay/request-review-changed": () => review(ready, { payee: toRequest }),
  "pay/amount-long": () => amount({ typed: "18446744.073709551615", payee: toLongName }),
  "pay/amount-offline": () =>
    amount({}, { view: { syncStatus: { state: "offline", since: SAMPLE_NOW, error: undefined } } }),
  "pay/amount-lagging": () => amount({}, { view: { syncStatus: { state: "lagging", behind: 12n } } }),
  "pay/review": () => review(ready),
  "pay/review-fiat": () => review(ready, {}, priced),
  "pay/review-loading": () => review({ is: "quoting" }),
  "pay/review-sending": () => review({ is: "sending", cost }),
  "pay/review-fee-changed": () => review({ is: "failed", reason: "feeChanged" }),
  "pay/review-failed": () => review({ is: "failed", reason: "unreachable" }),
  "pay/review-fee": () => review({ is: "unusualFee", fee: { value: 20n * MOB, tokenId: 0n } }),
  "pay/review-long": () =>
    review(
      ready,
      { amount: maxAmount, payee: toLongName, note: "Rent for the whole year, and the deposit" },
      { view: { balances: new Map([[0n, sampleBalance(2n * maxAmount)]]) } },
    ),
  "pay/review-new-recipient": () =>
    review(ready, { payee: { ...toNewRecipient, fogHost: "fog.example.com" } }),
  "pay/review-burn": () => review(ready, { payee: BURN }),
  "pay/review-ledger-device": () => review(ready, {}, onLedgerDevice),
  "pay/review-ledger-device-failed": () =>
    review({ is: "failed", reason: "deviceWrongAccount" }, {}, onLedgerDevice),
  "pay/password": () =>
    inSession(<PasswordSheet token={tokenOf(mainnet, 0n)} onClose={noop} onVerified={noop} />, {
      settings: { passwordThreshold: 10n * MOB },
    }),
  "pay/merge": () => merge({ is: "idle" }),
  "pay/merge-running": () => merge({ is: "merging", done: 2, left: 5, isStopping: false }),
  "pay/merge-stopped": () => merge({ is: "stopped", done: 3 }),
  "pay/merge-stopped-complete": () => merge({ is: "stopped", done: 7 }),
  "pay/merge-failed": () => merge({ is: "failed", done: 3, reason: "unreachable" }),
  "pay/scan": () => inSession(<ScanView onClose={noop} onFile={noop} />),
  "pay/scan-denied": () => inSession(<ScanView problem="denied" onClose={noop} onFile={noop} />),
  "pay/scan-no-code": () => inSession(<ScanView isEmpty onClose={noop} onFile={noop} />),
};
