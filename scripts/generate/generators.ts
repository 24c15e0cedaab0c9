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
  { name: "flags", script: "scripts/generate/write-flags-page.ts", files: ["docs/operators/migration.md"] },
  {
    name: "ingest-errors",
    script: "scripts/generate/write-ingest-errors.ts",
    files: ["docs/operators/fog-alerts.md"],
  },
  {
    name: "fog-sizing",
    script: "scripts/generate/write-fog-sizing.ts",
    files: ["docs/operators/fog-configuration.md", "bench/README.md"],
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
      "docs/operators/{alerts,fog-alerts}.md",
    ],
  },
  { name: "reference", script: "scripts/reference/main.ts", files: ["docs/reference/sdk/**/*.md"] },
  { name: "commands", script: "scripts/generate/write-commands-page.ts", files: ["docs/command-line.md"] },
  { name: "bundle-size", script: "scripts/generate/write-bundle-size.ts", files: ["bench/README.md"] },
  { name: "landing", script: "scripts/generate/write-landing-page.ts", files: ["docs/README.md"] },
  { name: "audit-scope", script: "scripts/generate/write-audit-scope.ts", files: ["SECURITY.md"] },
];
