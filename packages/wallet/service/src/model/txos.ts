import type { Amount, BlockIndex, Memo, TxOut } from "@mobilecoin-ts/transaction";
import type { Page } from "./page.ts";

export type TxoStatus = "created" | "orphaned" | "pending" | "secreted" | "spent" | "unspent" | "unverified";

/**
 * The balance for each of full-service's output statuses, in smallest units. `maxSpendable` is the maximum that one
 * payment can send after its fee.
 */
export type TokenBalance = Readonly<
  Record<"maxSpendable" | "unverified" | "unspent" | "pending" | "spent" | "secreted" | "orphaned", bigint>
> & {
  /** @internal The part of `unverified` that the background scan is checking. Absent if it is zero. */
  readonly checking?: bigint;
};

/** An output that an account received or created. */
export interface Txo {
  readonly id: string;
  readonly status: TxoStatus;
  /** @internal Whether the output is `unverified` because the background scan has yet to show whether it was spent. */
  readonly isChecking?: boolean;
  readonly amount: Amount;
  readonly txOut: TxOut;
  /** The id of the receiving account. Undefined for outputs sent to others. */
  readonly accountId: string | undefined;
  /** The index of the receiving subaddress. Undefined for orphaned outputs and for outputs sent to others. */
  readonly subaddressIndex: bigint | undefined;
  /** The output's 32-byte key image, if it is known. */
  readonly keyImage: Uint8Array | undefined;
  /** The output's position in the ledger. Defined only for outputs that an account has received. */
  readonly globalIndex?: bigint;
  readonly receivedBlockIndex: BlockIndex | undefined;
  readonly spentBlockIndex: BlockIndex | undefined;
  /** When the output was received, in Unix seconds, if the ledger has a timestamp for the block. */
  readonly receivedAt: bigint | undefined;
  /** The 32-byte confirmation number. Defined only for outputs that one of the service's accounts created. */
  readonly confirmationNumber: Uint8Array | undefined;
  /** The 32-byte shared secret. Undefined for outputs sent to others. */
  readonly sharedSecret: Uint8Array | undefined;
  /** The output's memo, or undefined if the output has no memo that can be trusted. */
  readonly memo: Memo | undefined;
}

export interface TxoFilter extends Page {
  readonly status?: TxoStatus;
  readonly tokenId?: bigint;
  readonly subaddressIndex?: bigint;
  /** Inclusive bounds on `receivedBlockIndex`. */
  readonly minReceivedBlockIndex?: BlockIndex;
  readonly maxReceivedBlockIndex?: BlockIndex;
  /** Selects the outputs that were spent in this block, or in any of at most 200 blocks. */
  readonly spentBlockIndex?: BlockIndex | readonly BlockIndex[];
  /** Excludes outputs that the account created but has not received. */
  readonly receivedOnly?: boolean;
  /** Lists the newest outputs first. Outputs that are not in a block yet still come last. */
  readonly newestFirst?: boolean;
}
