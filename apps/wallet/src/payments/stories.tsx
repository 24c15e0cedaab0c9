import { SdkError } from "@mobilecoin-ts/sdk/worker";
import { Page } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { CONFIRMED_PREFIX } from "../local-storage.ts";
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
import { Outbox } from "./outbox.tsx";
import { StatusPage } from "./status-page.tsx";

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
  readCode: async () => ({ kind: "publicAddress", address, addressHash: new Uint8Array(16).fill(0x1a) }),
};

const paymentOf = (status: PagePayment["status"], id = "payment-1") =>
  samplePayment({ id, status, recipients: [address], createdAt: new Date() });

const inSession = (children: ComponentChildren, options: SampleSessionOptions) => (
  <SessionProvider value={sampleSession({ wallet, ...options })}>{children}</SessionProvider>
);

const page =
  (status: PagePayment["status"], attempt?: { isRunning?: boolean; error?: unknown; startedAt?: number }) =>
  () => {
    const payment = paymentOf(status);
    return inSession(<StatusPage id={payment.id} />, {
      view: { payments: new Map([[payment.id, payment]]) },
      attempts: new Map([
        [payment.id, { startedAt: Date.now(), isRunning: false, error: undefined, ...attempt }],
      ]),
    });
  };

const outbox = () => {
  const payments = [
    paymentOf({ state: "underWay" }, "1"),
    paymentOf({ state: "prepared" }, "2"),
    paymentOf({ state: "refused", result: "TxFeeError" }, "3"),
    samplePayment({ id: "4", purpose: "fundGift", status: { state: "void", reason: "expired" } }),
  ];
  const view = { ...sampleView, outbox: payments };
  return inSession(
    <Page title="Home" hideTitle>
      <Outbox view={view} />
    </Page>,
    { view },
  );
};

const removal = (status: PagePayment["status"]) => () =>
  inSession(<AccountPage account={sampleSession().account.value} />, {
    view: { outbox: [paymentOf(status)] },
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

const prepareAgain = () =>
  inSession(
    <Page title="Offline signing">
      <PreparePayment />
    </Page>,
    { view: { outbox: [paymentOf({ state: "unsigned" })] } },
  );

export const stories = {
  "payments/sending": page({ state: "prepared" }, { isRunning: true }),
  "payments/not-sent": page({ state: "prepared" }, { error: new SdkError("NodeUnavailable", "offline") }),
  "payments/waiting": page({ state: "waiting" }),
  "payments/pending": page({ state: "underWay" }),
  "payments/delayed": page({ state: "underWay" }, { startedAt: 0 }),
  "payments/rejected": page({ state: "refused", result: "TxFeeError" }),
  "payments/canceled": page({ state: "abandoned" }),
  "payments/confirmed": page({ state: "paid", blockIndex: 1_276_884n }),
  "payments/failed": page({ state: "void", reason: "expired" }),
  "payments/outbox": outbox,
  "payments/prepare-again": prepareAgain,
  "payments/remove-account-pending": removal({ state: "underWay" }),
  "payments/remove-account-building": removalWhileBuilding,
  "payments/remove-account-failed": removal({ state: "void", reason: "expired" }),
};
