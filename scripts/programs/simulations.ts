import { RELEASES } from "../release/releases.ts";
import type { Catalog } from "./program.ts";

/** Every simulation, with its nightly runs. Each one is a part of `.ci/run nightly`. */
export const SIMULATIONS: Catalog = {
  command: "simulate",
  tier: "nightly",
  defaultName: "consensus",
  programs: {
    consensus: {
      entry: "simulations/simulate.ts",
      summary: "consensus networks with crashes, partitions and Byzantine nodes",
      runs: ["--seeds 1000"],
    },
    wallet: {
      entry: "simulations/wallet-test.ts",
      summary: "the SDK's wallets, with faults and adversaries",
      runs: ["--seeds 2000", "--mutations", "--real-proofs --seeds 100", "--real-proofs --mutations"],
    },
    "payment-model": {
      entry: "simulations/payment-model.ts",
      summary: "every state of a payment, in small scenarios",
      runs: ["", "--mutations"],
    },
    exchange: {
      entry: "simulations/exchange-test.ts",
      summary: "an exchange whose wallet service crashes and is restored",
      runs: ["", "--seeds 4", "--mutations"],
    },
    "wallet-walk": {
      entry: "simulations/wallet-walk.ts",
      summary: "random actions in the web wallet",
      // The long tier runs seed 1.
      runs: ["--from 2 --seeds 1"],
    },
    proofs: {
      entry: "simulations/proof-mutations.ts",
      summary: "random changes to the curve kernel, which the proofs must reject",
      runs: [""],
    },
    network: {
      entry: "simulations/network-test.ts",
      summary: "node processes that are killed and partitioned under load",
      runs: [""],
    },
    fog: {
      entry: "simulations/fog-test.ts",
      summary: "payments while Fog servers stop, lag and rotate keys",
      runs: [""],
    },
    kill: {
      entry: "simulations/kill-test.ts",
      summary: "a process that is killed while it appends blocks",
      runs: [""],
    },
    fuzz: {
      entry: "simulations/fuzz/main.ts",
      summary: "mutated input for every decoder",
      runs: ["", `--against ${RELEASES.at(-1)?.version}`],
    },
    hostile: {
      entry: "simulations/hostile-requests.ts",
      summary: "malformed and replayed requests to nodes and the wallet service",
      runs: [""],
    },
    deployment: {
      entry: "simulations/deployment-test.ts",
      summary: "the Kubernetes manifests and systemd units, in Linux namespaces",
      runs: [""],
    },
    helm: {
      entry: "simulations/helm-test.ts",
      summary: "the Helm chart, on a temporary control plane",
      runs: [""],
    },
    monitoring: {
      entry: "simulations/monitoring.ts",
      summary: "the alerts and dashboards, on a Prometheus server",
      runs: [""],
    },
    gramine: {
      entry: "simulations/gramine-test.ts",
      summary: "repeated starts of each enclave under Gramine",
      runs: ["--starts 30 --only starts"],
    },
    install: {
      entry: "simulations/install-test.ts",
      summary: "every form of the package, on every supported runtime",
      runs: [""],
    },
    "react-native": {
      entry: "simulations/react-native-test.ts",
      summary: "the packed SDK and the Expo example, in Hermes",
      runs: [""],
    },
  },
};
