import { mainnet, type Network } from "@mobilecoin-ts/sdk";
import { Page } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { SessionProvider } from "../session/index.ts";
import type { Disclosure, SettingValues } from "../session/session.ts";
import { provenCheck, refusedCheck } from "../session/testing/sample-enclaves.ts";
import {
  SAMPLE_NOW,
  type SampleSessionOptions,
  sampleContacts,
  sampleEntry,
  samplePayment,
  sampleSession,
} from "../session/testing/sample-session.ts";
import { AboutPage } from "./about/about-page.tsx";
import { AccountPage } from "./accounts/account-page.tsx";
import { AllAccounts } from "./accounts/accounts-page.tsx";
import { AddAccount } from "./accounts/add-account.tsx";
import { ErasePage } from "./accounts/erase-page.tsx";
import { ChangePassword } from "./accounts/password-page.tsx";
import { PhrasePage, VerifyPhrasePage } from "./accounts/phrase-page.tsx";
import { AppearancePage } from "./appearance/appearance-page.tsx";
import { DevicesPage } from "./devices/devices-page.tsx";
import { InstallHint } from "./install/install-hint.tsx";
import { InstallPage } from "./install/install-page.tsx";
import { LockPage } from "./lock/lock-page.tsx";
import { NetworkView } from "./network/network-page.tsx";
import { Overview } from "./overview.tsx";
import { PrivacyPage } from "./privacy/privacy-page.tsx";
import { OldGiftNotice, SigningPage } from "./signing/signing-page.tsx";
import { VerificationPage } from "./verification/verification-page.tsx";
import "./settings.css";

const local: Network = {
  ...mainnet,
  name: "Local network",
  chainId: "local",
  consensus: ["insecure-mc://localhost:3200/", "insecure-mc://localhost:3201/"],
  fogView: ["insecure-fog-view://localhost:5200/"],
  fogLedger: ["insecure-fog-ledger://localhost:7200/"],
  developmentRoot: new Uint8Array(1),
};

const minutesAgo = (minutes: number) => new Date(Date.now() - minutes * 60_000);
const checksOf = (network: Network) => [
  provenCheck("fogView", network.fogView[0]!, { network, time: minutesAgo(2) }),
  provenCheck("fogLedger", network.fogLedger[0]!, { network, time: minutesAgo(2) }),
  provenCheck("consensus", network.consensus[0]!, { network, time: minutesAgo(55) }),
];

const hour = (hours: number) => new Date(SAMPLE_NOW.getTime() - hours * 3_600_000);
const disclosures: readonly Disclosure[] = [
  { at: hour(0), action: "sync", who: "fog.prod.mobilecoinww.com", times: 1284 },
  { at: hour(1), action: "pay", who: "node1.prod.mobilecoinww.com", times: 1 },
  { at: hour(1), action: "pay", who: "fog.prod.mobilecoinww.com", times: 1 },
  { at: hour(1), action: "pay", who: "recipient", times: 1 },
  { at: hour(1), action: "pay", who: "ledger", times: 1 },
  { at: hour(2), action: "rates", who: "rates.example", times: 12 },
  { at: hour(30), action: "sync", who: "fog.prod.mobilecoinww.com", times: 311 },
  { at: hour(31), action: "claimGift", who: "recipient", times: 1 },
  { at: hour(31), action: "claimGift", who: "fog.prod.mobilecoinww.com", times: 1 },
  { at: hour(31), action: "claimGift", who: "ledger", times: 1 },
];

const rates: SettingValues["rates"] = {
  url: "https://rates.example/v1/price?ids=mobilecoin&vs=eur,usd",
  path: ["mobilecoin", "eur"],
  currency: "EUR",
};

function story(children: ComponentChildren, options: SampleSessionOptions = {}) {
  return () => <SessionProvider value={sampleSession(options)}>{children}</SessionProvider>;
}

const savings = { id: "a2", name: "Savings", createdAt: SAMPLE_NOW.getTime(), wordCount: 24 };

const elsewhere = [
  sampleEntry(1, { kind: "sent", amount: 12_500_000_000_000n, person: sampleContacts[2] }),
  sampleEntry(4, { kind: "sent", amount: 123_456_789_012_345_678n }),
];

export const stories = {
  "settings/overview": story(<Overview />, { enclaves: checksOf(mainnet), disclosures }),
  "settings/overview-attention": story(<Overview />, {
    enclaves: [refusedCheck("fogView", mainnet.fogView[0]!)],
    view: { madeElsewhere: elsewhere },
    settings: { lockAfterMinutes: 0, hidesBalances: true, rates },
  }),
  "settings/overview-unfinished-prices": story(<Overview />, {
    settings: { rates: { url: "https://rates.example/v1/mob", path: [], currency: "" } },
  }),
  "settings/accounts": story(<AllAccounts />),
  "settings/account": story(<AccountPage account={savings} />),
  "settings/account-add": story(<AddAccount />),
  "settings/change-password": story(<ChangePassword />),
  "settings/erase": story(<ErasePage />),
  "settings/phrase": story(<PhrasePage />),
  "settings/verify-phrase": story(<VerifyPhrasePage />),
  "settings/verification": story(<VerificationPage />, { enclaves: checksOf(mainnet) }),
  "settings/verification-local": story(<VerificationPage />, { network: local, enclaves: checksOf(local) }),
  "settings/verification-rejected": story(<VerificationPage />, {
    enclaves: [refusedCheck("fogView", mainnet.fogView[0]!, minutesAgo(1)), ...checksOf(mainnet).slice(1)],
  }),
  "settings/verification-offline": story(<VerificationPage />),
  "settings/network": story(<NetworkView served={undefined} choice="mainnet" />),
  "settings/network-local": story(<NetworkView served={local} choice="served" />, { network: local }),
  "settings/network-custom": story(<NetworkView served={undefined} choice={{ file: "" }} />),
  "settings/privacy": story(<PrivacyPage />, { disclosures }),
  "settings/privacy-empty": story(<PrivacyPage />),
  "settings/lock": story(<LockPage />, { settings: { passwordThreshold: 100n * 10n ** 12n } }),
  "settings/appearance": story(<AppearancePage />),
  "settings/devices": story(<DevicesPage />, { view: { madeElsewhere: elsewhere } }),
  "settings/devices-gift": story(<DevicesPage />, {
    view: {
      madeElsewhere: [
        sampleEntry(0, { kind: "sent", category: "giftCanceled", amount: 1n, change: 4n * 10n ** 12n }),
      ],
    },
  }),
  "settings/devices-none": story(<DevicesPage />),
  "settings/signing": story(<SigningPage />),
  "settings/signing-old-gift": () => (
    <Page title="Offline signing">
      <OldGiftNotice onDownload={() => {}} />
    </Page>
  ),
  "settings/signing-view-only": story(<SigningPage />, {
    accounts: [{ ...savings, wordCount: 0, isWatched: true }],
    view: {
      payments: new Map([
        ["w1", samplePayment({ id: "w1", status: { state: "unsigned" } })],
        ["w2", samplePayment({ id: "w2", status: { state: "prepared" }, amount: 400_000_000_000n })],
      ]),
      balances: new Map([[0n, { total: 0n, spendable: 0n, unverified: 12_500_000_000_000n }]]),
    },
  }),
  "settings/install-prompt": () => <InstallPage state="prompt" />,
  "settings/install-ios": () => <InstallPage state="ios" />,
  "settings/install-manual": () => <InstallPage state="manual" />,
  "settings/install-done": () => <InstallPage state="installed" />,
  "settings/install-hint": () => (
    <Page title="Home">
      <InstallHint state="ios" />
    </Page>
  ),
  "settings/about": story(<AboutPage />, { enclaves: checksOf(mainnet) }),
};
