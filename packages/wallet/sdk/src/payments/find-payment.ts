import { hexToBytes } from "@mobilecoin-ts/crypto";
import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { type Tx, txHash, txPrefixHash } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { isObject, listUnknownFields } from "../known-fields.ts";
import type { Journal } from "./journal/journal.ts";
import { compareMatches, type KeyMatch } from "./journal/payment-keys-index.ts";
import type { Payment, PaymentAttempt } from "./payment.ts";
import { decodeReceipt } from "./receipts.ts";

export interface FoundPayment {
  /**
   * The payment that the match belongs to. Use its `outcome`, and not the attempt's state, to decide whether to pay
   * again.
   */
  readonly payment: Payment;
  /** The attempt that matches the query, or undefined if the match is a transaction that another device built. */
  readonly attempt: PaymentAttempt | undefined;
}

/** Identifies a payment by part of one of its transactions. Hashes and keys are 32 bytes or 64 hex digits. */
export type PaymentQuery =
  | {
      /** A signed transaction of any of the payment's attempts. */
      readonly tx: Tx;
    }
  /** A transaction hash or an attempt id. */
  | { readonly txHash: Uint8Array | string }
  /** A serialized receipt. It is not verified. */
  | { readonly receipt: Uint8Array }
  | {
      /** The public key of one of a transaction's outputs, as 32 bytes or in hex. */
      readonly outputPublicKey: Uint8Array | string;
    }
  | {
      /** The key image of one of a transaction's inputs, as 32 bytes or in hex. */
      readonly keyImage: Uint8Array | string;
    };

/** Returns the best match for a query. @throws SdkError `InvalidPayment` if the query is malformed. */
export async function findMatch(
  journal: Journal,
  query: PaymentQuery | { readonly receipt: string },
): Promise<KeyMatch | undefined> {
  return (await journal.findByKeys(readKeys(query))).flat().sort(compareMatches)[0];
}

function readKeys(query: PaymentQuery | { readonly receipt: string }): readonly Uint8Array[] {
  if (isObject(query) && listUnknownFields(query, []).length === 1) {
    // An attempt that was exported for signing is known by its prefix hash.
    if ("tx" in query && query.tx?.prefix) return [txHash(query.tx), txPrefixHash(query.tx.prefix)];
    if ("receipt" in query && query.receipt !== undefined) return [readReceiptKey(query.receipt)];
    if ("txHash" in query && query.txHash !== undefined) return [readKey(query.txHash, "txHash")];
    if ("outputPublicKey" in query && query.outputPublicKey !== undefined)
      return [readKey(query.outputPublicKey, "outputPublicKey")];
    if ("keyImage" in query && query.keyImage !== undefined) return [readKey(query.keyImage, "keyImage")];
  }
  throw new SdkError(
    "InvalidPayment",
    "expected a query with exactly one of tx, txHash, receipt, outputPublicKey and keyImage",
  );
}

function readKey(key: unknown, name: string): Uint8Array {
  if (isBytes(key) && key.length === 32) return key;
  if (typeof key === "string" && /^[0-9a-f]{64}$/i.test(key)) return hexToBytes(key.toLowerCase());
  throw new SdkError("InvalidPayment", `expected ${name} to be 32 bytes or 64 hex digits`);
}

function readReceiptKey(encoded: Uint8Array | string): Uint8Array {
  const receipt = decodeReceipt(encoded);
  if (receipt !== undefined) return receipt.publicKey;
  throw new SdkError(
    "InvalidPayment",
    "the receipt cannot be decoded; pass the `bytes` or `text` of a payment's receipt",
  );
}
