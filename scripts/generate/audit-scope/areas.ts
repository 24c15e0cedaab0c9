/**
 * Classifies every product source file for an audit. A file belongs to the innermost directory that is named here, so a
 * new package fails generation until it is classified.
 */

export interface Area {
  readonly name: string;
  /** Completes the sentence "A bug here can". */
  readonly risk: string;
  readonly directories: readonly string[];
  /** The proofs and tests other than those next to the code, as paths by label. */
  readonly checks: Readonly<Record<string, string>>;
}

export interface Scope {
  /** The code in which a bug can lose funds, keys or privacy, in reading order. */
  readonly areas: readonly Area[];
  /** The remaining directories, each with the reason why it is not listed. */
  readonly omitted: Readonly<Record<string, string>>;
}

const SDK = "packages/wallet/sdk/src";
const SERVICE = "packages/wallet/service/src";

const listInside = (parent: string, names: readonly string[]) => names.map((name) => `${parent}/${name}`);

export const SCOPE: Scope = {
  areas: [
    {
      name: "Curve arithmetic",
      risk: "leak keys, or accept forgeries",
      directories: ["packages/base/curve"],
      checks: {
        "Arithmetic proofs": "docs/internals/proofs.md#curve-arithmetic",
        "constant-time analysis": "docs/internals/proofs.md#constant-time",
      },
    },
    {
      name: "Primitives and accounts",
      risk: "leak keys, or pay a wrong address",
      directories: ["packages/base/crypto", "packages/base/wire", "packages/protocol/account"],
      checks: {
        "Reference vectors": "test/conformance/README.md",
        "randomness checks": "docs/internals/randomness.md#source-checks",
        fuzzing: "test/simulations/fuzz/README.md",
      },
    },
    {
      name: "Transactions",
      risk: "forge or destroy funds, or reveal a payment",
      directories: ["packages/protocol/transaction"],
      checks: {
        "Tests of each rule": "docs/internals/rules.md",
        forgeries: "docs/internals/forgery-testing.md",
        "reference vectors": "test/conformance/reference",
      },
    },
    {
      name: "Attestation and enclave boundary",
      risk: "expose secrets to a host",
      directories: ["packages/protocol/attestation", "packages/protocol/connection", "packages/node/enclave"],
      checks: {
        "SGX evidence": "test/conformance/upstream/sgx.upstream.test.ts",
        "recorded session": "test/conformance/upstream/sessions.upstream.test.ts",
        "Gramine runs": "docs/evidence.md#enclaves",
      },
    },
    {
      name: "Consensus",
      risk: "fork the chain, allow a double spend, or reveal rings",
      directories: ["packages/protocol/scp", "packages/node/consensus"],
      checks: {
        "Reference scenarios": "test/conformance/reference/slots.test.ts",
        "Byzantine simulation": "test/simulations/consensus",
        "power cuts": "test/integration/failures/power-cut.network.test.ts",
      },
    },
    {
      name: "Ledger",
      risk: "accept false blocks, or forget a spend",
      directories: ["packages/protocol/ledger", "packages/node/ledger-store", "packages/node/ledger-sync"],
      checks: {
        "Block vectors": "test/conformance/reference/blocks.test.ts",
        forks: "test/integration/failures/fork.network.test.ts",
        "kill tests": "test/simulations/kill",
      },
    },
    {
      name: "Fog enclaves",
      risk: "reveal recipients or spent outputs",
      directories: listInside("packages/fog", [
        "oblivious",
        "ingest/src/enclave",
        "ingest/src/enclave-api",
        "view/src/enclave",
        "view/src/enclave-api",
        "ledger/src/enclave",
        "ledger/src/calls",
        "shards/src/enclave",
        "shards/src/calls",
      ]),
      checks: {
        "Constant-time analysis": "docs/internals/proofs.md#constant-time",
        "trace tests": "docs/internals/threat-model.md#javascript-in-enclaves",
      },
    },
    {
      name: "Wallet keys and storage",
      risk: "leak keys, or sign a wrong transaction",
      directories: listInside(SDK, ["signing", "store", "key-store", "files", "offline", "ledger-device"]),
      checks: {
        "Released stores": "test/integration/compatibility/released-wallets.network.test.ts",
        "signing vectors": "test/conformance/reference/unsigned-transactions.test.ts",
      },
    },
    {
      name: "Payments",
      risk: "pay twice, report a false outcome, or reveal an input",
      directories: listInside(SDK, ["payments", "gifts", "swaps"]),
      checks: {
        "Exhaustive check": "test/simulations/payment-model/README.md",
        "wallet simulation": "test/simulations/wallet/README.md",
        "mutation tests": "docs/internals/mutation-testing.md#payment-state-machine-and-evidence",
      },
    },
    {
      name: "Sync and the app API",
      risk: "miss funds, misread an amount, or expose a wallet or its keys",
      directories: ["packages/protocol/fog", "packages/wallet/sdk", "packages/wallet/client"],
      checks: {
        "Balance scenario": "test/conformance/upstream/fog-balance.upstream.test.ts",
        "privacy tests": "docs/internals/threat-model.md",
        "service client tests": "test/integration/service-client",
      },
    },
    {
      name: "Fog hosts",
      risk: "lose ingress keys, or hide payments from phones",
      directories: [
        ...listInside("packages/fog", ["ingest", "recovery", "report", "blocks", "view", "ledger", "shards"]),
        "packages/operations/src/fog-host",
      ],
      checks: {
        "Failover simulation": "test/simulations/fog/README.md",
        "Fog tests": "test/integration/fog",
      },
    },
    {
      name: "Wallet service",
      risk: "credit or pay twice, bypass a limit, or lose keys",
      directories: listInside(SERVICE, ["guard", "engine", "model", "storage", "operations"]),
      checks: {
        "Exchange test": "test/simulations/exchange/README.md",
        "mutation tests": "docs/internals/mutation-testing.md#api-key-limits-and-approvals",
      },
    },
    {
      name: "APIs and shared code",
      risk: "skip authentication, bypass a proxy, or log a secret",
      directories: [
        "packages/wallet/service",
        "packages/node/service",
        "packages/base/runtime",
        "packages/base/documents",
      ],
      checks: {
        "Hostile requests": "test/simulations/hostile",
        "proxy tests": "test/integration/apps/cli-proxy.long.test.ts",
      },
    },
    {
      name: "Web wallet",
      risk: "leak keys, or send an unreviewed payment",
      directories: ["apps/wallet", "apps/ui"],
      checks: {
        "Random walk": "test/simulations/wallet-ui/README.md",
        "vault tests": "test/integration/apps/vault.browser.test.ts",
      },
    },
    {
      name: "Command line and operations",
      risk: "expose key files, repeat a payout, or misconfigure a server",
      directories: ["apps/cli", "packages/operations"],
      checks: {
        "Wallet commands": "test/integration/apps/cli-wallet.network.test.ts",
        payouts: "test/integration/failures/payout.long.test.ts",
        "operator procedures": "test/integration/operators",
      },
    },
  ],
  omitted: {
    "packages/devnet": "It handles only test funds.",
    "apps/tour": "It handles only test funds.",
    "apps/cli/src/commands/getting-started/demo": "It handles only test funds.",
    "apps/cli/src/commands/getting-started/devnet": "It handles only test funds.",
    "packages/protocol/scp/src/simulator": "Only simulations run it.",
    "apps/explorer": "It shows only public data.",
    "packages/node/explorer-api": "It serves only public data.",
    "apps/wallet/src/locales": "It holds only translations.",
  },
};
