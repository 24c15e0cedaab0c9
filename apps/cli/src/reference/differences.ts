/** Where programs and options do not do just what the reference's do, by their names. The manual tells it. */
export const DIFFERENCES: Readonly<Record<string, string>> = {
  "dump-ledger": "bytes are hexadecimal digits",
  "keyfile-view": "secrets are not shown",
  keygen: "files that hold something else are not written over",
  "mc-ledger-migration":
    "says whether a ledger can be read, and changes none; `mobilecoin ledger convert` takes over those that the reference's programs wrote",
  "mc-light-client-relayer": "prints each block in which tokens were burnt as a line of JSON",
  "mc-sgx-css-dump": "leaves out what every SIGSTRUCT has alike",
  mobilecoind:
    "the first time, it takes the monitors of the reference's mobilecoind over from the same folder; `--network` says whose enclaves it trusts",
  "mobilecoind-dev-faucet": "`POST /slam` is refused",
  "sample-keys": "files that hold something else are not written over",
  "scp-play": "reads what this program's nodes write down, and plays it without pauses",
  test_client: "swaps between tokens are not tried; `--network` says whose enclaves it trusts",
  "transaction-signer":
    "`sign-tx` verifies the request, prints its recipients, amounts and fee on standard error, and asks for confirmation on a terminal unless `--yes` is given ([details](../../apps/cli/README.md#offline-signing))",
};
