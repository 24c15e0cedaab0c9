import type { Tx } from "@mobilecoin-ts/transaction";
import type { AmountLike } from "./arguments.ts";
import type { CallerOptions } from "./repeats.ts";

/** The fee limit, which every call that builds a transaction accepts. */
export interface FeeOptions {
  /**
   * The maximum acceptable fee per transaction, in the token that pays the fee. If the fee would be higher, the call
   * throws `FeeTooHigh`. The limit also applies if the transaction is rebuilt because the network's fee has changed.
   *
   * Defaults to ten times the usual fee of MOB or eUSD, or to `fee` if that is higher. Other tokens have no default limit.
   */
  readonly maxFee?: AmountLike;
}

/** A payment that is built and signed, but not yet proposed. */
export interface PreparedPayment {
  /** The signed transaction. Anyone who has it can submit it until it expires. */
  readonly tx: Tx;
  /** The transaction hash, 32 bytes. */
  readonly txHash: Uint8Array;
  /** The transaction's fee in smallest units. */
  readonly fee: bigint;
  /** The index of the block at which the transaction expires. Only earlier blocks can contain it. */
  readonly tombstoneBlock: bigint;
  /** The 32-byte public key that identifies the recipient's output in the ledger. */
  readonly outputPublicKey: Uint8Array;
  /** The 32-byte confirmation number, which proves to the recipient that the sender made the payment. */
  readonly confirmationNumber: Uint8Array;
}

export interface SubmitOptions extends WaitOptions, Pick<CallerOptions, "repeats"> {
  /** The maximum acceptable fee. If the transaction has a higher one, the call throws `FeeTooHigh` and does not send it. */
  readonly maxFee?: AmountLike;
  /** The id of the attempt to send, from `Payment.attempts`. Defaults to the payment's newest transaction. */
  readonly attempt?: string;
}

export interface WaitOptions {
  /** Stops the wait, but not the payment, which can still land. The call rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** A fixed interval at which the ledger is polled, in milliseconds. By default, the wallet chooses the pace. */
  readonly pollInterval?: number;
  /**
   * The time in milliseconds after which an unconfirmed payment is proposed again, in case its node has crashed.
   * Defaults to 5,000.
   */
  readonly resubmitInterval?: number;
  /** Called with the error whenever a proposal or a ledger read is retried. */
  readonly onRetry?: (reason: unknown) => void;
}
