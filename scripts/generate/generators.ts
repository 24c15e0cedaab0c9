import type { Generator } from "./run-generators.ts";

/**
 * Every generator of committed files. Each one follows those whose output it reads: the public names and the API
 * reference include the client's types. Release fixtures are recorded once, so they have no generator.
 */
export const GENERATORS: readonly Generator[] = [
  {
    name: "manifest",
    script: "scripts/generate/write-manifest.ts",
    files: ["package.json", "package-lock.json"],
  },
  {
    name: "enclaves",
    script: "scripts/lock-enclaves.ts",
    files: ["apps/cli/src/commands/enclave/enclaves.lock.json"],
  },
  {
    name: "client-types",
    script: "scripts/generate/write-client-types.ts",
    files: [
      "packages/wallet/client/src/service/api-types.ts",
      "packages/wallet/client/src/service/api-fields.ts",
    ],
  },
  {
    name: "public-names",
    script: "scripts/record-public-names.ts",
    files: ["test/integration/public-names.txt"],
  },
  {
    name: "fog-sizing",
    script: "scripts/generate/write-fog-sizing.ts",
    files: ["docs/operators/fog-sizing.md"],
  },
  {
    name: "guides",
    script: "scripts/generate/write-guides.ts",
    files: ["docs/wallet-service/exchange.md"],
  },
  {
    name: "deployment",
    script: "deploy/write.ts",
    files: [
      "deploy/fog/playbook/first-safe-node.txt",
      "deploy/systemd/*.{service,conf}",
      "deploy/monitoring/**/*.{yaml,json}",
    ],
  },
  { name: "reference", script: "scripts/reference/main.ts", files: ["docs/reference/sdk/**/*.md"] },
  {
    name: "http",
    script: "scripts/generate/write-http-pages.ts",
    files: ["docs/reference/{http,explorer-http}.md"],
  },
  {
    name: "json-rpc",
    script: "scripts/generate/write-json-rpc-page.ts",
    files: ["docs/reference/json-rpc.md"],
  },
  {
    name: "mobilecoind",
    script: "scripts/generate/write-mobilecoind-page.ts",
    files: ["docs/reference/mobilecoind.md"],
  },
  { name: "cli", script: "scripts/generate/write-cli-page.ts", files: ["docs/reference/cli/*.md"] },
  {
    name: "rust-programs",
    script: "scripts/generate/write-rust-programs-page.ts",
    files: ["docs/reference/rust-programs.md"],
  },
  {
    name: "fog-settings",
    script: "scripts/generate/write-fog-settings-page.ts",
    files: ["docs/reference/fog-settings.md"],
  },
  {
    name: "helm-values",
    script: "scripts/generate/write-helm-values-page.ts",
    files: ["docs/reference/helm-values.md"],
  },
  {
    name: "alerts",
    script: "scripts/generate/write-alerts-page.ts",
    files: ["docs/reference/{alerts,fog-alerts}.md"],
  },
  { name: "metrics", script: "scripts/generate/write-metrics-page.ts", files: ["docs/reference/metrics.md"] },
  {
    name: "reference-index",
    script: "scripts/generate/write-reference-index.ts",
    files: ["docs/reference/README.md"],
  },
  { name: "bundle-size", script: "scripts/generate/write-bundle-size.ts", files: ["docs/performance.md"] },
  { name: "landing", script: "scripts/generate/write-landing-page.ts", files: ["docs/README.md"] },
  {
    name: "audit-scope",
    script: "scripts/generate/write-audit-scope.ts",
    files: ["docs/internals/audit-scope.md"],
  },
];
