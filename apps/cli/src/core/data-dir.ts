import { userPath } from "@mobilecoin-ts/operations";

/**
 * Returns the data directory, which holds the local network and its accounts. Uses the option if it is set, then
 * `MOBILECOIN_DATA_DIR`, and finally `./devnet-data`.
 */
export function dataDirOf(option: string | undefined): string {
  return userPath(option ?? (process.env.MOBILECOIN_DATA_DIR || "devnet-data"));
}
