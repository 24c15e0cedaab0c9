/** A sidebar group. Each entry is a page, a glob pattern, a page with its label, or a nested group. */
export interface Section {
  readonly title: string;
  readonly entries: readonly (string | readonly [page: string, label: string] | Section)[];
}

/**
 * The sidebar, ordered by task. A page that is not named here appears under the first pattern that matches it, and the
 * last pattern matches every page. A page's default label is its heading.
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
      ["packages/wallet/sdk/README.md", "SDK guide"],
      "docs/sdk/react.md",
      "docs/sdk/browser.md",
      "docs/sdk/react-native.md",
      "docs/sdk/chat.md",
      "docs/sdk/bot.md",
      "docs/sdk/receive.md",
      "docs/sdk/send.md",
      "docs/sdk/history.md",
      "docs/sdk/testing.md",
      "docs/sdk/release.md",
      "docs/sdk/*.md",
      ["packages/devnet/README.md", "Devnet and test kit"],
    ],
  },
  {
    title: "Accept payments",
    entries: [
      "docs/wallet-service/accept-payments.md",
      "docs/wallet-service/shop.md",
      "docs/wallet-service/exchange.md",
      "docs/wallet-service/client.md",
      "docs/wallet-service/invoices.md",
      "docs/wallet-service/deposits.md",
      "docs/wallet-service/withdrawals.md",
      "docs/wallet-service/access.md",
      "docs/wallet-service/migration.md",
      "docs/wallet-service/*.md",
    ],
  },
  {
    title: "Use a wallet",
    entries: [
      "docs/web-wallet.md",
      ["apps/cli/README.md", "Command line"],
      "docs/payouts.md",
      "docs/proxy.md",
    ],
  },
  {
    title: "Operate",
    entries: [
      ["docs/operators/README.md", "Operator manual"],
      {
        title: "Overview",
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
        title: "Tasks",
        entries: [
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
              "docs/operators/wallet-service.md",
              "docs/wallet-service/verified-blocks.md",
              "docs/wallet-service/standby.md",
              "docs/operators/gateway.md",
              ["docs/operators/explorer.md", "Explorer"],
            ],
          },
          {
            title: "Routine",
            entries: [
              "docs/operators/maintenance.md",
              "docs/operators/tasks/mint.md",
              "docs/upgrading.md",
              "docs/operators/tasks/09-upgrade-enclave.md",
              "docs/operators/tasks/10-update-microcode.md",
              "docs/operators/kubernetes-upgrades.md",
              "docs/operators/drills.md",
            ],
          },
          {
            title: "Emergency",
            entries: ["docs/operators/restarts.md", "docs/wallet-service/backup.md"],
          },
        ],
      },
      {
        title: "Errors and alerts",
        entries: ["docs/operators/alerts.md", "docs/operators/messages.md", "docs/operators/doctor.md"],
      },
      {
        title: "Moved pages",
        entries: [
          "docs/operators/fog-lost-database.md",
          "docs/operators/fog-lost-host.md",
          "docs/operators/fog-restore.md",
          "docs/operators/kubernetes-stores.md",
          "docs/operators/lost-votes.md",
          "docs/operators/tasks/07-lost-key.md",
        ],
      },
      "docs/operators/**",
    ],
  },
  {
    title: "Operate Fog",
    entries: [
      ["docs/operators/fog-manual.md", "About this manual"],
      {
        title: "Overview",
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
      {
        title: "API reference",
        entries: [
          ["docs/sdk/api/README.md", "Entry points"],
          ["docs/sdk/api/client.md", "Client package"],
          "docs/sdk/api/client-*.md",
          ["docs/sdk/api/sdk.md", "Wallets and payments"],
          ["docs/sdk/api/account.md", "Accounts and addresses"],
          ["docs/sdk/api/sdk-files.md", "File stores and local ledgers"],
          ["docs/sdk/api/sdk-proxy.md", "Proxies"],
          ["docs/sdk/api/sdk-worker.md", "Browser workers"],
          ["docs/sdk/api/sdk-react-native.md", "React Native"],
          ["docs/sdk/api/sdk-ledger-device.md", "Ledger hardware wallets"],
          "docs/sdk/api/*.md",
        ],
      },
      {
        title: "SDK",
        entries: [
          "docs/reference/entry-points.md",
          "docs/reference/payments.md",
          "docs/reference/amounts.md",
          "docs/reference/wallets.md",
          "docs/reference/history.md",
          "docs/reference/messages.md",
          "docs/reference/networks.md",
          "docs/reference/react-native.md",
          "docs/reference/ledger-device.md",
          "docs/reference/low-level-wallet.md",
          "docs/reference/mobile-sdks.md",
        ],
      },
      {
        title: "Wallet service",
        entries: [
          "docs/reference/wallet-service.md",
          "docs/reference/deposits.md",
          "docs/reference/withdrawals.md",
          "docs/reference/invoices.md",
          "docs/reference/cancellations.md",
          "docs/reference/restores.md",
          "docs/wallet-service/compatibility.md",
        ],
      },
      "docs/reference/cli.md",
      "docs/reference/*.md",
      "docs/fog-privacy.md",
      "docs/stored-data.md",
      "docs/reference/ledger-formats.md",
      "bench/README.md",
      "bench/**",
      {
        title: "Protocol",
        entries: [["docs/protocol/README.md", "Conventions and versions"], "docs/protocol/**/*.md"],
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
      { title: "Releases", entries: ["CHANGELOG.md", "docs/releases.md"] },
      "SECURITY.md",
      {
        title: "Internals",
        entries: [
          ["docs/internals/README.md", "Index"],
          "CONTRIBUTING.md",
          "docs/internals/architecture.md",
          ["docs/internals/rules.md", "Validation rules"],
          "docs/internals/*.md",
          "conformance/**",
          "testkit/**",
          { title: "Simulations", entries: ["simulations/README.md", "simulations/**"] },
          { title: "Design decisions", entries: ["docs/internals/adr/**"] },
        ],
      },
      "**",
    ],
  },
];
