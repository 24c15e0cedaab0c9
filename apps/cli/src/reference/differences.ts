/**
 * The differences from the reference implementation, keyed by program or option name. They are published in
 * docs/reference/rust-programs.md.
 */
export const DIFFERENCES: Readonly<Record<string, string>> = {
  "dump-ledger": "prints bytes as hex",
  "keyfile-view": "does not show secrets",
  keygen: "does not overwrite files with different contents, and warns that the default seed is public",
  "ledger-distribution":
    "uploads to S3 without an ACL; pass `--acl public-read` to match the reference, unless a bucket policy grants public read access",
  "mc-consensus-mint-client":
    "`sign` prints a summary, and asks for confirmation on a terminal unless `--yes` is given; unlike `mobilecoin mint-client`, it signs without asking if there is no terminal, and repeats an interrupted mint with a new nonce",
  "mc-ledger-migration":
    "only checks whether a ledger is readable; use `mobilecoin ledger convert` to migrate a ledger written by the reference programs",
  "mc-light-client-relayer": "prints each block that burns tokens as a line of JSON",
  "mc-sgx-css-dump": "omits the fields that are identical in every SIGSTRUCT",
  mobilecoind:
    "migrates the reference mobilecoind's monitors from the same directory on first start; `--network` selects the trusted enclaves",
  "mobilecoind-dev-faucet": "rejects `POST /slam`",
  "sample-keys": "does not overwrite files with different contents",
  "scp-play": "reads the log format of this implementation's nodes, and replays it without delays",
  test_client: "does not test token swaps; `--network` selects the trusted enclaves",
  "transaction-signer":
    "`create` and `import` encrypt the recovery phrase unless `--unencrypted` is given; `sign-tx` verifies the request, prints its recipients, amounts and fee on standard error, and asks for confirmation on a terminal unless `--yes` is given; without a terminal, it signs without asking, unlike `mobilecoin signer` ([details](cli/signer.md))",
};

/** The reference's test and benchmark programs, which have no equivalent. */
export const OMITTED_PROGRAMS: readonly string[] = [
  "add_test_block",
  "fog-sql-recovery-db-write-bench",
  "fog-view-load-test",
  "fog_ingest_server_load_test",
  "generate-account-keys",
  "init_test_ledger",
  "ledger-sync-test-app",
  "mc-crypto-x509-test-vectors",
  "stub",
];

/** The variables that a deployment of the reference lacks and may need, each with its description in Markdown. */
export const ADDED_VARIABLES: Readonly<Record<string, string>> = {
  MC_ADMIN_TOKEN:
    "The [admin token](cli/README.md#admin-token), which `fog_ingest_server` and `fog_overseer_server` need unless they listen on loopback. Set it to `off` if you control them with the reference's tools.",
  MC_OBLIVIOUS_OUTPUTS: "Required by `ledger_router`. The reference behaves like `off`.",
  MC_ENCLAVE_MODE:
    "The reference builds its enclaves into its servers. Here, `gramine` runs an enclave on SGX hardware, and `process` simulates one. Simulated enclaves provide no protection, and are rejected on the public networks.",
  MC_GRAMINE_MANIFEST: "The enclave's signed manifest, on SGX hardware.",
  MC_PCCS_URL: "The service that supplies attestation collateral, on SGX hardware.",
  MC_PCCS_CA: "The certificate authority to trust for `MC_PCCS_URL`.",
  MC_SIMULATION_DIR:
    "The directory in which simulated enclaves store their keys. Under a reference program's name, it defaults to `~/.mobilecoin-simulation`.",
};

/** The reference's logging variables, each with its description in Markdown. */
export const LOG_VARIABLES: Readonly<Record<string, string>> = {
  RUST_LOG:
    "The log filter, such as `info,mc_consensus=debug`. Defaults to `info`. Its targets are the logger names that this implementation uses.",
  MC_LOG: "The log filter to use if `RUST_LOG` is not set.",
  MC_LOG_JSON:
    "Set to `1` to log JSON with the reference's fields (`ts`, `level_str`, `level`, `message`, `mc.app`, `mc.module`). If it is unset, logs are still JSON, with different fields, except in a terminal.",
  MC_LOG_STDERR:
    "Set to `1` to log to standard error. Any other value selects standard output. Commands that do not have a reference name log to standard error by default.",
  MC_LOG_UDP_JSON:
    "A `host:port` that also receives each log entry as a UDP packet. All log entries then use the reference's fields.",
  MC_LOG_EXTRA_CONTEXT: "`key=value,…` pairs to add to every log entry.",
  MC_SENTRY_DSN: "Ignored. Errors are never sent to a third party.",
  MC_TELEMETRY: "Ignored. Traces are never sent to a third party.",
  MC_BRANCH: "Ignored.",
};
