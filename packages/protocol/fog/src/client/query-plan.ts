/**
 * A Fog view query reveals the number of users, which are the pairs of a tracked subaddress and an unfinished ingest
 * invocation. It does not reveal how many records exist, except through the number of follow-up queries.
 *
 * If all of a user's keys have records, a follow-up query continues the search. The first is twice as large as the
 * initial queries together, and each later one doubles, up to `DEFAULT_LIMIT`. After a query of that size, the doubling
 * continues up to the server's limit. A failed attempt halves the size, down to `DEFAULT_LIMIT`. The operator already
 * knows its limit and the failures, so these sizes reveal nothing more.
 *
 * With one invocation, no added subaddresses and no offers, an observer can distinguish 0 to 1 new outputs, 2 to 9, 10
 * to 25 and so on. At the limit, each class is as wide as one query. While the wallet awaits its own payment, the
 * default subaddress's first class is 0 to 9 outputs, including the change and the lock. Each pending merge adds two
 * keys per user, up to 32.
 */
import { CHANGE_SUBADDRESS, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import type { UserRng } from "./user-rng.ts";

/**
 * The number of search keys per query that every server accepts, because the reference's client sends as many. A lower
 * stated limit is invalid: smaller queries would let a server count a wallet's records more precisely.
 */
const DEFAULT_LIMIT = 500;

/** The maximum number of search keys per query, even if the server states a higher limit. The response has 2.3 MB. */
const MAX_SEARCH_KEYS = 4000;

/** The minimum number of search keys per user in a query. With two, finding one record needs no follow-up query. */
const MIN_SEARCH_KEYS = 2;

/**
 * The initial number of search keys for a wallet that starts at the origin block or is more than `blocks` behind, so
 * that a week of payments takes one query. This leaks nothing, because servers already know which blocks are new to a
 * wallet. The change subaddress gets fewer keys, because it has records only for gifts and redirected change.
 */
const CATCH_UP = { blocks: 100n, searchKeys: 32, changeSearchKeys: 8 };

/**
 * The additional search keys for the default subaddress while the wallet awaits its own payment. They cover its change and locks,
 * so that an incoming output in that block causes no follow-up query. Only the newest invocations can have that block.
 */
const OWN_PAYMENT = { searchKeys: 8, invocations: 4 };

/** The number of search keys that one user contributes to a query. */
export interface Share {
  readonly user: UserRng;
  readonly count: number;
}

/** The contents of one query. */
export interface PlannedQuery {
  /** The contents that every server accepts. */
  readonly shares: readonly Share[];
  /**
   * Returns the contents to send instead, given the server's stated limit. Call it once before each attempt. It is undefined
   * if no limit would change the query.
   */
  readonly resize?: (limit: number | undefined) => readonly Share[];
}

/**
 * Chooses the sizes of one poll's Fog view queries. Every user is first queried with a fixed number of search keys.
 * The users that may have more records then share follow-up queries, whose sizes do not depend on how many users those
 * are. Only a search that has outgrown a follow-up query of the default limit uses a higher one, so a wallet with few
 * records sends equal queries to all servers.
 */
export class QueryPlan {
  readonly #queried = new Set<UserRng>();
  readonly #minCount: number;
  readonly #initialCount: number;
  readonly #followedCount: number;
  readonly #awaitsPayment: boolean;
  /** The number of search keys in all initial queries, or in the last follow-up query. */
  #size = 0;
  /** Whether a follow-up query has reached the default limit. */
  #isLongSearch = false;
  #maxSize = MAX_SEARCH_KEYS;

  /**
   * @param expectedRecords The number of records that one user can have without causing a follow-up query.
   * @param followedCount The number of these blocks that the wallet has scanned instead of querying. Each adds one key per
   * user, so that one record in every block causes no follow-up query either.
   */
  constructor(
    startBlock: bigint,
    endBlock: bigint,
    expectedRecords: number,
    followedCount: number,
    awaitsPayment = false,
  ) {
    this.#awaitsPayment = awaitsPayment;
    this.#followedCount = followedCount;
    // Only a key without a record shows that a search is complete.
    this.#minCount = Math.min(Math.max(MIN_SEARCH_KEYS, expectedRecords + 1), CATCH_UP.searchKeys);
    const isCatchUp = startBlock === 0n || endBlock - startBlock > CATCH_UP.blocks;
    this.#initialCount = isCatchUp ? CATCH_UP.searchKeys : this.#minCount;
  }

  /** Returns the contents of the next query, given the users that may have more records. */
  next(users: readonly UserRng[]): PlannedQuery {
    const unqueried = users.filter((user) => !this.#queried.has(user));
    return unqueried.length > 0 ? { shares: this.#initial(unqueried) } : this.#followUp(users);
  }

  #initial(users: readonly UserRng[]): readonly Share[] {
    const extra = this.#followedCount;
    const changeReceivers = users
      .filter(({ subaddressIndex }) => this.#awaitsPayment && subaddressIndex === DEFAULT_SUBADDRESS)
      .slice(-OWN_PAYMENT.invocations);
    const limit = DEFAULT_LIMIT - changeReceivers.length * OWN_PAYMENT.searchKeys;
    const group = users.slice(0, Math.floor(limit / (this.#minCount + extra)));
    const count = Math.min(this.#initialCount, Math.floor(limit / group.length) - extra);
    for (const user of group) this.#queried.add(user);
    const shares = group.map((user) => ({
      user,
      count:
        extra +
        (changeReceivers.includes(user) ? OWN_PAYMENT.searchKeys : 0) +
        (user.subaddressIndex === CHANGE_SUBADDRESS ? Math.min(count, CATCH_UP.changeSearchKeys) : count),
    }));
    for (const share of shares) this.#size += share.count;
    return shares;
  }

  #followUp(users: readonly UserRng[]): PlannedQuery {
    const doubled = 2 * this.#size;
    this.#size = Math.min(doubled, DEFAULT_LIMIT);
    const shares = divideKeys(this.#size, users);
    if (!this.#isLongSearch) {
      this.#isLongSearch = this.#size === DEFAULT_LIMIT;
      return { shares };
    }

    const resize = (limit = DEFAULT_LIMIT) => {
      // The previous attempt has failed, perhaps because the link is too slow for a response of that size.
      if (this.#size > DEFAULT_LIMIT) this.#maxSize = Math.floor(this.#size / 2);
      this.#size = Math.max(DEFAULT_LIMIT, Math.min(doubled, limit, this.#maxSize));
      return divideKeys(this.#size, users);
    };
    return { shares, resize };
  }
}

/** Returns shares that differ by at most one key and add up to `size`, for as many users as fit. */
function divideKeys(size: number, users: readonly UserRng[]): readonly Share[] {
  const group = users.slice(0, size / MIN_SEARCH_KEYS);
  return group.map((user, i) => ({ user, count: Math.floor((size + i) / group.length) }));
}
