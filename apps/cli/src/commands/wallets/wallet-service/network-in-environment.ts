import { ConsensusError, networkFileFormat, parseNetworkConfig } from "@mobilecoin-ts/consensus";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { userPath } from "@mobilecoin-ts/operations";

/**
 * Returns the network specified by `MC_NETWORK`, which is the fallback for `MC_WALLET_NETWORK`. Returns undefined if
 * the variable is unset. Also returns undefined if it points to a peer file, because that value is intended for a
 * consensus node that shares the environment.
 */
export function networkInEnvironment(): string | undefined {
  const { MC_NETWORK: named } = process.env;
  return named === undefined || isPeerFile(userPath(named)) ? undefined : named;
}

function isPeerFile(path: string): boolean {
  try {
    parseNetworkConfig(readTextFile(path), networkFileFormat(path));
    return true;
  } catch (error) {
    return error instanceof ConsensusError && error.code === "UnsupportedNetworkConfigVersion";
  }
}
