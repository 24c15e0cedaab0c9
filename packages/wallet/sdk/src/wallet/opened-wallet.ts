import type { PublicAddress } from "@mobilecoin-ts/account";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { BlockCount, Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { Gifts } from "../gifts/gifts.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import { idempotencyKeyOf } from "../payments/arguments.ts";
import { preparedPaymentOf } from "../payments/attempt.ts";
import type { PaymentContext } from "../payments/context.ts";
import type { Intent } from "../payments/intent.ts";
import { type MergeGoal, type MergeStep, mergeSteps } from "../payments/merge.ts";
import { type Payee, type PayOptions, payIntent } from "../payments/payee.ts";
import { Payment } from "../payments/payment.ts";
import {
  type PaymentRequestOptions,
  type RequestedPayment,
  requestPayment,
} from "../payments/payment-request.ts";
import { Pipeline } from "../payments/pipeline.ts";
import { minimumFeeOf } from "../payments/planner.ts";
import type { PreparedPayment, WaitOptions } from "../payments/prepared-payment.ts";
import { type MaxSpendable, maxSpendableOf, type Quote, quoteOf } from "../payments/quote.ts";
import { type ReceiptStatus, verifyReceipt } from "../payments/receipts.ts";
import type { PaymentRecord } from "../payments/state.ts";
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
import type { AccountOutput } from "../sync/owned-outputs.ts";
import { type Snapshot, takeSnapshot } from "../sync/snapshot.ts";
import type { Subaddresses } from "../sync/subaddress-book.ts";
import { type EventOptions, eventStream } from "./event-stream.ts";
import type { EventHub, WalletEvent } from "./wallet-events.ts";
import { warmUp } from "./warm-up.ts";

export interface OpenedWalletOptions {
  readonly account: AccountKeys;
  /** Undefined where the spend key is out of reach. */
  readonly signer: TransactionSigner | undefined;
  readonly access: PaymentAccess;
  readonly source: AccountSource;
  readonly records: WalletRecords;
  readonly events: EventHub;
  readonly random: RandomBytes;
  readonly clock: Clock;
  readonly tombstoneDistance: bigint | undefined;
  /** Kinds of records that were found damaged and are made anew. */
  readonly damaged: ReadonlySet<string>;
  readonly disconnect: () => Promise<void>;
}

export interface UnsignedOptions extends PayOptions {
  /** Blocks that the payment may take until the ledger has it, the way to the signer and back included: 10,000 unless given, 20,160 at most. */
  readonly tombstoneDistance?: bigint;
}

export interface PaymentPageOptions {
  /** The `cursor` of the previous page. Defaults to the start of the journal. */
  readonly after?: number;
  /** The maximum number of payments to return. Defaults to 100. */
  readonly limit?: number;
}

export interface PaymentPage {
  /** Empty at the end of the journal. */
  readonly payments: readonly Payment[];
  /** The position after this page. */
  readonly cursor: number;
}

/** Is told at once, so it must neither throw nor take long. */
export interface WalletWatcher {
  /** An output of the account, as it is now. */
  output(output: AccountOutput): void;
  /** A payment has come a step further. `built` is its last transaction; undefined where another device made it. */
  payment(payment: Payment, built: PreparedPayment | UnsignedPayment | undefined): void;
}

/**
 * A wallet that outlives its program: what it knows and its payments are stored, and a payment is made once whatever happens.
 * Made by `openWallet`.
 */
export class OpenWallet implements AsyncDisposable {
  readonly #options: OpenedWalletOptions;
  readonly #pipeline: Pipeline;
  readonly #core: PaymentContext;
  readonly #earmarks: GiftsAndOffers;
  /** Money that whoever has a code may take. */
  readonly gifts: Gifts;
  /** One token for another. */
  readonly swaps: Swaps;
  readonly #sync: AccountSync;
  #snapshot: Snapshot | undefined;
  readonly #watchers = new Set<WalletWatcher>();
  #isClosed = false;

  constructor(options: OpenedWalletOptions) {
    const { account, signer, access, source, records, events, random, clock } = options;
    this.#options = options;
    this.#sync = new AccountSync({ signer, source, records, clock });
    this.#sync.subscribe((event) => {
      if (event.type === "changed") this.#publishSnapshot();
      else events.emit({ type: "unreachable", error: event.error });
    });
    const earmarks = new GiftsAndOffers(records, source, () => this.#publishSnapshot());
    const { tombstoneDistance } = options;
    const pipeline = new Pipeline({
      ...{
        account,
        signer,
        network: access,
        sync: this.#sync,
        records,
        earmarks,
        random,
        clock,
        tombstoneDistance,
      },
    });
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

  /** Follows payments that were left under way; `openWallet` does it. */
  async resume(): Promise<void> {
    await this.#earmarks.load();
    await this.#pipeline.resume();
  }

  /** The address to be paid at. */
  get address(): PublicAddress {
    return this.#options.account.defaultSubaddress;
  }

  /** As `Wallet.addressAt`. */
  addressAt(index: bigint): PublicAddress {
    this.#options.source.lookAt(index);
    this.#sync.markUnsaved();
    return this.#options.account.subaddress(index);
  }

  /** Finds outputs of these subaddresses too, also those that came before. Throws as `addressAt`. */
  lookAt(subaddresses: Subaddresses): void {
    this.#options.source.lookAt(subaddresses);
    this.#sync.markUnsaved();
  }

  /** What was known at the end of the last `sync`, at once. */
  get snapshot(): Snapshot {
    const { account, source } = this.#options;
    this.#snapshot ??= takeSnapshot(account, source, (output) => this.#pipeline.planner.isReserved(output));
    return this.#snapshot;
  }

  /** Number of blocks that all that is told is of; as `snapshot.blockCount`, at no cost. */
  get blockCount(): BlockCount {
    return this.#options.source.outputs.blockCount;
  }

  /**
   * For programs that keep sums and lists of their own, which a snapshot would take too long for: tells the watcher of all outputs and open
   * payments, and then of each change at once. Gives what ends that.
   */
  watch(watcher: WalletWatcher): () => void {
    const end = this.#options.source.outputs.watch((output) => watcher.output(output));
    for (const record of this.#openRecords)
      watcher.payment(this.#paymentOf(record), this.#exposeToWatchers(record));
    this.#watchers.add(watcher);
    return () => {
      end();
      this.#watchers.delete(watcher);
    };
  }

  /** What was stored, found damaged and read from the network anew since the wallet was opened; empty as a rule. */
  get rebuilt(): readonly string[] {
    return [...this.#options.damaged];
  }

  /**
   * Learns what is new.
   *
   * @throws SdkError `FogUnavailable`, `NodeUnavailable`: the snapshot stays as it was. `SignerUnavailable`: the snapshot is new, and says
   * by `Balance.unverified` what may be spent.
   */
  async sync(options: SyncOptions = {}): Promise<Snapshot> {
    await this.catchUp(options);
    return this.snapshot;
  }

  /**
   * Scans all blocks for funds that Fog cannot find, such as those that the same recovery phrase received in a wallet
   * without Fog, and returns a snapshot in which they are spendable. Progress is saved, so the next call continues where
   * this one stopped, also after a restart. If the wallet reads the ledger itself, this is the same as `sync`.
   *
   * @throws SdkError as `sync`; the signal's reason; an `AbortError` if the wallet is closed
   * @example
   * if (wallet.snapshot.coverage.kind === "fogOnly") await wallet.recover({ onProgress: console.log });
   */
  async recover(options: SyncOptions = {}): Promise<Snapshot> {
    const signal = AbortSignal.any([
      this.#pipeline.tracker.closing,
      options.signal ?? this.#pipeline.tracker.closing,
    ]);
    await this.#sync.recover({ ...options, signal });
    return this.sync({ signal });
  }

  /** As `sync`, for programs that `watch`: adds nothing up. Gives the number of blocks. */
  async catchUp(options: SyncOptions = {}): Promise<BlockCount> {
    await this.#pipeline.sync(options);
    const failure = this.#sync.signerFailure ?? this.#sync.takeSaveFailure();
    if (failure !== undefined) throw failure;
    return this.blockCount;
  }

  /**
   * What the account has, and what happens to it from now on: asks the network again and again while somebody listens. Ends when the signal aborts
   * or the wallet is closed. Of several events of one kind that a slow listener has not seen it gets the last.
   */
  events(options: EventOptions = {}): AsyncGenerator<WalletEvent> {
    const { events, clock } = this.#options;
    return eventStream(
      {
        ...{ events, clock, closing: this.#pipeline.tracker.closing },
        sync: (how) => this.#pipeline.sync(how),
        firstEvent: () => (this.blockCount > 0n ? { type: "snapshot", snapshot: this.snapshot } : undefined),
      },
      options,
    );
  }

  /**
   * Pays, and resolves when a node has accepted the payment or the ledger holds it; `payment.confirmed()` waits for the latter. With
   * the same idempotency key it is made once, however often this is called, in other processes and on other devices too.
   *
   * @throws SdkError `InvalidPayment`, `IdempotencyKeyReused`, `FeeTooHigh`, and as `Wallet.send`
   */
  async pay(to: Payee | readonly Payee[], options: PayOptions & WaitOptions = {}): Promise<Payment> {
    return this.#core.pay(this.#intentOf(to, options), options);
  }

  /** Returns what a payment would cost now. Throws like `pay`. */
  async quote(to: Payee | readonly Payee[], options: PayOptions = {}): Promise<Quote> {
    return quoteOf(this.#pipeline, this.#intentOf(to, options));
  }

  /** The most that can be paid of a token, fees set aside. @throws SdkError `UnknownToken`, `NodeUnavailable`, `FogUnavailable` */
  async maxSpendable(tokenId = 0n): Promise<MaxSpendable> {
    await this.#pipeline.sync({});
    const fee = minimumFeeOf(await this.#options.access.networkState(), tokenId);
    const values = this.#pipeline.planner.available(tokenId).map(({ amount }) => amount.value);
    return maxSpendableOf(values, fee);
  }

  /**
   * Merges outputs by payments to oneself until an amount can be paid at once: gives them one by one, with what each costs, and has it
   * made once it is approved. Whoever asks for the next without approving, or leaves the loop, ends it; it can be begun again at any
   * time, and goes on where it was left.
   *
   * @throws SdkError `InsufficientFunds`, also where fees would eat it up; as `pay`
   */
  merge(goal: MergeGoal, options: WaitOptions = {}): AsyncGenerator<MergeStep, void> {
    return mergeSteps(this.#core, goal, options);
  }

  /**
   * What a receipt is worth that somebody says to have paid with. It may come from anybody: what is wrong with it is no error.
   * Outputs to subaddresses are known from when `addressAt` was asked for them.
   *
   * @throws SdkError as `sync`
   */
  verifyReceipt(receipt: Uint8Array): Promise<ReceiptStatus> {
    return verifyReceipt(this.#core, receipt);
  }

  /**
   * Proves to anybody that the account holds an output, and how much that is, by a signature that cannot spend it. `verifyReserve`
   * checks it.
   *
   * @param publicKey of the output, 32 bytes
   * @throws SdkError `UnknownOutput`, and as `sync`
   */
  proveReserve(publicKey: Uint8Array): Promise<Uint8Array> {
    return proveReserve(this.#core, publicKey);
  }

  /** Asks to be paid. `snapshot.paidRequests()` tells what was. @throws RangeError as `addressAt` */
  paymentRequest(options: PaymentRequestOptions = {}): RequestedPayment {
    return requestPayment((index) => this.addressAt(index), this.#options.random, options);
  }

  /** Builds a payment and stores it, to be looked at before `submit`. Nothing of it leaves. Throws as `pay`. */
  async prepare(to: Payee | readonly Payee[], options: PayOptions = {}): Promise<Payment> {
    return this.#withSigner(this.#pipeline.prepare(this.#intentOf(to, options)));
  }

  /**
   * The same where the signer cannot be reached: its files are carried there and back, days and restarts later if need be. What the
   * payment spends is set aside until it is made, expires or is discarded. Recipients are not told who paid, as that takes the signer.
   *
   * @throws SdkError `SpendKeyNeeded` where too little is known to be unspent (see `keyImageRequest`), and as `pay`
   */
  async prepareUnsigned(to: Payee | readonly Payee[], options: UnsignedOptions = {}): Promise<Payment> {
    const record = await prepareUnsigned(this.#core, this.#intentOf(to, options), options.tombstoneDistance);
    return this.#paymentOf(record);
  }

  /**
   * Takes what an offline signer answered to `Payment.signingRequest`, and checks it. The payment can be submitted then.
   *
   * @throws SdkError `ForeignAnswer`
   */
  async acceptSigned(file: string): Promise<Payment> {
    return this.#paymentOf(await acceptSigned(this.#core, file));
  }

  /**
   * The file by which an offline signer is asked what is spent, as JSON: `mobilecoin signer sync-txos` and full-service's signer read
   * it. Undefined where the wallet knows all.
   */
  keyImageRequest(): Promise<string | undefined> {
    return requestKeyImages(this.#core);
  }

  /** Takes what an offline signer answered to `keyImageRequest`. @throws SdkError `ForeignAnswer` */
  async acceptKeyImages(file: string): Promise<Snapshot> {
    const { account, source } = this.#options;
    await this.#sync.addKeyImages(readKeyImages(account, source.outputs, file));
    return this.snapshot;
  }

  /**
   * The file by which another wallet watches this account, as JSON: `parseViewKeys` and full-service read it. It spends nothing, and is as
   * secret as the balance. Where the wallet has asked the network, it tells the first block that the other one has to read.
   *
   * @throws SdkError `SpendKeyNeeded`
   */
  viewKeysFile(): string {
    return viewKeysFileOf(this.#options.account, this.#options.source.outputs);
  }

  /**
   * What a wallet that watches this account asks for, by the file of its `keyImageRequest` or `Payment.signingRequest`: for the user to see
   * before it is answered. No network is needed.
   *
   * @throws SdkError `ForeignRequest`, `SpendKeyNeeded`
   */
  readSignerRequest(file: string): SignerRequest {
    return readSignerRequest(this.#options.account, file);
  }

  /** Signs, or tells what is spent: gives the file for the watching wallet. Throws as `readSignerRequest`. */
  answerSignerRequest(file: string): string {
    return answerSignerRequest(this.#options.account, file, this.#options.random);
  }

  /**
   * Discards a payment that was prepared but not submitted, and releases its inputs. It becomes `void` immediately, or
   * `abandoned` if its transaction has left the wallet through `transaction`, `signingRequest`, a watcher or a node.
   *
   * @throws SdkError `InvalidPayment` if the payment may have been submitted; `UnknownPayment`.
   */
  async discard(payment: Payment | string): Promise<Payment> {
    return this.#paymentOf(await this.#pipeline.journal.apply(idOf(payment), { type: "discarded" }));
  }

  /** Submits a prepared payment. It is made once, however often this is called. Throws like `pay`. */
  async submit(payment: Payment | string, options: WaitOptions = {}): Promise<Payment> {
    return this.#paymentOf(await this.#pipeline.submit(idOf(payment), options));
  }

  /**
   * Adds a transaction that other software built for this account to the journal. Once it is submitted, its inputs are
   * reserved and it is proposed until it lands or never can. Adopting it again under the same id has no effect.
   *
   * @param isSent Whether it may already have been submitted. If not, `submit` sends it.
   * @throws SdkError `IdempotencyKeyReused` if the id belongs to a different transaction.
   */
  async adopt(id: string, tx: Tx, { isSent }: { readonly isSent: boolean }): Promise<Payment> {
    const key = idempotencyKeyOf(id, this.#options.random);
    return this.#paymentOf(await this.#pipeline.adopt(key, preparedPaymentOf(tx), isSent));
  }

  /** Returns the journal's entry for an idempotency key, or undefined if this store has none. */
  async payment(id: string): Promise<Payment | undefined> {
    const record = await this.#pipeline.journal.find(id);
    return record && this.#paymentOf(record);
  }

  /**
   * Reads a page of the payment journal, oldest first. The journal has every payment, gift, swap and merge that was made
   * through this store.
   *
   * @example
   * for (let page = await wallet.payments(); page.payments.length > 0; page = await wallet.payments({ after: page.cursor })) {
   *   for (const payment of page.payments) console.log(payment.id, payment.status.state);
   * }
   * @throws RangeError if `after` or `limit` is not a non-negative integer.
   */
  async payments({ after = 0, limit = 100 }: PaymentPageOptions = {}): Promise<PaymentPage> {
    if (![after, limit].every((value) => Number.isSafeInteger(value) && value >= 0)) {
      throw new RangeError(`expected after and limit to be non-negative integers, got ${after} and ${limit}`);
    }
    const { records, next } = await this.#pipeline.journal.list(after, limit);
    return { payments: records.map((record) => this.#paymentOf(record)), cursor: next };
  }

  /**
   * Calls `listener` synchronously whenever a payment's status or transaction changes. Changes made by other processes are
   * reported when this one next reads the payment. The listener must not throw. Returns an unsubscribe function.
   */
  onPayment(listener: (payment: Payment) => void): () => void {
    return this.#options.events.watch((event) => {
      if (event.type === "payment") listener(event.payment);
    });
  }

  /**
   * Returns the transaction of a payment: the one that landed, or otherwise the newest. Returns undefined if another
   * device built it or if `discard` deleted it.
   *
   * @throws SdkError `UnknownPayment`.
   */
  async transaction(id: string): Promise<PreparedPayment | UnsignedPayment | undefined> {
    return (await this.#pipeline.journal.apply(id, { type: "exported" })).attempts.at(-1)?.built;
  }

  /** The payments that are prepared, unsigned, pending or refused. */
  get openPayments(): readonly Payment[] {
    return this.#openRecords.map((record) => this.#paymentOf(record));
  }

  /** Does beforehand what takes the first payment longest, as while the user still types. Nothing hangs on it. Throws as `quote`. */
  async warmUp(): Promise<void> {
    const { access, random } = this.#options;
    await warmUp({ address: this.address, access, random });
  }

  /**
   * Stores what is known at once, as when the program may be ended without `close`. Unasked it is stored every ten seconds at most; payments
   * always are before they leave.
   */
  store(): Promise<void> {
    return this.#sync.save();
  }

  /** Stores what is known, stops following payments, and lets go of the network. They go on when the wallet is opened again. */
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

  get #openRecords(): readonly PaymentRecord[] {
    return [...this.#pipeline.journal.open.values()].filter(({ state }) => state.kind !== "abandoned");
  }

  #paymentOf(record: PaymentRecord): Payment {
    return new Payment(record, this.#core);
  }

  #publishPayment(record: PaymentRecord, previous: PaymentRecord | undefined): void {
    const { changeSubaddress } = record.terms;
    // Another process may have chosen a subaddress that this one does not track yet.
    if (changeSubaddress !== undefined) this.lookAt(changeSubaddress);
    const isSame =
      previous?.state.kind === record.state.kind &&
      previous.attempts.at(-1)?.id === record.attempts.at(-1)?.id;
    if (!isSame) {
      const payment = this.#paymentOf(record);
      for (const watcher of this.#watchers) watcher.payment(payment, this.#exposeToWatchers(record));
      this.#options.events.emit({ type: "payment", payment });
    }
    this.#publishSnapshot();
  }

  /** Returns a payment's newest transaction. The journal records the exposure before it handles any later `discard`. */
  #exposeToWatchers({ id, state, attempts }: PaymentRecord): PreparedPayment | UnsignedPayment | undefined {
    const attempt = attempts.at(-1);
    if (attempt?.isExposed === false && (state.kind === "prepared" || state.kind === "unsigned")) {
      this.#pipeline.journal.apply(id, { type: "exported" }).catch(() => {});
    }
    return attempt?.built;
  }

  #publishSnapshot(): void {
    this.#snapshot = undefined;
    const { events } = this.#options;
    if (events.isHeard) events.emit({ type: "snapshot", snapshot: this.snapshot });
  }

  #intentOf(to: Payee | readonly Payee[], options: PayOptions): Intent {
    const id = idempotencyKeyOf(options.idempotencyKey, this.#options.random);
    const { account, source } = this.#options;
    for (const index of [options.from, options.changeTo]) {
      if (index !== undefined) this.addressAt(index);
    }
    return payIntent(account, [to].flat(), id, options, (publicKey) =>
      source.outputs.findByPublicKey(publicKey),
    );
  }

  async #withSigner(record: Promise<PaymentRecord>): Promise<Payment> {
    try {
      return this.#paymentOf(await record);
    } catch (error) {
      // Without the signer, outputs cannot be verified as unspent, so report the signer failure instead.
      const isShort = error instanceof SdkError && error.code === "InsufficientFunds";
      throw (isShort && this.#sync.signerFailure) || error;
    }
  }
}

function idOf(payment: Payment | string): string {
  return typeof payment === "string" ? payment : payment.id;
}
