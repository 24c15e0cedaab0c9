import { PAGE_GROUPS } from "../scripts/reference/pages.ts";

const [TASKS, PLATFORMS, SERVICE, LOW_LEVEL] = PAGE_GROUPS;

/** A sidebar or a group in it. Each entry is a page, a glob pattern, a page with its label, or a nested group. */
export interface Section {
  readonly title: string;
  /** Whether the group starts expanded, even if the current page is not in it. */
  readonly isOpen?: boolean;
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
      "docs/glossary.md",
      "SECURITY.md",
      "docs/fog-privacy.md",
      "docs/install.md",
      { title: "Examples", isOpen: true, entries: ["examples/README.md", "examples/**"] },
    ],
  },
  {
    title: "Build an app",
    entries: [
      ["docs/sdk/tutorial.md", "Tutorial"],
      {
        title: "Guides",
        isOpen: true,
        entries: [
          "docs/sdk/send.md",
          "docs/sdk/receive.md",
          "docs/sdk/history.md",
          "docs/sdk/react.md",
          "docs/sdk/chat.md",
          "docs/sdk/bot.md",
          "docs/sdk/gifts.md",
          "docs/sdk/wallets.md",
          "docs/sdk/signers.md",
          "docs/sdk/*.md",
          "docs/sdk/devnet.md",
          "docs/sdk/release.md",
        ],
      },
      {
        title: "Platforms",
        isOpen: true,
        entries: ["docs/sdk/browser.md", "docs/sdk/react-native.md", "docs/sdk/phone-sdks.md"],
      },
      {
        title: "Rules and guarantees",
        entries: [
          "docs/reference/payments.md",
          "docs/reference/amounts.md",
          "docs/reference/wallets.md",
          "docs/reference/history.md",
          "docs/reference/chat.md",
          "docs/reference/hooks.md",
          "docs/reference/networks.md",
          "docs/reference/react-native.md",
          "docs/reference/*.md",
          "packages/devnet/README.md",
        ],
      },
      {
        title: "API reference",
        isOpen: true,
        entries: [
          "docs/reference/sdk/README.md",
          ...listApiPages(TASKS.pages),
          "docs/reference/sdk/errors.md",
          { title: "Platform APIs", entries: listApiPages(PLATFORMS.pages) },
          { title: "Low-level API", entries: listApiPages(LOW_LEVEL.pages) },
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
          "docs/wallet-service/migration.md",
          "docs/wallet-service/*.md",
        ],
      },
      { title: "API reference", isOpen: true, entries: listApiPages(SERVICE.pages) },
    ],
  },
  {
    title: "Wallets",
    entries: ["docs/web-wallet.md", "docs/command-line.md", "docs/payouts.md"],
  },
  {
    title: "Fog",
    entries: [
      {
        title: "Overview",
        isOpen: true,
        entries: [
          "docs/operators/fog.md",
          "docs/operators/fog-configuration.md",
          "docs/operators/postgresql.md",
        ],
      },
      {
        title: "Tasks",
        isOpen: true,
        entries: [
          "docs/operators/fog-quick-start.md",
          "docs/operators/fog-go-live.md",
          "docs/operators/fog-maintenance.md",
          "docs/operators/fog-recovery.md",
          "docs/operators/deployment-fog.md",
          "docs/operators/fog-*.md",
        ],
      },
      { title: "Errors and alerts", isOpen: true, entries: ["docs/operators/fog-alerts.md"] },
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
          "docs/operators/kubernetes.md",
          "docs/operators/sgx.md",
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
          "docs/operators/gateway.md",
        ],
      },
      {
        title: "Diagnose",
        isOpen: true,
        entries: ["docs/operators/monitoring.md", "docs/operators/alerts.md"],
      },
      "docs/operators/**",
    ],
  },
  {
    title: "Upgrade",
    entries: ["docs/upgrading.md", "docs/releases.md", "docs/stored-data.md", "CHANGELOG.md"],
  },
  {
    title: "Internals",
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
