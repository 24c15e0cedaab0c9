import { list, struct, u64 } from "@mobilecoin-ts/documents";
import { type Clock, createSteadyClock, TaskQueue } from "@mobilecoin-ts/runtime";
import type { WalletEngine, WalletReads } from "../model/engine.ts";
import { WalletServiceError } from "../model/error.ts";
import { milliseconds } from "../model/shapes.ts";
import { StoredValue } from "../storage/stored-value.ts";
import { APPROVAL_MS } from "./approvals.ts";
import type { AuditLog } from "./audit-log.ts";
import { dayOf, LEDGER } from "./limit-usage.ts";
import { amountsOf, hasSameTerms, isAtMost, payoutOf } from "./payout.ts";
import { type SpendingAccount, type SpendingReads, UnloggedSpending } from "./unlogged-spending.ts";

/** The interval at which the block count is persisted, in milliseconds. */
const CHECKPOINT_INTERVAL_MS = 10_000;

/**
 * Blocks that may have been added while this store was not in use. `to` is the height that the network reported at
 * startup. The node may have been lagging, so later blocks can belong to the gap too.
 */
interface Gap {
  readonly from: bigint;
  readonly to: bigint;
  /** When the service detected the gap, in milliseconds since the Unix epoch. */
  readonly foundAt: number;
}

const gap = struct<Gap>({ from: ["from", u64], to: ["to", u64], foundAt: ["found_at", milliseconds] });

interface TrackedGap extends Gap {
  /** The accounts whose spending since the start of the gap has been counted. */
  readonly counted: WeakMap<SpendingAccount, UnloggedSpending>;
}

interface Options {
  readonly engine: Pick<WalletEngine, "records" | "heights" | "networkState" | "watch"> & {
    readonly accounts: readonly SpendingAccount[];
    readonly reads: SpendingReads & Pick<WalletReads, "transactionLogs">;
    readonly syncStatus: Pick<WalletEngine["syncStatus"], "state" | "isReady">;
  };
  readonly log: AuditLog;
  readonly clock: Clock;
  /** Whether any API key has a daily limit or needs approvals. */
  readonly hasLimits: boolean;
}

/**
 * Enforces daily limits after a restore. Payments sent after a backup was taken are missing from the backup, but they
 * appear in the ledger. No reported height proves that all of them are visible, but all were sent before the service
 * started. Until the end of the UTC day on which it started, any unlogged spending from that day after the last
 * checkpoint therefore counts against every key's limit. Approvals outlast that day, so the search continues for as long
 * as the store has an earlier approval that such spending may have used.
 *
 * A restore looks like a restart, so this applies to every start. A transaction that the store has only as built
 * counts twice for its builder, and transfers within an account count in full. If the spending turns out to be the store's own
 * payment, a `payout_void` entry by `ledger` retracts it. Spending that is found after midnight only expires approvals.
 */
export class OfflineSpending implements Disposable {
  readonly #options: Options;
  /**
   * The block count at the last checkpoint. Every earlier block either was processed by a running service or is part of
   * a stored gap.
   */
  readonly #checkpoint: StoredValue<bigint>;
  readonly #storedGaps: StoredValue<readonly Gap[]>;
  readonly #queue = new TaskQueue();
  /** The accounts that the store had at startup. */
  readonly #restored: ReadonlySet<SpendingAccount>;
  #unwatch = () => {};
  #gaps: readonly TrackedGap[] = [];
  /** The block count at the start of the latest offline period. Cleared once the network's height is known. */
  #openFrom: bigint | undefined;
  readonly #steadyClock: Clock;
  #storedAt = Number.NEGATIVE_INFINITY;

  private constructor(options: Options) {
    const { records, accounts } = options.engine;
    this.#options = options;
    this.#steadyClock = createSteadyClock(options.clock);
    this.#checkpoint = new StoredValue(records, ["payout-limits", "block-count"], u64);
    this.#storedGaps = new StoredValue(records, ["payout-limits", "gaps"], list(gap));
    this.#restored = new Set(accounts);
  }

  static async open(options: Options): Promise<OfflineSpending> {
    const { engine, hasLimits } = options;
    const spending = new OfflineSpending(options);
    // A store has no checkpoint until a guard has seen its first sync. Gaps are recorded even if no key has limits,
    // because a key's limit may have been lost in a restore.
    const findFallback = async () => {
      const [latest] = await Array.fromAsync(engine.reads.transactionLogs({ limit: 1 }));
      return latest?.submittedBlockIndex ?? 0n;
    };
    spending.#openFrom = (await spending.#checkpoint.get()) ?? (hasLimits ? await findFallback() : undefined);
    spending.#unwatch = engine.watch((event) => {
      // Ignore failures here. The next payment that is subject to a limit repeats the work and reports the error.
      if (event.type === "blocks") spending.#advance(event.blockCount).catch(() => {});
    });
    return spending;
  }

  /**
   * Updates the audit log with the spending since the start of each relevant gap. That includes accounts that have been
   * imported since, and spending that new blocks, addresses or key images have revealed.
   *
   * @throws WalletServiceError `NotSynced` until the restored accounts have scanned the gap, and while the ledger is not
   * keeping up with the network; SdkError `NodeUnavailable`.
   */
  count(): Promise<void> {
    return this.#queue.run(async () => {
      const { engine, log, clock } = this.#options;
      await this.#recordGap();
      const now = clock.now();
      const gaps = this.#gaps.filter(
        ({ foundAt }) => dayOf(foundAt) === dayOf(now) || log.requests.hasUnkeyed(foundAt, now),
      );
      if (gaps.length === 0) return;
      const blockCount: bigint = (await engine.networkState()).blockCount;
      for (const gap of gaps) {
        // The height at startup may have been overstated.
        const end = gap.to < blockCount ? gap.to : blockCount;
        for (const account of engine.accounts) {
          if (account.nextBlockIndex >= end) await this.#countAccount(account, gap, blockCount);
          else if (this.#restored.has(account) && !gap.counted.has(account)) throw notSynced(end);
        }
      }
      const { state, isReady } = engine.syncStatus;
      if (state === "ledgerBehind" && !isReady) throw notSynced(blockCount);
      // A stalled ledger sync reports `unreachable` if no node is known to have a later block.
      if (state === "unreachable") {
        const message = "limits cannot be checked while ledger sync is stalled; see /health for the cause";
        throw new WalletServiceError("NotSynced", message, { retryable: true });
      }
    });
  }

  [Symbol.dispose](): void {
    this.#unwatch();
  }

  /** Stores the latest offline period, merged with any earlier one from today. Yesterday's is kept for its approvals. */
  async #recordGap(): Promise<void> {
    const openFrom = this.#openFrom;
    if (openFrom === undefined) return;
    const { engine, clock } = this.#options;
    const { blockCount: to } = await engine.networkState();
    const foundAt = clock.now();
    const gaps = await this.#storedGaps.update((stored = []) => {
      const today = stored.find((known) => dayOf(known.foundAt) === dayOf(foundAt) && known.from < openFrom);
      const from = today?.from ?? openFrom;
      const earlier = stored.filter((known) => known.from < from && foundAt < known.foundAt + APPROVAL_MS);
      return [{ from, to, foundAt }, ...earlier];
    });
    this.#gaps = gaps.map((gap) => ({ ...gap, counted: new WeakMap() }));
    this.#openFrom = undefined;
    // The gap covers these blocks now. Use the local height, because a node may overstate the network's.
    await this.#storeCheckpoint(engine.heights.local);
  }

  async #countAccount(account: SpendingAccount, gap: TrackedGap, blockCount: bigint): Promise<void> {
    const { engine, log, clock } = this.#options;
    const { from, foundAt, counted } = gap;
    const isSynced = account.nextBlockIndex >= blockCount;
    const spending =
      counted.get(account) ?? new UnloggedSpending(engine.reads, account, from, dayOf(foundAt));
    const amounts = await spending.read();
    const now = clock.now();
    const request = { accountId: account.id, idempotencyKey: `blocks from ${from}` };
    const known = log.usage.findOutflow(request, now);
    // A rescan sees only part of the spending until it has finished, so it must not lower the total.
    if (amounts !== undefined) {
      // An entry without amounts expires approvals, but does not count against limits.
      const payees =
        dayOf(foundAt) === dayOf(now) ? amounts.map((amount) => ({ to: undefined, amount })) : [];
      const payout = payoutOf(request, { payees, fee: { value: 0n, tokenId: 0n } });
      const isCounted =
        known !== undefined && (isSynced ? hasSameTerms(known, payout) : isAtMost(payout, amountsOf(known)));
      if (!isCounted) await log.add({ by: LEDGER, action: "outflow_found", payout });
    } else if (known !== undefined && isSynced) {
      await log.add({ by: LEDGER, action: "payout_void", payout: known });
    }
    counted.set(account, spending);
  }

  async #advance(blockCount: bigint): Promise<void> {
    await this.#queue.run(() => this.#recordGap());
    const now = this.#steadyClock.now();
    if (now - this.#storedAt < CHECKPOINT_INTERVAL_MS) return;
    this.#storedAt = now;
    await this.#storeCheckpoint(blockCount);
  }

  async #storeCheckpoint(blockCount: bigint): Promise<void> {
    await this.#checkpoint.update((stored = 0n) => (blockCount > stored ? blockCount : stored));
  }
}

function notSynced(blockCount: bigint): WalletServiceError {
  const message = `limits can be checked once all accounts are synced to ${blockCount} blocks; retry shortly`;
  return new WalletServiceError("NotSynced", message, { retryable: true });
}
