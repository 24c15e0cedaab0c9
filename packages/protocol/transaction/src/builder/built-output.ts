import type { PublicAddress } from "@mobilecoin-ts/account";
import type { RandomBytes, Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import type { MemoContext } from "../memos/memo-builders/memo-builder.ts";
import type { Amount } from "../tx-out/amount.ts";
import { type BlockVersion, supports } from "../tx-out/block-version.ts";
import { confirmationNumber } from "../tx-out/confirmation-number.ts";
import { type CreatedTxOut, createTxOut } from "../tx-out/create-tx-out.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import type { TxOutSummaryUnblindingData } from "./unblinding-data.ts";

/** A newly built output and the values that its sender should store. */
export interface BuiltOutput {
  readonly txOut: TxOut;
  /** The 32-byte confirmation number, which proves to the recipient who created the output (02 section 2.4). */
  readonly confirmationNumber: Uint8Array;
  /** The 32-byte shared secret, which decrypts the amount and the memo. Protect it like a view private key. */
  readonly sharedSecret: Uint8Array;
}

/** An output held by a builder, together with its unblinding data. */
export interface OutputWithSecrets {
  readonly txOut: TxOut;
  readonly unblinding: TxOutSummaryUnblindingData;
}

export interface MakeOutputOptions {
  readonly blockVersion: BlockVersion;
  readonly amount: Amount;
  readonly recipient: PublicAddress;
  /** The 84-byte encrypted Fog hint. */
  readonly eFogHint: Uint8Array;
  readonly memo: (context: MemoContext) => Uint8Array;
  readonly txPrivateKey?: Scalar | undefined;
  readonly random: RandomBytes;
}

/**
 * Creates an output for a builder, and returns it with its confirmation number and unblinding data.
 *
 * @throws TransactionError in area `builder`: `NewTx` (caused by `Memo` or `Amount` in area `txOut`), or `KeyError` if
 * a key in the recipient's address is not a valid point.
 */
export function makeOutput(options: MakeOutputOptions): BuiltOutput & OutputWithSecrets & CreatedTxOut {
  let created: CreatedTxOut;
  try {
    created = createTxOut(options);
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    const code = cause.area === "txOut" && cause.code === "Key" ? "KeyError" : "NewTx";
    throw new TransactionError("builder", code, `cannot create the output: ${cause.message}`, { cause });
  }
  return {
    ...created,
    confirmationNumber: confirmationNumber(created.sharedSecret),
    unblinding: {
      unmaskedAmount: created.amount,
      address: options.recipient,
      txPrivateKey: created.txPrivateKey,
    },
  };
}

/** Throws `MixedTransactionsNotAllowed` (area `builder`) if the block version requires the fee's token and `tokenId` differs. */
export function requireFeeToken(tokenId: bigint, fee: Amount, version: BlockVersion): void {
  if (supports(version, "mixedTransactions") || tokenId === fee.tokenId) return;
  const message = `block version ${version} requires all inputs and outputs to use the fee token`;
  throw new TransactionError("builder", "MixedTransactionsNotAllowed", message, { data: { version } });
}
