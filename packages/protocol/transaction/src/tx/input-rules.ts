import { type Digestible, d, digest32 } from "@mobilecoin-ts/crypto";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { TransactionError, type TransactionErrorCodes } from "../error.ts";
import type { UnmaskedAmount } from "../tx-out/amount.ts";
import { recoverAmountWithAmountSharedSecret } from "../tx-out/masked-amount.ts";
import {
  type TxOut,
  txOutCodec,
  txOutDigestible,
  txOutEquals,
  txOutEqualsIgnoringAmount,
} from "../tx-out/tx-out.ts";

/** An output whose amount is publicly readable (MCIP 42). */
export interface RevealedTxOut {
  readonly txOut: TxOut;
  /**
   * The 32-byte secret that unmasks only the amount. Decoding accepts any length, but reading the amount fails if the
   * length is wrong.
   */
  readonly amountSharedSecret: Uint8Array;
}

/** The conditions that an input's signer imposes on the transaction that spends it (02 section 2.9; MCIP 31 and 42). */
export interface InputRules {
  /** The outputs that must appear in the transaction unchanged. */
  readonly requiredOutputs: readonly TxOut[];
  /** The highest allowed tombstone block index, or 0 for no limit. */
  readonly maxTombstoneBlock: bigint;
  /** The outputs that must appear in the transaction with at least the filled fraction of their amount. */
  readonly partialFillOutputs: readonly RevealedTxOut[];
  /** The output that must appear in the transaction to return the unfilled amount. */
  readonly partialFillChange: RevealedTxOut | undefined;
  /** The minimum amount to fill, in the smallest unit of the change token, or 0 for no minimum. */
  readonly minPartialFillValue: bigint;
}

const revealedTxOutDigestible: Digestible<RevealedTxOut> = d.struct<RevealedTxOut>("RevealedTxOut", [
  ["tx_out", txOutDigestible],
  ["amount_shared_secret", d.bytes],
]);

export const inputRulesDigestible: Digestible<InputRules> = d.struct<InputRules>("InputRules", [
  ["required_outputs", d.list(txOutDigestible)],
  ["max_tombstone_block", d.u64],
  ["partial_fill_outputs", d.list(revealedTxOutDigestible)],
  ["partial_fill_change", d.option(revealedTxOutDigestible)],
  ["min_partial_fill_value", d.u64],
]);

const revealedTxOutCodec: Codec<RevealedTxOut> = message<RevealedTxOut>("RevealedTxOut", {
  txOut: f.message(1, txOutCodec),
  amountSharedSecret: f.bytes(2),
});

export const inputRulesCodec: Codec<InputRules> = message<InputRules>("InputRules", {
  requiredOutputs: f.repeated(1, txOutCodec),
  maxTombstoneBlock: f.fixed64(2),
  partialFillOutputs: f.repeated(3, revealedTxOutCodec),
  partialFillChange: f.message(4, revealedTxOutCodec, { optional: true }),
  minPartialFillValue: f.fixed64(5),
});

/** Returns the 32-byte digest of input rules, as used in a transaction summary. */
export function inputRulesDigest(rules: InputRules): Uint8Array {
  return digest32("mc-input-rules", inputRulesDigestible, rules);
}

const AMOUNT_SHARED_SECRET_LENGTH = 32;

/**
 * Returns the amount of a revealed output.
 *
 * @throws TransactionError in area `revealedTxOut`: `InvalidAmountSharedSecret`, `TxOutConversion` if there is no
 * masked amount, or `Amount` with a cause in area `amount`.
 */
export function revealAmount(revealed: RevealedTxOut): UnmaskedAmount {
  return revealAmountOf(revealed.txOut, revealed.amountSharedSecret);
}

function revealAmountOf({ maskedAmount }: TxOut, amountSharedSecret: Uint8Array): UnmaskedAmount {
  if (amountSharedSecret.length !== AMOUNT_SHARED_SECRET_LENGTH) {
    throw new TransactionError(
      "revealedTxOut",
      "InvalidAmountSharedSecret",
      `expected an amount shared secret of ${AMOUNT_SHARED_SECRET_LENGTH} bytes, got ${amountSharedSecret.length}`,
      {
        data: { found: amountSharedSecret.length, required: AMOUNT_SHARED_SECRET_LENGTH },
      },
    );
  }
  if (maskedAmount === undefined) {
    throw new TransactionError(
      "revealedTxOut",
      "TxOutConversion",
      "a revealed output has no masked amount of a known version",
      {
        cause: new TransactionError(
          "txOut",
          "UnknownMaskedAmountVersion",
          "the output has no masked amount of a known version",
        ),
      },
    );
  }
  try {
    return recoverAmountWithAmountSharedSecret(maskedAmount, amountSharedSecret);
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new TransactionError(
      "revealedTxOut",
      "Amount",
      `cannot unmask a revealed amount: ${cause.message}`,
      { cause },
    );
  }
}

function inputRuleError(
  code: TransactionErrorCodes["inputRule"],
  text: string,
  options: { readonly cause?: unknown; readonly data?: Readonly<Record<string, number | bigint>> } = {},
): TransactionError<"inputRule"> {
  return new TransactionError("inputRule", code, text, options);
}

function revealForRule(txOut: TxOut, amountSharedSecret: Uint8Array): UnmaskedAmount {
  try {
    return revealAmountOf(txOut, amountSharedSecret);
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw inputRuleError("RevealedTxOut", `invalid revealed output: ${cause.message}`, { cause });
  }
}

/** The parts of a transaction that input rules constrain. */
export interface RuledTransaction {
  readonly outputs: readonly TxOut[];
  readonly tombstoneBlock: bigint;
}

/**
 * Verifies that a transaction satisfies the rules of one of its inputs (02 section 2.16).
 *
 * @throws TransactionError in area `inputRule` for the first check that fails, in the order of that section.
 */
export function verifyInputRules(rules: InputRules, transaction: RuledTransaction): void {
  const { outputs, tombstoneBlock } = transaction;
  if (rules.maxTombstoneBlock !== 0n && tombstoneBlock > rules.maxTombstoneBlock) {
    throw inputRuleError(
      "MaxTombstoneBlockExceeded",
      "the tombstone block exceeds the maximum in the input rules",
    );
  }
  for (const [index, required] of rules.requiredOutputs.entries()) {
    // A single output can satisfy several rules, even across inputs.
    if (!outputs.some((output) => txOutEquals(output, required))) {
      throw inputRuleError("MissingRequiredOutput", `required output ${index} is missing`, {
        data: { index },
      });
    }
  }
  if (rules.partialFillChange === undefined) {
    if (rules.partialFillOutputs.length > 0) {
      throw inputRuleError(
        "PartialFillOutputsNotExpected",
        "partial fill outputs require a partial fill change output",
      );
    }
    if (rules.minPartialFillValue !== 0n) {
      throw inputRuleError(
        "MinPartialFillValueNotExpected",
        "a minimum fill value requires a partial fill change output",
      );
    }
    return;
  }
  verifyPartialFill(rules, rules.partialFillChange, outputs);
}

function verifyPartialFill(rules: InputRules, offered: RevealedTxOut, outputs: readonly TxOut[]): void {
  const change = revealForRule(offered.txOut, offered.amountSharedSecret);
  if (change.value < rules.minPartialFillValue) {
    throw inputRuleError(
      "MinPartialFillValueExceedsPartialFillChange",
      "the minimum fill value exceeds the partial fill change",
    );
  }
  if (change.value === 0n) throw inputRuleError("ZeroPartialFillChange", "the partial fill change is zero");

  const changeOutput = outputs.find((output) => txOutEqualsIgnoringAmount(output, offered.txOut));
  if (changeOutput === undefined) {
    throw inputRuleError(
      "MissingFractionalChangeOutput",
      "the change output for the unfilled amount is missing",
    );
  }
  const returned = revealForRule(changeOutput, offered.amountSharedSecret);
  requireSameToken(returned, change);
  if (returned.value > change.value - rules.minPartialFillValue) {
    throw inputRuleError(
      "FractionalChangeOutputAmountExceedsLimit",
      "the fill is below the minimum fill value",
    );
  }

  const filled = change.value - returned.value;
  for (const [index, partial] of rules.partialFillOutputs.entries()) {
    const whole = revealForRule(partial.txOut, partial.amountSharedSecret);
    const output = outputs.find((candidate) => txOutEqualsIgnoringAmount(candidate, partial.txOut));
    if (output === undefined) {
      throw inputRuleError("MissingFractionalOutput", `partial fill output ${index} is missing`, {
        data: { index },
      });
    }
    const part = revealForRule(output, partial.amountSharedSecret);
    requireSameToken(part, whole);
    if (whole.value === 0n || part.value * change.value < filled * whole.value) {
      throw inputRuleError(
        "FractionalOutputAmountDoesNotRespectFillFraction",
        `partial fill output ${index} is paid less than the filled fraction`,
        { data: { index } },
      );
    }
  }
}

function requireSameToken(a: UnmaskedAmount, b: UnmaskedAmount): void {
  if (a.tokenId !== b.tokenId) {
    throw inputRuleError(
      "FractionalOutputTokenIdMismatch",
      "an output's token does not match the token in the input rules",
    );
  }
}
