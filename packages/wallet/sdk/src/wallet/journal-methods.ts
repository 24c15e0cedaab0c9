import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { HistoryOptions, HistoryPage } from "../history/entry.ts";
import { readHistory } from "../history/history.ts";
import {
  type PossibleRepeats,
  type RepeatQuery,
  readPossibleRepeats,
} from "../history/read-possible-repeats.ts";
import { callListener } from "../payments/calls/call-listener.ts";
import { findReplacement } from "../payments/calls/call-order.ts";
import { readSavedCall, type SavedCall } from "../payments/calls/saved-calls.ts";
import { listCancellations } from "../payments/calls/saved-cancellations.ts";
import type { KeyState } from "../payments/evidence/key-evidence.ts";
import { KeyEvidence } from "../payments/evidence/key-evidence.ts";
import { readSyncedKey } from "../payments/evidence/synced-key.ts";
import { findMatch, type PaymentQuery } from "../payments/find-payment.ts";
import type { ChangedPayments } from "../payments/journal/journal-index.ts";
import type { PaymentSummary } from "../payments/journal/state.ts";
import { listLegacyLocks } from "../payments/model/legacy-lock.ts";
import { deriveLockKey, listLocks } from "../payments/model/lock.ts";
import type { PreparedPayment } from "../payments/model/prepared-payment.ts";
import type { UnsignedPayment } from "../payments/model/unsigned-payment.ts";
import { findNextStep, type NextStep } from "../payments/next-step.ts";
import type { Payee, PayOptions } from "../payments/payee.ts";
import type { Payment, PaymentAttempt } from "../payments/payment.ts";
import { AccountMethods } from "./account-methods.ts";
import type { WalletCore } from "./wallet-core.ts";

export interface PaymentPageOptions {
  /** The `cursor` of the previous page. Defaults to the start of the journal. */
  readonly after?: number;
  /** The maximum number of payments to return. Defaults to 100. */
  readonly limit?: number;
}

export interface PaymentPage {
  /** The payments on this page. The list is empty at the end of the journal. */
  readonly payments: readonly Payment[];
  /** The position after this page. Pass it as `after` to read the next page. */
  readonly cursor: number;
}

export interface FoundPayment {
  /**
   * The payment that the match belongs to. Use its `outcome`, and not the attempt's state, to decide whether to pay
   * again.
   */
  readonly payment: Payment;
  /** The attempt that matches the query, or undefined if the match is a transaction that another device built. */
  readonly attempt: PaymentAttempt | undefined;
}

/** The members of `OpenWallet` that read stored payments. */
export abstract class JournalMethods extends AccountMethods {
  readonly #core: WalletCore;

  constructor(core: WalletCore) {
    super(core);
    this.#core = core;
  }

  /**
   * Looks up a payment in this store by its idempotency key.
   *
   * To find a payment that another device made, use `checkPayment`.
   *
   * @param id The idempotency key.
   * @returns The payment, or undefined if this store has none.
   * @throws Any error from the store.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const idempotencyKey: string; // A result of createIdempotencyKey() that you stored.
   *
   * const payment = await wallet.payment(idempotencyKey);
   * console.log(payment?.status.state ?? "not found");
   * ```
   */
  async payment(id: string): Promise<Payment | undefined> {
    const record = await this.#core.pipeline.journal.findSummary(id);
    return record && this.#core.toPayment(record);
  }

  /**
   * Finds the payment and attempt that a transaction, receipt, output or key image belongs to.
   *
   * If several attempts match, the confirmed one wins, and then one that can still be confirmed. The method does not
   * sync.
   *
   * @param query One of `tx`, `txHash`, `receipt`, `outputPublicKey` and `keyImage`.
   * @returns The payment and its matching attempt, or undefined if this store has none.
   * @throws `InvalidPayment` if the query is malformed.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const receiptBytes: Uint8Array;
   *
   * const found = await wallet.findPayment({ receipt: receiptBytes });
   * console.log(found?.payment.id, found?.payment.status.state);
   * ```
   */
  async findPayment(query: PaymentQuery | { readonly receipt: string }): Promise<FoundPayment | undefined> {
    const match = await findMatch(this.#core.pipeline.journal, query);
    if (match === undefined) return undefined;
    const payment = this.#core.toPayment(match.record);
    return { payment, attempt: payment.attempts.find(({ id }) => id === match.attempt?.id) };
  }

  /**
   * Checks a `void` or `undecided` payment against the blocks that the wallet has synced, and returns the payment.
   *
   * It becomes `paid` if an equivalent transaction has paid its payees since, such as a retry on another device or one
   * that a restored store does not contain. Nothing is sent. `sync` checks open payments automatically.
   *
   * @param id The payment's idempotency key.
   * @returns The payment with its current status.
   * @throws `UnknownPayment` if the store has no such payment.
   * @throws Any error from `sync`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const idempotencyKey: string; // A result of createIdempotencyKey() that you stored.
   *
   * await wallet.sync();
   * console.log((await wallet.reconcile(idempotencyKey)).status.state);
   * ```
   */
  async reconcile(id: string): Promise<Payment> {
    const { journal, settler } = this.#core.pipeline;
    const record = await journal.read(id);
    const hasFailed = record.state.kind === "void" || record.state.kind === "undecided";
    // Another process may reopen the payment meanwhile, and must remain able to rebuild it.
    return this.#core.toPayment(
      hasFailed ? (await settler.settle(record, { canRebuild: true })).record : record,
    );
  }

  /**
   * @internal Returns whether the synced blocks contain a lock of this idempotency key, as they do if any device has paid
   * or cancelled it. The check needs neither the payment's terms nor the network.
   */
  async hasSyncedLock(id: string): Promise<boolean> {
    const { account, source } = this.#core.context;
    const legacy = listLegacyLocks(deriveLockKey(account, id, 0), source.outputs.changeSpendKeys());
    const locks = [...listLocks(account, id), ...legacy];
    const outputs = await source.outputs.load(locks);
    return locks.some((lock) => outputs.has(lock));
  }

  /**
   * @internal Returns the last synced block in which an idempotency key has a lock that is contested because the wallet
   * knows of no spend in that block, or undefined if there is none. Over Fog, the server learns the key's locks.
   */
  findUnfundedLock(id: string): Promise<BlockIndex | undefined> {
    const { account, pipeline } = this.#core.context;
    return KeyEvidence.findUnfundedLock(account, pipeline.ledger, id);
  }

  /** @internal Returns the cancel request that the store has for an idempotency key, and whether a sweep has used the key. */
  async readStop(id: string): Promise<Readonly<Record<"isStopped" | "isBarred" | "hasSweep", boolean>>> {
    const { pipeline } = this.#core;
    const { cancelRequest } = (await pipeline.journal.findStopped(id)) ?? {};
    return {
      isStopped: cancelRequest !== undefined,
      isBarred: cancelRequest === "barred",
      hasSweep: await pipeline.hasSweep(id),
    };
  }

  /** @internal Returns the latest call to `pay` that saved its arguments for this key. */
  readSavedCall(id: string): Promise<SavedCall | undefined> {
    return readSavedCall(this.#core.context, this.#core.options.records, id);
  }

  /** @internal Returns an error if these arguments repeat a saved call that another payment may have replaced. */
  async findReplacement(to: Payee | readonly Payee[], options: PayOptions): Promise<Error | undefined> {
    const intent = this.#core.createIntent(to, options);
    return findReplacement(this.#core.context, this.#core.options.records, intent);
  }

  /**
   * @internal Returns the earlier payments that a new one may repeat by accident, as of the last sync. It reads only the
   * recent and undecided payments, and uses the network only if `history` does.
   */
  findPossibleRepeats(
    query: RepeatQuery,
    options: Pick<HistoryOptions, "signal"> = {},
  ): Promise<PossibleRepeats> {
    const sources = {
      journal: this.#core.pipeline.journal,
      syncedBlock: this.blockCount - 1n,
      toPayment: (record: PaymentSummary) => this.#core.toPayment(record),
      hasSyncedLock: (id: string) => this.hasSyncedLock(id),
      readHistory: (page: HistoryOptions) => this.history(page),
    };
    return readPossibleRepeats(sources, query, options.signal);
  }

  /** @internal Returns the keys whose cancellations a hook may resume, optionally only among `candidates`. */
  listCancellations(candidates?: readonly string[]): Promise<readonly string[]> {
    return listCancellations(this.#core.pipeline.journal, this.#core.options.records, candidates);
  }

  /** @internal Returns the step that a payment needs from a hook or its user, if any. */
  findNextStep(id: string): Promise<NextStep | undefined> {
    return findNextStep(this.#core.context, this.#core.options.records, id);
  }

  /** @internal Returns a key's state in the account's synced outputs, without using the network. */
  readSyncedKey(key: string): Promise<KeyState | "contested"> {
    return readSyncedKey(this.#core.context.account, this.#core.pipeline.ledger, key);
  }

  /** @internal Returns the keys that any process has changed since an earlier result's position, apart from open payments. */
  listChangedPayments(position?: number): Promise<ChangedPayments> {
    return this.#core.pipeline.journal.listChanged(position);
  }

  /** @internal Returns how often an idempotency key has been discarded or stopped. See `RepeatOptions`. */
  countDiscards(id: string): Promise<number> {
    return this.#core.pipeline.journal.countDiscards(id);
  }

  /**
   * Reads a page of the payment journal, which lists every payment, gift, swap and merge that was made through this
   * store.
   *
   * A payment is appended to the list when it ends or is first read, so resuming from a saved cursor never skips a
   * payment. A listed payment's status can still change: see `onPayment`.
   *
   * @param options The cursor and the page size.
   * @returns The payments and the cursor for the next page.
   * @throws `RangeError` if `after` or `limit` is not a non-negative integer.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * let page = await wallet.payments();
   * while (page.payments.length > 0) {
   *   for (const { id, status } of page.payments) console.log(id, status.state);
   *   page = await wallet.payments({ after: page.cursor });
   * }
   * ```
   */
  async payments({ after = 0, limit = 100 }: PaymentPageOptions = {}): Promise<PaymentPage> {
    if (![after, limit].every((value) => Number.isSafeInteger(value) && value >= 0)) {
      throw new RangeError(`expected after and limit to be non-negative integers, got ${after} and ${limit}`);
    }
    const { records, next } = await this.#core.pipeline.journal.list(after, limit);
    return { payments: records.map((record) => this.#core.toPayment(record)), cursor: next };
  }

  /**
   * Returns a page of the account's history as of the last sync, newest first.
   *
   * It lists only events in the ledger. For open and failed payments, see `openPayments` and `payments`.
   *
   * Network errors are possible only if a block must be downloaded to verify that an offer was taken.
   *
   * @param options The cursor, the page size and the contacts that name counterparties.
   * @returns The entries and the cursor for the next page.
   * @throws `InvalidPayment` if a contact's address is invalid.
   * @throws `RangeError` if `limit` or a cursor is invalid, or if both cursors are set.
   * @example
   * ```ts
   * import { formatAmount, type OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const { entries, cursor } = await wallet.history({ limit: 20 });
   * for (const { kind, amount, paymentId } of entries) console.log(kind, formatAmount(amount), paymentId);
   * if (cursor !== undefined) console.log(await wallet.history({ before: cursor }));
   * ```
   */
  history(options: HistoryOptions = {}): Promise<HistoryPage> {
    return readHistory(this.#core.context, this.#core.earmarks.log, options);
  }

  /**
   * Calls `listener` synchronously whenever a payment's status or transaction changes.
   *
   * Errors thrown by the listener are ignored.
   *
   * Changes made by other processes are reported when this process next reads the payment. If a payment has already
   * ended by the first read, it is not reported and appears only in `payments`.
   *
   * @param listener The callback that receives the changed payment.
   * @returns A function that unsubscribes the listener.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const unsubscribe = wallet.onPayment(({ id, status }) => console.log(id, status.state));
   * await wallet.sync();
   * unsubscribe();
   * ```
   */
  onPayment(listener: (payment: Payment) => void): () => void {
    return this.#core.options.events.watch((event) => {
      if (event.type === "payment") callListener(() => listener(event.payment));
    });
  }

  /**
   * Returns the payment's confirmed transaction, or its newest transaction if none has been confirmed.
   *
   * The transaction then counts as having left the wallet: see `discard`.
   *
   * @param id The payment's idempotency key.
   * @param options The attempt whose transaction to return.
   * @returns The signed or unsigned transaction, or undefined if another device built it or `discard` deleted it.
   * @throws `UnknownPayment` if there is no such payment or attempt.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const idempotencyKey: string; // A result of createIdempotencyKey() that you stored.
   *
   * const built = await wallet.transaction(idempotencyKey);
   * console.log(`Expires at block ${built?.tombstoneBlock}`);
   * ```
   */
  async transaction(
    id: string,
    options: {
      /** The id of one of the payment's `attempts`, to return that transaction instead. */
      readonly attempt?: string | undefined;
      /** @internal Whether the caller never passes the transaction on, so that it does not leave the wallet. */
      readonly isPrivate?: boolean;
    } = {},
  ): Promise<PreparedPayment | UnsignedPayment | undefined> {
    return this.#core.pipeline.journal.exportTransaction(id, options.attempt, options.isPrivate);
  }

  /** The payments that are prepared, unsigned, waiting for change, pending or rejected (state `refused`). */
  get openPayments(): readonly Payment[] {
    return this.#core.feed.openRecords.map((record) => this.#core.toPayment(record));
  }

  /** @internal The payments that the wallet has stopped sending, but that may still land. */
  get abandonedPayments(): readonly Payment[] {
    return [...this.#core.pipeline.journal.open.values()]
      .filter(({ state }) => state.kind === "abandoned")
      .map((record) => this.#core.toPayment(record));
  }
}
