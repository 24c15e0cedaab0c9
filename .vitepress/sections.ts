import { PAGE_GROUPS } from "../scripts/reference/pages.ts";

const [TASKS, PLATFORMS, SERVICE, LOW_LEVEL] = PAGE_GROUPS;

/** A sidebar or a group in it. Each entry is a page, a glob pattern, a page with its label, or a nested group. */
export interface Section {
  readonly title: string;
  /** Whether the group starts expanded, even if the current page is not in it. */
  readonly isOpen?: boolean;
  /** Whether the top navigation omits this sidebar, because its pages are not part of the manual. */
  readonly isUnlisted?: boolean;
  readonly entries: readonly (string | readonly [page: string, label: string] | Section)[];
}

function listApiPages(pages: readonly { readonly path: string }[]): string[] {
  return pages.map(({ path }) => `docs/reference/sdk/${path}`);
}

/**
 * The entries of the top navigation, one for each kind of reader, each with its sidebar. An entry leads to its first page.
 * A page that is not named here appears under the first pattern that matches it, and the last pattern matches every page.
 * A page's default label is its heading.
 */
export const SECTIONS: readonly Section[] = [
  {
    title: "Start",
    entries: [
      ["README.md", "Getting started"],
      "docs/overview.md",
      "docs/install.md",
      "docs/glossary.md",
      {
        title: "Evaluate it",
        isOpen: true,
        entries: ["docs/fog-privacy.md", "SECURITY.md", "docs/evidence.md", "docs/performance.md"],
      },
      { title: "Examples", isOpen: true, entries: ["examples/README.md", "examples/**"] },
    ],
  },
  {
    title: "Build an app",
    entries: [
      ["docs/sdk/tutorial.md", "Tutorial"],
      {
        title: "A first app",
        isOpen: true,
        entries: [
          "docs/sdk/send.md",
          "docs/sdk/receive.md",
          "docs/sdk/history.md",
          "docs/sdk/react.md",
          "docs/sdk/devnet.md",
          "docs/sdk/release.md",
        ],
      },
      {
        title: "Messengers",
        isOpen: true,
        entries: [
          "docs/sdk/chat.md",
          "docs/sdk/chat-react.md",
          "docs/sdk/bot.md",
          "docs/sdk/chat-migration.md",
        ],
      },
      {
        title: "Other tasks",
        isOpen: true,
        entries: [
          "docs/sdk/guarantees.md",
          "docs/sdk/wallets.md",
          "docs/sdk/gifts.md",
          "docs/sdk/signers.md",
          "docs/sdk/server-wallets.md",
          "docs/sdk/deposit-addresses.md",
          "docs/sdk/receipts.md",
          "docs/sdk/proxy.md",
          "docs/sdk/*.md",
          "packages/devnet/README.md",
        ],
      },
      {
        title: "Platforms",
        isOpen: true,
        entries: [
          "docs/sdk/browser.md",
          "docs/sdk/react-native.md",
          "docs/sdk/release-on-phones.md",
          "docs/sdk/phone-sdks.md",
          "docs/sdk/from-phone-sdks.md",
        ],
      },
    ],
  },
  {
    title: "Accept payments",
    entries: [
      {
        title: "Take orders",
        isOpen: true,
        entries: [
          "docs/wallet-service/accept-payments.md",
          "docs/wallet-service/shop.md",
          "docs/wallet-service/invoices.md",
        ],
      },
      {
        title: "Hold customer funds",
        isOpen: true,
        entries: [
          "docs/wallet-service/exchange.md",
          "docs/wallet-service/deposits.md",
          "docs/wallet-service/withdrawals.md",
          "docs/wallet-service/access.md",
        ],
      },
      {
        title: "Run the service",
        isOpen: true,
        entries: [
          "docs/wallet-service/operate.md",
          "docs/wallet-service/backup.md",
          "docs/wallet-service/standby.md",
          "docs/wallet-service/without-a-ledger.md",
          "docs/wallet-service/offline-signing.md",
          "docs/wallet-service/hardware-wallets.md",
          "docs/wallet-service/migration.md",
          "docs/wallet-service/*.md",
        ],
      },
    ],
  },
  {
    title: "Wallets",
    entries: [
      "docs/web-wallet.md",
      "docs/command-line.md",
      "docs/payouts.md",
      "docs/offline-signing.md",
      "docs/hardware-wallet.md",
    ],
  },
  {
    title: "Fog",
    entries: [
      { title: "Overview", isOpen: true, entries: ["docs/operators/fog.md", "docs/operators/fog-sizing.md"] },
      {
        title: "Tasks",
        isOpen: true,
        entries: [
          "docs/operators/fog-quick-start.md",
          "docs/operators/fog-go-live.md",
          "docs/operators/fog-backup.md",
          "docs/operators/fog-monitoring.md",
          "docs/operators/fog-maintenance.md",
          "docs/operators/fog-recovery.md",
          {
            title: "Other setup tasks",
            entries: [
              "docs/operators/fog-configuration.md",
              "docs/operators/postgresql.md",
              "docs/operators/fog-load-balancing.md",
              "docs/operators/serve-phone-sdks.md",
              "docs/operators/fog-*.md",
              "deploy/fog/**",
            ],
          },
          {
            title: "Other repairs",
            entries: [
              "docs/operators/fog-restore-database.md",
              "docs/operators/fog-replace-host.md",
              "docs/operators/fog-built-in-database.md",
              "docs/operators/fog-drills.md",
            ],
          },
          {
            title: "Separate servers",
            entries: [
              "docs/operators/deployment-fog.md",
              "docs/operators/fog-certificates.md",
              "docs/operators/fog-scaling.md",
              "docs/operators/fog-server-recovery.md",
            ],
          },
        ],
      },
      { title: "Errors and alerts", isOpen: true, entries: ["docs/reference/fog-alerts.md"] },
    ],
  },
  {
    title: "Operate",
    entries: [
      "docs/operators/README.md",
      {
        title: "Deploy",
        isOpen: true,
        entries: [
          "docs/operators/deployment.md",
          "docs/operators/systemd.md",
          "docs/operators/containers.md",
          "docs/operators/tls.md",
          "docs/operators/kubernetes.md",
          "docs/operators/sgx.md",
          "docs/operators/sgx-measurements.md",
          "docs/operators/migration.md",
        ],
      },
      {
        title: "Maintain",
        isOpen: true,
        entries: [
          "docs/operators/consensus.md",
          "docs/operators/restarts.md",
          "docs/operators/archives.md",
          "docs/operators/monitoring.md",
          "docs/operators/kubernetes-maintenance.md",
          "docs/operators/minting.md",
          "docs/operators/**",
        ],
      },
      {
        title: "Web apps",
        isOpen: true,
        entries: [
          "docs/operators/gateway.md",
          "docs/operators/explorer.md",
          "docs/operators/static-hosting.md",
        ],
      },
    ],
  },
  {
    title: "Upgrade",
    entries: [
      "docs/upgrading.md",
      "CHANGELOG.md",
      "docs/operators/new-enclaves.md",
      "docs/operators/kubernetes-upgrade.md",
      "docs/stored-data.md",
      "docs/releases.md",
    ],
  },
  {
    title: "Reference",
    entries: [
      "docs/reference/README.md",
      {
        title: "SDK",
        entries: [
          "docs/reference/sdk/README.md",
          "docs/reference/sdk/errors.md",
          ...listApiPages(TASKS.pages),
          { title: "Platforms", entries: listApiPages(PLATFORMS.pages) },
          { title: "Service client", entries: listApiPages(SERVICE.pages) },
          { title: "Low-level API", entries: listApiPages(LOW_LEVEL.pages) },
        ],
      },
      {
        title: "Server APIs",
        isOpen: true,
        entries: [
          "docs/reference/http.md",
          "docs/reference/json-rpc.md",
          "docs/reference/mobilecoind.md",
          "docs/reference/explorer-http.md",
        ],
      },
      { title: "CLI", entries: ["docs/reference/cli/README.md", "docs/reference/cli/*.md"] },
      {
        title: "Operations",
        isOpen: true,
        entries: [
          "docs/reference/fog-settings.md",
          "docs/reference/helm-values.md",
          "docs/reference/alerts.md",
          "docs/reference/metrics.md",
          "docs/reference/rust-programs.md",
          "docs/reference/*.md",
        ],
      },
    ],
  },
  {
    title: "Internals",
    isUnlisted: true,
    entries: [
      "docs/internals/README.md",
      "CONTRIBUTING.md",
      "bench/**",
      { title: "Protocol", isOpen: true, entries: ["docs/protocol/README.md", "docs/protocol/**/*.md"] },
      {
        title: "Design and testing",
        isOpen: true,
        entries: [
          "docs/internals/architecture.md",
          ["docs/internals/rules.md", "Validation rules"],
          "docs/internals/*.md",
        ],
      },
      {
        title: "Packages",
        entries: [
          {
            title: "Base",
            entries: ["packages/base/**"],
          },
          {
            title: "Protocol",
            entries: ["packages/protocol/**"],
          },
          {
            title: "Node",
            entries: ["packages/node/**"],
          },
          {
            title: "Fog",
            entries: ["packages/fog/**"],
          },
          {
            title: "Wallet",
            entries: ["packages/wallet/**"],
          },
          ["packages/operations/README.md", "Operations"],
          {
            title: "Apps",
            entries: [
              ["apps/wallet/README.md", "Web wallet"],
              ["apps/explorer/README.md", "Explorer"],
              ["apps/tour/README.md", "Devnet tour"],
              ["apps/ui/README.md", "Shared UI"],
              ["apps/cli/README.md", "Command line"],
              "apps/**",
            ],
          },
        ],
      },
      {
        title: "Tests and simulations",
        entries: [
          "test/conformance/**",
          "test/testkit/**",
          "test/simulations/README.md",
          "test/simulations/**",
        ],
      },
      { title: "Design decisions", entries: ["docs/internals/adr/**"] },
      "**",
    ],
  },
];
