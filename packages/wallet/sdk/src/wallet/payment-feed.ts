import type { AccountSource } from "../account/account-source.ts";
import type { AccountOutput } from "../account/state/owned-outputs.ts";
import { callListener } from "../payments/calls/call-listener.ts";
import type { Journal } from "../payments/journal/journal.ts";
import type { PaymentRecord } from "../payments/journal/state.ts";
import type { PreparedPayment } from "../payments/model/prepared-payment.ts";
import type { UnsignedPayment } from "../payments/model/unsigned-payment.ts";
import type { Payment } from "../payments/payment.ts";
import type { EventHub } from "./wallet-events.ts";

/** An observer of a wallet's outputs and payments. Its methods are called synchronously, so they must be fast. */
export interface WalletWatcher {
  /** Receives the current state of one of the account's outputs. */
  output(output: AccountOutput): void;
  /**
   * Receives a payment whose status changed. `built` is the payment's newest transaction, or undefined if another
   * device built it.
   *
   * During the initial replay, a prepared payment whose transaction has never left the wallet is reported twice. The
   * second call delivers the transaction.
   */
  payment(payment: Payment, built: PreparedPayment | UnsignedPayment | undefined): void;
  /** @internal Whether the watcher never passes a transaction on, so that the transaction does not leave the wallet. */
  readonly isPrivate?: boolean;
  /** @internal Called if a recovery has removed outputs or spends that were reported earlier. */
  readonly onRemoval?: () => void;
}

interface FeedOptions {
  readonly journal: Journal;
  readonly source: AccountSource;
  readonly events: EventHub;
  readonly toPayment: (record: PaymentRecord) => Payment;
}

/** Delivers payment changes to watchers and event listeners, and records which transactions they have received. */
export class PaymentFeed {
  readonly #options: FeedOptions;
  readonly #watchers = new Set<WalletWatcher>();
  /**
   * The ids of pending payments whose transactions a watcher has received. If such a payment returns to `prepared`, the
   * journal records that its transaction has left the wallet.
   */
  readonly #seenPending = new Set<string>();

  constructor(options: FeedOptions) {
    this.#options = options;
  }

  get openRecords(): readonly PaymentRecord[] {
    return [...this.#options.journal.open.values()].filter(({ state }) => state.kind !== "abandoned");
  }

  watch(watcher: WalletWatcher): () => void {
    const end = this.#options.source.outputs.watch((output) => watcher.output(output));
    const endRemovals = this.#options.source.outputs.watchRemovals(() => watcher.onRemoval?.());
    for (const record of this.openRecords) this.#replay(record, watcher);
    this.#watchers.add(watcher);
    return () => {
      end();
      endRemovals();
      this.#watchers.delete(watcher);
    };
  }

  /** Reports a journal change, unless the status, the cancel request and the newest attempt are unchanged. */
  publish(record: PaymentRecord, previous: PaymentRecord | undefined): void {
    const isSame =
      previous?.state.kind === record.state.kind &&
      previous.cancelRequest === record.cancelRequest &&
      previous.attempts.at(-1)?.id === record.attempts.at(-1)?.id;
    if (!isSame) {
      const payment = this.#options.toPayment(record);
      for (const watcher of this.#watchers)
        callListener(() => watcher.payment(payment, this.#deliver(record, watcher)));
      if (record.state.kind !== "pending" && this.#seenPending.delete(record.id))
        this.#exposeToWatchers(record);
      this.#options.events.emit({ type: "payment", payment });
    }
  }

  #replay(record: PaymentRecord, watcher: WalletWatcher): void {
    const isWithheld =
      !watcher.isPrivate && record.state.kind === "prepared" && record.attempts.at(-1)?.isExposed === false;
    watcher.payment(this.#options.toPayment(record), isWithheld ? undefined : this.#deliver(record, watcher));
    if (!isWithheld) return;
    // Another process may have discarded the payment since this process read it, so use the stored state.
    this.#options.journal
      .apply(record.id, { type: "exported" })
      .then((stored) => {
        if (this.#watchers.has(watcher) && stored.state.kind === "prepared")
          watcher.payment(this.#options.toPayment(stored), stored.attempts.at(-1)?.built);
      })
      .catch(() => {});
  }

  #deliver(
    record: PaymentRecord,
    { isPrivate }: WalletWatcher,
  ): PreparedPayment | UnsignedPayment | undefined {
    return isPrivate ? record.attempts.at(-1)?.built : this.#exposeToWatchers(record);
  }

  /**
   * Returns a payment's newest transaction for delivery to watchers. If the payment is prepared or unsigned, the
   * journal records that the transaction has left the wallet. It does so before handling any later `discard`.
   */
  #exposeToWatchers({ id, state, attempts }: PaymentRecord): PreparedPayment | UnsignedPayment | undefined {
    const attempt = attempts.at(-1);
    if (state.kind === "pending") this.#seenPending.add(id);
    if (attempt?.isExposed === false && (state.kind === "prepared" || state.kind === "unsigned")) {
      this.#options.journal.apply(id, { type: "exported" }).catch(() => {});
    }
    return attempt?.built;
  }
}
