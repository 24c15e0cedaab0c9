import type { BuiltOutput } from "../builder/built-output.ts";
import { type InputCredentials, inputCredentials } from "../builder/input-credentials.ts";
import { TransactionBuilder, type TransactionBuilderOptions } from "../builder/transaction-builder.ts";
import { TransactionError } from "../error.ts";
import { GiftCodeCancellationMemoBuilder } from "../memos/memo-builders/gift-code-cancellation-memo-builder.ts";
import { GiftCodeSenderMemoBuilder } from "../memos/memo-builders/gift-code-sender-memo-builder.ts";
import type { MemoBuilder, ReservedSubaddresses } from "../memos/memo-builders/memo-builder.ts";
import type { TxOutMembershipProof } from "../tx/membership-proof.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import type { TxOutGiftCode } from "./gift-code.ts";

/**
 * The transactions that redeem and cancel a gift code (MCIP 32, 02 section 2.18). Each function returns a prepared builder.
 * The caller sets the tombstone block and calls `build`. The SDK funds gifts, with the keys in `gift-key.ts`.
 */

type BuilderOptions = Omit<TransactionBuilderOptions, "memoBuilder" | "fee">;

/**
 * Returns the input credentials for spending a gift code. `ring[realIndex]` must be the ledger output at the gift
 * code's global index.
 *
 * Throws the same errors as `inputCredentials`, including `BadAmount` if that output does not match the gift code.
 */
export function giftCodeCredentials(
  giftCode: TxOutGiftCode,
  ring: readonly TxOut[],
  proofs: readonly TxOutMembershipProof[],
  realIndex: number,
): InputCredentials {
  return inputCredentials({
    ring,
    proofs,
    realIndex,
    onetimeKeyDeriveData: { kind: "onetimeKey", privateKey: giftCode.onetimePrivateKey },
    opening: { sharedSecret: giftCode.sharedSecret },
  });
}

export interface GiftCodeSpendingOptions extends BuilderOptions {
  /** The fee, in the smallest unit of the gift's token. */
  readonly fee: bigint;
  /** The credentials for the gift output, either from `giftCodeCredentials` or from the funder's own keys. */
  readonly credentials: InputCredentials;
  /** The reserved subaddresses of the account that receives the funds. */
  readonly reserved: ReservedSubaddresses;
}

export interface PreparedGiftCodeSpending {
  readonly builder: TransactionBuilder;
  /** The output that holds the gift minus the fee. It goes to the change subaddress so that its memo is trusted. */
  readonly change: BuiltOutput;
}

/**
 * Prepares a transaction that redeems a gift code. The gift minus the fee goes to the redeemer's change subaddress,
 * with a private note of at most 57 bytes of UTF-8.
 *
 * @throws TransactionError `InsufficientFunds` (area `giftCode`), `BadInputs` (area `memoBuilder`) if the note is too
 * long, or any error from the transaction builder (area `builder`).
 */
export function prepareGiftCodeRedemption(
  options: GiftCodeSpendingOptions & { readonly note: string },
): PreparedGiftCodeSpending {
  const { note, ...rest } = options;
  return prepareSpending(rest, new GiftCodeSenderMemoBuilder(note));
}

/**
 * Prepares a transaction that cancels an unredeemed gift code. `globalIndex` is the ledger index of the gift output.
 * Throws the same errors as `prepareGiftCodeRedemption`.
 */
export function prepareGiftCodeCancellation(
  options: GiftCodeSpendingOptions & { readonly globalIndex: bigint },
): PreparedGiftCodeSpending {
  const { globalIndex, ...rest } = options;
  return prepareSpending(rest, new GiftCodeCancellationMemoBuilder(globalIndex));
}

function prepareSpending(
  { fee, credentials, reserved, ...rest }: GiftCodeSpendingOptions,
  memoBuilder: MemoBuilder,
): PreparedGiftCodeSpending {
  const { value, tokenId } = credentials.amount;
  if (value < fee)
    throw new TransactionError("giftCode", "InsufficientFunds", "the gift does not cover the fee");
  const amount = { value: value - fee, tokenId };
  const builder = new TransactionBuilder({ ...rest, fee: { value: fee, tokenId }, memoBuilder });
  builder.addInput(credentials);
  return { builder, change: builder.addChangeOutput(amount, reserved) };
}
