import { type AccountKey, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { BuiltOutput } from "../builder/built-output.ts";
import { type InputCredentials, inputCredentials } from "../builder/input-credentials.ts";
import { TransactionBuilder, type TransactionBuilderOptions } from "../builder/transaction-builder.ts";
import { TransactionError } from "../error.ts";
import { GiftCodeCancellationMemoBuilder } from "../memos/memo-builders/gift-code-cancellation-memo-builder.ts";
import { GiftCodeFundingMemoBuilder } from "../memos/memo-builders/gift-code-funding-memo-builder.ts";
import { GiftCodeSenderMemoBuilder } from "../memos/memo-builders/gift-code-sender-memo-builder.ts";
import type { MemoBuilder, ReservedSubaddresses } from "../memos/memo-builders/memo-builder.ts";
import type { TxOutMembershipProof } from "../tx/membership-proof.ts";
import type { Amount } from "../tx-out/amount.ts";
import { recoverOnetimePrivateKey } from "../tx-out/onetime-keys.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import type { TxOutGiftCode } from "./gift-code.ts";

/**
 * The three gift code transactions: funding, redemption and cancellation (MCIP 32, 02 section 2.18). Each function
 * returns a prepared builder. The caller sets the tombstone block and calls `build`.
 */

type BuilderOptions = Omit<TransactionBuilderOptions, "memoBuilder" | "fee">;

export interface GiftCodeFundingOptions extends BuilderOptions {
  /** The fee. The gift uses the same token. */
  readonly fee: Amount;
  /** A note of at most 53 bytes of UTF-8. Only the funder can read it. */
  readonly note: string;
  readonly inputs: readonly InputCredentials[];
  /** The value of the gift, in the smallest unit of the fee token. */
  readonly giftValue: bigint;
  /** The funder's reserved subaddresses. */
  readonly reserved: ReservedSubaddresses;
}

export interface PreparedGiftCode {
  readonly builder: TransactionBuilder;
  /** The gift output. Store it, and pass it to `giftCodeOf` with its ledger index to obtain the gift code. */
  readonly gift: BuiltOutput;
  readonly change: BuiltOutput;
}

/**
 * Prepares a transaction that funds a gift code. The remainder goes to a change output whose memo refers to the gift.
 *
 * The gift has the reference's one-time key, so its code and the account's view key together reveal the spend key. The
 * SDK's `gifts.create` does not have this vulnerability.
 *
 * @throws TransactionError `InsufficientFunds` (area `giftCode`), `BadInputs` (area `memoBuilder`) if the note is too
 * long, or any error from the transaction builder (area `builder`).
 */
export function prepareGiftCode(options: GiftCodeFundingOptions): PreparedGiftCode {
  const { note, inputs, giftValue, reserved, ...rest } = options;
  const tokenId = options.fee.tokenId;
  const value = inputs.reduce((sum, input) => sum + input.amount.value, 0n);
  const change = remainder(value, giftValue + options.fee.value);
  const builder = new TransactionBuilder({ ...rest, memoBuilder: new GiftCodeFundingMemoBuilder(note) });
  for (const input of inputs) builder.addInput(input);
  return {
    builder,
    gift: builder.addGiftCodeOutput({ value: giftValue, tokenId }, reserved),
    change: builder.addChangeOutput({ value: change, tokenId }, reserved),
  };
}

/**
 * Returns the gift code for an output from `prepareGiftCode`, once that output is in the ledger at `globalIndex`.
 * Anyone who has the gift code can spend the output and, with the view key, compute the funder's spend key.
 */
export function giftCodeOf(
  gift: Pick<BuiltOutput, "sharedSecret">,
  globalIndex: bigint,
  funder: AccountKey,
  giftCodeIndex: bigint = GIFT_CODE_SUBADDRESS,
): TxOutGiftCode {
  const spendKey = funder.subaddressSpendPrivateKey(giftCodeIndex);
  return {
    globalIndex,
    onetimePrivateKey: recoverOnetimePrivateKey(gift.sharedSecret, spendKey),
    sharedSecret: gift.sharedSecret,
  };
}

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
 * with a private note of at most 57 bytes of UTF-8. Throws the same errors as `prepareGiftCode`.
 */
export function prepareGiftCodeRedemption(
  options: GiftCodeSpendingOptions & { readonly note: string },
): PreparedGiftCodeSpending {
  const { note, ...rest } = options;
  return prepareSpending(rest, new GiftCodeSenderMemoBuilder(note));
}

/**
 * Prepares a transaction that cancels an unredeemed gift code. `globalIndex` is the ledger index of the gift output.
 * Throws the same errors as `prepareGiftCode`.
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
  const amount = { value: remainder(value, fee), tokenId };
  const builder = new TransactionBuilder({ ...rest, fee: { value: fee, tokenId }, memoBuilder });
  builder.addInput(credentials);
  return { builder, change: builder.addChangeOutput(amount, reserved) };
}

function remainder(value: bigint, spent: bigint): bigint {
  if (spent <= value) return value - spent;
  throw new TransactionError("giftCode", "InsufficientFunds", "the inputs do not cover the gift and the fee");
}
