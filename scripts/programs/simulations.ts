import { RELEASES } from "../release/releases.ts";
import { TIER_NEEDS } from "../test-run/requirements.ts";
import type { Catalog } from "./program.ts";

const LATEST_RELEASE = RELEASES.at(-1)?.version;

/** The parts of `.ci/run nightly` and `.ci/run weekly`: the long tests, and every simulation. */
export const SIMULATIONS: Catalog = {
  command: "simulate",
  tierCommand: ".ci/run",
  defaultName: "consensus",
  programs: {
    consensus: {
      entry: "test/simulations/simulate.ts",
      summary: "consensus networks with crashes, partitions and Byzantine nodes",
      tiers: {
        nightly: { minutes: 1, runs: ["--from SEED --seeds 200"] },
        weekly: { minutes: 60, runs: ["--from SEED --seeds 5000"] },
      },
    },
    wallet: {
      entry: "test/simulations/wallet-test.ts",
      summary: "the SDK's wallets, with faults and adversaries",
      tiers: {
        nightly: {
          minutes: 1,
          runs: [
            "--from SEED --seeds 300",
            "--real-proofs --from SEED --seeds 10",
            "--chat --from SEED --seeds 10",
          ],
        },
        weekly: {
          minutes: 180,
          runs: [
            "--from SEED --seeds 10000",
            "--mutations",
            "--real-proofs --from SEED --seeds 100",
            "--real-proofs --mutations",
            "--chat --from SEED --seeds 1000",
            "--chat --mutations",
          ],
        },
      },
    },
    "payment-model": {
      entry: "test/simulations/payment-model.ts",
      summary: "every state of a payment, in small scenarios",
      tiers: {
        nightly: { minutes: 1, runs: ["restored-backup cancel-on-two-devices racing-submissions"] },
        weekly: { minutes: 120, runs: ["", "--mutations"] },
      },
    },
    kill: {
      entry: "test/simulations/kill-test.ts",
      summary: "a process that is killed while it appends blocks",
      tiers: {
        nightly: { minutes: 1, runs: ["--seed SEED --kills 20"] },
        weekly: { minutes: 20, runs: ["--seed SEED"] },
      },
    },
    gramine: {
      entry: "test/simulations/gramine-test.ts",
      summary: "repeated starts of each enclave under Gramine",
      needs: ["Gramine"],
      tiers: {
        nightly: { minutes: 2, runs: ["--starts 5 --only starts"] },
        weekly: { minutes: 30, runs: ["--starts 30 --only starts"] },
      },
    },
    monitoring: {
      entry: "test/simulations/monitoring.ts",
      summary: "the alerts and dashboards, and the signals of each component's failure",
      needs: ["Prometheus", "PostgreSQL", "OpenSSL"],
      tiers: {
        // On a busy machine, its short scrape timeouts would raise alerts.
        nightly: { minutes: 5, queue: "alone", runs: ["--seed SEED --sample 3"] },
        weekly: { minutes: 30, runs: ["--only signals --mode both"] },
      },
    },
    helm: {
      entry: "test/simulations/helm-test.ts",
      summary: "the Helm chart, on a temporary control plane",
      needs: ["Helm 4", "Kubernetes", "Git history"],
      tiers: { nightly: { minutes: 6, runs: [""] } },
    },
    install: {
      entry: "test/simulations/install-test.ts",
      summary: "every form of the package, on every supported runtime",
      tiers: {
        nightly: { minutes: 4, runs: ["--only client --only runtimes"] },
        weekly: { minutes: 60, runs: [""] },
      },
    },
    "react-native": {
      entry: "test/simulations/react-native-test.ts",
      summary: "the packed SDK and the Expo example, in Hermes",
      needs: ["Chromium", "WebKit", "Xvfb"],
      tiers: { nightly: { minutes: 8, runs: [""] } },
    },
    network: {
      entry: "test/simulations/network-test.ts",
      summary: "node processes that are killed and partitioned under load",
      tiers: {
        nightly: { minutes: 2, runs: [""] },
        weekly: { minutes: 30, runs: ["--runs 10"] },
      },
    },
    hostile: {
      entry: "test/simulations/hostile-requests.ts",
      summary: "malformed and replayed requests to servers, and costly responses to clients",
      tiers: {
        // It limits the response times.
        nightly: {
          minutes: 1,
          queue: "alone",
          runs: [
            "--seed SEED --target node --requests 2000",
            "--seed SEED --target wallet-service --requests 2000",
            "--seed SEED --target responses --requests 66",
          ],
        },
        weekly: { minutes: 60, runs: ["--seed SEED"] },
      },
    },
    fuzz: {
      entry: "test/simulations/fuzz/main.ts",
      summary: "mutated input for every decoder",
      needs: ["Git history"],
      tiers: {
        nightly: {
          minutes: 2,
          runs: ["--seed SEED --runs 50000", `--seed SEED --runs 200 --against ${LATEST_RELEASE}`],
        },
        weekly: { minutes: 45, runs: ["--seed SEED", `--seed SEED --against ${LATEST_RELEASE}`] },
      },
    },
    "wallet-walk": {
      entry: "test/simulations/wallet-walk.ts",
      summary: "random actions in the web wallet",
      needs: ["Chromium"],
      tiers: {
        nightly: { minutes: 4, runs: ["--from SEED --seeds 1"] },
        weekly: { minutes: 60, runs: ["--from SEED --seeds 4"] },
      },
    },
    long: {
      entry: "test/simulations/long-tests.ts",
      summary: "the long tier of test files",
      needs: TIER_NEEDS.long,
      tiers: {
        nightly: { minutes: 37, queue: "background", runs: ["--seed SEED"] },
        weekly: { minutes: 90, runs: ["--seed SEED --weekly"] },
      },
    },
    fog: {
      entry: "test/simulations/fog-test.ts",
      summary: "payments while Fog servers stop, lag, fail over, rotate keys and are restored",
      needs: ["PostgreSQL", "HAProxy"],
      tiers: {
        nightly: {
          minutes: 2,
          runs: [
            "--seed SEED --only payments --payments 15 --accounts 6",
            "--seed SEED --only failover --sample 2",
          ],
        },
        weekly: { minutes: 120, runs: ["--seed SEED"] },
      },
    },
    exchange: {
      entry: "test/simulations/exchange-test.ts",
      summary: "an exchange whose wallet service crashes and is restored",
      needs: ["PostgreSQL"],
      tiers: {
        nightly: { minutes: 2, runs: ["--sample --seed SEED --network verified"] },
        weekly: { minutes: 340, runs: ["--from SEED --seeds 1", "--seed SEED", "--mutations"] },
      },
    },
    proofs: {
      entry: "test/simulations/proof-mutations.ts",
      summary: "forged transactions, and changes to the verifier and the curve kernel",
      tiers: {
        nightly: {
          minutes: 3,
          runs: [
            "--seed SEED --forgeries 1",
            "--seed SEED --verifier --mutations 10",
            "--seed SEED --mutations 10",
          ],
        },
        weekly: { minutes: 220, runs: ["--seed SEED", "--seed SEED --forgeries 66", "--verifier"] },
      },
    },
    deployment: {
      entry: "test/simulations/deployment-test.ts",
      summary: "the rendered Helm chart, systemd units and Fog playbook, in Linux namespaces",
      needs: ["Helm 4", "PostgreSQL", "HAProxy", "OpenSSL", "iproute2", "curl", "user namespaces"],
      tiers: {
        // On a busy machine, a restarted server can time out on its first request to the object store, and exit.
        nightly: { minutes: 5, queue: "alone", runs: [""] },
        weekly: { minutes: 110, runs: ["--only playbook", "--only patroni", "--only move"] },
      },
    },
  },
};
