/** The pages of the API reference, in order. The site's sidebar imports this file, so it holds only plain data. */

export interface ReferencePage {
  /** The page's path in `docs/reference/sdk`. */
  readonly path: string;
  readonly title: string;
  /** The path in `docs` of the guide that introduces the page's subject. */
  readonly guide?: string;
}

/** One page for each task of an app that has its own wallet. */
const TASK_PAGES = [
  { path: "tasks/open-wallet.md", title: "Open a wallet", guide: "sdk/tutorial.md" },
  { path: "tasks/balance.md", title: "Read the balance", guide: "sdk/receive.md" },
  { path: "tasks/receive.md", title: "Receive payments", guide: "sdk/receive.md" },
  { path: "tasks/send.md", title: "Send payments", guide: "sdk/send.md" },
  { path: "tasks/track.md", title: "Track and cancel payments", guide: "sdk/send.md" },
  { path: "tasks/amounts.md", title: "Parse and format amounts", guide: "sdk/tutorial.md" },
  { path: "tasks/history.md", title: "Read the history", guide: "sdk/history.md" },
  { path: "tasks/handle-errors.md", title: "Handle errors", guide: "sdk/send.md" },
  { path: "tasks/gifts.md", title: "Send gifts and swap tokens", guide: "sdk/gifts.md" },
  { path: "tasks/chat.md", title: "Pay in conversations", guide: "sdk/chat.md" },
  { path: "tasks/stores.md", title: "Store a wallet", guide: "sdk/tutorial.md" },
  { path: "tasks/networks.md", title: "Connect to a network", guide: "sdk/release.md" },
  { path: "tasks/recover.md", title: "Recover funds", guide: "sdk/wallets.md" },
  { path: "tasks/offline-signing.md", title: "Sign without the spend key", guide: "sdk/signers.md" },
  { path: "tasks/keys.md", title: "Create and restore keys" },
  { path: "tasks/key-files.md", title: "Read and write key files" },
  { path: "tasks/addresses.md", title: "Share addresses" },
] as const satisfies readonly ReferencePage[];

/** One page for each platform that has its own entry point. */
const PLATFORM_PAGES = [
  { path: "tasks/react.md", title: "Use React hooks", guide: "sdk/react.md" },
  { path: "tasks/worker.md", title: "Run a wallet in a worker", guide: "sdk/browser.md" },
  { path: "tasks/react-native.md", title: "Run a wallet in React Native", guide: "sdk/react-native.md" },
  { path: "tasks/ledger-device.md", title: "Sign with a Ledger device", guide: "sdk/signers.md" },
  { path: "tasks/node.md", title: "Use local ledgers, threads and proxies" },
] as const satisfies readonly ReferencePage[];

/** One page for the wallet service's client, and one for each of its resources. */
const SERVICE_PAGES = [
  { path: "service/client.md", title: "Service client", guide: "wallet-service/exchange.md" },
  { path: "service/accounts.md", title: "Accounts", guide: "wallet-service/exchange.md" },
  { path: "service/addresses.md", title: "Addresses", guide: "wallet-service/deposits.md" },
  { path: "service/invoices.md", title: "Invoices", guide: "wallet-service/invoices.md" },
  { path: "service/deposits.md", title: "Deposits", guide: "wallet-service/deposits.md" },
  { path: "service/withdrawals.md", title: "Withdrawals", guide: "wallet-service/withdrawals.md" },
  { path: "service/statements.md", title: "Statements", guide: "wallet-service/withdrawals.md" },
  { path: "service/webhooks.md", title: "Webhooks", guide: "wallet-service/deposits.md" },
] as const satisfies readonly ReferencePage[];

const LOW_LEVEL_PAGES = [
  { path: "tasks/low-level.md", title: "Low-level building blocks" },
  { path: "tasks/low-level-network.md", title: "Low-level network access", guide: "sdk/release.md" },
] as const satisfies readonly ReferencePage[];

/** The groups of pages that document names. `README.md` and `errors.md` link to them. */
export const PAGE_GROUPS = [
  { title: "Wallets", pages: TASK_PAGES },
  { title: "Platforms", pages: PLATFORM_PAGES },
  { title: "Wallet service", pages: SERVICE_PAGES },
  { title: "Low-level API", pages: LOW_LEVEL_PAGES },
] as const;

export type PagePath = (typeof PAGE_GROUPS)[number]["pages"][number]["path"];

export const PAGES: readonly ReferencePage[] = PAGE_GROUPS.flatMap<ReferencePage>(({ pages }) => pages);

export interface EntryPoint {
  /** The subpath in the full package, such as `client/react`. */
  readonly name: string;
  /** The specifier that an app imports. */
  readonly title: string;
  /** The entry point's path in the repository. */
  readonly source: string;
  readonly contents: string;
}

/** The entry points of `@mobilecoin-ts/client`, followed by those of `mobilecoin-ts`. */
export const ENTRY_POINTS: readonly EntryPoint[] = (
  [
    ["client", "packages/wallet/client/src/index.ts", "Wallets, payments and networks for apps"],
    ["client/files", "packages/wallet/client/src/files.ts", "A wallet store for Node.js"],
    ["client/react", "packages/wallet/client/src/react/index.ts", "React hooks"],
    ["client/worker", "packages/wallet/client/src/worker.ts", "A browser wallet that runs in a worker"],
    ["client/react-native", "packages/wallet/client/src/react-native.ts", "A wallet in a React Native app"],
    [
      "client/service",
      "packages/wallet/client/src/service/index.ts",
      "The wallet service's client and webhook verification",
    ],
    ["sdk", "entries/sdk.ts", "The whole SDK, including its low-level building blocks"],
    ["sdk/files", "entries/sdk/files.ts", "Node.js-only features: file stores and local ledgers"],
    ["sdk/worker", "entries/sdk/worker.ts", "A browser wallet that runs in a worker"],
    ["sdk/proxy", "entries/sdk/proxy.ts", "SOCKS5 and HTTP proxies on Node.js, Bun and Deno"],
    ["sdk/react-native", "entries/sdk/react-native.ts", "A wallet in a React Native app"],
    ["sdk/ledger-device", "entries/sdk/ledger-device.ts", "Signing with a Ledger hardware wallet"],
    ["account", "entries/account.ts", "Keys, mnemonics, addresses and printable codes"],
  ] as const
).map(([name, source, contents]) => ({
  name,
  title: `${name.startsWith("client") ? "@" : ""}mobilecoin-ts/${name}`,
  source,
  contents,
}));
