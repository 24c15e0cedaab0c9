import { SdkError } from "@mobilecoin-ts/sdk/worker";
import type { ComponentChildren } from "preact";
import { SessionProvider } from "../session/index.ts";
import {
  emptyView,
  loadingView,
  SAMPLE_CODE,
  SAMPLE_NOW,
  type SampleSessionOptions,
  sampleBalance,
  sampleEntry,
  sampleHistory,
  samplePayment,
  sampleSession,
} from "../session/testing/sample-session.ts";
import { AccountSheet } from "./accounts.tsx";
import { Home } from "./home-page.tsx";
import { SecureAccountSheet } from "./notices.tsx";
import { giftHistory } from "./testing/gift-history.ts";

const MOB = 10n ** 12n;
const wrongClock = {
  state: "offline",
  since: SAMPLE_NOW,
  error: new SdkError("AttestationRefused", "the evidence is not valid yet", { data: { clock: "behind" } }),
} as const;
const reverted = new SdkError("StoredState", "the network was reverted", { data: { reason: "reverted" } });
const error = new Error("no response");

function story(session: SampleSessionOptions, children: ComponentChildren = <Home />) {
  return () => <SessionProvider value={sampleSession(session)}>{children}</SessionProvider>;
}

const swapHistory = [
  sampleEntry(0, {
    id: "swap",
    kind: "sent",
    category: "swapped",
    amount: 10n * MOB,
    proceeds: { value: 2_500_000n, tokenId: 1n },
  }),
  sampleEntry(0, { id: "transfer", kind: "sent", amount: 40n * MOB, isTransfer: true, name: "Savings" }),
];

const drained = {
  balances: new Map([[0n, sampleBalance(MOB)]]),
  madeElsewhere: [sampleEntry(0, { kind: "sent", amount: 499n * MOB })],
};

const created = SAMPLE_NOW.getTime();
const notBackedUp = { id: "a1", name: "Everyday", createdAt: created, wordCount: 24 };

/** Builds pending payments whose creation time is the moment the story renders. */
const pending = () => {
  const wallet = { encodePrintable: async () => SAMPLE_CODE };
  const recipients = [{}] as never;
  const refused = { state: "refused", result: "TxFeeError" } as const;
  const view = {
    outbox: [
      samplePayment({ recipients, createdAt: new Date() }),
      samplePayment({ id: "2", purpose: "merge", amount: 0n }),
      samplePayment({ id: "3", recipients, status: refused }),
    ],
    balances: new Map([[0n, sampleBalance(1_234n * MOB, 1_200n * MOB)]]),
  };
  return story({ wallet, view })();
};

export const stories = {
  "home/current": () => story({ view: { asOf: new Date() } })(),
  "home/gifts-and-swaps": story({ view: { history: [...swapHistory, ...giftHistory] } }),
  "home/pending": pending,
  "home/new-account": story(
    { view: { ...emptyView, balances: new Map() }, accounts: [notBackedUp] },
    <Home faucet="http://localhost/faucet" />,
  ),
  "home/loading": story({ view: loadingView }),
  "home/lagging": story({ view: { syncStatus: { state: "lagging", behind: 1_204n }, asOf: new Date() } }),
  "home/payment-unseen": story({
    view: {
      syncStatus: { state: "lagging", behind: 1n },
      outbox: [samplePayment({ status: { state: "underWay" } })],
    },
  }),
  "home/wrong-clock": story({ view: { syncStatus: wrongClock } }),
  "home/wrong-clock-at-start": story({ view: { ...loadingView, syncStatus: wrongClock } }),
  "home/chain-changed": story({
    view: { syncStatus: { state: "offline", since: SAMPLE_NOW, error: reverted } },
  }),
  "home/offline": story({ view: { syncStatus: { state: "offline", since: SAMPLE_NOW, error } } }),
  "home/error": story({
    view: { ...loadingView, syncStatus: { state: "offline", since: SAMPLE_NOW, error } },
  }),
  "home/other-device": story({
    view: {
      madeElsewhere: [
        sampleEntry(0, { kind: "sent", amount: 250n * MOB }),
        sampleEntry(1, { kind: "sent", amount: 3n * MOB }),
      ],
    },
  }),
  "home/other-account": story({
    accounts: [notBackedUp, { ...notBackedUp, id: "a2", name: "Savings" }],
    otherView: drained,
  }),
  "home/view-only": story({
    rate: { value: 0.0841, currency: "EUR", at: new Date() },
    view: {
      balances: new Map([
        [0n, { total: 5n * 10n ** 12n, spendable: 5n * 10n ** 12n, unverified: 10n ** 12n }],
      ]),
    },
  }),
  "home/hidden": story({ settings: { hidesBalances: true } }),
  "home/long": story({
    accounts: [
      { ...notBackedUp, name: "Savings for the summer house in Schillingsfürst", provenAt: created + 1 },
    ],
    view: {
      balances: new Map([
        [0n, sampleBalance(123_456_789_012_345_678n)],
        [1n, sampleBalance(98_765_432_109_876n)],
      ]),
      history: [sampleEntry(0, { kind: "received", amount: 123_456_789_012_345_678n }), ...sampleHistory],
    },
  }),
  "home/scanning": story({
    view: { ...loadingView, syncStatus: { state: "reading", blocks: 312_400n, of: 1_276_884n } },
  }),
  "home/scan-paused": story({
    view: { syncStatus: { state: "stopped", blocks: 1_012_400n, of: 1_276_884n }, blockIndex: 1_012_399n },
  }),
  "home/cached": story({ view: { syncStatus: { state: "loading" }, asOf: undefined } }),
  "home/secure-account": story({}, <SecureAccountSheet open onClose={() => {}} />),
  "home/accounts": story({ otherView: drained }, <AccountSheet open onClose={() => {}} />),
};
