import { bytesToHex } from "@mobilecoin-ts/crypto";
import { blockchainConfigDigest } from "../../config/blockchain-config.ts";
import { DEFAULT_FEE_RECIPIENT } from "../../enclave/trusted-config.ts";
import type { RecipientKeys } from "../../enclave-outputs.ts";
import type { ConsensusNodeOptions } from "../node-options.ts";

/** A stored basis that has the parent block's id and the configuration's digest, but no fee recipient. */
const BASIS_WITHOUT_RECIPIENT = /^[0-9a-f]{64} [0-9a-f]{64}$/;

/** Returns a string that identifies the settings that determine which block a list of values produces. */
export function identifyBlockRules({
  config,
  feeRecipient = DEFAULT_FEE_RECIPIENT,
}: Pick<ConsensusNodeOptions, "config" | "feeRecipient">): string {
  return `${bytesToHex(blockchainConfigDigest(config))} ${formatRecipient(feeRecipient)}`;
}

/**
 * Adds the default fee recipient to a stored basis that omits it. Otherwise, a node that is now given the same keys
 * explicitly would not honor its votes.
 */
export function completeBasis(basis: string): string {
  return BASIS_WITHOUT_RECIPIENT.test(basis) ? `${basis} ${formatRecipient(DEFAULT_FEE_RECIPIENT)}` : basis;
}

function formatRecipient({ viewPublicKey, spendPublicKey }: RecipientKeys): string {
  return `${bytesToHex(viewPublicKey)} ${bytesToHex(spendPublicKey)}`;
}
