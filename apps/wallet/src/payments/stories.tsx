import { cancellationIdOf } from "@mobilecoin-ts/sdk/internal";
import { SdkError } from "@mobilecoin-ts/sdk/worker";
import { Page } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { CONFIRMED_PREFIX } from "../browser/local-storage.ts";
import { StatusPage } from "../pay/status-page.tsx";
import { type PagePayment, SessionProvider } from "../session/index.ts";
import {
  SAMPLE_CODE,
  type SampleSessionOptions,
  samplePayment,
  sampleSession,
  sampleView,
} from "../session/testing/sample-session.ts";
import { AccountPage } from "../settings/accounts/account-page.tsx";
import { PreparePayment } from "../settings/signing/prepare-payment.tsx";
import { sampleRepeat } from "../spend/testing/sample-repeat.ts";
import { Outbox } from "./outbox.tsx";

const key = new Uint8Array(32);
const address = {
  viewPublicKey: key,
  spendPublicKey: key,
  fogReportUrl: "",
  fogReportId: "",
  fogAuthoritySig: key,
};
const wallet: SampleSessionOptions["wallet"] = {
  // The sample account has `SAMPLE_CODE` as its own address.
  encodePrintable: async () => SAMPLE_CODE.slice(1),
  payment: async (id) =>
    id === cancellationIdOf("payment-1")
      ? samplePayment({ ...confirmed, id, cancels: "payment-1" })
      : undefined,
  readCode: async () => ({ kind: "publicAddress", address, addressHash: new Uint8Array(16).fill(0x1a) }),
};

type Sample = Partial<PagePayment>;

const pending: Sample = { status: { state: "underWay" } };
const prepared: Sample = { status: { state: "prepared" }, outcome: "unpaid" };
const rejected: Sample = { status: { state: "refused", result: "TxFeeError" } };
const stopped: Sample = { status: { state: "abandoned" }, isCancelRequested: true };
const canceling: Sample = { ...stopped, cancellation: { state: "underWay" } };
const canceled: Sample = {
  status: { state: "void", reason: "keyReused" },
  outcome: "unpaid",
  isCancelled: true,
};
const confirmed: Sample = { status: { state: "paid", blockIndex: 1_276_884n }, outcome: "paid" };
const tooLate: Sample = { ...confirmed, isCancelRequested: true };
const failed: Sample = { status: { state: "void", reason: "expired" }, outcome: "unpaid" };

const paymentOf = (sample: Sample, id = "payment-1") =>
  samplePayment({ id, recipients: [address], createdAt: new Date(), ...sample });

const inSession = (children: ComponentChildren, options: SampleSessionOptions) => (
  <SessionProvider value={sampleSession({ wallet, ...options })}>{children}</SessionProvider>
);

const page =
  (sample: Sample, attempt?: { isRunning?: boolean; error?: unknown; startedAt?: number }, returnUrl?: URL) =>
  () => {
    const payment = paymentOf(sample);
    return inSession(<StatusPage id={payment.id} returnUrl={returnUrl} />, {
      view: { payments: new Map([[payment.id, payment]]) },
      attempts: new Map([
        [payment.id, { startedAt: Date.now(), isRunning: false, error: undefined, ...attempt }],
      ]),
    });
  };

const cancelSheet = (sample: Sample) => () => (
  <div ref={(element) => element?.querySelector<HTMLElement>(".payment-status button")?.click()}>
    {page(sample)()}
  </div>
);

const outbox = (samples: readonly Sample[]) => () => {
  const payments = samples.map((sample, index) => paymentOf(sample, String(index)));
  const view = { ...sampleView, outbox: payments };
  return inSession(
    <Page title="Home" hideTitle>
      <Outbox view={view} />
    </Page>,
    { view },
  );
};

const removal = (sample: Sample) => () =>
  inSession(<AccountPage account={sampleSession().account.value} />, {
    view: { payments: new Map([["payment-1", paymentOf(sample)]]) },
  });

function removalWhileBuilding() {
  const session = sampleSession({
    accounts: [{ id: "building", name: "Everyday", createdAt: 1, wordCount: 24 }],
  });
  // A tab holds this lock until the journal has its payment.
  const lock = `${CONFIRMED_PREFIX}building ${session.network.chainId} payment-1`;
  void navigator.locks.request(lock, () => new Promise(() => {}));
  return (
    <SessionProvider value={session}>
      <AccountPage account={session.account.value} />
    </SessionProvider>
  );
}

/** Shows a payment that was confirmed just before a reload, when the wallet had the store `storeId`. */
const reloaded = (storeId: string) => () => {
  const id = `reloaded-${storeId}`;
  const details = {
    id: "payment-1",
    purpose: "pay",
    token_id: 0,
    amount: 12_500_000_000_000,
    to: SAMPLE_CODE.slice(1),
    created_at: 0,
  };
  const session = sampleSession({
    wallet,
    accounts: [{ id, name: "Everyday", createdAt: 1, wordCount: 24 }],
    vault: { read: async (kind) => (kind.startsWith("intents") ? JSON.stringify([details]) : undefined) },
  });
  localStorage.setItem(`${CONFIRMED_PREFIX}${id} ${session.network.chainId} payment-1`, storeId);
  return (
    <SessionProvider value={session}>
      <StatusPage id="payment-1" />
    </SessionProvider>
  );
};

const prepareAgain = () =>
  inSession(
    <Page title="Offline signing">
      <PreparePayment />
    </Page>,
    { view: { outbox: [paymentOf({ status: { state: "unsigned" } })] } },
  );

export const stories = {
  "payments/sending": page(prepared, { isRunning: true }),
  "payments/not-sent": page(prepared, { error: new SdkError("NodeUnavailable", "offline") }),
  "payments/not-sent-repeat": () =>
    inSession(<StatusPage id="payment-1" />, {
      view: { payments: new Map([["payment-1", paymentOf(prepared)]]) },
      internals: { findRepeats: async () => ({ repeats: [sampleRepeat], period: { since: 0 } }) },
    }),
  "payments/reloaded": reloaded("sample"),
  "payments/reloaded-other-store": reloaded("lost"),
  "payments/ready": page({ ...prepared, outcome: "unknown" }),
  "payments/waiting": page({ status: { state: "waiting" } }),
  "payments/pending": page(pending),
  "payments/delayed": page(pending, { startedAt: 0 }),
  "payments/rejected": page(rejected),
  "payments/proof-rejected": page({ status: { state: "refused", result: "InvalidTxOutMembershipProof" } }),
  "payments/stopped": page(stopped),
  "payments/cancel-stop": cancelSheet(pending),
  "payments/cancel-review": cancelSheet(stopped),
  "payments/cancel-failed": page({ ...stopped, cancellation: rejected.status }),
  "payments/canceling": page(canceling),
  "payments/canceled": page(canceled),
  "payments/cancel-too-late": page(tooLate),
  "payments/cancel-outbox": outbox([canceling, stopped, canceled, tooLate]),
  "payments/confirmed": page(confirmed),
  "payments/confirmed-checkout": page(confirmed, {}, new URL(`https://pay.${"long".repeat(12)}.example`)),
  "payments/failed": page(failed),
  "payments/outbox": outbox([
    pending,
    prepared,
    rejected,
    { ...failed, purpose: "fundGift", recipients: [] },
  ]),
  "payments/prepare-again": prepareAgain,
  "payments/remove-account-pending": removal(pending),
  "payments/remove-account-building": removalWhileBuilding,
  "payments/remove-account-failed": removal(failed),
};
