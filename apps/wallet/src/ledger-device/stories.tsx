import type { LedgerStatus } from "@mobilecoin-ts/sdk/ledger-device";
import type { PageSnapshot } from "@mobilecoin-ts/sdk/worker";
import { Page } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { Home } from "../home/home-page.tsx";
import { GiftsPage } from "../pay/gifts/gifts-page.tsx";
import { SessionProvider } from "../session/index.ts";
import {
  SAMPLE_CODE,
  SAMPLE_NOW,
  type SampleSessionOptions,
  sampleSession,
} from "../session/testing/sample-session.ts";
import { AccountPage } from "../settings/accounts/account-page.tsx";
import { StartPage } from "../start/start-page.tsx";
import { ConnectDevice, Unsupported } from "./connect-device.tsx";
import { StatusNotice } from "./device-prompt.tsx";
import { messages } from "./messages.ts";

const MOB = 10n ** 12n;
const createdAt = SAMPLE_NOW.getTime();
const account = {
  ...{ id: "a1", name: "Ledger", createdAt, provenAt: createdAt, wordCount: 0 },
  ...{ isWatched: true, isLedgerDevice: true },
};
const STATUSES: readonly LedgerStatus[] = [
  { kind: "approveSync" },
  { kind: "keyImages", current: 12, total: 1_400 },
  {
    kind: "approveTransaction",
    blindHash: undefined,
    alteredAddresses: [{ address: SAMPLE_CODE, shownAs: SAMPLE_CODE }],
  },
  { kind: "approveTransaction", blindHash: "5c1e".repeat(16), alteredAddresses: [] },
  { kind: "signing", current: 1, total: 2 },
];
const noop = () => {};
const never = () => new Promise<never>(noop);

function story(children: ComponentChildren, session: SampleSessionOptions = {}) {
  return () => (
    <SessionProvider value={sampleSession({ ...session, accounts: [account] })}>{children}</SessionProvider>
  );
}

export const stories = {
  "ledger-device/connect": () => (
    <StartPage title={messages.connect} onBack={noop}>
      <ConnectDevice vault={{ readDeviceKeys: never }} onKeys={never} />
    </StartPage>
  ),
  "ledger-device/unsupported": () => (
    <StartPage title={messages.connect} onBack={noop}>
      <Unsupported />
    </StartPage>
  ),
  "ledger-device/prompts": () => (
    <Page title={messages.account}>
      {STATUSES.map((status, i) => (
        <StatusNotice key={i} status={status} onCancel={noop} />
      ))}
    </Page>
  ),
  "ledger-device/unverified": story(<Home />, {
    wallet: { snapshot: { coverage: { kind: "allBlocks" } } as PageSnapshot },
    view: {
      balances: new Map([
        [0n, { total: 5n * MOB, spendable: 5n * MOB, unverified: 123_456_789_012_345_678n }],
        [1n, { total: 0n, spendable: 0n, unverified: 2_500_000n }],
      ]),
    },
  }),
  "ledger-device/account": story(<AccountPage account={account} />),
  "ledger-device/gifts": story(<GiftsPage />),
};
