import type { ComponentChildren } from "preact";
import { SessionProvider } from "../../session/index.ts";
import {
  emptyView,
  loadingView,
  SAMPLE_NOW,
  type SampleSessionOptions,
  sampleContacts,
  sampleEntry,
  sampleHistory,
  samplePayment,
  sampleSession,
} from "../../session/testing/sample-session.ts";
import { giftHistory } from "../testing/gift-history.ts";
import { ExportSheet } from "./export-sheet.tsx";
import { History } from "./history-page.tsx";
import { ReceiptPage } from "./receipt-page.tsx";

const MOB = 10n ** 12n;
const error = new Error("no response");

function story(session: SampleSessionOptions, children: ComponentChildren = <History />) {
  return () => <SessionProvider value={sampleSession(session)}>{children}</SessionProvider>;
}

const receipts = async () => [{ bytes: new Uint8Array(150).fill(7) }] as never;
const wallet = { payment: async () => samplePayment({ receipts }) };
const unnamed = sampleEntry(0, {
  ...{ kind: "received", amount: 5n * MOB },
  counterparty: { addressHash: new Uint8Array(16).fill(9), contact: undefined },
});
const claimed = { ...unnamed, name: "Perhaps Alice" };
const huge = sampleEntry(0, {
  ...{ kind: "sent", amount: 123_456_789_012_345_678n, person: sampleContacts[2] },
  note: "Half of the summer house in Schillingsfürst, including the garden and the furniture",
});

export const stories = {
  "history/all": story({}),
  "history/contact": story({}, <History person="p1" />),
  "history/empty": story({ view: emptyView }),
  "history/loading": story({ view: loadingView }),
  "history/lagging": story({ view: { syncStatus: { state: "lagging", behind: 1_204n } } }),
  "history/offline": story({ view: { syncStatus: { state: "offline", since: SAMPLE_NOW, error } } }),
  "history/error": story({
    view: { ...loadingView, syncStatus: { state: "offline", since: SAMPLE_NOW, error } },
  }),
  "history/received": story({ wallet }, <History id="sample.0" />),
  "history/hidden": story({ wallet, settings: { hidesBalances: true } }, <History id="sample.1" />),
  "history/sent": story({ wallet }, <History id="sample.1" />),
  "history/unknown": story({ wallet }, <History id="sample.3" />),
  "history/unnamed": story({ view: { history: [unnamed, ...sampleHistory] } }, <History id="sample.0" />),
  "history/unverified-name": story(
    { view: { history: [claimed, ...sampleHistory] } },
    <History id="sample.0" />,
  ),
  "history/swap": story(
    {
      view: {
        history: [
          sampleEntry(0, {
            kind: "sent",
            category: "swapped",
            amount: 10n * MOB,
            fee: 0n,
            proceeds: { value: 2_500_000n, tokenId: 1n },
          }),
        ],
      },
    },
    <History id="sample.0" />,
  ),
  "history/unreadable": story({ view: { historyState: "failed" } }),
  "history/gift": story({ view: { history: giftHistory } }, <History id="sample.4" />),
  "history/gift-claimed": story({ view: { history: giftHistory } }, <History id="sample.3" />),
  "history/long": story({ wallet, view: { history: [huge] } }, <History id="sample.0" />),
  "history/not-found": story({}, <History id="none" />),
  "history/export": story({}, <ExportSheet open entries={sampleHistory} total={40} onClose={() => {}} />),
  "history/receipt": story({}, <ReceiptPage />),
  "history/receipt-valid": story(
    {},
    <ReceiptPage
      initial={{
        state: "received",
        value: 25n * MOB,
        tokenId: 0n,
        blockIndex: 1_276_883n,
        publicKey: new Uint8Array(32),
      }}
    />,
  ),
  "history/receipt-invalid": story({}, <ReceiptPage initial={{ state: "invalid", why: "confirmation" }} />),
};
