import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { OwnTxo } from "../accounts/account-txos.ts";
import type { ManagedAccount } from "../accounts/managed-account.ts";
import type { Deposit } from "../engine.ts";
import type { AccountDeposits } from "./account-deposits.ts";
import type { DepositFeed } from "./deposit-feed.ts";

interface Arrival {
  readonly account: ManagedAccount;
  /** The account's deposit tracker. A rescan replaces the tracker and reports all outputs again. */
  readonly tracker: AccountDeposits;
  readonly txo: OwnTxo;
}

/** The number of outputs from earlier blocks that are classified in one batch, before newer outputs are processed. */
const LATE_PER_TURN = 128;

/** Classifies the outputs that accounts receive, and appends the deposits to the feed in ledger order. */
export class DepositCollector {
  readonly #feed: DepositFeed;
  readonly #queue = new TaskQueue();
  /** The outputs that are held back because at least one synced account has not scanned their block yet. */
  #waiting: readonly Arrival[] = [];
  /**
   * Outputs from blocks that the feed has already passed, for example after an import. The next output to process is at
   * the end of the array.
   */
  #late: Arrival[] = [];

  constructor(feed: DepositFeed) {
    this.#feed = feed;
  }

  /** Whether outputs from earlier blocks are still queued. If so, `collect` should be called again immediately. */
  get hasLate(): boolean {
    return this.#late.length > 0;
  }

  /** Returns whether any received output has yet to be classified and stored. */
  hasBacklog(accounts: readonly ManagedAccount[]): boolean {
    return (
      this.hasLate ||
      this.#waiting.length > 0 ||
      this.#feed.hasUnpublished ||
      accounts.some(({ opened }) => opened.deposits.hasArrivals)
    );
  }

  /**
   * Appends to the feed the deposits from blocks that all synced accounts have scanned, along with a batch of deposits
   * that were found late. Returns the new deposits.
   *
   * @param passed The number of blocks that the feed has already processed.
   */
  collect(accounts: readonly ManagedAccount[], passed: BlockCount): Promise<readonly Deposit[]> {
    return this.#queue.run(() => {
      const arrivals = accounts.flatMap((account) => {
        const tracker = account.opened.deposits;
        // Skip outputs that are already in the feed, because every output is reported again after a restart or a
        // rescan.
        const txos = tracker.takeArrivals().filter(({ name }) => !this.#feed.has(name));
        return txos.map((txo) => ({ account, tracker, txo }));
      });
      const trackers = new Set(accounts.map(({ opened }) => opened.deposits));
      const isCurrent = ({ tracker }: Arrival) => trackers.has(tracker);
      const isLate = ({ txo }: Arrival) => txo.found.output.blockIndex < passed;
      const late = arrivals.filter(isLate);
      if (late.length > 0)
        this.#late = [...this.#late, ...late].filter(isCurrent).sort(inLedgerOrder).reverse();

      const heights = accounts.filter(({ isInStep }) => isInStep).map(({ nextBlockIndex }) => nextBlockIndex);
      const isDue = ({ account, txo }: Arrival) =>
        [...heights, account.nextBlockIndex].every((next) => txo.found.output.blockIndex < next);
      const waiting = [...this.#waiting, ...arrivals.filter((arrival) => !isLate(arrival))].filter(isCurrent);
      const due = waiting.filter(isDue).sort(inLedgerOrder);
      this.#waiting = waiting.filter((arrival) => !isDue(arrival));
      const next = this.#late.splice(-LATE_PER_TURN).reverse().filter(isCurrent);
      return this.#feed.add([...next, ...due].flatMap(({ tracker, txo }) => tracker.classify(txo) ?? []));
    });
  }
}

function inLedgerOrder(a: Arrival, b: Arrival): number {
  return Number(a.txo.found.output.globalIndex - b.txo.found.output.globalIndex);
}
