import type { PublicAddress } from "@mobilecoin-ts/account";
import type { PaymentOutcome, Quote } from "@mobilecoin-ts/sdk";
import type { Amount, BlockIndex, Tx, TxOut } from "@mobilecoin-ts/transaction";
import type { UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import type { FAILURE_REASONS } from "./failure-reasons.ts";
import type { Page } from "./page.ts";
import type { Requester } from "./requester.ts";
import type { Txo } from "./txos.ts";

export interface ServiceOrder {
  readonly payees: readonly { readonly to: PublicAddress; readonly amount: Amount }[];
  /** The key that identifies the payment. At most one payment is made per key. Defaults to a random key. */
  readonly idempotencyKey?: string;
  /** @internal Whether the service generated the payment's identity for this request, so that no other store knows it. */
  readonly isFirstRequest?: boolean;
  /** The ids of the exact outputs to spend. */
  readonly inputs?: readonly string[];
  /** The subaddress to spend from. Only its outputs are used as inputs, and it receives the change. */
  readonly spendSubaddress?: bigint;
  /** Overrides the subaddress that receives the change. */
  readonly changeSubaddress?: bigint;
  /** The transaction fee. Defaults to the network's minimum fee in the payment's token. */
  readonly fee?: Amount;
  /** The first block that can no longer contain the transaction. Defaults to 50 blocks ahead, or 10,000 if it is unsigned. */
  readonly tombstoneBlock?: BlockIndex;
  /** The maximum value of an input, in smallest units. Coin selection skips outputs that are worth more. */
  readonly maxSpendableValue?: bigint;
  readonly memo?: OrderMemo;
  readonly comment?: string;
  /** Whether the payee is a new gift code, whose address differs in every request. */
  readonly isGift?: boolean;
  /** Whether `build` should leave the transaction unsigned even if the account has a spend key. */
  readonly isUnsigned?: boolean;
  readonly authorize?: Authorize;
}

/** An order to pay an account's whole balance of one token to one address. Amounts are in smallest units. */
export interface SweepOrder extends Pick<ServiceOrder, "idempotencyKey" | "isFirstRequest" | "comment"> {
  readonly to: PublicAddress;
  readonly tokenId: bigint;
  /** The balance that remains after all fees. Defaults to 0. */
  readonly reserve?: bigint;
  /** The highest acceptable fee for each transaction. */
  readonly maxFee?: bigint;
  /** Receives the amount and all remaining fees before anything is sent, and rejects the sweep by throwing. */
  readonly approve?: (quote: Quote) => Promise<void>;
  /** @internal See the SDK's `SweepOptions`. */
  readonly maxAmount?: bigint | undefined;
  /** @internal See the SDK's `SweepOptions`. */
  readonly check?: () => void;
}

/** All funds that a transaction moves out of the paying account, or credits to one of its addresses as a deposit. */
export interface Outflow {
  /** The amounts paid and their recipients. `to` is undefined if an amount's destination is unknown. */
  readonly payees: readonly { readonly to: PublicAddress | undefined; readonly amount: Amount }[];
  readonly fee: Amount;
  /** The number of merges that precede the transaction in a sweep. Each one also costs `fee`. */
  readonly merges?: number;
}

/**
 * A callback that runs for each transaction before the transaction is stored or sent. It rejects the transaction by
 * throwing.
 */
export type Authorize = (outflow: Outflow) => Promise<void>;

/** A signed transaction that did not come from `ServiceAccount.build`. */
export interface FinishedTransaction
  extends Pick<ServiceOrder, "changeSubaddress" | "memo" | "isGift" | "authorize" | "isFirstRequest"> {
  readonly tx: Tx;
  /** The outputs that are not change. */
  readonly payees: readonly Omit<BuiltOutput, "sharedSecret">[];
  /** Who built the transaction. `service` means that this process built it, so `payees` is known to be accurate. */
  readonly origin: "service" | "caller";
  /** @internal Whether no client receives the transaction before it has been submitted. */
  readonly isPrivate?: boolean;
}

export interface CancelOptions {
  /** Whether to bar the key permanently and take its lock, even if its payment has failed or is unknown to this store. */
  readonly isFinal?: boolean | undefined;
  /** The token of a final cancellation's fee. Defaults to the payment's token, and otherwise to 0. */
  readonly feeTokenId?: bigint | undefined;
  /** The subaddress that pays a final cancellation's fee and receives its change, if the store lacks the payment. */
  readonly spendSubaddress?: bigint | undefined;
  /** The highest fee to pay, in smallest units of the fee's token. */
  readonly maxFee?: bigint | undefined;
  /** Whether to only return the fee, and change nothing. */
  readonly isDryRun?: boolean | undefined;
  readonly authorize?: Authorize;
  /** @internal Returns the token of the payment's approval request, if it has one. The journal may lack such a payment. */
  readonly findRequestedToken?: () => bigint | undefined;
  /** @internal Runs after the stop is stored and before any network call. `isNew` is false if nothing had to be stored. */
  readonly onStopped?: (stop: { readonly isNew: boolean }) => Promise<void> | void;
}

export interface CancelResult {
  /** The payment's log. A payment that has never had a transaction has none. */
  readonly log: TransactionLog | undefined;
  readonly outcome: PaymentOutcome;
  /** Whether the ledger contains a cancellation of the key, which can then never pay. Only this permits a refund. */
  readonly isCancelled: boolean;
  /** The log of the transaction that cancels the payment, if there is one. */
  readonly cancellation: TransactionLog | undefined;
  /** The fee of the cancellation, or 0 if none was needed. In a dry run, it is the most that the call would cost now. */
  readonly fee: Amount;
}

export interface ClaimOptions {
  /** The subaddress that receives the gift. Defaults to 0. */
  readonly subaddress?: bigint;
}

/** Specifies the memos to attach to a payment's outputs. Defaults to `history`. */
export type OrderMemo =
  | {
      readonly kind: "history";
      readonly paymentRequestId?: bigint;
      readonly paymentIntentId?: bigint;
      /** The subaddress that the payee sees as the sender. Defaults to `spendSubaddress`, and otherwise to 0. */
      readonly senderSubaddress?: bigint;
    }
  | { readonly kind: "none" }
  /**
   * A burn memo, which carries 64 bytes of data for the party that redeems the burn. Every payee must be the burn
   * address.
   */
  | { readonly kind: "burn"; readonly redemptionMemo: Uint8Array };

export interface SubmitOptions {
  readonly comment?: string;
  readonly signal?: AbortSignal;
  /** @internal The client of a `pay` call. If it misses a keyless payment's result, its repeat is rejected. */
  readonly requester?: Requester;
  /** The transaction that `submit` must send. Defaults to the payment's newest one. */
  readonly tx?: Tx;
  /** Checks the transaction that `submit` is about to send, unless the payment is already pending. */
  readonly authorize?: Authorize;
}

export interface BuiltTransaction {
  readonly log: TransactionLog;
  /**
   * The signed transaction. Undefined if the transaction is not signed yet, or if the payment was made elsewhere or
   * before a restore.
   */
  readonly tx: Tx | undefined;
  /** The transaction to pass to a signer. Undefined once it is signed. */
  readonly unsigned: UnsignedTx | undefined;
  readonly inputs: readonly Txo[];
  readonly outputs: readonly BuiltOutput[];
  readonly change: readonly BuiltOutput[];
}

/** An output of a transaction, with the details that its sender knows. */
export interface BuiltOutput {
  readonly txOut: TxOut;
  readonly amount: Amount;
  readonly recipient: PublicAddress;
  /** The output's 32-byte confirmation number. */
  readonly confirmationNumber: Uint8Array;
  /** The 32-byte shared secret that decrypts the output's amount and memo. */
  readonly sharedSecret: Uint8Array;
}

export type TransactionStatus = "built" | "signed" | "pending" | "succeeded" | "failed";

export interface TransactionLog {
  readonly id: string;
  readonly accountId: string;
  /**
   * The transaction's status. `failed` means that the transaction can never enter the ledger. In that case, retry the
   * payment with the same idempotency key.
   */
  readonly status: TransactionStatus;
  /** Whether the payment was made, may still be made, or cannot be made without a new request. */
  readonly outcome: PaymentOutcome;
  /** Present while a failed payment is shown as pending, because a lost service may have retried it. */
  readonly doubt?: RestoreDoubt;
  /** @internal Whether the status is `pending` only because a failure is not final yet. */
  readonly isFailureHidden?: boolean;
  /** Whether the ledger contains a cancellation of this payment, so that its idempotency key can never pay. */
  readonly isCancelled?: boolean | undefined;
  /** Whether a caller has stopped this payment, and it has been neither paid nor requested again since. */
  readonly isCancelRequested?: boolean | undefined;
  /** @internal Whether the service has stopped sending this payment, but its transaction can still land. */
  readonly isCancelling?: boolean | undefined;
  /** The idempotency key of the payment that this transaction cancels. Such a transaction pays only its fee. */
  readonly cancels?: string | undefined;
  readonly idempotencyKey: string;
  readonly inputs: readonly LoggedTxo[];
  readonly outputs: readonly LoggedOutput[];
  readonly change: readonly LoggedOutput[];
  readonly fee: Amount;
  /** Whether `fee` is meaningless, because another wallet built the transaction and no memo records its fee. */
  readonly isFeeUnknown?: boolean;
  /** The amounts paid, excluding change, in smallest units by token id. */
  readonly values: ReadonlyMap<bigint, bigint>;
  /** The block count at submission, which is the index of the first block that can contain the transaction. */
  readonly submittedBlockIndex: BlockIndex | undefined;
  readonly tombstoneBlockIndex: BlockIndex | undefined;
  readonly finalizedBlockIndex: BlockIndex | undefined;
  /** When the log was created, in milliseconds since the Unix epoch. */
  readonly createdAt: number;
  /** When this service recorded the submission and the final status, in milliseconds since the Unix epoch. */
  readonly submittedAt?: number | undefined;
  readonly finalizedAt?: number | undefined;
  /** The reason for the failure, if the status is `failed`. */
  readonly failureReason?: (typeof FAILURE_REASONS)[number] | undefined;
  readonly comment: string;
  /**
   * Whether the transaction entered the ledger without ever being recorded as pending in this store. This can happen if
   * the store was restored from an older backup.
   */
  readonly isSubmittedElsewhere?: boolean | undefined;
}

export interface RestoreDoubt {
  /** Whether the payment had already failed in the backup. If so, repeating its request builds nothing. */
  readonly hadFailedInBackup: boolean;
  /** The first block that cannot contain a lost transaction. It can increase until the service has seen a new block. */
  readonly endBlockIndex: BlockIndex;
}

export interface LoggedTxo {
  readonly txoId: string;
  readonly amount: Amount;
}

export interface LoggedOutput extends LoggedTxo {
  /** The output's 32-byte public key. */
  readonly publicKey: Uint8Array;
  readonly recipient: PublicAddress;
  /** The output's 32-byte confirmation number. */
  readonly confirmationNumber: Uint8Array;
}

export interface LogFilter extends Page {
  readonly accountId?: string;
  /** `unsubmitted` selects both `built` and `signed`. */
  readonly status?: TransactionStatus | "unsubmitted";
  /** Selects logs by idempotency key. An account has one log per key, and that log describes the latest attempt. */
  readonly idempotencyKey?: string;
  /** Inclusive bounds on `submittedBlockIndex`. */
  readonly minBlockIndex?: BlockIndex;
  readonly maxBlockIndex?: BlockIndex;
}

/**
 * Identifies the payments that a call may retry, by their idempotency key or by the public keys of their payees' outputs.
 * A key without an `accountId` applies to all accounts.
 */
export type PaymentHold =
  | { readonly accountId?: string | undefined; readonly idempotencyKey: string }
  | { readonly publicKeys: readonly Uint8Array[] };

/** The final outcome of a payment that a client requested. */
export interface WithdrawalEvent {
  /** Identifies the outcome. It stays the same after a restore. */
  readonly id: string;
  readonly cursor: string;
  readonly log: TransactionLog;
}

export interface WithdrawalEvents {
  /** The cursor at the end of the feed, or undefined while the feed is empty. */
  readonly lastCursor: string | undefined;
  /** Returns the events after a cursor. @throws WalletServiceError `UnknownCursor`, as `WalletReads.deposits` does. */
  read(after: string | undefined, limit: number): Promise<readonly WithdrawalEvent[]>;
  /** Resolves when there are events after a cursor. @throws the signal's reason; WalletServiceError `UnknownCursor`, `Closed` */
  next(after: string | undefined, signal: AbortSignal): Promise<void>;
}
