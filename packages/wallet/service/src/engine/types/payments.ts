import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Amount, BlockIndex, Tx, TxOut } from "@mobilecoin-ts/transaction";
import type { UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import type { Page } from "./page.ts";
import type { Txo } from "./txos.ts";

export interface ServiceOrder {
  readonly payees: readonly { readonly to: PublicAddress; readonly amount: Amount }[];
  /** Names the payment: it is made once. Random unless given. */
  readonly idempotencyKey?: string;
  /** Spends these outputs, by id, and no others. */
  readonly inputs?: readonly string[];
  /** Spends what this subaddress received, and brings the change back to it. */
  readonly spendSubaddress?: bigint;
  /** Brings the change to this subaddress instead. */
  readonly changeSubaddress?: bigint;
  /** The network's minimum in the token of the payment unless given. */
  readonly fee?: Amount;
  /** The first block that cannot hold the transaction any more; some fifty blocks ahead unless given. */
  readonly tombstoneBlock?: BlockIndex;
  /** Takes no output that is worth more. */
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

/** Called for each transaction before it is stored or sent. It throws to prevent that. */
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

/** What the outputs tell payee and payer. `history` unless given. */
export type OrderMemo =
  | {
      readonly kind: "history";
      readonly paymentRequestId?: bigint;
      readonly paymentIntentId?: bigint;
      /** The subaddress that the payee sees as the sender; that which pays, or the main one, unless given. */
      readonly senderSubaddress?: bigint;
    }
  | { readonly kind: "none" }
  /** 64 bytes for whoever gives something for what is burned; all payees have to be the burn address. */
  | { readonly kind: "burn"; readonly redemptionMemo: Uint8Array };

export interface SubmitOptions {
  readonly comment?: string;
  readonly signal?: AbortSignal;
}

export interface BuiltTransaction {
  readonly log: TransactionLog;
  /** Undefined if the transaction is unsigned, or if the payment was made elsewhere or before a restore. */
  readonly tx: Tx | undefined;
  /** For the signer; undefined once there is `tx`. */
  readonly unsigned: UnsignedTx | undefined;
  readonly inputs: readonly Txo[];
  readonly outputs: readonly BuiltOutput[];
  readonly change: readonly BuiltOutput[];
}

/** An output of a transaction, as whoever made it knows it. */
export interface BuiltOutput {
  readonly txOut: TxOut;
  readonly amount: Amount;
  readonly recipient: PublicAddress;
  /** 32 bytes. */
  readonly confirmationNumber: Uint8Array;
  /** 32 bytes: opens amount and memo. */
  readonly sharedSecret: Uint8Array;
}

export type TransactionStatus = "built" | "signed" | "pending" | "succeeded" | "failed";

export interface TransactionLog {
  readonly id: string;
  readonly accountId: string;
  /** `failed` is final: the transaction can never be in the ledger, and the money may be paid again. */
  readonly status: TransactionStatus;
  readonly idempotencyKey: string;
  readonly inputs: readonly LoggedTxo[];
  readonly outputs: readonly LoggedOutput[];
  readonly change: readonly LoggedOutput[];
  readonly fee: Amount;
  /** What was paid, without change, by token id. */
  readonly values: ReadonlyMap<bigint, bigint>;
  /** The block count at submission, which is the index of the first block that can contain the transaction. */
  readonly submittedBlockIndex: BlockIndex | undefined;
  readonly tombstoneBlockIndex: BlockIndex | undefined;
  readonly finalizedBlockIndex: BlockIndex | undefined;
  /** Milliseconds since the Unix epoch. */
  readonly createdAt: number;
  readonly comment: string;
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
  /** Each account has one log for it: that of the last attempt. */
  readonly idempotencyKey?: string;
  /** Submitted in these blocks, both included. */
  readonly minBlockIndex?: BlockIndex;
  readonly maxBlockIndex?: BlockIndex;
}
