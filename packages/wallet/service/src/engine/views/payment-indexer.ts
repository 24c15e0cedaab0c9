import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { OpenWallet, Payment } from "@mobilecoin-ts/sdk";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { LedgerReads } from "../ledger-reads.ts";
import type { Update } from "./account-index.ts";
import { type BuiltPayment, readPaymentSource } from "./payment-view.ts";

export interface PaymentIndexerOptions {
  readonly wallet: OpenWallet;
  readonly ledger: LedgerReads;
  /** Returns the height of the network. */
  readonly blockCount: () => BlockCount;
  readonly add: (update: Update) => void;
  /** Commits the updates that were added. */
  readonly flush: () => Promise<void>;
}

interface Change {
  readonly payment: Payment;
  readonly built: BuiltPayment | undefined;
  readonly blockCount: BlockCount;
  readonly comment: string | undefined;
  isAdded: boolean;
}

/** Passes the changes of a wallet's payments to the tables, in order. A change that fails is kept until it is retried. */
export class PaymentIndexer {
  readonly #options: PaymentIndexerOptions;
  /** Reads the journal. This happens outside the table writer, because the journal's own writes wait for that writer. */
  readonly #reads = new TaskQueue();
  /** The latest change of each payment that is not in the tables yet, keyed by idempotency key. */
  readonly #unindexed = new Map<string, Change>();
  /** The comments that callers attached to payments in progress, keyed by idempotency key. */
  readonly #comments = new Map<string, string>();
  /** The calls to `reindex` that have not seen their payment change. */
  readonly #rereads = new Set<{ readonly idempotencyKey: string }>();

  constructor(options: PaymentIndexerOptions) {
    this.#options = options;
  }

  get hasBacklog(): boolean {
    return this.#unindexed.size > 0;
  }

  /** The idempotency keys of the payments whose latest state is not in the tables yet. */
  get unindexedKeys(): Iterable<string> {
    return this.#unindexed.keys();
  }

  /** Returns a payment as the wallet last reported it, if the tables do not have that state yet. */
  findUnindexed(idempotencyKey: string): Payment | undefined {
    return this.#unindexed.get(idempotencyKey)?.payment;
  }

  /** Indexes a change that the wallet reported, and resolves once it is stored. */
  index(payment: Payment, built: BuiltPayment | undefined): Promise<void> {
    // Read the block count now, because the payment may already be in a block by the time it is indexed.
    const blockCount = this.#options.blockCount();
    const change = { payment, built, blockCount, comment: this.#comments.get(payment.id), isAdded: false };
    this.#unindexed.set(payment.id, change);
    for (const reread of this.#rereads)
      if (reread.idempotencyKey === payment.id) this.#rereads.delete(reread);
    return this.#store(change);
  }

  /** Indexes a payment as the journal has it now. */
  async reindex(idempotencyKey: string): Promise<void> {
    const { wallet } = this.#options;
    const reread = { idempotencyKey };
    this.#rereads.add(reread);
    try {
      const payment = await wallet.payment(idempotencyKey);
      const built = payment && (await wallet.transaction(idempotencyKey));
      // A change that the wallet reported meanwhile is newer than what was read.
      await (payment && this.#rereads.has(reread) ? this.index(payment, built) : this.#retry(idempotencyKey));
    } finally {
      this.#rereads.delete(reread);
    }
  }

  /** Retries every change that is not stored yet, and passes each failure to `onFailure`. */
  async retryAll(onFailure: (error: unknown) => void): Promise<void> {
    for (const idempotencyKey of [...this.#unindexed.keys()])
      await this.#retry(idempotencyKey).catch(onFailure);
  }

  /** Runs a step of a payment, and resolves with that payment once its log, with the caller's comment, is stored. */
  async runStep(
    idempotencyKey: string,
    comment: string | undefined,
    step: (wallet: OpenWallet) => Promise<Payment>,
  ): Promise<Payment> {
    if (comment !== undefined) this.#comments.set(idempotencyKey, comment);
    try {
      const payment = await step(this.#options.wallet);
      await this.#retry(payment.id);
      return payment;
    } finally {
      this.#comments.delete(idempotencyKey);
      await this.#reads.run(async () => {});
    }
  }

  /** Commits the changes that have been reported so far, except those that cannot be read. */
  flush(): Promise<void> {
    return this.#reads.run(this.#options.flush);
  }

  async #retry(idempotencyKey: string): Promise<void> {
    const change = this.#unindexed.get(idempotencyKey);
    if (change !== undefined) await this.#store(change);
  }

  async #store(change: Change): Promise<void> {
    const { ledger, add, flush } = this.#options;
    const { payment, built, blockCount, comment } = change;
    await this.#reads.run(async () => {
      if (change.isAdded) return;
      add({ source: await readPaymentSource(ledger, payment, built), blockCount, comment });
      change.isAdded = true;
    });
    await flush();
    if (this.#unindexed.get(payment.id) === change) this.#unindexed.delete(payment.id);
  }
}
