import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Amount, BlockCount } from "@mobilecoin-ts/transaction";
import type { RecoverOptions, SyncOptions } from "../account/account-source.ts";
import type { UnverifiedTxOut, WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { Balance, Snapshot } from "../account/snapshot.ts";
import { type Coverage, limitCoverage } from "../account/state/coverage.ts";
import type { Subaddresses } from "../account/subaddresses/subaddress-book.ts";
import { findSubaddresses, type SubaddressSearchOptions } from "../account/subaddresses/subaddress-search.ts";
import type { RequestTotal } from "../history/request-total.ts";
import { RequestTotals } from "../history/request-totals.ts";
import type { LedgerHeights } from "../network/ledger-access.ts";
import {
  type PaymentRequestOptions,
  type RequestedPayment,
  requestPayment,
} from "../payments/payment-request.ts";
import { type ReceiptOptions, type ReceiptStatus, verifyReceipt } from "../payments/receipts.ts";
import { preventProxy } from "../prevent-proxy.ts";
import type { ScannedBlock } from "../scan/scanned-block.ts";
import { viewKeyOf } from "../signing/account-keys.ts";
import { proveReserve } from "../swaps/reserve-proof.ts";
import { readTokenId } from "../token-id.ts";
import { type EventOptions, eventStream } from "./event-stream.ts";
import type { WalletWatcher } from "./payment-feed.ts";
import { readSyncedAmounts } from "./synced-amounts.ts";
import type { WalletCore } from "./wallet-core.ts";
import type { WalletEvent } from "./wallet-events.ts";

const BLOCKS_PER_READ = 2048;

/** The members of `OpenWallet` that sync the account and report its addresses, funds and incoming payments. */
export abstract class AccountMethods {
  readonly #core: WalletCore;
  readonly #requests: RequestTotals;

  constructor(core: WalletCore) {
    preventProxy(this, "OpenWallet");
    this.#core = core;
    this.#requests = new RequestTotals(core.context, core.earmarks.log, () => this.receivedOutputs());
  }

  /** The account's default address. */
  get address(): PublicAddress {
    return this.#core.options.account.defaultSubaddress;
  }

  /**
   * Returns the public address for a subaddress index, and starts tracking that subaddress.
   *
   * The wallet also finds earlier payments to it, no later than the next `sync`.
   *
   * @param index The subaddress index. Index 0 is `wallet.address`.
   * @returns The address. Converting it to a string returns its printable code.
   * @throws `RangeError` if the index is not an unsigned 64-bit integer.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const customerId = 1042n;
   * console.log(`Deposit to ${wallet.addressAt(customerId)}`);
   * ```
   */
  addressAt(index: bigint): PublicAddress {
    this.trackSubaddresses(index);
    return this.#core.options.account.subaddress(index);
  }

  /**
   * Tracks these subaddresses from now on, and finds earlier payments to them.
   *
   * @param subaddresses An index, or a range `{ from, to }` that excludes `to`.
   * @throws `RangeError` if an index is not an unsigned 64-bit integer.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * wallet.trackSubaddresses({ from: 0n, to: 500n });
   * await wallet.sync();
   * ```
   */
  trackSubaddresses(subaddresses: Subaddresses): void {
    this.#core.trackSubaddresses(subaddresses);
  }

  /** The account's state as of the last sync. */
  get snapshot(): Snapshot {
    return this.#core.snapshot;
  }

  /**
   * The block count to which the wallet is synced. Unlike reading `snapshot.blockCount`, reading this property does not
   * compute any balances.
   */
  get blockCount(): BlockCount {
    return this.#core.options.source.outputs.blockCount;
  }

  /** @internal Whether syncing waits for scanned blocks to be read again, which can take long. */
  get isRereading(): boolean {
    return (this.#core.options.source.rereadCount ?? 0) > 0;
  }

  /** The value of `snapshot.coverage`, without computing any balances. */
  get coverage(): Coverage {
    return limitCoverage(this.#core.options.source.outputs.coverage, this.blockCount);
  }

  /**
   * Replays all outputs and open payments to `watcher`, then reports each change synchronously.
   *
   * Use this in applications that maintain their own balances and lists.
   *
   * If the history is paged, spent outputs are not replayed, so treat any output that the replay omits as spent.
   *
   * @param watcher The callbacks for outputs and payments.
   * @returns A function that unsubscribes the watcher.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const unsubscribe = wallet.watch({
   *   output: ({ state, output }) => console.log(state, output.blockIndex),
   *   payment: ({ id, outcome }) => console.log(id, outcome),
   * });
   * await wallet.sync();
   * unsubscribe();
   * ```
   */
  watch(watcher: WalletWatcher): () => void {
    return this.#core.feed.watch(watcher);
  }

  /** @internal Returns the synced outputs, for code that is kept out of the browser bundle. */
  owned(): WalletCore["options"]["source"]["outputs"] {
    return this.#core.options.source.outputs;
  }

  /**
   * Yields every output that the account has received on a tracked subaddress, spent or not, oldest first.
   *
   * It reads a paged history in parts. Use it to fill a database that `watch` then keeps current.
   *
   * @returns The outputs, including unverified ones, which have no key image.
   * @throws Any error from the store.
   * @example
   * ```ts
   * import { formatAmount, type OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * for await (const { blockIndex, amount } of wallet.receivedOutputs()) console.log(blockIndex, formatAmount(amount));
   * ```
   */
  async *receivedOutputs(): AsyncGenerator<WalletTxOut | UnverifiedTxOut> {
    const { outputs } = this.#core.options.source;
    for (let from: bigint | undefined = 0n; from !== undefined; ) {
      const blocks = await outputs.readBlocks({ from, limit: BLOCKS_PER_READ, oldestFirst: true });
      for (const { received } of blocks) yield* received;
      from = blocks.length < BLOCKS_PER_READ ? undefined : blocks.at(-1)!.blockIndex + 1n;
    }
  }

  /** The kinds of stored records that were found damaged since the wallet was opened. Normally empty. */
  get rebuilt(): readonly string[] {
    return [...this.#core.options.damaged];
  }

  /**
   * Syncs the account, updates the status of open payments, and returns a new snapshot.
   *
   * @param options A signal and a progress callback.
   * @returns The account's balances and outputs at the synced block. It is also available as `wallet.snapshot`.
   * @throws `FogUnavailable` if Fog is unreachable or returns an invalid response.
   * @throws `NodeUnavailable` if no consensus node could be reached.
   * @throws `SignerUnavailable` if the signer does not respond. `wallet.snapshot` is still up to date, and
   * `Balance.unverified` has the amount that may already have been spent.
   * @throws Any error from the store, or the signal's reason if `signal` aborts.
   * @example
   * ```ts
   * import { formatAmount, type OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const snapshot = await wallet.sync({ signal: AbortSignal.timeout(30_000) });
   * console.log(formatAmount(snapshot.amounts().spendable));
   * ```
   */
  async sync(options: SyncOptions = {}): Promise<Snapshot> {
    await this.#core.reload();
    await this.catchUp(options);
    return this.snapshot;
  }

  /**
   * Syncs unless `events` or a React hook is keeping the wallet current, and returns the account's balance of one token.
   *
   * If the wallet is being kept current, this method sends no request, so calling it after a payment arrives does not
   * show Fog who was paid. It then waits for the first sync if necessary, and throws the latest sync's error if that
   * sync failed.
   *
   * @param tokenId The token. Defaults to 0 (MOB).
   * @returns The `total`, `spendable` and `unverified` amounts, as from `snapshot.amounts`.
   * @throws `InvalidPayment` if `tokenId` is not a token id.
   * @throws `ServiceUnavailable` if the wallet's ledger or Fog service has no blocks yet.
   * @throws Any error from `sync`. `wallet.snapshot` still has the last known balance.
   * @example
   * ```ts
   * import { formatAmount, type OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const { total } = await wallet.balance();
   * console.log(formatAmount(total));
   * ```
   */
  async balance(tokenId?: bigint): Promise<Readonly<Record<keyof Balance, Amount>>> {
    const id = readTokenId(tokenId);
    if (!(await this.#core.background.confirmCurrent())) await this.sync();
    return readSyncedAmounts(this.snapshot, id);
  }

  /**
   * Scans blocks for funds that Fog cannot find, such as funds received by a non-Fog wallet with the same recovery
   * phrase, and then syncs.
   *
   * A complete scan also drops the outputs that its blocks lack, and checks spends again. The next call continues where
   * this one stopped, even after a restart. It starts over if it is given the first block of a completed scan, or if
   * that scan contradicted a known output. If the wallet reads the ledger itself, this is equivalent to `sync`.
   *
   * @param options The first block to scan, a signal and a progress callback.
   * @returns A snapshot in which the recovered funds are spendable.
   * @throws `FogUnavailable` if Fog does not have all of the consensus node's blocks yet. The error is retryable.
   * @throws `NodeUnavailable` if no consensus node could be reached.
   * @throws `AbortError` if the wallet is closed.
   * @throws Any error from `sync`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * if (wallet.snapshot.coverage.kind === "fogOnly") await wallet.recover({ onProgress: console.log });
   * ```
   */
  async recover(options: RecoverOptions = {}): Promise<Snapshot> {
    const { closing } = this.#core.pipeline.tracker;
    const signal = AbortSignal.any([closing, options.signal ?? closing]);
    await this.#core.sync.recover({ ...options, signal });
    return this.sync({ signal });
  }

  /**
   * Searches for the subaddresses that `Snapshot.untrackedSubaddresses` reports, tracks those that it finds, and syncs.
   *
   * Over Fog, a subaddress that has received no change is seen only after `recover`.
   *
   * @param options The number of subaddresses to search, a signal and a progress callback.
   * @returns The indexes of the subaddresses that were found.
   * @throws `RangeError` if `count` is invalid.
   * @throws `AbortError` if the wallet is closed.
   * @throws Any error from `sync`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * if ((await wallet.sync()).untrackedSubaddresses.length > 0) await wallet.searchSubaddresses({ count: 100_000n });
   * ```
   */
  async searchSubaddresses(options: SubaddressSearchOptions = {}): Promise<readonly bigint[]> {
    const { account, source } = this.#core.options;
    const { closing } = this.#core.pipeline.tracker;
    const signal = AbortSignal.any([closing, options.signal ?? closing]);
    await this.catchUp({ signal });
    const keys = source.outputs.listUnclaimed().map(({ spendPublicKey }) => spendPublicKey);
    const found = [...source.outputs.unqueried];
    for (const index of found) this.trackSubaddresses(index);
    for await (const index of findSubaddresses(viewKeyOf(account), keys, { ...options, signal })) {
      this.trackSubaddresses(index);
      found.push(index);
    }
    await this.catchUp({ signal });
    return found;
  }

  /**
   * Syncs like `sync`, but does not compute a snapshot.
   *
   * It is intended for applications that use `watch`.
   *
   * @param options A signal and a progress callback.
   * @returns The block count to which the wallet is synced.
   * @throws Any error from `sync`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * console.log(`Synced ${await wallet.catchUp()} blocks`);
   * ```
   */
  async catchUp(options: SyncOptions = {}): Promise<BlockCount> {
    await this.#core.syncAndCompare(options);
    const failure = this.#core.sync.signerFailure ?? this.#core.sync.takeSaveFailure();
    if (failure !== undefined) throw failure;
    return this.blockCount;
  }

  /**
   * @internal Applies the next block synchronously, so that many wallets can share one read of it. Returns false if the
   * caller must call `catchUp` to finish the work, for example because a payment is open. Only `catchUp` saves the state.
   *
   * @param block A block of the ledger that the wallet was opened with.
   * @param heights That ledger's size, which must include the block.
   */
  applyBlock(block: ScannedBlock, heights: LedgerHeights): boolean {
    const { pipeline, sync } = this.#core;
    return pipeline.journal.open.size === 0 && sync.applyBlock(block, heights);
  }

  /**
   * Yields snapshots, payment updates and connection events, and syncs the wallet while it is in use.
   *
   * It ends when the signal is aborted or the wallet is closed. A slow consumer receives only the latest event for each
   * subject, such as a payment or a server.
   *
   * @param options A signal that ends the loop, and the polling interval.
   * @returns The events. An unreachable service is reported as the event `unreachable`, and the wallet keeps retrying.
   * @example
   * ```ts
   * import { formatAmount, type OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * for await (const event of wallet.events()) {
   *   if (event.type === "snapshot") console.log(formatAmount(event.snapshot.amounts().total));
   *   if (event.type === "payment") console.log(event.payment.id, event.payment.status.state);
   * }
   * ```
   */
  events(options: EventOptions = {}): AsyncGenerator<WalletEvent> {
    const { events, clock } = this.#core.options;
    return eventStream(
      {
        events,
        clock,
        background: this.#core.background,
        closing: this.#core.pipeline.tracker.closing,
        blocks: this.#core.blocks,
        readSyncedCount: () => this.#core.syncedCount,
        refresh: () => this.#core.refreshWithoutFog(),
        slowHeightChecks: () => this.#core.slowHeightChecks(),
        sync: async (syncOptions) => {
          await this.#core.reload();
          await this.#core.syncAndCompare(syncOptions);
        },
        firstEvent: () => (this.blockCount > 0n ? { type: "snapshot", snapshot: this.snapshot } : undefined),
      },
      options,
    );
  }

  /**
   * Syncs unless `events` or a React hook is keeping the wallet current, and checks a receipt from a payer.
   *
   * Receipts are untrusted input, so an invalid one returns a status instead of throwing. Payments to a subaddress are
   * recognized only if the wallet tracks it. Anyone who has a copy of a receipt can present it again, so pass `from` to
   * check who paid, and credit each `publicKey` only once.
   *
   * @param receipt The `bytes` or the `text` of a receipt from `payment.receipts`.
   * @param options The address that must have sent the payment. Without the options, any sender is accepted.
   * @returns The receipt's state: `received`, `pending`, `expired` or `invalid`. Only `received` has an amount.
   * @throws `InvalidPayment` if the options are not exactly `{ from }` with a valid address, or if a view-only wallet would
   * have to check the sender.
   * @throws Any error from `sync`.
   * @example
   * ```ts
   * import { formatAmount, type OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const recipient: string; // An address's printable code.
   * declare const receiptBytes: Uint8Array;
   *
   * const status = await wallet.verifyReceipt(receiptBytes, { from: recipient });
   * if (status.state === "received") console.log(formatAmount(status), "has arrived");
   * ```
   */
  verifyReceipt(receipt: Uint8Array | string, options?: ReceiptOptions): Promise<ReceiptStatus> {
    return verifyReceipt({ ...this.#core.context, sync: () => this.#syncUnlessCurrent() }, receipt, options);
  }

  /** Syncs unless an event stream has done so. A sync in reaction to a receipt would show Fog who was paid. */
  async #syncUnlessCurrent(): Promise<void> {
    // If the stream's sync has failed, `syncedCount` is undefined, and the sync below reports the error.
    const hasStream = await this.#core.background.confirmCurrent().catch(() => true);
    if (hasStream && this.#core.syncedCount !== undefined) return;
    await this.#core.reload();
    await this.#core.context.sync();
  }

  /**
   * @internal Returns the total that the account has paid to a request as of the last sync, or undefined if `request` is
   * not the code or URI of a request with an id. Throws the same errors as `history`.
   *
   * @param exceptKey The idempotency key of a payment that does not count as pending.
   */
  readRequestTotal(request: string, exceptKey?: string): Promise<RequestTotal | undefined> {
    return this.#requests.read(request, exceptKey);
  }

  /**
   * Syncs, and returns a proof that the account holds an output with a particular amount.
   *
   * The proof cannot be used to spend the output, and anyone can check it with `verifyReserve`.
   *
   * @param publicKey The output's public key, 32 bytes.
   * @returns The serialized proof.
   * @throws `UnknownOutput` if the account has no unspent output with this public key.
   * @throws `SpendKeyNeeded` if the wallet is view-only, even if it has a signer.
   * @throws Any error from `sync`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const [output] = (await wallet.sync()).unspent;
   * const proof = output && (await wallet.proveReserve(output.txOut.publicKey));
   * ```
   */
  proveReserve(publicKey: Uint8Array): Promise<Uint8Array> {
    return proveReserve(this.#core.context, publicKey);
  }

  /**
   * Creates a payment request as a printable code and a `mob:` URI.
   *
   * `snapshot.paidRequests()` lists the payments for it.
   *
   * @param options The amount, the note and the receiving subaddress.
   * @returns The request's id, code and URI. The wallet does not store the request, so save its id.
   * @throws `InvalidPayment` if `amount` or `tokenId` is malformed, such as a string that `parseAmount` rejects.
   * @throws `AmountTooLarge` if `amount` is a bigint above 2^64 - 1.
   * @throws `AccountError` if the note makes the request longer than about 2,000 bytes, or `id` is not an unsigned
   * 64-bit integer.
   * @throws `RangeError` if `subaddress` is not an unsigned 64-bit integer.
   * @example
   * ```ts
   * import { type OpenWallet, parseAmount } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const request = wallet.paymentRequest({ amount: parseAmount("3.5 MOB"), note: "Two coffees" });
   * console.log(request.uri); // Show this as a QR code, and save request.id with the order.
   * ```
   */
  paymentRequest(options: PaymentRequestOptions = {}): RequestedPayment {
    return requestPayment(
      (index) => this.addressAt(index),
      this.#core.options.random,
      options,
      this.#core.options.access,
    );
  }

  /**
   * Saves the synced state immediately.
   *
   * The wallet also saves the state automatically, every ten seconds while it changes and when the wallet is closed.
   * Payments are always saved before they are submitted.
   *
   * @throws Any error from the store.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * // The browser may never resume a hidden page.
   * document.addEventListener("visibilitychange", async () => {
   *   if (document.hidden) await wallet.save();
   * });
   * ```
   */
  save(): Promise<void> {
    return this.#core.sync.save();
  }
}
