import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    /** Whether the tests in `SOAK_TESTS` run at full size. */
    isFullSize: boolean;
  }
}

/** Tests that run whole networks, install the package or drive a browser. `npm run test:e2e` runs them. */
const END_TO_END = [
  "integration/{attest,browser,cli,consensus-node,consensus-results,devnet-controls,fog-balance,fog-failover,fog-wallet,installed-package}.test.ts",
  "integration/{ledger-readers,ledger-sync-kill,minting,readme-examples,released-data,released-migration,released-wallets}.test.ts",
  "integration/wallet-service-fog-privacy.test.ts",
  "integration/{apps,failures,operators,postgres,rehearsal}/*.test.ts",
  "apps/cli/src/commands/demo/*.test.ts",
  "apps/cli/src/commands/payout/run-payout.test.ts",
  "packages/devnet/src/{devnet*,fog/*,kit/*}.test.ts",
  "simulations/{fog-payments,kill/kill-test}.test.ts",
  "simulations/wallet-ui/short-walk.test.ts",
];

/** Component tests that do not fit in the six minutes of `npm test`. `npm run test:e2e` runs them first. */
const SLOW = [
  "apps/cli/src/commands/{devnet/phone-gateway,enclave/command,install-names/command,signer/signer-requests}.test.ts",
  "apps/wallet/src/{ledger-device/device-access,pay/pay-flow,session/account-history,session/account-tracker}.test.ts",
  "integration/{enclave-sizes,enclave-traces/enclave-traces,fog-ledger,helm-chart,released-wallet-service,wallet-service-gift-claims}.test.ts",
  "packages/base/curve/src/bounds.test.ts",
  "packages/fog/{ledger,view}/src/server/start-router.test.ts",
  "packages/fog/ingest/src/{overseer/overseer,server/cluster,server/recover-key,server/state-file}.test.ts",
  "packages/fog/recovery/src/recovery-database.test.ts",
  "packages/node/consensus/src/enclave-host/start-consensus-enclave.test.ts",
  "packages/node/enclave/src/host/start-enclave.test.ts",
  "packages/node/ledger-store/src/writer-lock.test.ts",
  "packages/wallet/sdk/src/{files/node-threads,ledger-device/failures,ledger-device/rebuilds,react-native/open-wallet}.test.ts",
  "packages/wallet/service/src/engine/{accounts/output-pool,block-follower,deposits/feed-order,hardware-wallet,payments/submit-transaction}.test.ts",
  "packages/wallet/service/src/{guard/engine-for-key,json-rpc/v1/gift-codes,mobilecoind/calls/status-calls}.test.ts",
  "scripts/{mutation/mutation,package/dispose-symbols,run}.test.ts",
  "simulations/{exchange/exchange-day,simulate,wallet/simulate-wallet}.test.ts",
];

/** End-to-end tests that do not fit in the 30 minutes of `.ci/run`. `npm run test:long` runs them. */
const LONG = [
  "integration/gramine/*.test.ts",
  "integration/upgrade/upgrade.test.ts",
  "integration/ledger-device.test.ts",
  "integration/apps/{first-minutes,ledger-device,passkey,shell,slow-network,stories}.test.ts",
  "simulations/{hostile-requests,wallet-ui/walk}.test.ts",
];

/** Long randomized tests. `npm test` runs a sample of each, and `npm run test:long` runs them at full size. */
const SOAK_TESTS = [
  "packages/wallet/sdk/src/ledger-device/interruptions.test.ts",
  "packages/fog/oblivious/src/oblivious-map.test.ts",
  "packages/protocol/scp/src/{quorum-search,simulator/simulation,slot/slot}.test.ts",
  "packages/wallet/sdk/src/react-native/interruptions.test.ts",
];

// Timeouts catch hangs and do not measure speed. A busy machine can be ten times slower than an idle one.
const TIMEOUT_MS = 300_000;

/** Tests that reload modules, which requires Vite's module runner. */
const FRESH_MODULES = ["packages/base/curve/src/{kernel,oracle,rfc9496}.test.ts"];

/** The slowest test files. They start first so that none of them runs alone at the end. */
const SLOWEST = [
  "simulations/wallet-ui/short-walk.test.ts",
  "integration/operators/network.test.ts",
  "integration/installed-package.test.ts",
  "integration/rehearsal/rehearsal.test.ts",
  "integration/apps/journeys.test.ts",
  "integration/cli.test.ts",
  "integration/fog-balance.test.ts",
  "simulations/exchange/exchange-day.test.ts",
  "packages/protocol/scp/src/simulator/simulation.test.ts",
];

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      const found = SLOWEST.findIndex((path) => moduleId.endsWith(path));
      return found < 0 ? SLOWEST.length : found;
    };
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

const common = {
  testTimeout: TIMEOUT_MS,
  hookTimeout: TIMEOUT_MS,
  // Time out before the test does, so that the error names the pending assertion.
  expect: { poll: { timeout: 0.8 * TIMEOUT_MS } },
  pool: "threads",
  maxWorkers: "100%",
  // Reloading all packages for every file would take as much CPU time as the tests themselves.
  isolate: false,
  // Node.js runs the sources directly. Vite's transformed code takes 25% more CPU time.
  experimental: { viteModuleRunner: false },
  setupFiles: "scripts/test-run/property-tests.ts",
  // The AWS client queries the instance metadata service for credentials, which no test may do.
  env: { AWS_EC2_METADATA_DISABLED: "true" },
} as const;

export default defineConfig({
  test: {
    sequence: { sequencer: SlowestFirst },
    projects: [
      {
        test: {
          ...common,
          name: "parts",
          include: [
            "packages/**/src/**/*.test.ts",
            "apps/*/src/**/*.test.ts",
            "scripts/**/*.test.ts",
            "bench/**/*.test.ts",
            "simulations/**/*.test.ts",
            "conformance/**/*.test.ts",
            "integration/**/*.test.ts",
            "testkit/**/*.test.ts",
          ],
          exclude: [...SLOW, ...END_TO_END, ...LONG, ...FRESH_MODULES],
          provide: { isFullSize: false },
        },
      },
      {
        test: {
          ...common,
          name: "fresh modules",
          experimental: { viteModuleRunner: true },
          include: FRESH_MODULES,
        },
      },
      { test: { ...common, name: "slow", include: SLOW, provide: { isFullSize: false } } },
      // These run last, with more workers than cores, because their processes often wait for each other.
      {
        test: {
          ...common,
          name: "end to end",
          include: END_TO_END,
          exclude: LONG,
          sequence: { groupOrder: 1 },
          maxWorkers: "150%",
        },
      },
      {
        test: {
          ...common,
          name: "long",
          include: [...LONG, ...SOAK_TESTS],
          provide: { isFullSize: true },
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
