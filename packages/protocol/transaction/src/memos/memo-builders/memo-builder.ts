import type { PublicAddress } from "@mobilecoin-ts/account";
import { TransactionError } from "../../error.ts";
import type { Amount } from "../../tx-out/amount.ts";
import { DEFAULT_MINIMUM_FEE, MOB_TOKEN_ID } from "../../tx-out/constants.ts";
import type { TxOutErrorCodes } from "../../tx-out/error-codes.ts";
import type { Memo } from "../memo.ts";
import { formatMemo } from "../memo.ts";
import { MAX_MEMO_FEE } from "../memo-field.ts";

/** The information about an output that is available when its memo is created. */
export interface MemoContext {
  /** The 32-byte public key of the output that carries the memo. */
  readonly txPublicKey: Uint8Array;
}

/** A wallet's primary address and the subaddresses that it uses to pay itself. */
export interface ReservedSubaddresses {
  readonly primaryAddress: PublicAddress;
  readonly changeSubaddress: PublicAddress;
  readonly giftCodeSubaddress: PublicAddress;
  /** Subaddress 2^64-2, which determines Fog hints. It can be omitted only if it equals `changeSubaddress`. */
  readonly standardChangeSubaddress?: PublicAddress;
}

/**
 * A policy that determines the memo for each output of a transaction.
 *
 * The transaction builder sets the fee, then requests a memo for each output as it is added. The change output comes
 * last. Memo builders are stateful: use each one for a single transaction. Their state is not rolled back if a call
 * fails.
 *
 * @see 02 section 2.7.5
 */
export interface MemoBuilder {
  /**
   * Sets the fee. Throws `FeeAfterChange` if a memo already records the fee, or `MaxFeeExceeded` if the fee does not
   * fit in the memo's 7-byte field (area `memoBuilder`).
   */
  setFee(fee: Amount): void;
  /** Returns the 66-byte memo payload for an output to a recipient. Throws a TransactionError in area `memoBuilder`. */
  memoForOutput(amount: Amount, recipient: PublicAddress, context: MemoContext): Uint8Array;
  /** Returns the 66-byte memo payload for the change output. Throws a TransactionError in area `memoBuilder`. */
  memoForChange(amount: Amount, change: ReservedSubaddresses, context: MemoContext): Uint8Array;
}

/** The fee that memo builders use until the transaction builder sets one. */
export const INITIAL_FEE: Amount = { value: DEFAULT_MINIMUM_FEE, tokenId: MOB_TOKEN_ID };

const MAX_U64 = (1n << 64n) - 1n;

export function memoBuilderError(
  code: TxOutErrorCodes["memoBuilder"],
  message: string,
  options?: { readonly cause?: unknown; readonly data?: Readonly<Record<string, number | bigint | string>> },
): TransactionError<"memoBuilder"> {
  return new TransactionError("memoBuilder", code, message, options);
}

/** Returns the sum of an outlay and a value. Throws `LimitsExceeded("total_outlay")` if it overflows a u64. */
export function addToOutlay(outlay: bigint, value: bigint): bigint {
  const sum = outlay + value;
  if (sum > MAX_U64) throw limitsExceeded("total_outlay");
  return sum;
}

/** Creates the error for a number that is too large for its memo field. */
export function limitsExceeded(
  limit: "total_outlay" | "num_recipients" | "fee",
  cause?: unknown,
): TransactionError {
  return memoBuilderError("LimitsExceeded", `${limit} is too large to store in a memo`, {
    cause,
    data: { limit },
  });
}

/** Formats a memo whose fee has not been range-checked. Throws `LimitsExceeded("fee")` if the fee is too large. */
export function formatWithFee(memo: Memo): Uint8Array {
  try {
    return formatMemo(memo);
  } catch (cause) {
    if (cause instanceof TransactionError && cause.code === "FeeTooLarge") throw limitsExceeded("fee", cause);
    throw cause;
  }
}

/** Throws `MixedTokenIds` if the two amounts use different tokens. */
export function requireSameToken(a: Amount, b: Amount): void {
  if (a.tokenId !== b.tokenId) throw mixedTokenIds();
}

export function mixedTokenIds(): TransactionError {
  return memoBuilderError("MixedTokenIds", "all amounts in a memo must use the same token");
}

/** Throws `MaxFeeExceeded` if the fee does not fit in 7 bytes. */
export function requireMemoFee(fee: Amount): void {
  if (fee.value > MAX_MEMO_FEE) {
    throw memoBuilderError("MaxFeeExceeded", "the fee does not fit in the memo's 56-bit field", {
      data: { max: MAX_MEMO_FEE },
    });
  }
}
