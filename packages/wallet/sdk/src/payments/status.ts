import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { findOutcome, isCancelled, type PaymentSummary, type VoidReason } from "./journal/state.ts";
import type { PaymentOutcome } from "./model/outcome.ts";

/**
 * The status of a payment in detail. To decide whether to pay again, use `Payment.outcome`. `paid` is final. `void` is also final, unless the caller retries the payment with the same
 * idempotency key, or `OpenWallet.reconcile` finds such a retry in the ledger.
 *
 * The outcome of `void` is `unpaid`. So is that of `prepared` and `unsigned`, until a transaction has left the wallet. Every
 * other state except `paid` has the outcome `unknown`.
 */
export type PaymentStatus =
  /**
   * A call to `pay` is waiting for the change of another payment, and then builds the transaction. `discard` cancels the
   * payment. It becomes `void` with the reason `interrupted` if that call fails first, or about a minute after its process
   * dies. Paying again with the same key resumes it.
   */
  | { readonly state: "waiting" }
  /** The transaction is stored and has not been submitted. */
  | { readonly state: "prepared" }
  /** The transaction is stored and needs a signature: see `signingRequest`. */
  | { readonly state: "unsigned" }
  /**
   * The payment is pending. It may be included in a block soon, or may already be in a block that the wallet has not
   * synced.
   */
  | { readonly state: "underWay" }
  /** A node rejected the transaction. The payment can be retried immediately, but only with the same idempotency key. */
  | {
      readonly state: "refused";
      /** The name of the node's result code. */
      readonly result: string;
    }
  /**
   * The wallet has stopped sending the payment and released its inputs, because it was discarded, is being
   * cancelled, or its newest transaction failed. However, one of its transactions had already left the wallet. Anyone who has that copy can
   * submit it until it expires. The status later becomes `void` or `paid`.
   */
  | { readonly state: "abandoned" }
  /**
   * The wallet cannot determine from the ledger what was paid with this idempotency key. See the
   * `IdempotencyKeyContested` error.
   */
  | { readonly state: "undecided" }
  /** The block at `blockIndex` contains an output with the correct amount for every payee. */
  | {
      readonly state: "paid";
      /** The index of the block that made the payment. */
      readonly blockIndex: BlockIndex;
    }
  /** None of the payment's transactions can ever be included in a block. */
  | {
      readonly state: "void";
      /** Why the payment can never land. With `keyReused`, the key has paid other terms unless `isCancelled` is set, so check `history` before a refund. */
      readonly reason: VoidReason;
    };

/** The fields of a `Payment` that show how far it has come. */
export interface PaymentProgress {
  readonly outcome: PaymentOutcome;
  readonly status: PaymentStatus;
  readonly isCancelled: boolean;
}

/** Returns the progress of a stored payment. */
export function describeProgress(record: PaymentSummary): PaymentProgress {
  return { outcome: findOutcome(record), status: statusOf(record), isCancelled: isCancelled(record) };
}

function statusOf({ state }: PaymentSummary): PaymentStatus {
  switch (state.kind) {
    case "paid":
      return { state: "paid", blockIndex: state.blockIndex };
    case "void":
      return { state: "void", reason: state.reason };
    case "refused":
      return { state: "refused", result: state.result };
    case "pending":
      return { state: "underWay" };
    case "new":
      throw new Error("a payment that is not stored has no status");
    default:
      return { state: state.kind };
  }
}

/** Returns whether a payment was confirmed after the last synced block. */
export function isUnsynced(
  { status }: { readonly status: PaymentStatus },
  syncedBlock: BlockIndex | undefined,
): boolean {
  return status.state === "paid" && syncedBlock !== undefined && status.blockIndex > syncedBlock;
}
