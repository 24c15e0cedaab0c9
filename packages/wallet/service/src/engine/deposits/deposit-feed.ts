import { setImmediate } from "node:timers/promises";
import { abortable } from "@mobilecoin-ts/runtime";
import { isInvoiceIndex } from "@mobilecoin-ts/sdk/internal";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { DepositCursor } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import type { FeedStatus } from "../../model/feed-status.ts";
import { type DepositRecord, depositRecordOf } from "../../model/records/deposit-record.ts";
import { hashInvoice, hashInvoiceOwner } from "../../model/records/invoice-record.ts";
import type { PlacedTxo } from "../../model/records/own-txo.ts";
import { type Read, read, type Write } from "../../storage/database/program.ts";
import { appendDeposits, hashDeposit } from "../../storage/deposit-entries.ts";
import { InvoiceIndex } from "../../storage/invoice-index.ts";
import type { StoredDeposit } from "../../storage/tables.ts";
import type { IndexContext } from "../indexing/account-index.ts";
import type { BlockClassifier, Verdict } from "../indexing/block-classifier.ts";
import type { AccountWallet, OpenedAccount } from "../wallet/account-wallet.ts";
import type { DepositTimes } from "./deposit-times.ts";
import type { EarlierDeposits } from "./earlier-deposits.ts";
import { FeedOrder } from "./feed-order.ts";
import type { PolledHeights } from "./polled-heights.ts";

interface Arrival {
  /** The account's wallet. A rescan replaces it, and reports all outputs again. */
  readonly opened: AccountWallet;
  readonly txo: PlacedTxo;
}

/** The progress of all accounts at one instant. */
export interface ScanProgress {
  /** The accounts that may have outputs to classify. */
  readonly active: readonly OpenedAccount[];
  /** The number of blocks that all synced accounts have scanned. */
  readonly blockCount: BlockCount;
}

/** The number of outputs that are classified in one transaction. */
const BATCH_SIZE = 128;

/** Classifies the outputs that accounts receive, and appends the deposits to the feed in ledger order. */
export class DepositFeed {
  readonly #context: IndexContext;
  readonly #order: FeedOrder;
  readonly #times: DepositTimes;
  readonly #polls: PolledHeights;
  readonly #earlier: EarlierDeposits;
  /** The outputs that are held back because a synced account or the watcher has not scanned their block yet. */
  #waiting: readonly Arrival[] = [];
  /** The payments in `#waiting` whose time decides whether they missed an invoice's expiry. Other outputs pass them. */
  readonly #held = new Set<Arrival>();
  /** Outputs from blocks that the feed has already passed, for example after an import. The next one is at the end. */
  #late: Arrival[] = [];
  #lastCursor: DepositCursor | undefined;
  #wait = Promise.withResolvers<void>();
  #isClosed = false;

  constructor(
    context: IndexContext,
    lastCursor: DepositCursor | undefined,
    readStatus: () => FeedStatus,
    times: DepositTimes,
    polls: PolledHeights,
    earlier: EarlierDeposits,
  ) {
    this.#earlier = earlier;
    this.#polls = polls;
    this.#times = times;
    this.#context = context;
    this.#lastCursor = lastCursor;
    this.#order = new FeedOrder(context.tables, readStatus);
  }

  get lastCursor(): DepositCursor | undefined {
    return this.#lastCursor;
  }

  /** The number of queued outputs from earlier blocks. If there are any, `collect` should be called again immediately. */
  get lateCount(): number {
    return this.#late.length;
  }

  /** Returns whether any received output has yet to be classified and stored, other than a held invoice payment. */
  hasBacklog(accounts: readonly OpenedAccount[], isCounted = (_: AccountWallet) => true): boolean {
    return (
      this.#late.some(({ opened }) => isCounted(opened)) ||
      this.#waiting.some((arrival) => isCounted(arrival.opened) && !this.#held.has(arrival)) ||
      accounts.some(({ opened }) => opened.deposits.hasArrivals)
    );
  }

  hasOwnBacklog(account: OpenedAccount): boolean {
    return this.hasBacklog([account], (opened) => opened === account.opened);
  }

  /** Returns whether a payment to an invoice's subaddress is missing from the feed until the watcher has dated it. */
  isHeld(wallet: AccountWallet, subaddressIndex: bigint): boolean {
    return [...this.#held].some(
      ({ opened, txo }) => opened === wallet && txo.subaddressIndex === subaddressIndex,
    );
  }

  read(after: DepositCursor | undefined, limit: number): Read<readonly StoredDeposit[]> {
    return this.#order.read(after, limit);
  }

  /** Implements `WalletEngine.nextDeposit`. */
  async next(after: DepositCursor | undefined, signal?: AbortSignal): Promise<void> {
    for (;;) {
      const { promise } = this.#wait;
      if (this.#isClosed) throw new WalletServiceError("Closed", "the wallet service is shutting down");
      if ((await read(this.#context.connection, this.read(after, 1))).length > 0) return;
      await abortable(promise, signal);
    }
  }

  /**
   * Appends to the feed the deposits from blocks that all synced accounts have scanned, along with a batch of deposits
   * that were found late. Returns the new deposits.
   *
   * @param passed The number of blocks that the feed has already processed.
   */
  collect(readProgress: () => ScanProgress, passed: BlockCount): Promise<readonly StoredDeposit[]> {
    return this.#context.writer.afterFlush(async () => {
      const { active, blockCount: end } = readProgress();
      if (!this.hasBacklog(active) && this.#held.size === 0) return [];
      const arrivals = active.flatMap(({ opened }) =>
        opened.deposits.takeArrivals().map((txo) => ({ opened, txo })),
      );
      const isCurrent = ({ opened }: Arrival) => !opened.isClosed;
      const { late = [], waiting = [] } = Object.groupBy(arrivals, (arrival) =>
        arrival.txo.blockIndex < passed && !this.#isUndatedInvoicePayment(arrival) ? "late" : "waiting",
      );
      if (late.length > 0)
        this.#late = [...this.#late, ...late].filter(isCurrent).sort(inLedgerOrder).reverse();
      this.#waiting = [...this.#waiting, ...waiting].filter(isCurrent).sort(inLedgerOrder);
      for (const arrival of this.#held) if (!isCurrent(arrival)) this.#held.delete(arrival);

      const isDue = ({ opened, txo }: Arrival) => txo.blockIndex < end && txo.blockIndex < opened.blockCount;
      const next = this.#late.slice(-BATCH_SIZE);
      const current = next.toReversed().filter(isCurrent);
      const suspendedLate = await this.#suspendWithoutInvoice(current);
      const added = [...(await this.#publish(current.filter((arrival) => !suspendedLate.has(arrival))))];
      this.#late.length -= next.length;

      const scanned = this.#waiting.filter(isDue);
      const suspended = await this.#suspendWithoutInvoice(scanned.filter((one) => !this.#held.has(one)));
      this.#waiting = this.#waiting.filter((arrival) => !suspended.has(arrival));
      const due = await this.#takeReady(scanned.filter((arrival) => !suspended.has(arrival)));
      const done = new Set<Arrival>();
      try {
        for (let start = 0; start < due.length; start += BATCH_SIZE) {
          const batch = due.slice(start, start + BATCH_SIZE);
          added.push(...(await this.#publish(batch)));
          for (const arrival of batch) done.add(arrival);
          if (start + BATCH_SIZE < due.length) await setImmediate();
        }
      } finally {
        this.#waiting = this.#waiting.filter((arrival) => !done.has(arrival));
        for (const arrival of done) this.#held.delete(arrival);
      }
      return added;
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#wake();
  }

  /**
   * Suspends and returns the payments that only a memo led to, because the store has lost their invoices. Invoice events are
   * derived from this feed, so a reader that passed such a deposit would get no event when its invoice is recreated.
   */
  async #suspendWithoutInvoice(arrivals: readonly Arrival[]): Promise<ReadonlySet<Arrival>> {
    const { connection, tables } = this.#context;
    const payments = arrivals.filter(({ opened, txo }) => opened.owner.external.covers(txo.subaddressIndex));
    const suspended = new Set<Arrival>();
    for (const [opened, own] of Map.groupBy(payments, ({ opened }) => opened)) {
      // Suspend them before the read, so that an invoice that is stored during it resumes them.
      const cancels = new Map(own.map((arrival) => [arrival, opened.deposits.suspend(arrival.txo)]));
      const owner = hashInvoiceOwner(tables, opened.owner.keys);
      const indices = own.map(({ txo }) => txo.subaddressIndex);
      const rows = await read(connection, new InvoiceIndex(tables).findByIndices(owner, indices));
      const stored = new Set(rows.map(({ value }) => value.subaddressIndex));
      for (const [arrival, cancel] of cancels) {
        if (stored.has(arrival.txo.subaddressIndex)) cancel();
        else suspended.add(arrival);
      }
    }
    return suspended;
  }

  #isUndatedInvoicePayment({ txo }: Arrival): boolean {
    return isInvoiceIndex(txo.subaddressIndex) && this.#times.isPending(txo);
  }

  /** Returns the arrivals that can be published without waiting for the watcher, and holds those that may be late. */
  async #takeReady(arrivals: readonly Arrival[]): Promise<readonly Arrival[]> {
    const candidates = arrivals.filter((one) => !this.#held.has(one) || !this.#times.isPending(one.txo));
    const ready: Arrival[] = [];
    for (const arrival of this.#times.takeReady(candidates)) {
      if (this.#isUndatedInvoicePayment(arrival) && (await this.#mayBeLate(arrival))) this.#held.add(arrival);
      else ready.push(arrival);
    }
    return ready;
  }

  async #mayBeLate({ opened, txo }: Arrival): Promise<boolean> {
    const { connection, tables } = this.#context;
    const owner = hashInvoiceOwner(tables, opened.owner.keys);
    const [row] = await read(
      connection,
      new InvoiceIndex(tables).findByIndices(owner, [txo.subaddressIndex]),
    );
    return row !== undefined && this.#times.mustWait(txo, row.value.expiresAt);
  }

  async #publish(arrivals: readonly Arrival[]): Promise<readonly StoredDeposit[]> {
    if (arrivals.length === 0) return [];
    const { verdicts, added } = await this.#context.connection.transact(() => this.#classify(arrivals));
    for (const [{ opened, txo }, verdict] of verdicts) opened.deposits.record(txo, verdict);
    this.#lastCursor = added.at(-1)?.cursor ?? this.#lastCursor;
    if (added.length > 0) this.#wake();
    return added;
  }

  *#classify(
    arrivals: readonly Arrival[],
  ): Write<{ verdicts: Map<Arrival, Verdict>; added: readonly StoredDeposit[] }> {
    const { tables } = this.#context;
    const hash = ({ txo }: Arrival) => hashDeposit(tables, txo.txOut.publicKey);
    // An account that shares its keys with another one may find the same deposit.
    const published = new Set(
      (yield* tables.deposits.find({ key: arrivals.map(hash) })).map(({ key }) => key),
    );
    const classifiers = new Map<string, BlockClassifier>();
    const verdicts = new Map<Arrival, Verdict>();
    const records: DepositRecord[] = [];
    const invoices = new Map<DepositRecord, string>();
    const paidInvoices: { readonly owner: string; readonly index: bigint }[] = [];
    const decided: Arrival[] = [];
    for (const arrival of arrivals) {
      const { opened, txo } = arrival;
      if (this.#earlier.has(opened.owner.keys, txo)) {
        verdicts.set(arrival, "internal");
        decided.push(arrival);
        continue;
      }

      const { blockIndex, amount } = txo;
      const name = `${opened.owner.id} ${blockIndex} ${amount.tokenId}`;
      const classifier =
        classifiers.get(name) ??
        (yield* opened.deposits.readClassifier(opened.index.outputs, blockIndex, amount.tokenId));
      classifiers.set(name, classifier);
      const verdict = published.has(hash(arrival)) ? "deposit" : classifier.classify(txo);
      verdicts.set(arrival, verdict);
      if (verdict === "deposit") {
        const record = {
          ...depositRecordOf(opened.owner.id, txo, classifier.isOwnTransfer(txo)),
          receivedAt: this.#times.find(txo),
          absentAt: isInvoiceIndex(txo.subaddressIndex) ? this.#polls.findAbsentAt(blockIndex) : undefined,
        };
        records.push(record);
        const index = txo.subaddressIndex;
        if (isInvoiceIndex(index)) {
          const owner = hashInvoiceOwner(tables, opened.owner.keys);
          invoices.set(record, hashInvoice(tables, owner, index));
          paidInvoices.push({ owner, index });
        }
      }
      if (verdict === "deposit" || verdict === "internal") decided.push(arrival);
    }
    for (const [account, own] of Map.groupBy(decided, ({ opened }) => opened.index.key))
      yield* tables.unclassified.remove(account, own.map(hash));
    const added = yield* appendDeposits(this.#context.tables, records, invoices);
    for (const [owner, paid] of Map.groupBy(paidInvoices, ({ owner }) => owner))
      yield* new InvoiceIndex(tables).update(
        owner,
        paid.map(({ index }) => index),
      );
    return { verdicts, added };
  }

  #wake(): void {
    const { resolve } = this.#wait;
    this.#wait = Promise.withResolvers();
    resolve();
  }
}

function inLedgerOrder(a: Arrival, b: Arrival): number {
  return Number(a.txo.globalIndex - b.txo.globalIndex);
}
