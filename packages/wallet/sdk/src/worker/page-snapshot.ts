import type { PublicAddress } from "@mobilecoin-ts/account";
import { type Balance, type Freshness, NO_BALANCE, type Snapshot } from "../sync/snapshot.ts";
import type { PageTxOut, ToldSnapshot } from "./served-wallet.ts";

/** A `Snapshot` in the page: balances are at hand; what is counted from all outputs is asked of the worker. */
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

  /** As `Snapshot.balance`. */
  balance(tokenId = 0n): Balance {
    return this.balances.get(tokenId) ?? NO_BALANCE;
  }

  /** As `Snapshot.outputs`. */
  get outputs(): Promise<readonly PageTxOut[]> {
    return this.#told.outputs();
  }

  /** As `Snapshot.balancesBySubaddress`. */
  balancesBySubaddress(): Promise<ReturnType<Snapshot["balancesBySubaddress"]>> {
    return this.#told.balancesBySubaddress();
  }

  /** As `Snapshot.activity`. */
  activity(contacts?: ReadonlyMap<string, PublicAddress>): Promise<ReturnType<Snapshot["activity"]>> {
    return this.#told.activity(contacts);
  }

  /** As `Snapshot.paidRequests`. */
  paidRequests(): Promise<ReturnType<Snapshot["paidRequests"]>> {
    return this.#told.paidRequests();
  }

  /** As `Snapshot.at`. */
  async at(blockCount: bigint): Promise<PageSnapshot> {
    return new PageSnapshot(await this.#told.at(blockCount));
  }
}
