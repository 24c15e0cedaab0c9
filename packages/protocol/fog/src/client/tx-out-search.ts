import { type AccountKey, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex, CryptoError } from "@mobilecoin-ts/crypto";
import { CurveError } from "@mobilecoin-ts/curve";
import type { BlockCount, TxOutRecord } from "@mobilecoin-ts/transaction";
import { FogError } from "../error.ts";
import type { BlockRange, RngRecord } from "../view-messages.ts";
import { BlockRanges, greater, lesser } from "./block-ranges.ts";
import type { CallOptions, EnclaveCall } from "./enclave-call.ts";
import { type RngPosition, UserRng } from "./user-rng.ts";
import { queryView, type ViewReply } from "./view-client.ts";

/** How many search keys are asked for at once. */
const MAX_SEARCH_KEYS = 500;

/** How many of each user's are asked for first. */
const FIRST_SEARCH_KEYS = 2;

/**
 * The same for whoever was away for more blocks than these, so that what came in a week takes one query. Servers know anyway which
 * blocks are new to a wallet, so this tells them nothing.
 */
const LONG_AWAY = { blocks: 100n, searchKeys: 32 };

/** An invocation, and how far its search keys were asked for. */
export interface KnownInvocation extends RngRecord {
  /** Undefined while it goes on. */
  readonly lastBlock: bigint | undefined;
  readonly users: readonly (RngPosition & { readonly subaddressIndex: bigint })[];
}

/** All that a search knows. */
export interface SearchState {
  readonly subaddresses: readonly bigint[];
  readonly lastEventId: bigint;
  readonly blockCount: BlockCount;
  readonly missedBlocks: readonly BlockRange[];
  readonly invocations: readonly KnownInvocation[];
}

const NOTHING_KNOWN: SearchState = {
  subaddresses: [DEFAULT_SUBADDRESS],
  lastEventId: 0n,
  blockCount: 0n,
  missedBlocks: [],
  invocations: [],
};

interface FollowedInvocation {
  readonly record: RngRecord;
  /** One for each subaddress; none where search keys are made in a way that is not known here. */
  readonly users: UserRng[];
}

export interface TxOutSearchOptions {
  readonly account: AccountKey;
  readonly queryView: EnclaveCall;
  readonly onProblem: (problem: FogError) => void;
}

/**
 * Finds the records of what was paid to an account (06 section 2.18). Whoever watches learns how many there were up to a factor
 * of two, and cannot tell one from none.
 */
export class TxOutSearch {
  readonly #options: TxOutSearchOptions;
  readonly #subaddresses: Set<bigint>;
  /** By egress key, in hex. */
  readonly #invocations = new Map<string, FollowedInvocation>();
  /** Last blocks of the invocations that have ended, by id. */
  readonly #ended = new Map<bigint, bigint>();
  /** Blocks that Fog has no records of. Whoever looks for their outputs in the ledger takes them out. */
  readonly missedBlocks: BlockRanges;
  #lastEventId: bigint;
  #blockCount: BlockCount;
  #knownBlockCount = 0n;

  constructor(options: TxOutSearchOptions, state: SearchState = NOTHING_KNOWN) {
    this.#options = options;
    this.#subaddresses = new Set(state.subaddresses);
    this.#lastEventId = state.lastEventId;
    this.#blockCount = state.blockCount;
    this.missedBlocks = new BlockRanges(state.missedBlocks);
    for (const { lastBlock, users, ...record } of state.invocations) {
      if (lastBlock !== undefined) this.#ended.set(record.invocationId, lastBlock);
      this.#follow(record, new Map(users.map((user) => [user.subaddressIndex, user])));
    }
  }

  /** All records of the blocks below are found, but for those of `missedBlocks`. */
  get blockCount(): BlockCount {
    return this.#blockCount;
  }

  /** Blocks that Fog was heard to know of, whether it has their records or not. */
  get knownBlockCount(): BlockCount {
    return this.#knownBlockCount;
  }

  get state(): SearchState {
    return {
      subaddresses: [...this.#subaddresses],
      lastEventId: this.#lastEventId,
      blockCount: this.#blockCount,
      missedBlocks: this.missedBlocks.list,
      invocations: [...this.#invocations.values()].map(({ record, users }) => ({
        ...record,
        lastBlock: this.#ended.get(record.invocationId),
        users: users.map(({ subaddressIndex, position }) => ({ subaddressIndex, ...position })),
      })),
    };
  }

  /** Searches for what is paid to this subaddress too. Until that is done, no block counts as known. */
  searchFor(subaddressIndex: bigint): void {
    if (this.#subaddresses.has(subaddressIndex)) return;
    this.#subaddresses.add(subaddressIndex);
    this.#blockCount = 0n;
    for (const { record, users } of this.#invocations.values()) {
      users.push(...this.#usersOf(record, [subaddressIndex]));
    }
  }

  /**
   * Asks for what is new, and gives the records of each reply. At the end `blockCount` goes up as far as Fog has come; where a
   * call fails it stays, and what was given so far counts all the same.
   *
   * @throws FogError `BadAnswer`; what the calls throw
   */
  async *poll(options: CallOptions): AsyncGenerator<readonly TxOutRecord[]> {
    let { blockCount } = await this.#query([], options);
    if (blockCount <= this.#blockCount) return;
    const done = new Set<UserRng>();
    const asking = () => this.#users().filter((user) => !user.isOver && !done.has(user));
    let isComplete = true;
    const isLongAway = blockCount - this.#blockCount > LONG_AWAY.blocks;
    let wanted = isLongAway ? LONG_AWAY.searchKeys : FIRST_SEARCH_KEYS;
    // At least once: the first reply can have been too early for an event that the last blocks came after.
    do {
      const users = asking();
      const count = Math.min(wanted, Math.max(Math.floor(MAX_SEARCH_KEYS / users.length), 1));
      wanted = 2 * count;
      const group = users.slice(0, MAX_SEARCH_KEYS);
      const asked = group.map((user) => user.upcoming(count));
      const reply = await this.#query(asked.flat(), options);
      blockCount = lesser(blockCount, reply.blockCount);
      const taken = group.map((user, i) => user.take(asked[i]!, reply, this.#ended.get(user.invocationId)));
      for (const [i, { missedBlocks, problems, hasMore, ...rest }] of taken.entries()) {
        for (const range of missedBlocks) this.missedBlocks.add(range);
        for (const problem of problems) this.#options.onProblem(problem);
        if (!hasMore) done.add(group[i]!);
        isComplete &&= rest.isComplete;
      }
      yield taken.flatMap(({ records }) => records);
    } while (asking().length > 0);
    for (const { record, users } of this.#invocations.values()) {
      if (users.length === 0) blockCount = lesser(blockCount, record.startBlock);
    }
    if (isComplete) this.#blockCount = greater(this.#blockCount, blockCount);
  }

  /**
   * Asks for new events with every query, not with the first alone: a server may read events before it counts its blocks, and an
   * invocation or a missed block from in between would be overlooked.
   */
  async #query(searchKeys: readonly Uint8Array[], options: CallOptions): Promise<ViewReply> {
    const query = { searchKeys, lastEventId: this.#lastEventId, startBlock: this.#blockCount };
    const reply = await queryView(this.#options.queryView, query, options);
    for (const { invocationId, lastBlock } of reply.endedInvocations)
      this.#ended.set(invocationId, lastBlock);
    for (const record of reply.rngs) this.#follow(record);
    for (const range of reply.missedBlocks) this.missedBlocks.add(this.#sinceFogStarted(range));
    this.#lastEventId = greater(this.#lastEventId, reply.lastEventId);
    this.#knownBlockCount = greater(this.#knownBlockCount, reply.knownBlockCount);
    return reply;
  }

  /**
   * Drops the blocks before the first RNG record from a range that starts at the origin block. Some operators report
   * the blocks from before their Fog existed that way, and they cannot contain payments to it. Any other range is
   * kept whole: an ingress key can be published, paid to and lost before it has an RNG record.
   */
  #sinceFogStarted(range: BlockRange): BlockRange {
    const starts = [...this.#invocations.values()].map(({ record }) => record.startBlock);
    return range.startBlock > 0n || starts.length === 0
      ? range
      : { ...range, startBlock: starts.reduce(lesser) };
  }

  #follow(record: RngRecord, positions?: ReadonlyMap<bigint, RngPosition>): void {
    const key = bytesToHex(record.egressKey.publicKey);
    if (this.#invocations.has(key)) return;
    this.#invocations.set(key, { record, users: this.#usersOf(record, this.#subaddresses, positions) });
  }

  /** None where the invocation's search keys cannot be made here. */
  #usersOf(
    record: RngRecord,
    subaddresses: Iterable<bigint>,
    positions: ReadonlyMap<bigint, RngPosition> = new Map(),
  ): UserRng[] {
    try {
      return [...subaddresses].map((subaddressIndex) => {
        const viewPrivateKey = this.#options.account.subaddressViewPrivateKey(subaddressIndex);
        return new UserRng(record, { subaddressIndex, viewPrivateKey }, positions.get(subaddressIndex));
      });
    } catch (cause) {
      if (!(cause instanceof CryptoError || cause instanceof CurveError)) throw cause;
      const reason = "Fog makes search keys in a way that this program does not know; nothing later is told";
      this.#options.onProblem(new FogError("BadAnswer", reason, cause));
      return [];
    }
  }

  #users(): readonly UserRng[] {
    return [...this.#invocations.values()].flatMap(({ users }) => users);
  }
}
