import { dirname } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { syncDirectory } from "@mobilecoin-ts/runtime/files";
import { blockchainConfigDigest } from "../../config/blockchain-config.ts";
import type { ConsensusNodeOptions } from "../node-options.ts";
import { VoteDatabase } from "./vote-database.ts";

/**
 * Opens the votes next to the sealed key, which is on a durable disk and outlives a replaced ledger.
 *
 * @throws NodeError `Votes`
 */
export async function openVotes({
  sealedKeyFile,
  store,
  network,
}: ConsensusNodeOptions): Promise<VoteDatabase> {
  const votes = new VoteDatabase({
    directory: `${sealedKeyFile.path}.votes`,
    originId: store.block(0n).id,
    create: network.quorumSet.members.length > 0,
  });
  try {
    // SQLite makes its files durable, but not the directory that holds them.
    await syncDirectory(dirname(sealedKeyFile.path));
    return votes;
  } catch (error) {
    votes[Symbol.dispose]();
    throw error;
  }
}

/** Returns a string that identifies the settings that determine which block a list of values produces. */
export function identifyBlockRules({ config, feeRecipient }: ConsensusNodeOptions): string {
  const keys = feeRecipient === undefined ? [] : [feeRecipient.viewPublicKey, feeRecipient.spendPublicKey];
  return [blockchainConfigDigest(config), ...keys].map(bytesToHex).join(" ");
}
