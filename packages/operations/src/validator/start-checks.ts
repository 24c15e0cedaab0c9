/** Rejects the settings with which a validator would lose its fees or could fork the chain. */
import { DEFAULT_FEE_RECIPIENT, hasStartedBefore } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { UserError } from "../user-error.ts";
import type { QuorumSplit } from "./quorum-split.ts";

interface FeeOptions {
  readonly chainId?: string;
  readonly feeSpendPublicKey?: Uint8Array;
  readonly feeViewPublicKey?: Uint8Array;
}

/**
 * Returns the configured fee recipient, or undefined if a node of the chain `local` has none.
 *
 * @throws UserError if a key is missing.
 */
export function readFeeRecipient({
  chainId,
  feeSpendPublicKey: spendPublicKey,
  feeViewPublicKey: viewPublicKey,
}: FeeOptions) {
  if (spendPublicKey !== undefined && viewPublicKey !== undefined) return { spendPublicKey, viewPublicKey };
  if (spendPublicKey !== undefined || viewPublicKey !== undefined) {
    throw new UserError("--fee-spend-public-key and --fee-view-public-key must be used together", {
      exitCode: 2,
      advice: "Set both keys of the address that receives the fees.",
    });
  }
  if (chainId === "local") return undefined;

  throw new UserError("the node has no fee keys, which determine who receives the network's fees", {
    exitCode: 2,
    advice: [
      "For a new network, give every node the public keys of an address that you control. mobilecoin mc-util-b58-decoder ADDRESS prints them.",
      "For an existing network, use the keys of its other nodes. Peers reject a node with different keys, so all nodes must change them together.",
      "If the network has run without fee keys, these values keep paying its fees to the reference's test address:",
      `  MC_FEE_SPEND_PUBLIC_KEY=${bytesToHex(DEFAULT_FEE_RECIPIENT.spendPublicKey)}`,
      `  MC_FEE_VIEW_PUBLIC_KEY=${bytesToHex(DEFAULT_FEE_RECIPIENT.viewPublicKey)}`,
    ].join("\n  "),
  });
}

interface QuorumOptions {
  readonly network: string;
  readonly sealedBlockSigningKey: string;
  readonly unsafeQuorum?: boolean;
}

/**
 * Rejects a new node whose quorum set allows a fork. A node that has run before may start, because its network may
 * have no quorum without it.
 *
 * @throws UserError
 */
export function requireSafeFirstStart(options: QuorumOptions, split: QuorumSplit): void {
  if (options.unsafeQuorum === true || hasStartedBefore(options.sealedBlockSigningKey)) return;
  throw new UserError(`${options.network}: ${split.what}`, {
    exitCode: 2,
    advice: `In that file, ${split.advice}. To accept the risk of a fork instead, pass --unsafe-quorum.`,
  });
}
