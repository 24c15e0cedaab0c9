import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type Clock, wallClock } from "@mobilecoin-ts/runtime";
import type { BlockCount, Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { Gifts } from "../gifts/gifts.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import { OutputLookup } from "../network/output-lookup.ts";
import { adoptedPayment, adoptedTerms } from "../payments/adopted-payment.ts";
import { type MergeGoal, type MergeStep, mergeSteps } from "../payments/merge.ts";
import { type IdentifiedOrder, Outbox } from "../payments/outbox.ts";
import { OutputKeys } from "../payments/output-keys.ts";
import { type Payee, type PayOptions, payeesOrder } from "../payments/payee.ts";
import { Payment } from "../payments/payment.ts";
import type { PaymentRecord } from "../payments/payment-record.ts";
import {
  type PaymentRequestOptions,
  type RequestedPayment,
  requestPayment,
} from "../payments/payment-request.ts";
import { minimumFeeOf, Payments } from "../payments/payments.ts";
import type { PreparedPayment, WaitOptions } from "../payments/prepared-payment.ts";
import { type MaxSpendable, maxSpendableOf, type Quote, quoteOf } from "../payments/quote.ts";
import { type ReceiptStatus, verifyReceipt } from "../payments/receipts.ts";
import type { UnsignedPayment } from "../payments/unsigned-payment.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import {
  answerSignerRequest,
  readSignerRequest,
  type SignerRequest,
  viewKeysFileOf,
} from "../signing/offline-signer.ts";
import {
  acceptKeyImages,
  acceptSigned,
  prepareUnsigned,
  requestKeyImages,
} from "../signing/offline-signing.ts";
import type { TransactionSigner } from "../signing/transaction-signer.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { proveReserve } from "../swaps/reserve-proof.ts";
import { GiftsAndOffers } from "../swaps/set-aside.ts";
import { Swaps } from "../swaps/swaps.ts";
import type { AccountSource, SyncOptions } from "../sync/account-source.ts";
import { AccountSync } from "../sync/account-sync.ts";
import type { AccountOutput } from "../sync/owned-outputs.ts";
import { type Snapshot, takeSnapshot } from "../sync/snapshot.ts";
import type { Subaddresses } from "../sync/subaddress-book.ts";
import { type EventOptions, eventStream } from "./event-stream.ts";
import { TOMBSTONE_DISTANCE } from "./wallet.ts";
import type { WalletCore } from "./wallet-core.ts";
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
  readonly #payments: Payments;
  readonly #outbox: Outbox;
  readonly #core: WalletCore;
  readonly #setAside: GiftsAndOffers;
  /** Money that whoever has a code may take. */
  readonly gifts: Gifts;
  /** One token for another. */
  readonly swaps: Swaps;
  readonly #sync: AccountSync;
  readonly #closing = new AbortController();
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
    const sync = () => this.#syncAndSettle({});
    this.#setAside = new GiftsAndOffers(records, source, () => this.#publishSnapshot());
    this.#payments = new Payments({
      ...{ account, signer, ledger: access, source, random, clock },
      setAside: {
        has: (output) => this.#setAside.has(output) || this.#outbox.isAwaited(output),
        refresh: () => this.#setAside.refresh(),
      },
      sync,
      tombstoneDistance: options.tombstoneDistance ?? TOMBSTONE_DISTANCE,
    });
    this.#outbox = new Outbox({
      ...{ account, payments: this.#payments, source, records, clock },
      now: wallClock.now,
      sync,
      onChange: (record) => {
        const payment = new Payment(record, this.#outbox);
        for (const watcher of this.#watchers)
          watcher.payment(payment, record.unsigned ?? record.attempts.at(-1));
        events.emit({ type: "payment", payment });
        this.#publishSnapshot();
      },
    });
    this.#core = {
      ...{ account, network: access, source, random, clock, payments: this.#payments, outbox: this.#outbox },
      lookup: new OutputLookup(access),
      sync: (how = {}) => this.#syncAndSettle(how),
      pay: (order, waiting = {}) => this.#withSigner(() => this.#outbox.pay(order, waiting)),
    };
    this.gifts = new Gifts(this.#core);
    this.swaps = new Swaps(this.#core, this.#setAside);
  }

  /** Follows payments that were left under way; `openWallet` does it. */
  async resume(): Promise<void> {
    await this.#setAside.refresh();
    await this.#outbox.resume();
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
    this.#snapshot ??= takeSnapshot(account, source, (output) => this.#payments.isHeld(output));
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
    for (const record of this.#outbox.open) {
      watcher.payment(new Payment(record, this.#outbox), record.unsigned ?? record.attempts.at(-1));
    }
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
    const signal = AbortSignal.any([this.#closing.signal, options.signal ?? this.#closing.signal]);
    await this.#sync.recover({ ...options, signal });
    return this.sync({ signal });
  }

  /** As `sync`, for programs that `watch`: adds nothing up. Gives the number of blocks. */
  async catchUp(options: SyncOptions = {}): Promise<BlockCount> {
    await this.#syncAndSettle(options);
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
        ...{ events, clock, closing: this.#closing.signal },
        sync: (how) => this.#syncAndSettle(how),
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
    return this.#core.pay(this.#orderOf(to, options), options);
  }

  /** What a payment would cost as things stand. Throws as `pay`. */
  quote(to: Payee | readonly Payee[], options: PayOptions = {}): Promise<Quote> {
    const { order, id } = this.#orderOf(to, options);
    return quoteOf(this.#payments, order(new OutputKeys(this.#options.account.viewPrivateKey, id)));
  }

  /** The most that can be paid of a token, fees set aside. @throws SdkError `UnknownToken`, `NodeUnavailable`, `FogUnavailable` */
  async maxSpendable(tokenId = 0n): Promise<MaxSpendable> {
    await this.#syncAndSettle({});
    const fee = minimumFeeOf(await this.#options.access.networkState(), tokenId);
    const spendable = this.#options.source.outputs.spendable(tokenId);
    const values = spendable
      .filter((output) => !this.#payments.isHeld(output))
      .map(({ amount }) => amount.value);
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
    return this.#withSigner(() => this.#outbox.prepare(this.#orderOf(to, options)));
  }

  /**
   * The same where the signer cannot be reached: its files are carried there and back, days and restarts later if need be. What the
   * payment spends is set aside until it is made, expires or is discarded. Recipients are not told who paid, as that takes the signer.
   *
   * @throws SdkError `SpendKeyNeeded` where too little is known to be unspent (see `keyImageRequest`), and as `pay`
   */
  async prepareUnsigned(to: Payee | readonly Payee[], options: UnsignedOptions = {}): Promise<Payment> {
    const record = await prepareUnsigned(this.#core, this.#orderOf(to, options), options.tombstoneDistance);
    return new Payment(record, this.#outbox);
  }

  /**
   * Takes what an offline signer answered to `Payment.signingRequest`, and checks it. The payment can be submitted then.
   *
   * @throws SdkError `ForeignAnswer`
   */
  async acceptSigned(file: string): Promise<Payment> {
    return new Payment(await acceptSigned(this.#core, file), this.#outbox);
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
    await acceptKeyImages(this.#core, file);
    this.#sync.markChanged();
    await this.#sync.save();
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

  /** Gives up a payment that was prepared and not submitted. @throws SdkError `InvalidPayment` where it may have left */
  async discard(payment: Payment | string): Promise<Payment> {
    const id = typeof payment === "string" ? payment : payment.id;
    return new Payment(await this.#outbox.discard(id), this.#outbox);
  }

  /** Makes a prepared payment; as often as one likes, it is made once. Throws as `pay`. */
  async submit(payment: Payment | string, options: WaitOptions = {}): Promise<Payment> {
    const id = typeof payment === "string" ? payment : payment.id;
    return new Payment(await this.#outbox.submit(id, options), this.#outbox);
  }

  /**
   * Takes over a transaction that another program built for this account: what it spends is held, and it is proposed until the ledger has
   * it or never can. The same id twice is one payment.
   *
   * @param isSent whether it may have left; otherwise `submit` sends it
   */
  async adopt(id: string, tx: Tx, { isSent }: { readonly isSent: boolean }): Promise<Payment> {
    const record = await this.#outbox.adopt({ id, terms: adoptedTerms(tx) }, adoptedPayment(tx), isSent);
    return new Payment(record, this.#outbox);
  }

  /** What became of a payment, by its idempotency key. */
  async payment(id: string): Promise<Payment | undefined> {
    const record = await this.#outbox.find(id);
    return record && new Payment(record, this.#outbox);
  }

  /**
   * The transaction of a payment that was built last, or awaits its signature; undefined where another device built it.
   *
   * @throws SdkError `UnknownPayment`
   */
  transaction(id: string): Promise<PreparedPayment | UnsignedPayment | undefined> {
    return this.#outbox.transaction(id);
  }

  /** Payments that have not ended. */
  get openPayments(): readonly Payment[] {
    return this.#outbox.open.map((record) => new Payment(record, this.#outbox));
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
    this.#closing.abort();
    try {
      await this.#outbox.close();
      await this.#sync.save();
    } finally {
      await this.#options.disconnect();
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #syncAndSettle(options: SyncOptions): Promise<void> {
    await this.#sync.sync(options);
    await this.#outbox.settle();
  }

  #publishSnapshot(): void {
    this.#snapshot = undefined;
    const { events } = this.#options;
    if (events.isHeard) events.emit({ type: "snapshot", snapshot: this.snapshot });
  }

  #orderOf(to: Payee | readonly Payee[], options: PayOptions): IdentifiedOrder {
    const id = options.idempotencyKey ?? bytesToHex(this.#options.random(16));
    const { account, source } = this.#options;
    for (const index of [options.from, options.changeTo]) {
      if (index !== undefined) this.addressAt(index);
    }
    return payeesOrder(account, [to].flat(), id, options, (publicKey) =>
      source.outputs.findByPublicKey(publicKey),
    );
  }

  /** Makes what has to be signed. */
  async #withSigner(make: () => Promise<PaymentRecord>): Promise<Payment> {
    this.#payments.requireSigner();
    try {
      return new Payment(await make(), this.#outbox);
    } catch (error) {
      // Money that the signer does not speak of is not there.
      const isShort = error instanceof SdkError && error.code === "InsufficientFunds";
      throw (isShort && this.#sync.signerFailure) || error;
    }
  }
}
