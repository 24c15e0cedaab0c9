import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { UserRng } from "./user-rng.ts";

/** The maximum number of search keys per query. */
const MAX_SEARCH_KEYS = 500;

/** The minimum number of search keys per user in a query. With two, finding one record needs no follow-up query. */
const MIN_SEARCH_KEYS = 2;

/**
 * The initial number of search keys for a wallet that starts at the origin block or is more than `blocks` behind, so
 * that a week of payments takes one query. This leaks nothing, because servers already know which blocks are new to a
 * wallet. The change subaddress gets fewer keys, because it has records only for gifts and redirected change.
 */
const CATCH_UP = { blocks: 100n, searchKeys: 32, changeSearchKeys: 8 };

/** The number of search keys that one user contributes to a query. */
interface Share {
  readonly user: UserRng;
  readonly count: number;
}

/**
 * Chooses the sizes of one poll's Fog view queries. Every user is first queried with a fixed number of search keys.
 * The users that may have more records then share follow-up queries, whose sizes do not depend on how many users those
 * are.
 */
export class QueryPlan {
  readonly #queried = new Set<UserRng>();
  readonly #minCount: number;
  readonly #initialCount: number;
  readonly #followedCount: number;
  /** The number of search keys in all initial queries, or in the last follow-up query. */
  #size = 0;

  /**
   * @param expectedRecords The number of records that one user can have without causing a follow-up query.
   * @param followedCount The number of these blocks that the wallet has scanned instead of querying. Each adds one key per
   * user, so that one record in every block causes no follow-up query either.
   */
  constructor(startBlock: bigint, endBlock: bigint, expectedRecords: number, followedCount: number) {
    this.#followedCount = followedCount;
    // Only a key without a record shows that a search is complete.
    this.#minCount = Math.min(Math.max(MIN_SEARCH_KEYS, expectedRecords + 1), CATCH_UP.searchKeys);
    const isCatchUp = startBlock === 0n || endBlock - startBlock > CATCH_UP.blocks;
    this.#initialCount = isCatchUp ? CATCH_UP.searchKeys : this.#minCount;
  }

  /** Returns the contents of the next query, given the users that may have more records. */
  next(users: readonly UserRng[]): readonly Share[] {
    const unqueried = users.filter((user) => !this.#queried.has(user));
    return unqueried.length > 0 ? this.#initial(unqueried) : this.#followUp(users);
  }

  #initial(users: readonly UserRng[]): readonly Share[] {
    const extra = this.#followedCount;
    const group = users.slice(0, Math.floor(MAX_SEARCH_KEYS / (this.#minCount + extra)));
    const count = Math.min(this.#initialCount, Math.floor(MAX_SEARCH_KEYS / group.length) - extra);
    for (const user of group) this.#queried.add(user);
    const shares = group.map((user) => ({
      user,
      count:
        extra +
        (user.subaddressIndex === CHANGE_SUBADDRESS ? Math.min(count, CATCH_UP.changeSearchKeys) : count),
    }));
    for (const share of shares) this.#size += share.count;
    return shares;
  }

  #followUp(users: readonly UserRng[]): readonly Share[] {
    const size = Math.min(2 * this.#size, MAX_SEARCH_KEYS);
    this.#size = size;
    const group = users.slice(0, size / MIN_SEARCH_KEYS);
    // These counts differ by at most one and add up to `size`.
    return group.map((user, i) => ({ user, count: Math.floor((size + i) / group.length) }));
  }
}
