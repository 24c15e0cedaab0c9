import type { PublicAddress } from "@mobilecoin-ts/account";
import { type Balance, type Freshness, NO_BALANCE, type Snapshot } from "../sync/snapshot.ts";
import type { PageTxOut, ToldSnapshot } from "./served-wallet.ts";

/**
 * The page's view of a `Snapshot`. Balances are available synchronously. Members that need the full output list query
 * the worker and return promises.
 */
export class PageSnapshot {
  readonly blockCount: Snapshot["blockCount"];
  readonly freshness: Freshness;
  readonly coverage: Snapshot["coverage"];
  readonly balances: Snapshot["balances"];
  readonly #told: ToldSnapshot;

  constructor(told: ToldSnapshot) {
    this.blockCount = told.blockCount;
    this.freshness = told.freshness;
    this.coverage = told.coverage;
    this.balances = told.balances;
    this.#told = told;
  }

  /** Returns the balance of a token. See `Snapshot.balance`. */
  balance(tokenId = 0n): Balance {
    return this.balances.get(tokenId) ?? NO_BALANCE;
  }

  /** The account's outputs. See `Snapshot.outputs`. */
  get outputs(): Promise<readonly PageTxOut[]> {
    return this.#told.outputs();
  }

  /** Returns the balances of each subaddress. See `Snapshot.balancesBySubaddress`. */
  balancesBySubaddress(): Promise<ReturnType<Snapshot["balancesBySubaddress"]>> {
    return this.#told.balancesBySubaddress();
  }

  /** Returns the account's history. See `Snapshot.activity`. */
  activity(contacts?: ReadonlyMap<string, PublicAddress>): Promise<ReturnType<Snapshot["activity"]>> {
    return this.#told.activity(contacts);
  }

  /** Returns the payments for each payment request. See `Snapshot.paidRequests`. */
  paidRequests(): Promise<ReturnType<Snapshot["paidRequests"]>> {
    return this.#told.paidRequests();
  }

  /** Returns the snapshot at an earlier block count. See `Snapshot.at`. */
  async at(blockCount: bigint): Promise<PageSnapshot> {
    return new PageSnapshot(await this.#told.at(blockCount));
  }
}
