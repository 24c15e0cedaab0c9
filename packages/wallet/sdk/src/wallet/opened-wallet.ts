import type { PublicAddress } from "@mobilecoin-ts/account";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { abortable, type Clock } from "@mobilecoin-ts/runtime";
import type { BlockCount, Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { Gifts } from "../gifts/gifts.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import { idempotencyKeyOf } from "../payments/arguments.ts";
import type { PaymentContext } from "../payments/context.ts";
import type { Intent } from "../payments/intent.ts";
import { preparedPaymentOf, ringMemberOf } from "../payments/journal/attempt.ts";
import type { PaymentRecord } from "../payments/journal/state.ts";
import { type MergeGoal, type MergeStep, mergeSteps } from "../payments/merge.ts";
import { type Payee, type PayOptions, payIntent } from "../payments/payee.ts";
import { Payment } from "../payments/payment.ts";
import {
  type PaymentRequestOptions,
  type RequestedPayment,
  requestPayment,
} from "../payments/payment-request.ts";
import { Pipeline } from "../payments/pipeline.ts";
import { minimumFeeOf } from "../payments/plan/planner.ts";
import { type MaxSpendable, maxSpendableOf, type Quote, quoteOf } from "../payments/plan/quote.ts";
import type { PreparedPayment, WaitOptions } from "../payments/prepared-payment.ts";
import { type ReceiptStatus, verifyReceipt } from "../payments/receipts.ts";
import type { UnsignedPayment } from "../payments/unsigned-payment.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import {
  answerSignerRequest,
  readSignerRequest,
  type SignerRequest,
  viewKeysFileOf,
} from "../signing/offline-signer.ts";
import { acceptSigned, prepareUnsigned, requestKeyImages } from "../signing/offline-signing.ts";
import { readKeyImages } from "../signing/signer-files.ts";
import type { TransactionSigner } from "../signing/transaction-signer.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { GiftsAndOffers } from "../swaps/earmarks.ts";
import { proveReserve } from "../swaps/reserve-proof.ts";
import { Swaps } from "../swaps/swaps.ts";
import type { AccountSource, SyncOptions } from "../sync/account-source.ts";
import { AccountSync } from "../sync/account-sync.ts";
import { LedgerBinding } from "../sync/ledger-binding.ts";
import type { AccountOutput } from "../sync/owned-outputs.ts";
import { type Snapshot, takeSnapshot } from "../sync/snapshot.ts";
import type { Subaddresses } from "../sync/subaddress-book.ts";
import { type EventOptions, eventStream } from "./event-stream.ts";
import type { EventHub, WalletEvent } from "./wallet-events.ts";
import { warmUp } from "./warm-up.ts";

export interface OpenedWalletOptions {
  readonly account: AccountKeys;
  /** The transaction signer, or undefined if the spend key is not available. */
  readonly signer: TransactionSigner | undefined;
  readonly access: PaymentAccess;
  readonly source: AccountSource;
  readonly records: WalletRecords;
  /** Whether the stored sync state was discarded. Payments and issued subaddresses are kept. */
  readonly readsAnew?: boolean | undefined;
  readonly events: EventHub;
  readonly random: RandomBytes;
  readonly clock: Clock;
  readonly tombstoneDistance: bigint | undefined;
  readonly softReservations?: boolean | undefined;
  readonly spendsUnverified?: boolean | undefined;
  /** The kinds of records that were found damaged and are being rebuilt. */
  readonly damaged: ReadonlySet<string>;
  readonly disconnect: () => Promise<void>;
}

export interface UnsignedOptions extends PayOptions {
  /**
   * The number of blocks after which the payment expires, including the time for signing. Defaults to 10,000; the
   * maximum is 20,160.
   */
  readonly tombstoneDistance?: bigint;
}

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
}

/** A persistent wallet, which stores its synced state and its payments. Create one with `openWallet`. */
export class OpenWallet implements AsyncDisposable {
  readonly #options: OpenedWalletOptions;
  readonly #pipeline: Pipeline;
  readonly #core: PaymentContext;
  readonly #earmarks: GiftsAndOffers;
  /** Creates, claims and cancels gift codes. */
  readonly gifts: Gifts;
  /** Offers and accepts exchanges of one token for another. */
  readonly swaps: Swaps;
  readonly #sync: AccountSync;
  #snapshot: Snapshot | undefined;
  readonly #watchers = new Set<WalletWatcher>();
  /**
   * The ids of pending payments whose transactions a watcher has received. If such a payment returns to `prepared`, the
   * journal records that its transaction has left the wallet.
   */
  readonly #seenPending = new Set<string>();
  #isClosed = false;

  constructor(options: OpenedWalletOptions) {
    const { account, signer, access, source, records, events, random, clock } = options;
    this.#options = options;
    const binding = new LedgerBinding({
      ...{ records, network: access, rebinds: options.readsAnew === true },
      landmark: () =>
        ringMemberOf(
          [...this.#pipeline.journal.open.values()].filter(({ terms }) => terms.purpose !== "adopted"),
        ),
    });
    this.#sync = new AccountSync({
      ...{ account, source, records, binding, clock },
      signer: signer && withKeyImageSignal(signer, () => this.#pipeline.tracker.closing),
    });
    this.#sync.subscribe((event) => {
      if (event.type === "changed") this.#publishSnapshot();
      else events.emit({ type: "unreachable", error: event.error });
    });
    const earmarks = new GiftsAndOffers(records, source, () => this.#publishSnapshot());
    const pipeline = new Pipeline({ ...options, network: access, sync: this.#sync, earmarks });
    pipeline.journal.subscribe((record, previous) => this.#publishPayment(record, previous));
    this.#earmarks = earmarks;
    this.#pipeline = pipeline;
    this.#core = {
      ...{ account, network: access, source, random, clock, pipeline },
      sync: () => pipeline.sync(),
      pay: (intent, waiting) => this.#withSigner(pipeline.pay(intent, waiting)),
    };
    this.gifts = new Gifts(this.#core);
    this.swaps = new Swaps(this.#core, this.#earmarks);
  }

  /** Resumes tracking the pending payments in the store. `openWallet` calls this. */
  async resume(): Promise<void> {
    await this.#earmarks.load();
    await this.#pipeline.resume();
  }

  /** The account's default address. */
  get address(): PublicAddress {
    return this.#options.account.defaultSubaddress;
  }

  /**
   * Returns the public address for a subaddress index, and starts tracking that subaddress. The wallet also finds
   * earlier payments to it.
   *
   * @throws RangeError if the index is not an unsigned 64-bit integer.
   * @example
   * ```ts
   * const customerId = 1042n;
   * console.log(`Deposit to ${wallet.addressAt(customerId)}`);
   * ```
   */
  addressAt(index: bigint): PublicAddress {
    this.lookAt(index);
    return this.#options.account.subaddress(index);
  }

  /**
   * Tracks these subaddresses from now on, and finds earlier payments to them. Throws the same errors as `addressAt`.
   */
  lookAt(subaddresses: Subaddresses): void {
    const { source } = this.#options;
    const { revision } = source.outputs;
    source.lookAt(subaddresses);
    if (source.outputs.revision === revision) this.#sync.markUnsaved();
    else this.#sync.markChanged();
  }

  /** The account's state as of the last sync. */
  get snapshot(): Snapshot {
    const { account, source } = this.#options;
    const { planner } = this.#pipeline;
    if (this.#snapshot === undefined || this.#snapshot.freshness.known < planner.consensusHeight) {
      this.#snapshot = takeSnapshot(
        account,
        source,
        (output) => planner.isReserved(output),
        planner.consensusHeight,
      );
    }
    return this.#snapshot;
  }

  /**
   * The block count to which the wallet is synced. Unlike reading `snapshot.blockCount`, reading this property does not
   * compute any balances.
   */
  get blockCount(): BlockCount {
    return this.#options.source.outputs.blockCount;
  }

  /**
   * Replays all outputs and open payments to `watcher`, then reports each change synchronously. Use this in
   * applications that maintain their own balances and lists. Returns an unsubscribe function.
   */
  watch(watcher: WalletWatcher): () => void {
    const end = this.#options.source.outputs.watch((output) => watcher.output(output));
    for (const record of this.#openRecords) this.#replay(record, watcher);
    this.#watchers.add(watcher);
    return () => {
      end();
      this.#watchers.delete(watcher);
    };
  }

  /** The kinds of stored records that were found damaged since the wallet was opened. Normally empty. */
  get rebuilt(): readonly string[] {
    return [...this.#options.damaged];
  }

  /**
   * Syncs the account, updates the status of open payments, and returns a new snapshot.
   *
   * @throws SdkError `FogUnavailable` or `NodeUnavailable`. If it throws `SignerUnavailable`, the snapshot is still up
   * to date, and `Balance.unverified` has the amount that may already have been spent.
   * @example
   * ```ts
   * const snapshot = await wallet.sync({ signal: AbortSignal.timeout(30_000) });
   * console.log(formatTokenAmount(snapshot.balance().spendable));
   * ```
   */
  async sync(options: SyncOptions = {}): Promise<Snapshot> {
    await this.#reload();
    await this.catchUp(options);
    return this.snapshot;
  }

  /**
   * Scans all blocks for funds that Fog cannot find, such as funds received by a non-Fog wallet with the same recovery
   * phrase. Returns a snapshot in which those funds are spendable. Progress is saved, so the next call continues where
   * this one stopped, even after a restart. If the wallet reads the ledger itself, this is equivalent to `sync`.
   *
   * @throws A retryable SdkError `FogUnavailable` if Fog does not have all of the consensus node's blocks yet, or any
   * error from `PaymentAccess.networkState`.
   * @throws The same errors as `sync`, the signal's reason, or an `AbortError` if the wallet is closed.
   * @example
   * ```ts
   * if (wallet.snapshot.coverage.kind === "fogOnly") await wallet.recover({ onProgress: console.log });
   * ```
   */
  async recover(options: SyncOptions = {}): Promise<Snapshot> {
    const { closing } = this.#pipeline.tracker;
    const signal = AbortSignal.any([closing, options.signal ?? closing]);
    await this.#sync.recover({ ...options, signal });
    return this.sync({ signal });
  }

  /**
   * Works like `sync`, but returns the block count instead of computing a snapshot. Intended for applications that use
   * `watch`.
   */
  async catchUp(options: SyncOptions = {}): Promise<BlockCount> {
    await this.#pipeline.sync(options);
    const failure = this.#sync.signerFailure ?? this.#sync.takeSaveFailure();
    if (failure !== undefined) throw failure;
    return this.blockCount;
  }

  /**
   * Yields snapshots, payment updates and connection events, and polls the network while it is in use. It ends when the
   * signal is aborted or the wallet is closed. A slow consumer receives only the latest event for each subject, such as
   * a payment or a server.
   *
   * @example
   * ```ts
   * for await (const event of wallet.events({ pollInterval: 2_000 })) {
   *   if (event.type === "snapshot") console.log(formatTokenAmount(event.snapshot.balance().total));
   *   if (event.type === "payment") console.log(event.payment.id, event.payment.status.state);
   * }
   * ```
   */
  events(options: EventOptions = {}): AsyncGenerator<WalletEvent> {
    const { events, clock } = this.#options;
    return eventStream(
      {
        ...{ events, clock, closing: this.#pipeline.tracker.closing },
        sync: (syncOptions) => this.#reload().then(() => this.#pipeline.sync(syncOptions)),
        firstEvent: () => (this.blockCount > 0n ? { type: "snapshot", snapshot: this.snapshot } : undefined),
      },
      options,
    );
  }

  /**
   * Sends a payment, and resolves when a node has accepted it or it is in the ledger. Call `payment.confirmed()` to
   * wait until it is in a block. A payment is made at most once per idempotency key, even across processes and devices.
   *
   * @throws SdkError `InvalidPayment`, `IdempotencyKeyReused`, `IdempotencyKeyContested`, `FeeTooHigh`, and the same
   * errors as `Wallet.send`.
   * @example
   * ```ts
   * const payment = await wallet.pay(
   *   { to: recipient, amount: parseTokenAmount("12.5") },
   *   { idempotencyKey: "order-42" },
   * );
   * await payment.confirmed();
   * ```
   */
  async pay(to: Payee | readonly Payee[], options: PayOptions & WaitOptions = {}): Promise<Payment> {
    return this.#core.pay(this.#intentOf(to, options), options);
  }

  /**
   * Returns the current cost of a payment without sending it. Throws the same errors as `pay`.
   *
   * @example
   * ```ts
   * const { fee } = await wallet.quote({ to: recipient, amount: parseTokenAmount("12.5") });
   * console.log(`Network fee: ${formatTokenAmount(fee)}`);
   * ```
   */
  async quote(to: Payee | readonly Payee[], options: PayOptions = {}): Promise<Quote> {
    return quoteOf(this.#pipeline, this.#intentOf(to, options)).catch((error: unknown) =>
      this.#rethrow(error),
    );
  }

  /**
   * Returns the largest amount of a token that can be paid after fees.
   *
   * @throws SdkError `UnknownToken`, `NodeUnavailable`, `FogUnavailable`. `SignerUnavailable` if the signer failed to
   * verify some of the token's outputs.
   * @example
   * ```ts
   * const { atOnce } = await wallet.maxSpendable();
   * await wallet.pay({ to: recipient, amount: atOnce }, { idempotencyKey: "sweep-2027-01" });
   * ```
   */
  async maxSpendable(tokenId = 0n): Promise<MaxSpendable> {
    await this.#pipeline.sync({});
    const { signerFailure, source } = this.#sync;
    if (signerFailure && source.outputs.unverified.some(({ amount }) => amount.tokenId === tokenId))
      throw signerFailure;
    const fee = minimumFeeOf(await this.#options.access.networkState(), tokenId);
    const values = this.#pipeline.planner.available(tokenId).map(({ amount }) => amount.value);
    return maxSpendableOf(values, fee);
  }

  /**
   * Yields the merges that are needed before an amount can be paid in one transaction. Each merge is sent only when it
   * is approved. Skipping an approval or leaving the loop stops the merging, and a later call resumes it.
   *
   * @throws SdkError `InsufficientFunds` if the balance does not cover the amount and the merge fees, and any error
   * from `pay`.
   * @example
   * ```ts
   * for await (const step of wallet.merge({ amount: parseTokenAmount("500") })) {
   *   console.log(`Merging ${step.outputs} outputs for ${formatTokenAmount(step.fee)}`);
   *   await step.approve();
   * }
   * ```
   */
  async *merge(goal: MergeGoal, options: WaitOptions = {}): AsyncGenerator<MergeStep, void> {
    try {
      yield* mergeSteps(this.#core, goal, options);
    } catch (error) {
      this.#rethrow(error);
    }
  }

  /**
   * Checks a receipt from a payer. Receipts are untrusted input, so an invalid one returns a status instead of
   * throwing. Payments to a subaddress are recognized only if the wallet tracks it.
   *
   * @throws SdkError The same errors as `sync`.
   * @example
   * ```ts
   * const status = await wallet.verifyReceipt(receiptBytes);
   * if (status.state === "received") console.log("The payment has arrived");
   * ```
   */
  verifyReceipt(receipt: Uint8Array): Promise<ReceiptStatus> {
    return verifyReceipt({ ...this.#core, sync: () => this.#reload().then(this.#core.sync) }, receipt);
  }

  /**
   * Returns a proof that the account holds an output with a particular amount. The proof cannot be used to spend the
   * output, and anyone can check it with `verifyReserve`.
   *
   * @param publicKey The output's public key, 32 bytes.
   * @throws SdkError `UnknownOutput`, and any error from `sync`.
   */
  proveReserve(publicKey: Uint8Array): Promise<Uint8Array> {
    return proveReserve(this.#core, publicKey);
  }

  /**
   * Creates a payment request. `snapshot.paidRequests()` lists the payments for it. Throws the same errors as
   * `addressAt`.
   *
   * @example
   * ```ts
   * const request = wallet.paymentRequest({ amount: parseTokenAmount("3.5"), note: "Two coffees" });
   * console.log(request.uri); // Show this as a QR code, and save request.id with the order.
   * ```
   */
  paymentRequest(options: PaymentRequestOptions = {}): RequestedPayment {
    return requestPayment((index) => this.addressAt(index), this.#options.random, options);
  }

  /**
   * Builds and stores a payment without submitting it, so that it can be reviewed before `submit`. A repeated call with
   * the same key returns the stored transaction, unless the call requests a different fee, change subaddress or memo.
   * Throws the same errors as `pay`, or an `AbortError` if the wallet is closed before the payment is stored.
   *
   * @example
   * ```ts
   * const payment = await wallet.prepare({ to: recipient, amount: parseTokenAmount("12.5") });
   * if (confirm(`Send ${formatTokenAmount(payment.amount)}?`)) await wallet.submit(payment);
   * else await wallet.discard(payment);
   * ```
   */
  async prepare(to: Payee | readonly Payee[], options: PayOptions = {}): Promise<Payment> {
    return this.#withSigner(this.#pipeline.prepare(this.#intentOf(to, options)));
  }

  /**
   * Builds and stores a payment for an offline signer. Unless the wallet uses `softReservations`, the inputs are
   * reserved until the payment is confirmed, expires or is discarded. Recipients cannot identify the sender, because
   * sender memos require the spend key.
   *
   * @throws SdkError `SpendKeyNeeded` if too few outputs are known to be unspent (see `keyImageRequest`), and the same
   * errors as `pay`.
   * @example
   * ```ts
   * const payment = await wallet.prepareUnsigned({ to: recipient, amount: parseTokenAmount("900") });
   * await writeFile("unsigned.json", await payment.signingRequest());
   * ```
   */
  async prepareUnsigned(to: Payee | readonly Payee[], options: UnsignedOptions = {}): Promise<Payment> {
    const intent = this.#intentOf(to, options, this.#options.spendsUnverified);
    const record = await prepareUnsigned(this.#core, intent, options.tombstoneDistance);
    return this.#paymentOf(record);
  }

  /**
   * Verifies and stores an offline signer's response to `Payment.signingRequest`. The payment can then be submitted.
   *
   * @throws SdkError `ForeignAnswer`.
   * @example
   * ```ts
   * const payment = await wallet.acceptSigned(await readFile("signed.json", "utf8"));
   * await wallet.submit(payment);
   * ```
   */
  async acceptSigned(file: string): Promise<Payment> {
    return this.#paymentOf(await acceptSigned(this.#core, this.#sync, file));
  }

  /**
   * Returns a JSON file that requests the missing key images from `mobilecoin signer sync-txos` or full-service's
   * signer. Returns undefined if no key images are missing.
   */
  keyImageRequest(): Promise<string | undefined> {
    return requestKeyImages(this.#core);
  }

  /**
   * Stores an offline signer's response to `keyImageRequest`.
   *
   * @throws SdkError `ForeignAnswer`, `FogUnavailable`.
   */
  async acceptKeyImages(file: string): Promise<Snapshot> {
    const { account, source } = this.#options;
    await this.#sync.addKeyImages(readKeyImages(account, source.outputs, file));
    return this.snapshot;
  }

  /**
   * Returns the JSON file that `parseViewKeys` or full-service needs to watch this account. The file cannot be used to
   * spend, but it reveals the balance and the history. After a sync, it also includes the first block that a watcher
   * has to scan.
   *
   * Anyone who has both a gift code and the account's view key can compute the account's spend key, even after the gift is claimed or
   * cancelled. Do not share this file if the account has created or will create gifts.
   *
   * @throws SdkError `SpendKeyNeeded`.
   */
  viewKeysFile(): string {
    return viewKeysFileOf(this.#options.account, this.#options.source.outputs);
  }

  /**
   * Parses a request file and returns its details for the user to review. A view-only wallet creates the file with
   * `keyImageRequest` or `Payment.signingRequest`. This method works offline.
   *
   * @throws SdkError `ForeignRequest`, `SpendKeyNeeded`.
   */
  readSignerRequest(file: string): SignerRequest {
    return readSignerRequest(this.#options.account, file);
  }

  /**
   * Fulfills a view-only wallet's request by signing its transaction or computing its key images, and returns the
   * response file. Throws the same errors as `readSignerRequest`.
   */
  answerSignerRequest(file: string): string {
    return answerSignerRequest(this.#options.account, file, this.#options.random);
  }

  /**
   * Discards a payment that was prepared but not submitted, and releases its inputs. The payment normally becomes
   * `void` immediately. It becomes `abandoned` instead in two cases:
   *
   * - Its transaction has left the wallet through `transaction`, `signingRequest`, a watcher, an external signer or a
   *   node.
   * - Another wallet instance built it. The store may be a backup, so the transaction may already have been sent.
   *
   * @throws SdkError `InvalidPayment` if the payment may have been submitted; `UnknownPayment`.
   * @example
   * ```ts
   * for (const payment of wallet.openPayments) {
   *   if (payment.status.state === "prepared") await wallet.discard(payment);
   * }
   * ```
   */
  async discard(payment: Payment | string): Promise<Payment> {
    return this.#paymentOf(await this.#pipeline.discard(idOf(payment)));
  }

  /**
   * Submits a prepared payment. The call is idempotent. Throws the same errors as `pay`.
   *
   * @example
   * ```ts
   * await wallet.prepare({ to: recipient, amount: parseTokenAmount("12.5") }, { idempotencyKey: "order-42" });
   * // After the user approves, even in another process:
   * const payment = await wallet.submit("order-42");
   * await payment.confirmed();
   * ```
   */
  async submit(payment: Payment | string, options: WaitOptions = {}): Promise<Payment> {
    return this.#paymentOf(await this.#pipeline.submit(idOf(payment), options));
  }

  /**
   * Adds a transaction that was built elsewhere for this account to the payment journal. Once it is submitted, the
   * wallet reserves its inputs. The wallet keeps proposing it until it is confirmed or can never be confirmed. Adopting
   * the same transaction again under the same id has no effect.
   *
   * @param isSent Whether the transaction may already have been submitted. If it is false, call `submit` to send the
   * transaction.
   * @throws SdkError `IdempotencyKeyReused` if the id belongs to a different transaction.
   */
  async adopt(id: string, tx: Tx, { isSent }: { readonly isSent: boolean }): Promise<Payment> {
    const key = idempotencyKeyOf(id, this.#options.random);
    return this.#paymentOf(await this.#pipeline.adopt(key, preparedPaymentOf(tx), isSent));
  }

  /**
   * Returns the journal's entry for an idempotency key, or undefined if this store has none.
   *
   * @example
   * ```ts
   * const payment = await wallet.payment("order-42");
   * console.log(payment?.status.state ?? "not found");
   * ```
   */
  async payment(id: string): Promise<Payment | undefined> {
    const record = await this.#pipeline.journal.find(id);
    return record && this.#paymentOf(record);
  }

  /**
   * Reads a page of the payment journal, which lists every payment, gift, swap and merge that was made through this
   * store. A payment is appended to the list when it ends or is first read, so resuming from a saved cursor never skips
   * a payment. A listed payment's status can still change: see `onPayment`.
   *
   * @throws RangeError if `after` or `limit` is not a non-negative integer.
   * @example
   * ```ts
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
    const { records, next } = await this.#pipeline.journal.list(after, limit);
    return { payments: records.map((record) => this.#paymentOf(record)), cursor: next };
  }

  /**
   * Calls `listener` synchronously whenever a payment's status or transaction changes. Errors thrown by the listener
   * are ignored. Returns an unsubscribe function.
   *
   * Changes made by other processes are reported when this process next reads the payment. If a payment has already
   * ended by the first read, it is not reported and appears only in `payments`.
   *
   * @example
   * ```ts
   * const unsubscribe = wallet.onPayment(({ id, status }) => console.log(id, status.state));
   * await wallet.sync();
   * unsubscribe();
   * ```
   */
  onPayment(listener: (payment: Payment) => void): () => void {
    return this.#options.events.watch((event) => {
      if (event.type === "payment") isolated(() => listener(event.payment));
    });
  }

  /**
   * Returns the payment's confirmed transaction, or its newest transaction if none has been confirmed. Returns
   * undefined if another device built the transaction or if `discard` deleted it.
   *
   * @throws SdkError `UnknownPayment`.
   */
  async transaction(id: string): Promise<PreparedPayment | UnsignedPayment | undefined> {
    return (await this.#pipeline.journal.apply(id, { type: "exported" })).attempts.at(-1)?.built;
  }

  /** The payments that are prepared, unsigned, pending or rejected (state `refused`). */
  get openPayments(): readonly Payment[] {
    return this.#openRecords.map((record) => this.#paymentOf(record));
  }

  /**
   * Runs the slow setup for the first payment in advance, for example while the user is typing. Calling this method is
   * optional. Throws the same errors as `quote`.
   */
  async warmUp(): Promise<void> {
    const { access, random } = this.#options;
    await warmUp({ address: this.address, access, random });
  }

  /**
   * Saves the synced state immediately. The wallet also saves the state automatically, every ten seconds while it
   * changes and when the wallet is closed. Payments are always saved before they are submitted.
   */
  store(): Promise<void> {
    return this.#sync.save();
  }

  /**
   * Cancels signer requests, stops tracking payments, saves the synced state and disconnects. Pending payments resume
   * when the wallet is next opened. `await using` calls this automatically.
   *
   * @example
   * ```ts
   * try {
   *   await wallet.sync();
   * } finally {
   *   await wallet.close();
   * }
   * ```
   */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    try {
      await this.#pipeline.tracker.close();
      await this.#sync.save();
    } finally {
      await this.#options.disconnect();
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /**
   * Loads the payments, offers and subaddresses that other processes have written to this store. A failure to read the
   * store must not stop a sync.
   */
  async #reload(): Promise<void> {
    await Promise.all([this.#pipeline.reload(), this.#earmarks.refresh(), this.#sync.reloadIssued()]).catch(
      () => {},
    );
  }

  get #openRecords(): readonly PaymentRecord[] {
    return [...this.#pipeline.journal.open.values()].filter(({ state }) => state.kind !== "abandoned");
  }

  #paymentOf(record: PaymentRecord): Payment {
    const { changeSubaddress } = record.terms;
    // Another process may have chosen a subaddress that this process does not track yet.
    if (changeSubaddress !== undefined) this.lookAt(changeSubaddress);
    return new Payment(record, this.#core);
  }

  #publishPayment(record: PaymentRecord, previous: PaymentRecord | undefined): void {
    const isSame =
      previous?.state.kind === record.state.kind &&
      previous.attempts.at(-1)?.id === record.attempts.at(-1)?.id;
    if (!isSame) {
      const payment = this.#paymentOf(record);
      for (const watcher of this.#watchers)
        isolated(() => watcher.payment(payment, this.#exposeToWatchers(record)));
      if (record.state.kind !== "pending" && this.#seenPending.delete(record.id))
        this.#exposeToWatchers(record);
      this.#options.events.emit({ type: "payment", payment });
    }
    this.#publishSnapshot();
  }

  #replay(record: PaymentRecord, watcher: WalletWatcher): void {
    const isPrivate = record.state.kind === "prepared" && record.attempts.at(-1)?.isExposed === false;
    watcher.payment(this.#paymentOf(record), isPrivate ? undefined : this.#exposeToWatchers(record));
    if (!isPrivate) return;
    // Another process may have discarded the payment since this process read it, so use the stored state.
    this.#pipeline.journal
      .apply(record.id, { type: "exported" })
      .then((stored) => {
        if (this.#watchers.has(watcher) && stored.state.kind === "prepared")
          watcher.payment(this.#paymentOf(stored), stored.attempts.at(-1)?.built);
      })
      .catch(() => {});
  }

  /**
   * Returns a payment's newest transaction for delivery to watchers. If the payment is prepared or unsigned, the
   * journal records that the transaction has left the wallet. It does so before handling any later `discard`.
   */
  #exposeToWatchers({ id, state, attempts }: PaymentRecord): PreparedPayment | UnsignedPayment | undefined {
    const attempt = attempts.at(-1);
    if (state.kind === "pending") this.#seenPending.add(id);
    if (attempt?.isExposed === false && (state.kind === "prepared" || state.kind === "unsigned")) {
      this.#pipeline.journal.apply(id, { type: "exported" }).catch(() => {});
    }
    return attempt?.built;
  }

  #publishSnapshot(): void {
    this.#snapshot = undefined;
    const { events } = this.#options;
    if (events.hasListeners) events.emit({ type: "snapshot", snapshot: this.snapshot });
  }

  #intentOf(to: Payee | readonly Payee[], options: PayOptions, spendsUnverified = false): Intent {
    const id = idempotencyKeyOf(options.idempotencyKey, this.#options.random);
    const { account, source } = this.#options;
    for (const index of [options.from, options.changeTo]) {
      if (index !== undefined) this.addressAt(index);
    }
    const find = (publicKey: Uint8Array) =>
      spendsUnverified ? source.outputs.received(publicKey) : source.outputs.findByPublicKey(publicKey);
    return { ...payIntent(account, [to].flat(), id, options, find), spendsUnverified };
  }

  async #withSigner(record: Promise<PaymentRecord>): Promise<Payment> {
    return this.#paymentOf(await record.catch((error: unknown) => this.#rethrow(error)));
  }

  /** Throws `error`, or the signer's failure instead of `InsufficientFunds`, because unverified outputs may be unspent. */
  #rethrow(error: unknown): never {
    const isShort = error instanceof SdkError && error.code === "InsufficientFunds";
    throw (isShort && this.#sync.signerFailure) || error;
  }
}

/** Returns a signer whose key image requests also abort with `closing`. Most syncs have no signal of their own. */
function withKeyImageSignal(signer: TransactionSigner, closing: () => AbortSignal): TransactionSigner {
  if (signer.keyImages === undefined) return signer;
  return {
    sign: (unsigned, call) => signer.sign(unsigned, call),
    keyImages(outputs, call) {
      const signal = AbortSignal.any([closing(), call?.signal ?? closing()]);
      signal.throwIfAborted();
      return abortable(signer.keyImages!(outputs, { ...call, signal }), signal);
    },
  };
}

/**
 * Runs an application's listener and ignores its errors. If such an error reached the pipeline, a stored payment would
 * be reported as failed.
 */
function isolated(listener: () => unknown): void {
  try {
    // A listener on another thread reports its errors through a promise.
    Promise.resolve(listener()).catch(() => {});
  } catch {}
}

function idOf(payment: Payment | string): string {
  return typeof payment === "string" ? payment : payment.id;
}
