import type { Snapshot } from "@mobilecoin-ts/sdk";
import type { PageSnapshot, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { Button, Page } from "@mobilecoin-ts/ui";
import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { ConfirmPassword } from "../../credentials/confirm-password.tsx";
import { SessionProvider } from "../../session/index.ts";
import { sampleSession, sampleView } from "../../session/testing/sample-session.ts";
import { ScanStartForm } from "../../sync/scan-start.tsx";
import { messages as lockMessages } from "../lock/messages.ts";
import { AccountPage } from "./account-page.tsx";
import { RecoveryScan } from "./recovery-scan.ts";
import { ScanOffer, SubaddressOffer } from "./scan-offer.tsx";
import { ScanPage } from "./scan-page.tsx";
import "../settings.css";

const never = () => new Promise<never>(() => {});

function story(
  children: ComponentChildren,
  coverage: Snapshot["coverage"] = { kind: "fogOnly" },
  recover?: PageWallet["recover"],
  recovered = 0,
) {
  return () => {
    const session = sampleSession({
      accounts: [{ id: "a1", name: "From Signal", createdAt: 1, provenAt: 1, wordCount: 24 }],
      vault: {
        read: async () => undefined,
        planScan: async () => ({ firstBlock: 0n, blockCount: progress.of, bytes: 2_986_000_000 }),
        listRestorableOutputs: async () => ({ blockCount: progress.of, publicKeys: [] }),
      },
      wallet: {
        snapshot: {
          coverage,
          untrackedSubaddresses: [],
          unspent: Promise.resolve(new Array(recovered).fill(output)),
        } as Partial<PageSnapshot> as PageSnapshot,
        openPayments: [],
        minimumFee: async () => 400_000_000n,
        recover: recover ?? never,
      },
    });
    if (recover !== undefined) void RecoveryScan.of(session.account.value.wallet).start();
    return <SessionProvider value={session}>{children}</SessionProvider>;
  };
}

/** Renders the offer with a button that simulates a sync in which a record is missing. */
function missingAfterSync() {
  const snapshot: { coverage: Snapshot["coverage"] } = { coverage: { kind: "fogOnly" } };
  const session = sampleSession({ wallet: { snapshot: snapshot as PageSnapshot } });
  const view = signal(sampleView);
  const sync = () => {
    snapshot.coverage = { kind: "fogOnly", hasMissingRecords: true };
    view.value = { ...sampleView };
  };
  const Home = () => (
    <Page title={`Block ${view.value.blockIndex}`}>
      <ScanOffer />
      <Button onClick={sync}>Sync</Button>
    </Page>
  );
  return (
    <SessionProvider value={{ ...session, account: signal({ ...session.account.value, view }) }}>
      <Home />
    </SessionProvider>
  );
}

/** Renders an account with funds at an unknown subaddress, which the search does not find. */
function withUnknownSubaddress(children: ComponentChildren) {
  const snapshot: Partial<PageSnapshot> = { coverage: { kind: "allBlocks" }, untrackedSubaddresses: ["ab"] };
  return () => {
    const wallet = { snapshot: snapshot as PageSnapshot, searchSubaddresses: async () => [] };
    const session = sampleSession({ wallet, vault: { read: async () => undefined } });
    return <SessionProvider value={session}>{children}</SessionProvider>;
  };
}

const output = {
  amount: { value: 7_716_049_312_500_001n, tokenId: 0n },
  blockIndex: 1n,
  txOut: { publicKey: new Uint8Array(32) },
};
const progress = { blocks: 1_250_000n, of: 4_100_000n };

export const stories = {
  "settings/scan": story(<ScanPage />),
  "settings/scan-running": story(<ScanPage />, undefined, (options) => {
    options?.onProgress?.(progress);
    return never();
  }),
  "settings/scan-failed": story(<ScanPage />, undefined, async (options) => {
    options?.onProgress?.(progress);
    throw new Error("offline");
  }),
  "settings/scan-complete": story(<ScanPage />, {
    kind: "recovered",
    firstBlock: 0n,
    blockCount: progress.of,
  }),
  "settings/scan-move": story(
    <ScanPage />,
    { kind: "recovered", firstBlock: progress.blocks, blockCount: progress.of },
    undefined,
    20,
  ),
  "settings/scan-missing": story(<ScanPage />, {
    kind: "recovered",
    firstBlock: progress.blocks,
    blockCount: progress.of,
    hasMissingRecords: true,
  }),
  "settings/scan-missing-after-sync": missingAfterSync,
  "settings/scan-subaddress": withUnknownSubaddress(<ScanPage />),
  "settings/scan-subaddress-offer": withUnknownSubaddress(
    <Page title="Home">
      <SubaddressOffer />
    </Page>,
  ),
  "settings/scan-earlier": story(<ScanPage />, { kind: "fromBlock", firstBlock: progress.blocks }),
  "settings/scan-start-offline": story(
    <Page title="Recovery scan">
      <ScanStartForm
        plan={() => Promise.reject(new Error("offline"))}
        offersNew
        action="Continue"
        onSubmit={never}
      />
    </Page>,
  ),
  "settings/scan-view-only-account": story(
    <AccountPage
      account={{
        id: "a1",
        name: "Ledger",
        createdAt: 1,
        wordCount: 0,
        isWatched: true,
        isLedgerDevice: true,
      }}
    />,
  ),
  "settings/scan-offer": story(
    <Page title="Home">
      <ScanOffer />
    </Page>,
  ),
  "settings/lock-confirm": story(
    <ConfirmPassword reason={lockMessages.passwordReason} onConfirm={never} onClose={() => {}} />,
  ),
};
