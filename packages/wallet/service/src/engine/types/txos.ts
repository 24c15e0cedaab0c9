import type { Amount, BlockIndex, Memo, TxOut } from "@mobilecoin-ts/transaction";
import type { Page } from "./page.ts";

export type TxoStatus = "created" | "orphaned" | "pending" | "secreted" | "spent" | "unspent" | "unverified";

/** What is in each state, as full-service means them; `maxSpendable` is what one payment can take, less its fee. */
export type TokenBalance = Readonly<
  Record<"maxSpendable" | "unverified" | "unspent" | "pending" | "spent" | "secreted" | "orphaned", bigint>
>;

/** An output that an account received, or made for somebody. */
export interface Txo {
  readonly id: string;
  readonly status: TxoStatus;
  readonly amount: Amount;
  readonly txOut: TxOut;
  /** Who received it; undefined for what went to others. */
  readonly accountId: string | undefined;
  /** Undefined while it is not known, as for `orphaned`, and for what went to others. */
  readonly subaddressIndex: bigint | undefined;
  /** 32 bytes, where it is known. */
  readonly keyImage: Uint8Array | undefined;
  readonly receivedBlockIndex: BlockIndex | undefined;
  readonly spentBlockIndex: BlockIndex | undefined;
  /** Unix seconds, where the ledger tells. */
  readonly receivedAt: bigint | undefined;
  /** 32 bytes; of what the service's accounts made. */
  readonly confirmationNumber: Uint8Array | undefined;
  /** 32 bytes; undefined for what went to others. */
  readonly sharedSecret: Uint8Array | undefined;
  /** Undefined where there is none that is to be believed. */
  readonly memo: Memo | undefined;
}

export interface TxoFilter extends Page {
  readonly status?: TxoStatus;
  readonly tokenId?: bigint;
  readonly subaddressIndex?: bigint;
  /** Received in these blocks, both included. */
  readonly minReceivedBlockIndex?: BlockIndex;
  readonly maxReceivedBlockIndex?: BlockIndex;
  /** Spent in this block. */
  readonly spentBlockIndex?: BlockIndex;
  /** Excludes outputs that the account created but has not received. */
  readonly receivedOnly?: boolean;
  /** The last received first; those that no block holds yet stay last. */
  readonly newestFirst?: boolean;
}
