import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { AmountInput } from "./arguments.ts";

export interface PaymentOptions {
  readonly to: PublicAddress;
  /** A number of smallest units, or a value with its token. */
  readonly amount: AmountInput;
  readonly tokenId?: bigint;
  /** Of the payment request being answered; told to the recipient. */
  readonly paymentRequestId?: bigint;
  /** At least the network's minimum, which it is unless given; in smallest units of the same token. */
  readonly fee?: bigint;
}

/** A payment that is built and signed, but not yet proposed. */
export interface PreparedPayment {
  readonly tx: Tx;
  /** 32 bytes. */
  readonly txHash: Uint8Array;
  readonly fee: bigint;
  readonly tombstoneBlock: bigint;
  /** 32 bytes: finds the recipient's output in the ledger. */
  readonly outputPublicKey: Uint8Array;
  /** 32 bytes: proves to the recipient who paid. */
  readonly confirmationNumber: Uint8Array;
}

/**
 * A payment that a node has accepted. If it has to be rebuilt, `confirmed` updates these fields to those of the
 * transaction that landed.
 */
export interface SubmittedPayment extends PreparedPayment {
  /**
   * Waits until a block contains all of the payment's outputs, and returns the index of that block.
   *
   * @throws SdkError `SpentByAnotherPayment` or `TombstonePassed` if the payment can never land and can be retried;
   * `OutcomeUnknown` if the ledger cannot be read. Throws the signal's reason if it is aborted.
   */
  readonly confirmed: (options?: WaitOptions) => Promise<bigint>;
}

export interface WaitOptions {
  readonly signal?: AbortSignal;
  /** Milliseconds between looks at the ledger. */
  readonly pollInterval?: number;
  /** Milliseconds after which a payment that is not in the ledger is proposed again: its node may have crashed. */
  readonly resubmitInterval?: number;
  /** Told why a proposal, or a look at the ledger, has to be tried again. */
  readonly onRetry?: (reason: unknown) => void;
}
