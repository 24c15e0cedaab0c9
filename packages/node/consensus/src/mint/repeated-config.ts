/**
 * Since its release 8.0, the reference rejects a mint configuration that lists an entry twice. This rule stays out of
 * `validateMintConfigTx`, which the enclave also runs on the active configuration for every mint. A ledger may already
 * contain such a configuration, and no node could then form the block of a mint that the network had agreed on.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type MintConfig, mintConfigCodec } from "@mobilecoin-ts/transaction";
import { ConsensusError } from "../error.ts";

/**
 * Returns the positions of the first two entries that have the same token, limit and signer set, or undefined if all
 * differ. As in the reference, the same signers in another order are a different set.
 */
export function findRepeatedConfig(
  configs: readonly MintConfig[],
): { readonly first: number; readonly second: number } | undefined {
  const positions = new Map<string, number>();
  for (const [second, config] of configs.entries()) {
    const encoded = bytesToHex(mintConfigCodec.encode(config));
    const first = positions.get(encoded);
    if (first !== undefined) return { first, second };
    positions.set(encoded, second);
  }
  return undefined;
}

/** Checks that no entry is listed twice. @throws ConsensusError `InvalidSignerSet` */
export function requireDistinctConfigs(configs: readonly MintConfig[]): void {
  const repeated = findRepeatedConfig(configs);
  if (repeated === undefined) return;
  throw new ConsensusError(
    "InvalidSignerSet",
    `configs[${repeated.second}] has the same minters and limit as configs[${repeated.first}]; list them once in the mint configuration file, with the combined limit`,
  );
}
