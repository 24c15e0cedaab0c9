import { readFileSync } from "node:fs";
import type { KnipConfig } from "knip";

/** The repository's manifest is that of the published package, and names what the packages in it use. */
const { dependencies } = JSON.parse(readFileSync("package.json", "utf8"));
/** One manifest lists the tools for all of the setup's scripts. */
const setup = JSON.parse(readFileSync("scripts/setup/package.json", "utf8"));

const config: KnipConfig = {
  // Optional peer dependencies are imported on demand, by the features that need them.
  // The manifest's import subpaths name built files, which only the published package has.
  rules: { optionalPeerDependencies: "off", subpaths: "off" },
  ignoreDependencies: Object.keys(setup.dependencies),
  ignoreBinaries: [
    "getent",
    "mobilecoin",
    "ansible-lint",
    "ansible-playbook",
    "docker-compose",
    "gramine-direct",
    "gramine-manifest",
    "haproxy",
    "helm",
    "ip",
    "script",
    "strace",
    "jq",
    "ldd",
    "mdb_dump",
    "mkfifo",
    "mount",
    "nginx",
    "nsenter",
    "openssl",
    "pg_ctl",
    "pgbouncer",
    "prlimit",
    "prometheus",
    "prometheus-alertmanager",
    "promtool",
    "skopeo",
    "ssh-keygen",
    "taskset",
    "unshare",
  ],
  workspaces: {
    ".": {
      entry: [
        "entries/**/*.ts",
        "scripts/*.{ts,mjs}",
        "scripts/apps/{main,draw-icons,draw-tour}.ts",
        "scripts/apps/screenshots.ts",
        "scripts/generate/write-*.ts",
        "scripts/mutation/{main,test-process-main,vitest-runner}.ts",
        "scripts/package/compile-cache.ts",
        "test/integration/record-release/main.ts",
        "test/integration/shop/local-docker.ts",
        "test/simulations/*.ts",
        "test/simulations/deployment/{sandbox/main,images/weed}.ts",
        "test/simulations/fuzz/main.ts",
        "test/simulations/kill/append-blocks.ts",
        "test/simulations/hostile/node-process.ts",
        "test/simulations/hostile/responses/client-process.ts",
        ".vitepress/{config,theme/index}.ts",
        "deploy/write.ts",
        "deploy/container/health.mjs",
        "bench/main.ts",
        "bench/explorer/main.ts",
        "bench/fog/{main,run-benchmark,throughput-server}.ts",
        "bench/ledger/{main,verify-process}.ts",
        "bench/wallet-{history,service}/main.ts",
        "bench/wallet-history/conversations.ts",
        "bench/wallet-service/soak-service.ts",
        "bench/browser/{main,page}.ts",
        "bench/apps/main.ts",
        "bench/tools/kit-client.ts",
        "bench/react-native/main.ts",
        "test/testkit/package/{both-packages,entry-points}.ts",
        "test/testkit/ledger/part-worker.ts",
        "test/testkit/react-native/native/main.ts",
      ],
      project: [
        "scripts/**/*.{ts,mjs}",
        "test/**/*.ts",
        "!test/testkit/react-native/test-apps/**",
        "bench/**/*.ts",
        "deploy/**/*.{ts,mjs}",
        ".vitepress/**/*.ts",
      ],
      // The SDK declares whatwg-url-minimum. The packaging script only reads its license.
      ignoreDependencies: ["@biomejs/biome", "preact", "whatwg-url-minimum", ...Object.keys(dependencies)],
    },
    "scripts/setup": {
      entry: ["*.ts"],
    },
    "packages/*/*": {
      project: ["src/**/*.ts", "!src/generated/**"],
    },
    "packages/devnet": {
      project: ["src/**/*.ts", "!src/generated/**"],
    },
    "packages/operations": {
      project: ["src/**/*.ts"],
    },
    "packages/fog/oblivious": {
      entry: ["scripts/*.ts"],
      project: ["src/**/*.ts", "scripts/*.ts", "!src/kernel/**", "!src/generated/**"],
    },
    "packages/fog/recovery": {
      entry: ["scripts/*.ts"],
      project: ["src/**/*.ts", "scripts/*.ts", "!src/generated/**"],
    },
    "packages/base/curve": {
      entry: ["scripts/*.ts", "src/forms.react-native.ts"],
      project: ["src/**/*.ts", "scripts/*.ts", "!src/kernel/**", "!src/generated/**"],
    },
    "packages/node/ledger-store": {
      entry: ["src/testing/ledger-process.ts"],
      project: ["src/**/*.ts"],
    },
    "packages/wallet/sdk": {
      entry: ["src/react-native/{page-main,peers.react-native,testing/install-libraries}.ts"],
      project: ["src/**/*.ts"],
    },
    "packages/wallet/service": {
      project: ["src/**/*.ts"],
      // The checkout server reads its files by a computed path.
      ignoreDependencies: ["@fontsource-variable/inter"],
    },
    "packages/base/wire": {
      entry: ["scripts/*.ts"],
      project: ["src/**/*.ts", "scripts/*.ts"],
    },
    "apps/*": {
      entry: ["src/main.{ts,tsx}", "src/service-worker.ts", "src/**/stories.tsx"],
      project: ["src/**/*.{ts,tsx}"],
      // The build replaces this name in index.html with that of the app's bundle.
      ignoreUnresolved: ["./main.js"],
      // Only styles name it.
      ignoreDependencies: ["@fontsource-variable/inter"],
    },
  },
};

export default config;
