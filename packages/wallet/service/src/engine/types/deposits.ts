import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";

/** Where a reader of the feed is. To be kept as it is; nothing is to be read from it. */
export type DepositCursor = string;

export interface Deposit {
  readonly cursor: DepositCursor;
  readonly accountId: string;
  readonly txoId: string;
  readonly subaddressIndex: bigint;
  /** What was assigned to the subaddress, such as the customer's name; empty for none. */
  readonly comment: string;
  readonly amount: Amount;
  readonly blockIndex: BlockIndex;
  /** Unix seconds, where the ledger tells. */
  readonly receivedAt: bigint | undefined;
  /** 32 bytes: by it anybody finds the output in the ledger. */
  readonly publicKey: Uint8Array;
}
