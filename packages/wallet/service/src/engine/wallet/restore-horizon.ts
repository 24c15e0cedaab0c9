/**
 * After a restore, a failed payment is in doubt until the horizon: the block count at which every transaction of the lost
 * service has expired. The wait is the longest lifetime that the store has recorded, unless the operator specifies one.
 * Without such a value, a second restore never shortens the wait of the first.
 *
 * A lagging node or archive must not shorten the wait, so a block counts only if it is known to follow the restore. A block
 * with a timestamp counts if it was signed after the wait started, which trusts the clock and the timestamp. A block without
 * one counts if it is above the height that a quorum first reported to the restored service. That quorum is the ledger
 * sync's, or else half of the consensus nodes. With neither timestamps nor a quorum, the wait is the network's longest
 * lifetime of 20,160 blocks, unless the operator specified 0.
 */
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Store } from "@mobilecoin-ts/sdk";
import { type BlockCount, MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import type { LogRecord } from "../../model/records/log-record.ts";
import { ALL_PAYMENTS, RESTORE_MARK, type RestoreMark, readMark } from "../../storage/restore-mark.ts";
import { type EngineRecords, openNumbers, type StoredValue } from "../../storage/stored-value.ts";

/** The shortest lifetime that a store records, in blocks. It is the default lifetime of every API. */
const MIN_LIFETIME = 50n;

interface Chain {
  /** Returns the highest block count that the node or the ledger has reported. */
  knownBlockCount(): BlockCount;
  /** Queries the node, and then returns `knownBlockCount`. */
  readBlockCount(): Promise<BlockCount>;
  /** Returns the time at which a block was signed, in Unix seconds, if it is known. */
  readTimestamp(index: bigint): Promise<bigint | undefined>;
}

/** A record of named numbers, with a copy in memory. */
class StoredNumbers<Name extends string> {
  readonly #stored: StoredValue<ReadonlyMap<string, bigint>>;
  #values: ReadonlyMap<string, bigint> = new Map();

  constructor(records: EngineRecords, kind: string) {
    this.#stored = openNumbers(records, kind);
  }

  get names(): readonly string[] {
    return [...this.#values.keys()];
  }

  get(name: Name): bigint | undefined {
    return this.#values.get(name);
  }

  async load(): Promise<void> {
    this.#values = new Map(await this.#stored.get());
  }

  /** Stores the changes atomically, and removes the numbers whose new value is undefined. */
  async update(changes: Readonly<Partial<Record<Name, bigint | undefined>>>): Promise<void> {
    const values = new Map(this.#values);
    for (const [name, value] of Object.entries<bigint | undefined>(changes)) {
      if (value === undefined) values.delete(name);
      else values.set(name, value);
    }
    await this.#stored.update(() => values);
    this.#values = values;
  }
}

export class RestoreHorizon {
  readonly #store: Store;
  readonly #chain: Chain;
  readonly #updates = new TaskQueue();
  /** Block counts by idempotency key. */
  readonly #horizons: StoredNumbers<string>;
  /** The values with which the horizon was set. They are removed once a later block has been seen. */
  readonly #start: StoredNumbers<"time" | "height" | "lifetime" | "quorum">;
  /**
   * The `count` of restores, and the `longest` lifetime that the store has built. `assumed` is 20,160 in a store that has
   * not always recorded its lifetimes, until an operator specifies one. `marked` is a restore's lifetime until the first sync.
   */
  readonly #restores: StoredNumbers<"count" | "longest" | "assumed" | "marked">;
  /** The lowest block count that a quorum has reported to this process, and the time of that report in Unix seconds. */
  #quorum: { readonly height: BlockCount; readonly time: bigint } | undefined;
  /** Whether the newest block has no timestamp, so that the next ones will probably have none either. */
  #isUndated = false;

  constructor({ store, records }: { readonly store: Store; readonly records: EngineRecords }, chain: Chain) {
    this.#store = store;
    this.#chain = chain;
    this.#horizons = new StoredNumbers(records, "failure-horizons");
    this.#start = new StoredNumbers(records, "restore-start");
    this.#restores = new StoredNumbers(records, "restores");
  }

  /**
   * Reads the stored state, and applies a restore mark. Call it before any account is opened.
   *
   * @param defaultLifetime The lifetime of the service's transactions, if it is configured.
   */
  async load(defaultLifetime = 0n): Promise<void> {
    for (const stored of [this.#horizons, this.#start, this.#restores]) await stored.load();
    const mark = await this.#store.get(RESTORE_MARK);
    await this.#raiseLifetime(max(MIN_LIFETIME, defaultLifetime));
    if (mark === undefined) return;
    await this.#applyMark(readMark(mark));
    // After a crash at this point, the restore is counted twice, which has the same effect.
    await this.#store.update(RESTORE_MARK, () => undefined);
  }

  /** The number of times that the store has been restored. */
  get restoreCount(): bigint {
    return this.#restores.get("count") ?? 0n;
  }

  /** Whether the horizon may be based on a lagging node. If so, call `correct` before settling a block. */
  get isProvisional(): boolean {
    return this.#start.names.length > 0;
  }

  /** The idempotency keys that have a horizon of their own. */
  get keys(): readonly string[] {
    return this.#horizons.names.filter((key) => key !== ALL_PAYMENTS);
  }

  /**
   * Returns the block count at which every lost transaction of a payment has expired, or undefined if `blockCount` has
   * reached it. Without a payment, the result applies to every payment that the lost service may have known.
   */
  findEnd(
    blockCount: BlockCount,
    payment?: Pick<LogRecord, "idempotencyKey" | "restoresWhenGenerated">,
  ): BlockCount | undefined {
    const isNewer = payment?.restoresWhenGenerated === this.restoreCount;
    const own = payment && this.#horizons.get(payment.idempotencyKey);
    const end = max(own, isNewer ? undefined : this.#predictHorizon(blockCount));
    const isUnset = !isNewer && this.#restores.get("marked") !== undefined;
    return isUnset || blockCount < end ? end : undefined;
  }

  /** Returns the number of blocks until the horizon of a restore, or undefined if there is no wait. */
  countRemaining(blockCount: BlockCount): bigint | undefined {
    if (this.#restores.get("marked") === 0n) return undefined;
    // The ledger's size is 0 until it has been read.
    return max(this.#predictHorizon(blockCount) - (blockCount || this.#chain.knownBlockCount())) || undefined;
  }

  /** Records the block count that a quorum reports. Every report follows the restore, so the lowest one applies. */
  noteQuorum(height: BlockCount): void {
    if (this.#quorum === undefined || height < this.#quorum.height)
      this.#quorum = { height, time: readTime() };
  }

  /**
   * Returns whether a receipt without a log may belong to a lost payment that a replacement has paid or can still pay.
   *
   * @param hasOutput Looks up the receipt's public keys, which a replacement shares, in at least `blockCount` blocks.
   */
  async mayBeReplaced(
    tombstone: bigint,
    blockCount: BlockCount,
    hasOutput: () => Promise<boolean>,
  ): Promise<boolean> {
    await this.correct(blockCount);
    if (this.#restores.get("marked") || this.countRemaining(blockCount) !== undefined) return true;
    return tombstone <= (this.#horizons.get(ALL_PAYMENTS) ?? 0n) && hasOutput();
  }

  /**
   * Records a transaction's lifetime if it is the longest so far. Call it before the transaction is stored.
   *
   * @param settledCount The paying account's block count, or undefined if it has not reached the network's yet.
   */
  async recordLifetime(tombstoneBlock: bigint, settledCount: BlockCount | undefined): Promise<void> {
    const measure = () => tombstoneBlock - max(settledCount, this.#chain.knownBlockCount());
    if (measure() <= (this.#restores.get("longest") ?? 0n)) return;
    // If the node is unreachable, the lifetime is overestimated, which only lengthens the wait after a restore.
    if (settledCount === undefined) await this.#chain.readBlockCount().catch(() => {});
    const isValid = measure() <= MAX_TOMBSTONE_BLOCKS;
    await this.#raiseLifetime(isValid ? measure() : MAX_TOMBSTONE_BLOCKS);
  }

  /** Postpones the horizon by the blocks that may have existed when it was set, but that the node did not have. */
  async correct(blockCount: BlockCount): Promise<void> {
    if (!this.isProvisional) return;
    await this.#updates.run(async () => {
      const [time, lifetime] = [this.#start.get("time"), this.#start.get("lifetime")];
      const horizon = this.#horizons.get(ALL_PAYMENTS);
      if (time === undefined || lifetime === undefined || horizon === undefined) return;
      const quorum = this.#quorumHeight;
      if (quorum !== this.#start.get("quorum")) await this.#start.update({ quorum });
      if (quorum === undefined && blockCount > 0n)
        this.#isUndated = !(await this.#chain.readTimestamp(blockCount - 1n));
      let next = max(horizon - lifetime);
      for (; next < blockCount; next++) {
        const signedAt = await this.#chain.readTimestamp(next);
        if (signedAt ? signedAt >= time : next + lifetime >= this.#undatedHorizon) break;
      }
      if (next + lifetime > horizon) await this.#horizons.update({ [ALL_PAYMENTS]: next + lifetime });
      if (next < blockCount) await this.#start.update(NO_START);
    });
  }

  /**
   * Stores the horizons. Each account calls this when it first catches up with the network.
   *
   * @param overtaken The pending payments that lost an input while the store was closed. Another wallet was active
   * then, which may be the original of this store even if no command has marked the store as restored.
   */
  set(blockCount: BlockCount, overtaken: readonly LogRecord[]): Promise<void> {
    return this.#updates.run(async () => {
      for (const { idempotencyKey, submittedBlockIndex: start, tombstoneBlockIndex: end } of overtaken) {
        if (start === undefined || end === undefined) continue;
        // A replacement is built before the original expires, and lasts equally long.
        const horizon = (blockCount >= end ? end : blockCount) + end - start;
        if (horizon > (this.#horizons.get(idempotencyKey) ?? blockCount))
          await this.#horizons.update({ [idempotencyKey]: horizon });
      }
      const marked = this.#restores.get("marked");
      if (marked === undefined) return;
      // An account can catch up with an outdated local ledger before the node has responded.
      const known = max(blockCount, marked > 0n ? await this.#chain.readBlockCount() : 0n);
      const quorum = this.#quorum;
      // The blocks that arrived during the first sync count as part of the wait.
      const { height, time } = quorum && quorum.height < known ? quorum : { height: known, time: readTime() };
      // The backup may have been taken during the wait after an earlier restore.
      const lifetime = max(marked, (this.#horizons.get(ALL_PAYMENTS) ?? 0n) - height);
      await this.#start.update(lifetime > 0n ? { height, lifetime, time, quorum: quorum?.height } : NO_START);
      await this.#horizons.update({ [ALL_PAYMENTS]: height + lifetime });
      await this.#restores.update({ marked: undefined });
    });
  }

  /** The lowest block count that a quorum has reported since the restore, while the horizon is provisional. */
  get #quorumHeight(): BlockCount | undefined {
    const [stored, reported] = [this.#start.get("quorum"), this.#quorum?.height];
    return stored !== undefined && stored <= (reported ?? stored) ? stored : reported;
  }

  /** The horizon if no block has a timestamp. Without a quorum, the wait is the network's longest lifetime. */
  get #undatedHorizon(): BlockCount {
    const quorum = this.#quorumHeight;
    if (quorum === undefined) return max(this.#start.get("height")) + MAX_TOMBSTONE_BLOCKS;
    return quorum + max(this.#start.get("lifetime"));
  }

  /** Returns the horizon of all payments, including the corrections that `set` and `correct` are expected to make. */
  #predictHorizon(blockCount: BlockCount): BlockCount {
    const [stored, marked] = [this.#horizons.get(ALL_PAYMENTS), this.#restores.get("marked")];
    if (marked !== undefined)
      return max(stored, (this.#quorum?.height ?? max(blockCount, this.#chain.knownBlockCount())) + marked);
    const isPredictable = this.isProvisional && (this.#isUndated || this.#quorumHeight !== undefined);
    return max(stored, isPredictable ? this.#undatedHorizon : undefined);
  }

  async #applyMark({ lifetime, isMinimum }: RestoreMark): Promise<void> {
    const restores = this.#restores;
    const count = this.restoreCount + 1n;
    if (isMinimum) {
      const recorded = max(restores.get("longest"), restores.get("assumed"));
      const unfinished = max(restores.get("marked"), this.#start.get("lifetime"));
      return restores.update({ count, marked: max(lifetime, recorded, unfinished) });
    }
    // The operator's value replaces the wait of an earlier restore. Unless it is 0, it also describes the clients' use.
    const assumed = lifetime > 0n ? undefined : restores.get("assumed");
    await restores.update({
      count,
      marked: lifetime,
      assumed,
      longest: max(lifetime, restores.get("longest")),
    });
    await this.#horizons.update({ [ALL_PAYMENTS]: undefined });
  }

  #raiseLifetime(longest: bigint): Promise<void> {
    return this.#updates.run(async () => {
      if (longest > (this.#restores.get("longest") ?? 0n)) await this.#restores.update({ longest });
    });
  }
}

const NO_START = { time: undefined, height: undefined, lifetime: undefined, quorum: undefined };

/** Returns the current time in Unix seconds. */
function readTime(): bigint {
  return BigInt(Date.now()) / 1000n;
}

/** Returns the largest value, or 0 if none is positive. */
function max(...values: readonly (bigint | undefined)[]): bigint {
  return values.reduce<bigint>((largest, value = 0n) => (value > largest ? value : largest), 0n);
}
