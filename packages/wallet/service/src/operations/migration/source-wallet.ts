import type { AccountKey } from "@mobilecoin-ts/account";
import type { StoredGift } from "../../api/json-rpc/v1/gift-store.ts";
import type { SpentInput } from "../../api/shared/proposals/spend-attempts.ts";
import type { SourceSnapshot, TakenAccount } from "../../model/engine.ts";

/** The contents of a full-service or mobilecoind database. They include private keys. */
export interface ForeignWallet extends Disposable {
  readonly accounts: readonly ForeignAccount[];
  readonly gifts: readonly StoredGift[];
  readonly monitors: readonly ForeignMonitor[];
  /** The outputs that mobilecoind has tried to spend. */
  readonly attempts: readonly SpentInput[];
}

export interface ForeignAccount extends TakenAccount {
  readonly id: string;
  /** A summary that is available without reading the transactions. */
  readonly summary: {
    readonly name: string;
    readonly addressCount: number;
    readonly transactionCount: number;
    /** The number of submitted transactions that the source lists as pending. */
    readonly openCount: number;
    /** The unspent balances according to the source database, by token id. */
    readonly unspent: ReadonlyMap<bigint, bigint>;
    /** The number of blocks that the source wallet had scanned. */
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
  /** The number of blocks that the monitor had scanned. The deposit feed omits their deposits. Defaults to 0. */
  readonly blockCount?: bigint | undefined;
  /** Undefined if the database does not record which monitor owns each output. */
  readonly snapshot?: SourceSnapshot | undefined;
}
