import { mainnet, testnet } from "@mobilecoin-ts/sdk";
import { Page } from "@mobilecoin-ts/ui";
import { SessionProvider } from "../session/index.ts";
import { sampleSession } from "../session/testing/sample-session.ts";
import { Overview } from "../settings/overview.tsx";
import { VaultError } from "../vault/error.ts";
import { NetworkBadge } from "./network-badge.tsx";
import { PartFailures } from "./part-failures.tsx";
import { RemovedAccountNotice } from "./removed-account-notice.tsx";
import {
  BrowserProblemPage,
  NetworkChangedPage,
  NetworkUnknownPage,
  StartupFailedPage,
} from "./startup-pages.tsx";

export const stories = {
  "shell/part-failed": () => (
    <>
      <PartFailures
        failures={[{ part: "gifts", error: new VaultError("Damaged", "damaged record"), retry: () => {} }]}
      />
      <Page title="Gifts" back="/">
        {null}
      </Page>
    </>
  ),
  "shell/badge": () => (
    <SessionProvider value={sampleSession({ network: testnet })}>
      <NetworkBadge network={testnet} />
      <Overview />
    </SessionProvider>
  ),
  "shell/account-removed": () => (
    <SessionProvider value={sampleSession()}>
      <RemovedAccountNotice name="Savings" onDismiss={() => {}} />
      <Overview />
    </SessionProvider>
  ),
  "shell/insecure": () => <BrowserProblemPage problem={{ kind: "insecure" }} />,
  "shell/storage-blocked": () => <BrowserProblemPage problem={{ kind: "storageBlocked" }} />,
  "shell/unsupported": () => (
    <BrowserProblemPage problem={{ kind: "unsupported", features: ["IndexedDB", "WebAssembly"] }} />
  ),
  "shell/network-unknown": () => <NetworkUnknownPage />,
  "shell/network-changed": () => (
    <NetworkChangedPage previous={testnet} next={mainnet} isPreviousCutOff accept={() => {}} />
  ),
  "shell/fog-changed": () => (
    <NetworkChangedPage
      previous={mainnet}
      next={{ ...testnet, chainId: mainnet.chainId }}
      isPreviousCutOff={false}
      accept={() => {}}
    />
  ),
  "shell/fog-key-changed": () => (
    <NetworkChangedPage
      previous={mainnet}
      next={{
        ...mainnet,
        fog: { ...mainnet.fog!, reportId: "2", authoritySpki: testnet.fog!.authoritySpki },
      }}
      isPreviousCutOff={false}
      accept={() => {}}
    />
  ),
  "shell/fog-restored": () => (
    <NetworkChangedPage
      previous={mainnet}
      next={{ ...testnet, chainId: mainnet.chainId }}
      isPreviousCutOff={false}
      source="backup"
      accept={() => {}}
    />
  ),
  "shell/damaged": () => (
    <StartupFailedPage
      error={new VaultError("Damaged", "the browser lost part of the wallet's data")}
      vault={
        sampleSession({
          vault: {
            isOpen: true,
            watch: () => () => {},
            accounts: async () => [{ id: "1", name: "My account", createdAt: 0, wordCount: 24 }],
          },
        }).vault
      }
    />
  ),
  "shell/failed": () => (
    <StartupFailedPage error={new Error("failed to load the worker script (HTTP 503)")} />
  ),
};
