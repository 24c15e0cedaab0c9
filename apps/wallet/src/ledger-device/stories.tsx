import type { LedgerStatus } from "@mobilecoin-ts/sdk/ledger-device";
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
import { ChooseStart, ConnectDevice, ReadKeys, Unsupported } from "./connect-device.tsx";
import { StatusNotice } from "./device-prompt.tsx";
import { messages } from "./messages.ts";
import { AddressSteps } from "./verify-address.tsx";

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
  { kind: "approveTransaction", blindHash: undefined, alteredAddresses: [], changeShownAs: SAMPLE_CODE },
  { kind: "signing", current: 1, total: 2 },
];
const noop = () => {};
const never = () => new Promise<never>(noop);
const connecting = {
  vault: {
    readDeviceKeys: never,
    planScan: async () => ({ firstBlock: 0n, blockCount: 4_000_000n, bytes: 3.4e9 }),
  },
  network: {
    ...sampleSession().network,
    fog: { reportUrl: "fog://fog.example", reportId: "", authoritySpki: new Uint8Array(0) },
  },
  onAccount: never,
};
const pages = (SAMPLE_CODE.match(/.{1,64}/g) ?? []).map((page) => page.match(/.{1,16}/g) ?? []);
const address = { fogSetting: "None", shownAs: SAMPLE_CODE, isAltered: true, pages };

function story(children: ComponentChildren, session: SampleSessionOptions = {}) {
  return () => (
    <SessionProvider value={sampleSession({ ...session, accounts: [account] })}>{children}</SessionProvider>
  );
}

export const stories = {
  "ledger-device/connect": () => (
    <StartPage title={messages.connect} onBack={noop}>
      <ConnectDevice {...connecting} />
    </StartPage>
  ),
  "ledger-device/connect-options": () => (
    <StartPage title={messages.connect} onBack={noop}>
      <ReadKeys {...connecting} showsOptions />
    </StartPage>
  ),
  "ledger-device/connect-start": () => (
    <StartPage title={messages.connect} onBack={noop}>
      <ChooseStart {...connecting} account={{}} />
    </StartPage>
  ),
  "ledger-device/address": () => (
    <Page title={messages.address.title}>
      <AddressSteps address={address} accountIndex={0} />
      <AddressSteps address={address} accountIndex={1} />
    </Page>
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
