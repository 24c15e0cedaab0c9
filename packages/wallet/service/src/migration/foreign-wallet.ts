import type { AccountKey } from "@mobilecoin-ts/account";
import type { TakenAccount } from "../engine/engine.ts";
import type { KeptGift } from "../json-rpc/v1/gift-book.ts";
import type { SpentInput } from "../mobilecoind/spend-attempts.ts";

/** What another wallet program has in its database. As secret as money. */
export interface ForeignWallet extends Disposable {
  readonly accounts: readonly ForeignAccount[];
  readonly gifts: readonly KeptGift[];
  readonly monitors: readonly ForeignMonitor[];
  /** Outputs that mobilecoind has tried to spend. */
  readonly attempts: readonly SpentInput[];
}

export interface ForeignAccount extends TakenAccount {
  readonly id: string;
  /** What can be told before the transactions are read. */
  readonly summary: {
    readonly name: string;
    readonly addressCount: number;
    readonly transactionCount: number;
    /** Those that may still be made. */
    readonly openCount: number;
    /** What the program counts as unspent, by token id. */
    readonly unspent: ReadonlyMap<bigint, bigint>;
    /** Up to which block it had read. */
    readonly blockCount: bigint;
  };
}

/** A range of subaddresses that mobilecoind watches. */
export interface ForeignMonitor {
  readonly accountKey: AccountKey;
  readonly firstSubaddress: bigint;
  readonly numSubaddresses: bigint;
  readonly firstBlock: bigint;
  readonly name: string;
}
