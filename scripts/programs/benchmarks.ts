import type { Catalog } from "./program.ts";

/** Every benchmark. See bench/README.md. */
export const BENCHMARKS: Catalog = {
  command: "bench",
  tierCommand: "npm run bench --",
  defaultName: "crypto",
  programs: {
    crypto: {
      entry: "bench/main.ts",
      summary: "cryptography and transactions, compared with @noble/curves and libsodium",
      tiers: { all: { runs: [""] } },
    },
    network: {
      entry: "test/simulations/network-bench.ts",
      summary: "throughput, latency, CPU time and memory of real nodes",
      tiers: { all: { runs: [""] } },
    },
    cores: {
      entry: "test/simulations/cores-bench.ts",
      summary: "the CPU time per payment of a node's stages and threads",
      tiers: { all: { runs: [""] } },
    },
    fog: {
      entry: "bench/fog/main.ts",
      summary: "Fog lookups, queries, ingest and the delay until a payment is visible",
      tiers: { all: { runs: [""] } },
    },
    ledger: {
      entry: "bench/ledger/main.ts",
      summary: "a first sync, and appends, proofs, scans and verification with up to ten million outputs",
      tiers: { all: { runs: ["", "--first-sync 100000"] } },
    },
    browser: {
      entry: "bench/browser/main.ts",
      summary: "opening an SDK wallet and paying on a slow phone",
      tiers: { all: { runs: [""] } },
    },
    "react-native": {
      entry: "bench/react-native/main.ts",
      summary: "how long the SDK blocks a React Native app, and its payment time",
      tiers: { all: { runs: [""] } },
    },
    apps: {
      entry: "bench/apps/main.ts",
      summary: "the web wallet's download size, and its times on a slow phone",
      tiers: { all: { runs: [""] } },
    },
    explorer: {
      entry: "bench/explorer/main.ts",
      summary: "explorer response times with a thousand blocks and with a million",
      tiers: { all: { runs: [""] } },
    },
    "wallet-history": {
      entry: "bench/wallet-history/main.ts",
      summary: "wallet operations with 1,000 and 100,000 past payments",
      tiers: { all: { runs: [""] } },
    },
    conversations: {
      entry: "bench/wallet-history/conversations.ts",
      summary: "a chat with 10,000 messages, and one with 10,000 conversations",
      tiers: { all: { runs: [""] } },
    },
    "wallet-service": {
      entry: "bench/wallet-service/main.ts",
      summary: "the wallet service with a million payments, and with 10,000 accounts",
      tiers: { all: { runs: [""] } },
    },
  },
};
