import type { AccountKey, PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import type { BlockCount, Tx } from "@mobilecoin-ts/transaction";
import type { AccountSource, SyncOptions } from "../account/account-source.ts";
import { isGift, type WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import { type Snapshot, takeSnapshot } from "../account/snapshot.ts";
import type { Subaddresses } from "../account/subaddresses/subaddress-book.ts";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import { requireSameCopy } from "../package-copy.ts";
import { findOutcome } from "../payments/journal/state.ts";
import { amountWithToken, readValue } from "../payments/model/arguments.ts";
import { checkCall } from "../payments/model/check-call.ts";
import { attachOutcome } from "../payments/model/outcome.ts";
import type {
  PaymentOptions,
  PreparedPayment,
  SubmittedPayment,
  WaitOptions,
} from "../payments/model/prepared-payment.ts";
import { Pipeline } from "../payments/pipeline.ts";
import { historyMemos, type Intent } from "../payments/plan/intent.ts";
import { blockIndexOf, requireAccepted } from "../payments/submit/result.ts";
import type { Submission } from "../payments/submit/submission.ts";
import { preventProxy } from "../prevent-proxy.ts";
import { localSigner } from "../signing/transaction-signer.ts";
import { AccountSync } from "../sync/account-sync.ts";
import { openSource } from "../sync/open-source.ts";
import { readTokenId } from "../token-id.ts";
import { readSyncedAmounts } from "./synced-amounts.ts";

export interface WalletOptions {
  readonly account: AccountKey;
  /** A ledger to scan in full, or a network whose Fog service finds the account's outputs. */
  readonly ledger: LedgerAccess | FogAccess;
  /**
   * The subaddresses to track besides the default one, as indexes or ranges. If the wallet uses Fog, a range can have
   * at most 1,000 indexes.
   */
  readonly subaddresses?: Iterable<Subaddresses>;
  /**
   * The number of consecutive subaddresses to track automatically. The wallet tracks this many from index 0, and this
   * many after each subaddress that has received a payment. Defaults to 100. With Fog, it defaults to 0, because each
   * subaddress needs two Fog search keys whenever there are new blocks.
   */
  readonly gapLimit?: bigint;
  /** The result of an earlier call to `store`. */
  readonly stored?: Uint8Array | undefined;
  readonly random?: RandomBytes;
  readonly clock?: Clock;
  /** The number of blocks after which a payment expires. */
  readonly tombstoneDistance?: bigint;
}

/**
 * A wallet without a store or idempotency keys. It finds an account's outputs, reports its balance and history, and
 * pays through the same pipeline as `OpenWallet`. Most applications should use `openWallet` instead.
 */
export class Wallet {
  readonly #account: AccountKey;
  readonly #network: LedgerAccess | FogAccess;
  readonly #source: AccountSource;
  readonly #pipeline: Pipeline;
  readonly #submitted = new WeakMap<Tx, Submission>();
  #paymentCount = 0;

  /**
   * Creates a wallet.
   *
   * @throws The same RangeError as `addressAt`. Also throws `StoredState`, which is a FogError over Fog and an SdkError
   * otherwise.
   */
  constructor(options: WalletOptions) {
    const { account, ledger, subaddresses = [], gapLimit, stored } = options;
    requireSameCopy({ account, ledger });
    preventProxy(this, "Wallet");
    this.#account = account;
    this.#network = ledger;
    this.#source = openSource(ledger, { account, subaddresses, gapLimit, stored });
    const random = options.random ?? systemRandom;
    const { clock = systemClock, tombstoneDistance } = options;
    const signer = localSigner(account, random);
    const sync = new AccountSync({ account, source: this.#source, signer, records: undefined, clock });
    this.#pipeline = new Pipeline({
      account,
      signer,
      network: ledger,
      sync,
      random,
      clock,
      tombstoneDistance,
      earmarks: { has: isGift, refresh: async () => {} },
    });
  }

  /** The account's default address. */
  get address(): PublicAddress {
    return this.#account.defaultSubaddress;
  }

  /**
   * Returns the public address for a subaddress index, for example to give each customer a separate address. The wallet
   * starts tracking the subaddress and also finds earlier payments to it. Without a local ledger, those payments
   * may appear only after the next `sync`.
   *
   * @throws RangeError if the index is not an unsigned 64-bit integer.
   */
  addressAt(index: bigint): PublicAddress {
    this.#source.lookAt(index);
    return this.#account.subaddress(index);
  }

  /** The number of blocks that the balance and history cover. */
  get blockCount(): BlockCount {
    return this.#source.outputs.blockCount;
  }

  /** All outputs ever received, oldest first. */
  get outputs(): readonly WalletTxOut[] {
    return this.#source.outputs.outputs;
  }

  /**
   * Syncs the account with the ledger.
   *
   * @throws SdkError `FogUnavailable`, which leaves the wallet's state unchanged.
   */
  sync(options: SyncOptions = {}): Promise<void> {
    return this.#pipeline.sync(options);
  }

  /**
   * Serializes the account's state. A new wallet can resume from it if it uses the same kind of ledger access. Returns
   * undefined if a custom source stores no state. The state contains no keys, but it reveals what the account received,
   * so keep it private.
   */
  store(): Uint8Array | undefined {
    return this.#source.store();
  }

  /**
   * Syncs, and returns the `total`, `spendable` and `unverified` amounts of a token, which defaults to 0 (MOB).
   *
   * @throws SdkError `InvalidPayment` if `tokenId` is malformed, and any error from `sync`.
   */
  async balance(tokenId?: bigint): Promise<ReturnType<Snapshot["amounts"]>> {
    const id = readTokenId(tokenId);
    await this.sync();
    const { planner } = this.#pipeline;
    return readSyncedAmounts(
      takeSnapshot(this.#account, this.#source, (output) => planner.isReserved(output)),
      id,
    );
  }

  /** Returns the balances at block `blockCount - 1`, by token id, in smallest units. */
  balances(): ReadonlyMap<bigint, bigint> {
    return this.#source.outputs.balances();
  }

  /**
   * Returns the balances of each subaddress that has received an output, ordered by index. Change goes to
   * `CHANGE_SUBADDRESS` (from the account package), so spending an output deducts its full value from the subaddress
   * that held it.
   */
  balancesBySubaddress(): ReadonlyMap<bigint, ReadonlyMap<bigint, bigint>> {
    return this.#source.outputs.balancesBySubaddress();
  }

  /**
   * Syncs, and builds and signs a payment without submitting it or reserving its inputs.
   *
   * @throws SdkError `InvalidPayment`, `UnknownToken`, `InsufficientFunds`, `WouldNeedDefragmentation`,
   * `NotEnoughMixins`, `FogKeyUnavailable`, `FogUnavailable`.
   */
  prepare(payment: PaymentOptions): Promise<PreparedPayment>;
  async prepare(...args: Parameters<Wallet["prepare"]>): Promise<PreparedPayment> {
    const [payment] = checkCall("Wallet.prepare", args);
    return this.#pipeline.drafter.buildDetached(this.#intentOf(payment));
  }

  /**
   * Proposes a prepared payment, and retries until a node has accepted it or it is in the ledger. Its inputs stay
   * reserved until it is confirmed or can never be confirmed. Submitting the same payment again does not pay twice.
   *
   * @throws SdkError `Rejected` with the node's `result` in `data`, `NodeUnavailable` if no node was reached, and the
   * same errors as `SubmittedPayment.confirmed`.
   */
  submit(payment: PreparedPayment, options?: WaitOptions): Promise<SubmittedPayment>;
  async submit(...args: Parameters<Wallet["submit"]>): Promise<SubmittedPayment> {
    const [payment, options = {}] = checkCall("Wallet.submit", args);
    let submission = this.#submitted.get(payment.tx);
    // A transaction from `send` may have been replaced by a rebuild, so only the original submission knows the
    // payment's outcome.
    if (
      submission === undefined ||
      (submission.state.intent === undefined && submission.state.record?.state.kind !== "paid")
    ) {
      const { id } = await this.#pipeline.adopt(bytesToHex(payment.txHash), payment, false);
      submission = this.#pipeline.tracker.submission(id, {});
      this.#submitted.set(payment.tx, submission);
    }
    return this.#accepted(submission, options);
  }

  /**
   * Syncs, prepares and submits a payment, and rebuilds it if the fee changes or another payment spends its inputs first.
   * Concurrent calls use different inputs or wait for change. Each call is a new payment. Throws the same errors as
   * `prepare` and `submit`.
   */
  send(payment: PaymentOptions, options?: WaitOptions): Promise<SubmittedPayment>;
  async send(...args: Parameters<Wallet["send"]>): Promise<SubmittedPayment> {
    const [payment, options = {}] = checkCall("Wallet.send", args);
    const intent = this.#intentOf(payment);
    return this.#accepted(this.#pipeline.tracker.submission(intent.id, { intent }), options);
  }

  #intentOf({ to, amount, tokenId: token, fee, maxFee, paymentRequestId }: PaymentOptions): Intent {
    const { value, tokenId } = amountWithToken(this.#network, amount, token);
    return {
      id: String(this.#paymentCount++),
      terms: { purpose: "pay", tokenId, amount: value, recipients: [to], detail: "" },
      isUnkeyed: true,
      hasGeneratedId: true,
      fee: readValue(this.#network, fee, tokenId, "fee"),
      maxFee: readValue(this.#network, maxFee, tokenId, "maxFee"),
      memoBuilder: () => historyMemos(this.#account, { paymentRequestId }),
    };
  }

  async #accepted(submission: Submission, options: WaitOptions): Promise<SubmittedPayment> {
    const { tracker, journal } = this.#pipeline;
    // A rebuild replaces the transaction, and a paid record keeps only the one that landed.
    const transaction = () => {
      const built = requireAccepted(submission.state).attempts.at(-1)?.built;
      if (built === undefined || !("tx" in built))
        throw new Error("a submitted payment must have a signed transaction");
      this.#submitted.set(built.tx, submission);
      return built;
    };
    const rethrow = (signal: AbortSignal | undefined) => (error: unknown) => {
      if (signal?.aborted && error === signal.reason) throw error;
      // A journal without a store forgets a payment once it has ended.
      const record = journal.open.get(submission.id) ?? submission.state.record;
      throw attachOutcome(error, {
        outcome: record ? findOutcome(record) : "unpaid",
        idempotencyKey: undefined,
      });
    };
    const accept = async (waitForTurn: () => Promise<boolean>) => {
      await waitForTurn();
      await tracker.accepted(submission, options);
      return transaction();
    };
    const confirm = async (waiting: WaitOptions) => {
      await tracker.ended(submission, waiting);
      Object.assign(payment, transaction());
      return blockIndexOf(requireAccepted(submission.state));
    };
    const payment: SubmittedPayment = {
      ...(await tracker.call({ id: submission.id }, options, accept).catch(rethrow(options.signal))),
      confirmed: (waiting = {}) => confirm(waiting).catch(rethrow(waiting.signal)),
    };
    return payment;
  }
}
