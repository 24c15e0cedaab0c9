/**
 * A failure is final only if the payment can have no transaction that its log lacks. Until then, it is shown as pending.
 * Such a transaction comes from a call in progress, which holds the payment, or from the service whose store was
 * restored. That service's transactions have all expired at a block count, which is called the horizon.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { record } from "@mobilecoin-ts/documents";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Store } from "@mobilecoin-ts/sdk";
import { type BlockCount, MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { RESTORE_MARK, readLifetime } from "../../backup/restore-mark.ts";
import { decimal } from "../../records/shapes.ts";
import { type EngineRecords, StoredValue } from "../../records/stored-value.ts";
import type { PaymentHold } from "../engine.ts";
import type { LogRecord } from "../views/log-record.ts";
import type { PaymentIndexer } from "../views/payment-indexer.ts";

/** Block counts by idempotency key. */
type Horizons = ReadonlyMap<string, BlockCount>;

/** The key of the horizon that applies to all payments. No idempotency key is blank. */
const ALL = "";

interface Account {
  /** The number of blocks against which the logs have been checked, or undefined before the first complete sync. */
  readonly settledCount: BlockCount | undefined;
  readonly payments: PaymentIndexer;
}

interface Chain {
  /** Queries the node, and returns the highest block count that it or the ledger has reported. */
  readBlockCount(): Promise<BlockCount>;
  /** Returns the time at which a block was signed, in Unix seconds, if it is known. */
  readTimestamp(index: bigint): Promise<bigint | undefined>;
}

export class FailureFinality {
  readonly #store: Store;
  readonly #stored: StoredValue<Horizons>;
  readonly #findAccount: (id: string) => Account | undefined;
  readonly #onFinal: (log: LogRecord) => void;
  readonly #updates = new TaskQueue();
  readonly #holds = new Set<PaymentHold>();
  /** The failures that were shown as pending, by account and idempotency key. */
  readonly #hidden = new Map<string, Map<string, LogRecord>>();
  readonly #chain: Chain;
  readonly #storedStart: StoredValue<ReadonlyMap<string, bigint>>;
  /** The `time`, `height` and `lifetime` with which the horizon was set. It is empty once a later block has been seen. */
  #start: ReadonlyMap<string, bigint> = new Map();
  /** The lifetime in a restore mark that has not become a horizon yet. */
  #markedLifetime: bigint | undefined;
  #horizons: Horizons = new Map();

  /** @param onFinal Called once a failure that was shown as pending is no longer hidden. */
  constructor(
    { store, records }: { readonly store: Store; readonly records: EngineRecords },
    chain: Chain,
    findAccount: (id: string) => Account | undefined,
    onFinal: (log: LogRecord) => void,
  ) {
    this.#store = store;
    this.#chain = chain;
    this.#storedStart = new StoredValue<ReadonlyMap<string, bigint>>(
      records,
      ["restore-start", ""],
      record(decimal),
    );
    this.#stored = new StoredValue<Horizons>(records, ["failure-horizons", ""], record(decimal));
    this.#findAccount = findAccount;
    this.#onFinal = onFinal;
  }

  async load(): Promise<void> {
    const mark = await this.#store.get(RESTORE_MARK);
    this.#markedLifetime = mark && readLifetime(mark);
    this.#horizons = new Map(await this.#stored.get());
    this.#start = new Map(await this.#storedStart.get());
  }

  /** Whether the horizon may be based on a lagging node. If so, call `correctHorizon` before settling a block. */
  get isProvisional(): boolean {
    return this.#start.size > 0;
  }

  /** Returns the number of blocks until the horizon of a restore, or undefined if there is no wait. */
  countRemaining(blockCount: BlockCount): bigint | undefined {
    const remaining = this.#markedLifetime ?? (this.#horizons.get(ALL) ?? 0n) - blockCount;
    return remaining > 0n ? remaining : undefined;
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
    await this.correctHorizon(blockCount);
    if (this.countRemaining(blockCount) !== undefined) return true;
    return tombstone <= (this.#horizons.get(ALL) ?? 0n) && hasOutput();
  }

  /**
   * Postpones the horizon by the blocks that may have existed when it was set, but that the node did not have. A block
   * without a timestamp is one of them, until the wait is as long as the default wait.
   */
  async correctHorizon(blockCount: BlockCount): Promise<void> {
    if (!this.isProvisional) return;
    await this.#updates.run(async () => {
      const { time, height = 0n, lifetime } = Object.fromEntries(this.#start);
      const horizon = this.#horizons.get(ALL);
      if (time === undefined || lifetime === undefined || horizon === undefined) return;
      let next = horizon > lifetime ? horizon - lifetime : 0n;
      for (; next < blockCount; next++) {
        const signedAt = await this.#chain.readTimestamp(next);
        if (signedAt ? signedAt >= time : next + lifetime >= height + MAX_TOMBSTONE_BLOCKS) break;
      }
      if (next + lifetime > horizon)
        await this.#saveHorizons(new Map(this.#horizons).set(ALL, next + lifetime));
      if (next < blockCount) await this.#saveStart({});
    });
  }

  /** Returns whether a failed log may be shown as failed. */
  isFinal(log: LogRecord): boolean {
    const { accountId, idempotencyKey } = log;
    const account = this.#findAccount(accountId);
    if (account?.settledCount === undefined) return false;
    const isFinal =
      this.isPastHorizon(account, idempotencyKey) &&
      (account.payments.findUnindexed(idempotencyKey)?.status.state ?? "void") === "void" &&
      ![...this.#holds].some((hold) => covers(hold, log));
    if (!isFinal)
      this.#hidden.set(accountId, (this.#hidden.get(accountId) ?? new Map()).set(idempotencyKey, log));
    return isFinal;
  }

  /** Returns whether an account has checked every block in which a lost transaction of a payment could land. */
  isPastHorizon({ settledCount }: Account, idempotencyKey = ALL): boolean {
    if (settledCount === undefined) return false;
    return [ALL, idempotencyKey].every((key) => settledCount >= (this.#horizons.get(key) ?? 0n));
  }

  /** Returns the payments of these accounts for which `isFinal` can be false, or undefined if it can be for any. */
  listCandidates(accountIds: readonly string[]): readonly PaymentHold[] | undefined {
    const payments = [...this.#holds];
    for (const accountId of accountIds) {
      const account = this.#findAccount(accountId);
      if (account === undefined || !this.isPastHorizon(account)) return undefined;
      const open = [...this.#horizons.keys()].filter((key) => !this.isPastHorizon(account, key));
      for (const idempotencyKey of [...open, ...account.payments.unindexedKeys])
        payments.push({ accountId, idempotencyKey });
    }
    return payments;
  }

  hold(payment: PaymentHold): Disposable {
    const hold = { ...payment };
    this.#holds.add(hold);
    return {
      [Symbol.dispose]: () => {
        if (this.#holds.delete(hold)) for (const id of [...this.#hidden.keys()]) this.reportFinal(id);
      },
    };
  }

  /** Reports the failures that have become final. Their logs do not change, so listeners would never see them. */
  reportFinal(accountId: string): void {
    const hidden = this.#hidden.get(accountId)?.values() ?? [];
    this.#hidden.delete(accountId);
    for (const log of hidden) if (this.isFinal(log)) this.#onFinal(log);
  }

  /**
   * Stores the horizons. Each account calls this when it first catches up with the network.
   *
   * @param overtaken The pending payments that lost an input while the store was closed. Another wallet was active
   * then, which may be the original of this store even if no command has marked the store as restored.
   */
  setHorizons(blockCount: BlockCount, overtaken: readonly LogRecord[]): Promise<void> {
    return this.#updates.run(async () => {
      const lifetime = this.#markedLifetime;
      const isMarked = lifetime !== undefined;
      const horizons = new Map(this.#horizons);
      if (isMarked) {
        // An account can catch up with an outdated local ledger before the node has responded.
        const reported = lifetime > 0n ? await this.#chain.readBlockCount() : 0n;
        const height = reported > blockCount ? reported : blockCount;
        horizons.set(ALL, height + lifetime);
        await this.#saveStart(lifetime > 0n ? { height, lifetime, time: BigInt(Date.now()) / 1000n } : {});
      }
      for (const { idempotencyKey, submittedBlockIndex: start, tombstoneBlockIndex: end } of overtaken) {
        if (start === undefined || end === undefined) continue;
        // A replacement is built before the original expires, and lasts equally long.
        const horizon = (blockCount >= end ? end : blockCount) + end - start;
        if (horizon > (horizons.get(idempotencyKey) ?? blockCount)) horizons.set(idempotencyKey, horizon);
      }
      if (isMarked || overtaken.length > 0) await this.#saveHorizons(horizons);
      if (isMarked) await this.#store.update(RESTORE_MARK, () => undefined);
      this.#markedLifetime = undefined;
    });
  }

  async #saveHorizons(horizons: Horizons): Promise<void> {
    await this.#stored.update(() => horizons);
    this.#horizons = horizons;
  }

  async #saveStart(fields: Readonly<Record<string, bigint>>): Promise<void> {
    const start = new Map(Object.entries(fields));
    await this.#storedStart.update(() => start);
    this.#start = start;
  }
}

function covers(hold: PaymentHold, { accountId, idempotencyKey, outputs }: LogRecord): boolean {
  if ("publicKeys" in hold)
    return outputs.some(({ txOut }) => hold.publicKeys.some((key) => equalBytes(key, txOut.publicKey)));
  return hold.idempotencyKey === idempotencyKey && (hold.accountId ?? accountId) === accountId;
}
