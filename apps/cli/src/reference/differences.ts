/**
 * The differences from the reference implementation, keyed by program or option name. They are published in the
 * operator manual.
 */
export const DIFFERENCES: Readonly<Record<string, string>> = {
  "dump-ledger": "prints bytes as hex",
  "keyfile-view": "does not show secrets",
  keygen: "does not overwrite files with different contents",
  "ledger-distribution":
    "uploads to S3 without an ACL; pass `--acl public-read` to match the reference, unless a bucket policy grants public read access",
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
    "`create` and `import` encrypt the recovery phrase unless `--unencrypted` is given; `sign-tx` verifies the request, prints its recipients, amounts and fee on standard error, and asks for confirmation on a terminal unless `--yes` is given ([details](../command-line.md#offline-signing))",
};
