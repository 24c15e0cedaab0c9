import type { CommandEntry } from "../../context/command-entry.ts";

/**
 * The commands that exist only for compatibility with scripts written for the reference programs. They are hidden from
 * the command list.
 */
export const REFERENCE_COMMANDS: readonly CommandEntry[] = [
  {
    name: "keygen",
    summary: "generate the key files of an account",
    add: async (...to) => (await import("./keygen/command.ts")).addKeygenCommand(...to),
  },
  {
    name: "sample-keys",
    summary: "generate the key files of test accounts",
    add: async (...to) => (await import("./sample-keys/command.ts")).addSampleKeysCommand(...to),
  },
  {
    name: "read-pubfile",
    summary: "show an address file",
    add: async (...to) => (await import("./read-pubfile/command.ts")).addReadPubfileCommand(...to),
  },
  {
    name: "keyfile-view",
    summary: "show the account in a key file",
    add: async (...to) => (await import("./keyfile-view/command.ts")).addKeyfileViewCommand(...to),
  },
  {
    name: "mc-util-b58-decoder",
    summary: "decode a b58 code",
    add: async (...to) => (await import("./mc-util-b58-decoder/command.ts")).addB58DecoderCommand(...to),
  },
  {
    name: "mc-util-grpc-token-generator",
    summary: "generate a client token",
    add: async (...to) =>
      (await import("./mc-util-grpc-token-generator/command.ts")).addTokenGeneratorCommand(...to),
  },
  {
    name: "mc-util-grpc-admin-tool",
    summary: "call a server's admin API",
    add: async (...to) => (await import("./mc-util-grpc-admin-tool/command.ts")).addAdminToolCommand(...to),
  },
  {
    name: "mc-util-seeded-ed25519-key-gen",
    summary: "derive a test key from a seed",
    add: async (...to) =>
      (await import("./mc-util-seeded-ed25519-key-gen/command.ts")).addSeededKeyCommand(...to),
  },
  {
    name: "show-build-info",
    summary: "show build information",
    add: async (...to) => (await import("./show-build-info/command.ts")).addBuildInfoCommand(...to),
  },
  {
    name: "mc-sgx-css-dump",
    summary: "show the fields of a SIGSTRUCT",
    add: async (...to) => (await import("./mc-sgx-css-dump/command.ts")).addCssDumpCommand(...to),
  },
  {
    name: "generate-sample-ledger",
    summary: "generate the ledger of a test network",
    add: async (...to) => (await import("./generate-sample-ledger/command.ts")).addSampleLedgerCommand(...to),
  },
  {
    name: "ledger-from-archive",
    summary: "create or update a ledger from archives",
    add: async (...to) =>
      (await import("./ledger-from-archive/command.ts")).addLedgerFromArchiveCommand(...to),
  },
  {
    name: "dump-ledger",
    summary: "print blocks as JSON",
    add: async (...to) => (await import("./dump-ledger/command.ts")).addDumpLedgerCommand(...to),
  },
  {
    name: "mc-ledger-migration",
    summary: "check whether this program can read a ledger",
    add: async (...to) => (await import("./mc-ledger-migration/command.ts")).addLedgerMigrationCommand(...to),
  },
  {
    name: "mobilecoind",
    summary: "run the wallet service with mobilecoind's options",
    add: async (...to) => (await import("./mobilecoind/command.ts")).addMobilecoindCommand(...to),
  },
  {
    name: "mobilecoind-json",
    summary: "serve a mobilecoind API as JSON",
    add: async (...to) => (await import("./mobilecoind-json/command.ts")).addMobilecoindJsonCommand(...to),
  },
  {
    name: "mobilecoind-dev-faucet",
    summary: "run a faucet for a test network",
    add: async (...to) => (await import("./mobilecoind-dev-faucet/command.ts")).addDevFaucetCommand(...to),
  },
  {
    name: "balance_check",
    summary: "print an account's balance from Fog",
    add: async (...to) => (await import("./balance_check/command.ts")).addBalanceCheckCommand(...to),
  },
  {
    name: "fog-test-client",
    summary: "monitor a network by sending payments between Fog accounts",
    add: async (...to) => (await import("./fog-test-client/command.ts")).addFogTestClientCommand(...to),
  },
  {
    name: "fog-distribution",
    summary: "fund Fog accounts from the accounts of a sample ledger",
    add: async (...to) => (await import("./fog-distribution/command.ts")).addFogDistributionCommand(...to),
  },
];
