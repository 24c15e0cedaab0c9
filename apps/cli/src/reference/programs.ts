/** The mapping from a reference program to a `mobilecoin` command. */
export interface ReferenceProgram {
  /** The equivalent command, with words separated by spaces. */
  readonly command: string;
  /**
   * The environment variables to set so that the equivalent command has the same defaults as the reference program.
   * Variables that are already set are left unchanged.
   */
  readonly environment?: Readonly<Record<string, string>>;
}

/** The environment for servers. It sends logs to standard output, as the reference servers do. */
const SERVER = { MC_LOG_STDERR: "0" };
/**
 * The environment for servers that have an enclave. It sets a default directory for simulated enclaves, because the
 * reference servers have no enclave options.
 */
const ENCLAVE_SERVER = { ...SERVER, MC_SIMULATION_DIR: "~/.mobilecoin-simulation" };

/** The reference programs, keyed by the executable names that scripts call. */
export const REFERENCE_PROGRAMS: Readonly<Record<string, ReferenceProgram>> = {
  balance_check: { command: "balance_check" },
  "consensus-service": { command: "consensus-node", environment: ENCLAVE_SERVER },
  "dump-ledger": { command: "dump-ledger" },
  "fog-distribution": { command: "fog-distribution" },
  "fog-report-cli": { command: "fog-report-cli" },
  "fog-sql-recovery-db-migrations": { command: "fog-sql-recovery-db-migrations" },
  fog_ingest_client: { command: "fog-ingest-client" },
  fog_ingest_server: {
    command: "fog-ingest-server",
    environment: { ...ENCLAVE_SERVER, MC_USER_CAPACITY: "262144", MC_POLL_INTERVAL_MS: "250" },
  },
  fog_overseer_server: { command: "fog-overseer", environment: SERVER },
  fog_view_router: { command: "fog-view-router", environment: ENCLAVE_SERVER },
  fog_view_server: {
    command: "fog-view-store",
    environment: { ...ENCLAVE_SERVER, MC_DB_POLLING_INTERVAL_MS: "250" },
  },
  "generate-sample-ledger": { command: "generate-sample-ledger" },
  key_image_store: {
    command: "key-image-store",
    environment: { ...ENCLAVE_SERVER, MC_POLL_INTERVAL_MS: "250" },
  },
  "keyfile-view": { command: "keyfile-view" },
  keygen: { command: "keygen" },
  "ledger-distribution": { command: "ledger-distribution", environment: SERVER },
  "ledger-from-archive": { command: "ledger-from-archive" },
  ledger_router: { command: "fog-ledger-router", environment: ENCLAVE_SERVER },
  "mc-admin-http-gateway": { command: "admin-http-gateway" },
  "mc-consensus-mint-client": { command: "mint-client" },
  "mc-consensus-tool": { command: "consensus-tool" },
  "mc-fog-sql-recovery-db-cleanup": { command: "fog-sql-recovery-db-cleanup" },
  "mc-ledger-migration": { command: "mc-ledger-migration" },
  "mc-light-client-cli": { command: "light-client" },
  "mc-light-client-relayer": { command: "light-client relay" },
  "mc-sgx-css-dump": { command: "mc-sgx-css-dump" },
  "mc-util-b58-decoder": { command: "mc-util-b58-decoder" },
  "mc-util-grpc-admin-tool": { command: "mc-util-grpc-admin-tool" },
  "mc-util-grpc-token-generator": { command: "mc-util-grpc-token-generator" },
  "mc-util-seeded-ed25519-key-gen": { command: "mc-util-seeded-ed25519-key-gen" },
  "mc-watcher": { command: "watcher serve", environment: { ...SERVER, MC_WATCHER_DB: "/tmp/watcher-db" } },
  "mc-watcher-db-dump": { command: "watcher dump", environment: { MC_WATCHER_DB: "/tmp/watcher-db" } },
  mobilecoind: { command: "mobilecoind", environment: SERVER },
  "mobilecoind-dev-faucet": { command: "mobilecoind-dev-faucet", environment: SERVER },
  "mobilecoind-json": { command: "mobilecoind-json", environment: SERVER },
  "read-pubfile": { command: "read-pubfile" },
  report_server: { command: "fog-report-server", environment: SERVER },
  "sample-keys": { command: "sample-keys" },
  sample_paykit_remote_wallet: { command: "remote-wallet", environment: SERVER },
  "scp-play": { command: "consensus-tool scp-play" },
  "show-build-info": { command: "show-build-info" },
  test_client: { command: "fog-test-client", environment: SERVER },
  "transaction-signer": { command: "signer" },
};

/** A command line after its reference program name has been resolved. */
export interface ResolvedCommand extends Disposable {
  readonly words: readonly string[];
  readonly hasReferenceName: boolean;
}

/**
 * If a command line starts with the name of a reference program, replaces the name with the equivalent command. Also
 * sets environment variables to reproduce that program's defaults. The variables stay set until the result is disposed.
 */
export function resolveCommand(args: readonly string[]): ResolvedCommand {
  const [name = "", ...rest] = args;
  const program = Object.hasOwn(REFERENCE_PROGRAMS, name) ? REFERENCE_PROGRAMS[name] : undefined;
  if (program === undefined) return { words: args, hasReferenceName: false, [Symbol.dispose]: () => {} };
  const unset = Object.entries(program.environment ?? {}).filter(([key]) => process.env[key] === undefined);
  for (const [variable, value] of unset) process.env[variable] = value;
  return {
    words: [...program.command.split(" "), ...rest],
    hasReferenceName: true,
    [Symbol.dispose]() {
      for (const [variable] of unset) delete process.env[variable];
    },
  };
}
