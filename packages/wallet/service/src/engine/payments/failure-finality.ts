/**
 * A failure is final only if the payment can have no transaction that its log lacks. Until then, it is shown as pending.
 * Such a transaction comes from a call in progress, which holds the payment, or from the service whose store was
 * restored. That service's transactions have all expired at a block count, which is called the horizon.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { record } from "@mobilecoin-ts/documents";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Store } from "@mobilecoin-ts/sdk";
import type { BlockCount } from "@mobilecoin-ts/transaction";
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

export class FailureFinality {
  readonly #store: Store;
  readonly #stored: StoredValue<Horizons>;
  readonly #findAccount: (id: string) => Account | undefined;
  readonly #onFinal: (log: LogRecord) => void;
  readonly #updates = new TaskQueue();
  readonly #holds = new Set<PaymentHold>();
  /** The failures that were shown as pending, by account and idempotency key. */
  readonly #hidden = new Map<string, Map<string, LogRecord>>();
  #horizons: Horizons | undefined;

  /** @param onFinal Called once a failure that was shown as pending is no longer hidden. */
  constructor(
    { store, records }: { readonly store: Store; readonly records: EngineRecords },
    findAccount: (id: string) => Account | undefined,
    onFinal: (log: LogRecord) => void,
  ) {
    this.#store = store;
    this.#stored = new StoredValue<Horizons>(records, ["failure-horizons", ""], record(decimal));
    this.#findAccount = findAccount;
    this.#onFinal = onFinal;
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
    return [ALL, idempotencyKey].every((key) => settledCount >= (this.#horizons?.get(key) ?? 0n));
  }

  /** Returns the payments of these accounts for which `isFinal` can be false, or undefined if it can be for any. */
  listCandidates(accountIds: readonly string[]): readonly PaymentHold[] | undefined {
    const payments = [...this.#holds];
    for (const accountId of accountIds) {
      const account = this.#findAccount(accountId);
      if (account === undefined || !this.isPastHorizon(account)) return undefined;
      const open = [...(this.#horizons?.keys() ?? [])].filter((key) => !this.isPastHorizon(account, key));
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
      const mark = this.#horizons ? undefined : await this.#store.get(RESTORE_MARK);
      const horizons = new Map(this.#horizons ?? (await this.#stored.get()));
      if (mark) horizons.set(ALL, blockCount + readLifetime(mark));
      for (const { idempotencyKey, submittedBlockIndex: start, tombstoneBlockIndex: end } of overtaken) {
        if (start === undefined || end === undefined) continue;
        // A replacement is built before the original expires, and lasts equally long.
        const horizon = (blockCount >= end ? end : blockCount) + end - start;
        if (horizon > (horizons.get(idempotencyKey) ?? blockCount)) horizons.set(idempotencyKey, horizon);
      }
      if (mark || overtaken.length > 0) await this.#stored.update(() => horizons);
      if (mark) await this.#store.update(RESTORE_MARK, () => undefined);
      this.#horizons = horizons;
    });
  }
}

function covers(hold: PaymentHold, { accountId, idempotencyKey, outputs }: LogRecord): boolean {
  if ("publicKeys" in hold)
    return outputs.some(({ txOut }) => hold.publicKeys.some((key) => equalBytes(key, txOut.publicKey)));
  return hold.idempotencyKey === idempotencyKey && (hold.accountId ?? accountId) === accountId;
}
