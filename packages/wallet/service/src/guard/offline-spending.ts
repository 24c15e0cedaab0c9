import { list, struct, u64 } from "@mobilecoin-ts/documents";
import { type Clock, TaskQueue } from "@mobilecoin-ts/runtime";
import type { ServiceAccount, WalletEngine } from "../engine/engine.ts";
import { WalletServiceError } from "../engine/error.ts";
import { milliseconds } from "../records/shapes.ts";
import { StoredValue } from "../records/stored-value.ts";
import type { AuditLog } from "./audit-log.ts";
import { hasSameTerms, payoutOf } from "./payout.ts";
import { dayOf, EVERY_KEY } from "./payout-tracker.ts";
import { type BlockRange, unloggedSpending } from "./unlogged-spending.ts";

/** The interval at which the block count is persisted, in milliseconds. */
const CHECKPOINT_INTERVAL_MS = 10_000;

/** Blocks that were added while this store was not in use. */
interface Gap extends BlockRange {
  /** When the service detected the gap, in milliseconds since the Unix epoch. */
  readonly foundAt: number;
}

const gap = struct<Gap>({ from: ["from", u64], to: ["to", u64], foundAt: ["found_at", milliseconds] });

interface Options {
  readonly engine: WalletEngine;
  readonly log: AuditLog;
  readonly clock: Clock;
  /** Whether any API key has a daily limit or needs approvals. */
  readonly hasLimits: boolean;
}

/**
 * Enforces daily limits after a restore. Payments sent after a backup was taken are missing from the backup, but they
 * appear in the ledger. If blocks were added while this store was not in use, any unlogged spending from today in those
 * blocks therefore counts against every key's limit.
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
  /** A fingerprint of each account's orphaned and unverified balances when its spending was last counted. */
  readonly #counted = new WeakMap<ServiceAccount, string>();
  /** The accounts that the store had at startup. */
  readonly #restored: ReadonlySet<ServiceAccount>;
  #unwatch = () => {};
  #gaps: readonly Gap[] = [];
  /** The block count at the start of the latest offline period. Cleared once the network's height is known. */
  #openFrom: bigint | undefined;
  #storedAt = Number.NEGATIVE_INFINITY;

  private constructor(options: Options) {
    const { records, accounts } = options.engine;
    this.#options = options;
    this.#checkpoint = new StoredValue(records, ["payout-limits", "block-count"], u64);
    this.#storedGaps = new StoredValue(records, ["payout-limits", "gaps"], list(gap));
    this.#restored = new Set(accounts);
  }

  static async open(options: Options): Promise<OfflineSpending> {
    const { engine, hasLimits } = options;
    const spending = new OfflineSpending(options);
    // Stores written by release 9ddaf5b have no checkpoint. Gaps are recorded even if no key has limits, because a
    // key's limit may have been lost in a restore.
    const fallback = hasLimits
      ? (engine.transactionLogs({ limit: 1 })[0]?.submittedBlockIndex ?? 0n)
      : undefined;
    spending.#openFrom = (await spending.#checkpoint.get()) ?? fallback;
    spending.#gaps = (await spending.#storedGaps.get()) ?? [];
    spending.#unwatch = engine.watch((event) => {
      // Ignore failures here. The next payment that is subject to a limit repeats the work and reports the error.
      if (event.type === "blocks") spending.#advance(event.blockCount).catch(() => {});
    });
    return spending;
  }

  /**
   * Updates the audit log with the spending in today's gaps (the blocks added while this store was not in use). An
   * account's spending is recounted if the account has been imported, or if new addresses or key images have revealed
   * more of its outputs.
   *
   * @throws WalletServiceError `NotSynced` until the restored accounts have scanned the gaps; SdkError
   * `NodeUnavailable`.
   */
  count(): Promise<void> {
    return this.#queue.run(async () => {
      const { engine, clock } = this.#options;
      await this.#closeGap();
      const gaps = this.#gaps.filter(({ foundAt }) => dayOf(foundAt) === dayOf(clock.now()));
      const end = gaps.at(-1)?.to;
      if (end === undefined) return;
      for (const account of engine.accounts) {
        if (account.nextBlockIndex >= end) await this.#countAccount(account, gaps);
        else if (this.#restored.has(account) && !this.#counted.has(account)) {
          const message = `limits can be checked once all accounts are synced to ${end} blocks; retry shortly`;
          throw new WalletServiceError("NotSynced", message, { retryable: true });
        }
      }
    });
  }

  [Symbol.dispose](): void {
    this.#unwatch();
  }

  async #closeGap(): Promise<void> {
    const from = this.#openFrom;
    if (from === undefined) return;
    const { engine, clock } = this.#options;
    const { blockCount: to } = await engine.networkState();
    const foundAt = clock.now();
    const gaps = this.#gaps.filter((known) => dayOf(known.foundAt) === dayOf(foundAt) && known.from < from);
    this.#gaps = await this.#storedGaps.update(() => (from < to ? [...gaps, { from, to, foundAt }] : gaps));
    if (from < to) await this.#checkpoint.update(() => to);
    this.#openFrom = undefined;
  }

  async #countAccount(account: ServiceAccount, gaps: readonly Gap[]): Promise<void> {
    const { engine, log, clock } = this.#options;
    const hidden = [...account.balances().values()]
      .map(({ orphaned, unverified }) => [orphaned, unverified])
      .join();
    if (this.#counted.get(account) === hidden) return;
    for (const range of gaps) {
      const payees = unloggedSpending(engine, account, range, clock.now())?.map((amount) => ({
        to: undefined,
        amount,
      }));
      if (payees === undefined) continue;
      const request = { accountId: account.id, idempotencyKey: `blocks from ${range.from}` };
      const payout = payoutOf(request, { payees, fee: { value: 0n, tokenId: 0n } });
      const known = log.payouts.counted(EVERY_KEY, payout);
      if (known === undefined || !hasSameTerms(known, payout))
        await log.add({ by: "ledger", action: "outflow_found", payout });
    }
    this.#counted.set(account, hidden);
  }

  async #advance(blockCount: bigint): Promise<void> {
    await this.#queue.run(() => this.#closeGap());
    const now = this.#options.clock.now();
    if (now - this.#storedAt < CHECKPOINT_INTERVAL_MS) return;
    this.#storedAt = now;
    await this.#checkpoint.update((stored = 0n) => (blockCount > stored ? blockCount : stored));
  }
}
