import { PAGE_GROUPS } from "../scripts/reference/pages.ts";

const [TASKS, PLATFORMS, SERVICE, LOW_LEVEL] = PAGE_GROUPS;

/** A sidebar or a group in it. Each entry is a page, a glob pattern, a page with its label, or a nested group. */
export interface Section {
  readonly title: string;
  /** Whether the group starts expanded, even if the current page is not in it. */
  readonly isOpen?: boolean;
  readonly entries: readonly (string | readonly [page: string, label: string] | Section)[];
}

/** Returns the entries for pages of the API reference. The suffix tells them apart from guides with the same title. */
function listApiPages(
  pages: readonly { readonly path: string; readonly title: string }[],
  suffix = " (API)",
) {
  return pages.map(({ path, title }) => [`docs/sdk/api/${path}`, title + suffix] as const);
}

/**
 * The entries of the top navigation, each with its sidebar. An entry leads to its first page. A page that is not named
 * here appears under the first pattern that matches it, and the last pattern matches every page. A page's default label
 * is its heading.
 */
export const SECTIONS: readonly Section[] = [
  {
    title: "Start",
    entries: [
      ["README.md", "Getting started"],
      "docs/overview.md",
      "docs/glossary.md",
      "examples/README.md",
      "examples/**",
    ],
  },
  {
    title: "Build an app",
    entries: [
      ["packages/wallet/sdk/README.md", "Tutorial"],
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
          "docs/sdk/testing.md",
          "docs/sdk/release.md",
        ],
      },
      {
        title: "API reference",
        isOpen: true,
        entries: [
          ...listApiPages(TASKS.pages),
          "docs/sdk/api/errors.md",
          { title: "Platform APIs", entries: listApiPages(PLATFORMS.pages) },
          { title: "Low-level API", entries: listApiPages(LOW_LEVEL.pages, "") },
        ],
      },
      {
        title: "Platforms",
        entries: [
          "docs/sdk/browser.md",
          "docs/sdk/react-native.md",
          "docs/sdk/android.md",
          "docs/reference/mobile-sdks.md",
          "docs/sdk/large-wallets.md",
        ],
      },
      { title: "Keys and recovery", entries: ["docs/sdk/*.md"] },
      {
        title: "Rules and guarantees",
        entries: [
          "docs/reference/entry-points.md",
          "docs/reference/payments.md",
          "docs/reference/amounts.md",
          "docs/reference/wallets.md",
          "docs/reference/history.md",
          "docs/reference/chat.md",
          "docs/reference/hooks.md",
          "docs/reference/networks.md",
          "docs/reference/react-native.md",
          "docs/reference/ledger-device.md",
        ],
      },
      {
        title: "Devnet",
        entries: [["packages/devnet/README.md", "Devnet and test kit"], "docs/reference/devnet.md"],
      },
    ],
  },
  {
    title: "Accept payments",
    entries: [
      "docs/wallet-service/accept-payments.md",
      {
        title: "Guides",
        isOpen: true,
        entries: [
          "docs/wallet-service/shop.md",
          "docs/wallet-service/exchange.md",
          ["docs/wallet-service/client.md", "TypeScript client"],
          "docs/wallet-service/invoices.md",
          "docs/wallet-service/deposits.md",
          "docs/wallet-service/withdrawals.md",
          "docs/wallet-service/access.md",
          "docs/wallet-service/*.md",
        ],
      },
      { title: "API reference", isOpen: true, entries: listApiPages(SERVICE.pages) },
      {
        title: "Run the service",
        entries: [
          "docs/operators/wallet-service.md",
          "docs/wallet-service/backup.md",
          "docs/wallet-service/standby.md",
          "docs/wallet-service/verified-blocks.md",
          "docs/wallet-service/migration.md",
        ],
      },
      {
        title: "Rules and guarantees",
        entries: [
          "docs/reference/wallet-service.md",
          "docs/reference/invoices.md",
          "docs/reference/deposits.md",
          "docs/reference/withdrawals.md",
          "docs/reference/cancellations.md",
          "docs/reference/restores.md",
          "docs/wallet-service/compatibility.md",
        ],
      },
    ],
  },
  {
    title: "Wallets",
    entries: [
      "docs/web-wallet.md",
      ["apps/cli/README.md", "Command line"],
      "docs/payouts.md",
      "docs/proxy.md",
      "docs/reference/web-wallet.md",
      "docs/reference/cli.md",
    ],
  },
  {
    title: "Operate",
    entries: [
      ["docs/operators/README.md", "Operator manual"],
      {
        title: "Overview",
        isOpen: true,
        entries: [
          "docs/operators/consensus.md",
          "docs/operators/archives.md",
          "docs/operators/platforms.md",
          "docs/operators/sizing.md",
          "docs/operators/helm-chart.md",
          "docs/operators/flags.md",
        ],
      },
      {
        title: "Setup",
        entries: [
          "docs/operators/first-hour.md",
          "docs/operators/deployment.md",
          "docs/operators/migration.md",
          "docs/operators/systemd.md",
          "docs/operators/kubernetes.md",
          "docs/operators/sgx.md",
          "docs/operators/monitoring.md",
          "docs/operators/gateway.md",
          ["docs/operators/explorer.md", "Explorer"],
        ],
      },
      {
        title: "Routine",
        entries: [
          "docs/operators/maintenance.md",
          "docs/operators/tasks/mint.md",
          "docs/operators/tasks/09-upgrade-enclave.md",
          "docs/operators/tasks/10-update-microcode.md",
          "docs/operators/kubernetes-upgrades.md",
          "docs/operators/drills.md",
        ],
      },
      { title: "Emergency", entries: ["docs/operators/restarts.md"] },
      {
        title: "Errors and alerts",
        entries: ["docs/operators/alerts.md", "docs/operators/messages.md", "docs/operators/doctor.md"],
      },
      "docs/operators/**",
    ],
  },
  {
    title: "Fog",
    entries: [
      ["docs/operators/fog-manual.md", "About this manual"],
      {
        title: "Overview",
        isOpen: true,
        entries: [
          "docs/operators/fog.md",
          "docs/operators/fog-sizing.md",
          "docs/operators/fog-configuration.md",
          "docs/operators/postgresql.md",
          ["docs/operators/phone-sdks.md", "Android and iOS SDKs"],
        ],
      },
      {
        title: "Tasks",
        isOpen: true,
        entries: [
          "docs/operators/fog-quick-start.md",
          "docs/operators/fog-go-live.md",
          "docs/operators/fog-backup.md",
          "docs/operators/load-balancing.md",
          "docs/operators/fog-maintenance.md",
          "docs/operators/fog-recovery.md",
          {
            title: "Large sites",
            entries: [
              "docs/operators/deployment-fog.md",
              "docs/operators/tasks/02-certificates.md",
              "docs/operators/tasks/08-scale.md",
            ],
          },
        ],
      },
      {
        title: "Errors and alerts",
        entries: ["docs/operators/fog-alerts.md", "docs/operators/fog-messages.md"],
      },
    ],
  },
  {
    title: "Reference",
    entries: [
      ["docs/sdk/api/README.md", "API by task and resource"],
      {
        title: "Security and privacy",
        entries: ["SECURITY.md", "docs/fog-privacy.md", "docs/reference/fee-privacy.md"],
      },
      {
        title: "Releases",
        entries: [
          "CHANGELOG.md",
          "docs/upgrading.md",
          "docs/upgrading-older.md",
          "docs/releases.md",
          "docs/stored-data.md",
        ],
      },
      {
        title: "Protocol",
        entries: [
          ["docs/protocol/README.md", "Conventions and versions"],
          "docs/protocol/**/*.md",
          "docs/reference/ledger-formats.md",
        ],
      },
      "docs/{reference,sdk/api}/**",
      "bench/**",
    ],
  },
  {
    title: "Contribute",
    entries: [
      "CONTRIBUTING.md",
      {
        title: "Internals",
        isOpen: true,
        entries: [
          ["docs/internals/README.md", "Index"],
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
          {
            title: "Apps",
            entries: [
              ["apps/wallet/README.md", "Web wallet"],
              ["apps/explorer/README.md", "Explorer"],
              ["apps/tour/README.md", "Devnet tour"],
              ["apps/ui/README.md", "Shared UI"],
              "apps/**",
            ],
          },
        ],
      },
      {
        title: "Tests and simulations",
        entries: ["conformance/**", "testkit/**", "simulations/README.md", "simulations/**"],
      },
      { title: "Design decisions", entries: ["docs/internals/adr/**"] },
      "**",
    ],
  },
];
