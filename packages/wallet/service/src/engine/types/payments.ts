import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Amount, BlockIndex, Tx, TxOut } from "@mobilecoin-ts/transaction";
import type { UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import type { Page } from "./page.ts";
import type { Txo } from "./txos.ts";

export interface ServiceOrder {
  readonly payees: readonly { readonly to: PublicAddress; readonly amount: Amount }[];
  /** Identifies the payment, which is made at most once. Defaults to a random key. */
  readonly idempotencyKey?: string;
  /** The ids of the exact outputs to spend. */
  readonly inputs?: readonly string[];
  /** Spends only outputs of this subaddress, and returns the change to it. */
  readonly spendSubaddress?: bigint;
  /** Overrides the subaddress that receives the change. */
  readonly changeSubaddress?: bigint;
  /** Defaults to the network's minimum fee in the payment's token. */
  readonly fee?: Amount;
  /** The first block that can no longer contain the transaction. Defaults to 50 blocks ahead. */
  readonly tombstoneBlock?: BlockIndex;
  /** Excludes outputs that are worth more than this, in smallest units, from coin selection. */
  readonly maxSpendableValue?: bigint;
  readonly memo?: OrderMemo;
  readonly comment?: string;
  /** Whether the payee is a new gift code, whose address differs in every request. */
  readonly isGift?: boolean;
  /** Makes `build` leave the transaction unsigned although the account has a spend key. */
  readonly isUnsigned?: boolean;
  readonly authorize?: Authorize;
}

/** Everything that a transaction takes out of its account. Outputs that the account can spend are not included. */
export interface Outflow {
  /** `to` is undefined for value whose destination is unknown. */
  readonly payees: readonly { readonly to: PublicAddress | undefined; readonly amount: Amount }[];
  readonly fee: Amount;
}

/** Called for each transaction before it is stored or sent. The callback rejects the transaction by throwing. */
export type Authorize = (outflow: Outflow) => Promise<void>;

/** A signed transaction that did not come from `ServiceAccount.build`. */
export interface FinishedTransaction
  extends Pick<ServiceOrder, "changeSubaddress" | "memo" | "isGift" | "authorize"> {
  readonly tx: Tx;
  /** The outputs that are not change. */
  readonly payees: readonly Omit<BuiltOutput, "sharedSecret">[];
  /** `service` means that this process built the transaction, so `payees` is known to be true. */
  readonly origin: "service" | "caller";
}

export interface ClaimOptions {
  /** The subaddress that receives the gift. Defaults to 0. */
  readonly subaddress?: bigint;
}

/** The memos of a payment's outputs. Defaults to `history`. */
export type OrderMemo =
  | {
      readonly kind: "history";
      readonly paymentRequestId?: bigint;
      readonly paymentIntentId?: bigint;
      /** The subaddress that the payee sees as the sender. Defaults to `spendSubaddress`, and otherwise to 0. */
      readonly senderSubaddress?: bigint;
    }
  | { readonly kind: "none" }
  /** The memo has 64 bytes for the party that redeems the burn. Every payee must be the burn address. */
  | { readonly kind: "burn"; readonly redemptionMemo: Uint8Array };

export interface SubmitOptions {
  readonly comment?: string;
  readonly signal?: AbortSignal;
}

export interface BuiltTransaction {
  readonly log: TransactionLog;
  /** Undefined if the transaction is unsigned, or if the payment was made elsewhere or before a restore. */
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
  /** 32 bytes. */
  readonly confirmationNumber: Uint8Array;
  /** 32 bytes. It decrypts the amount and the memo. */
  readonly sharedSecret: Uint8Array;
}

export type TransactionStatus = "built" | "signed" | "pending" | "succeeded" | "failed";

export interface TransactionLog {
  readonly id: string;
  readonly accountId: string;
  /** `failed` means that the transaction can never land. Retry with the same idempotency key. */
  readonly status: TransactionStatus;
  readonly idempotencyKey: string;
  readonly inputs: readonly LoggedTxo[];
  readonly outputs: readonly LoggedOutput[];
  readonly change: readonly LoggedOutput[];
  readonly fee: Amount;
  /** The amounts paid, excluding change, in smallest units by token id. */
  readonly values: ReadonlyMap<bigint, bigint>;
  /** The block count at submission, which is the index of the first block that can contain the transaction. */
  readonly submittedBlockIndex: BlockIndex | undefined;
  readonly tombstoneBlockIndex: BlockIndex | undefined;
  readonly finalizedBlockIndex: BlockIndex | undefined;
  /** Milliseconds since the Unix epoch. */
  readonly createdAt: number;
  readonly comment: string;
  /** Set if the transaction landed without having been pending in this store, for example because the store is an older backup. */
  readonly isSubmittedElsewhere?: boolean | undefined;
}

export interface LoggedTxo {
  readonly txoId: string;
  readonly amount: Amount;
}

export interface LoggedOutput extends LoggedTxo {
  /** 32 bytes. */
  readonly publicKey: Uint8Array;
  readonly recipient: PublicAddress;
  /** 32 bytes. */
  readonly confirmationNumber: Uint8Array;
}

export interface LogFilter extends Page {
  readonly accountId?: string;
  readonly status?: TransactionStatus;
  /** An account has one log per key, which describes the latest attempt. */
  readonly idempotencyKey?: string;
  /** Inclusive bounds on `submittedBlockIndex`. */
  readonly minBlockIndex?: BlockIndex;
  readonly maxBlockIndex?: BlockIndex;
}
