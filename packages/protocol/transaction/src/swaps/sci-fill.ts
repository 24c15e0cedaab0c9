import type { OutputWithSecrets } from "../builder/built-output.ts";
import { commit } from "../proofs/pedersen.ts";
import { rejectedAs } from "../rejection.ts";
import { type RevealedTxOut, revealAmount } from "../tx/input-rules.ts";
import type { Amount, UnmaskedAmount } from "../tx-out/amount.ts";
import { type BlockVersion, firstVersionWith, supports } from "../tx-out/block-version.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import { fractionOf } from "./sci-balance.ts";
import {
  requireAmountCount,
  requireMinimumWithin,
  requireRules,
  type SignedContingentInput,
  sciError,
} from "./signed-contingent-input.ts";

/** An output that an offer adds to the transaction that fills it. */
interface ContributedOutput extends OutputWithSecrets {
  /** The kind of output. Required outputs are deduplicated across inputs, while fractional outputs are always added. */
  readonly kind: "required" | "fractional";
}

/** The input, outputs and tombstone limit that filling an offer adds to a transaction. */
export interface SciContribution {
  readonly sci: SignedContingentInput;
  readonly outputs: readonly ContributedOutput[];
  /** The maximum tombstone block, or undefined if the rules set no limit. */
  readonly tombstoneLimit: bigint | undefined;
}

/** The contribution of a partially filled offer. */
export interface PartialSciContribution extends SciContribution {
  /** The amount paid to each partial fill output, in the order of the input rules. */
  readonly fractionalAmounts: readonly Amount[];
}

/**
 * Returns the contribution of an all-or-nothing offer. Throws the same errors as
 * `TransactionBuilder.addPresignedInput`.
 */
export function fillWhole(sci: SignedContingentInput, blockVersion: BlockVersion): SciContribution {
  const rules = sci.txIn.inputRules;
  if (
    rules !== undefined &&
    (rules.partialFillChange !== undefined ||
      rules.partialFillOutputs.length > 0 ||
      rules.minPartialFillValue !== 0n)
  ) {
    throw sciError(
      "PartialFillInputNotAllowedHere",
      "the offer has partial fill rules: use addPresignedPartialFillInput",
    );
  }
  return contribution(sci, blockVersion, []);
}

/**
 * Returns the contribution of a partial fill that sends `change` back to the offer's signer. Throws the same errors as
 * `TransactionBuilder.addPresignedPartialFillInput`.
 */
export function fillPartially(
  sci: SignedContingentInput,
  change: Amount,
  blockVersion: BlockVersion,
): PartialSciContribution {
  if (!supports(blockVersion, "inputRules")) {
    throw sciError(
      "FeatureNotSupportedAtBlockVersion",
      `block version ${blockVersion} does not support partial fills`,
      {
        version: blockVersion,
        feature: "partial fills",
        since: firstVersionWith("inputRules"),
      },
    );
  }
  requireProofs(sci);
  const rules = requireRules(sci);
  const { partialFillChange, partialFillOutputs, minPartialFillValue } = rules;
  if (partialFillChange === undefined) {
    throw sciError("MissingPartialFillChange", "the offer has no partial fill change");
  }
  const offered = revealed(partialFillChange);
  if (offered.value === 0n) throw sciError("ZeroPartialFillChange", "the partial fill change is zero");
  requireMinimumWithin(rules, offered.value);
  if (change.tokenId !== offered.tokenId) {
    throw sciError("TokenIdMismatch", "the returned change must use the same token as the offered change");
  }
  if (change.value > offered.value - minPartialFillValue) {
    throw sciError("ChangeLimitExceeded", "the fill is below the offer's minimum fill value");
  }
  const taken = offered.value - change.value;
  const fractional: ContributedOutput[] = [];
  const fractionalAmounts: Amount[] = [];
  for (const output of partialFillOutputs) {
    const whole = revealed(output);
    const value = fractionOf(whole.value, taken, offered.value);
    fractionalAmounts.push({ value, tokenId: whole.tokenId });
    fractional.push(remasked(output.txOut, whole, value));
  }
  fractional.push(remasked(partialFillChange.txOut, offered, change.value));
  return { ...contribution(sci, blockVersion, fractional), fractionalAmounts };
}

function contribution(
  sci: SignedContingentInput,
  blockVersion: BlockVersion,
  fractional: readonly ContributedOutput[],
): SciContribution {
  if (sci.blockVersion !== blockVersion) {
    throw sciError(
      "BlockVersionMismatch",
      `expected an offer for block version ${blockVersion}, got version ${sci.blockVersion}`,
      {
        expected: blockVersion,
        found: sci.blockVersion,
      },
    );
  }
  requireProofs(sci);
  const rules = requireRules(sci);
  requireAmountCount(rules, sci.requiredOutputAmounts);
  const required = rules.requiredOutputs.map(
    (txOut, index): ContributedOutput => ({
      kind: "required",
      txOut,
      unblinding: withoutRecipient(sci.requiredOutputAmounts[index]!),
    }),
  );
  return {
    sci,
    outputs: [...fractional, ...required],
    tombstoneLimit: rules.maxTombstoneBlock === 0n ? undefined : rules.maxTombstoneBlock,
  };
}

function revealed(output: RevealedTxOut): UnmaskedAmount {
  return rejectedAs("sci", "RevealedTxOut", () => revealAmount(output));
}

/**
 * Returns a copy of a revealed output with a different value of the same token. The amount shared secret is unchanged,
 * so the masks and the blinding factor stay the same. Only the masked value and the commitment are recomputed.
 */
function remasked(txOut: TxOut, amount: UnmaskedAmount, value: bigint): ContributedOutput {
  const { maskedAmount } = txOut;
  if (maskedAmount === undefined) throw new TypeError("expected a revealed output to have a masked amount");
  const { tokenId, blinding } = amount;
  return {
    kind: "fractional",
    txOut: {
      ...txOut,
      maskedAmount: {
        ...maskedAmount,
        commitment: commit(value, blinding, tokenId).encode(),
        maskedValue: maskedAmount.maskedValue ^ amount.value ^ value,
      },
    },
    unblinding: withoutRecipient({ value, tokenId, blinding }),
  };
}

function withoutRecipient(unmaskedAmount: UnmaskedAmount): OutputWithSecrets["unblinding"] {
  return { unmaskedAmount, address: undefined, txPrivateKey: undefined };
}

/** Throws `MissingProofs` (area `sci`) unless there is one membership proof for each ring member. */
function requireProofs({ txIn }: SignedContingentInput): void {
  if (txIn.proofs.length === txIn.ring.length) return;
  throw sciError(
    "MissingProofs",
    "the offer needs one current membership proof per ring member: call withMembershipProofs first",
    {
      ringSize: txIn.ring.length,
      proofs: txIn.proofs.length,
    },
  );
}
