import { userPath } from "../options/user-path.ts";

/**
 * Returns the directory of the local network and its accounts: the option, `MOBILECOIN_DATA_DIR`, or `./devnet-data`.
 */
export function dataDirOf(option: string | undefined): string {
  return userPath(option ?? (process.env.MOBILECOIN_DATA_DIR || "devnet-data"));
}
