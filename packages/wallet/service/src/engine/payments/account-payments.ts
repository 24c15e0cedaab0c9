import { addressesEqual, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { CodedError } from "@mobilecoin-ts/runtime";
import {
  type OpenWallet,
  type Payment,
  type PaymentAttempt,
  type PaymentOutput,
  SdkError,
  type UnsignedPayment,
} from "@mobilecoin-ts/sdk";
import { cancellationIdOf } from "@mobilecoin-ts/sdk/internal";
import {
  type Amount,
  keyImagesOf,
  type Tx,
  type TxOut,
  type TxPrefix,
  txHash,
} from "@mobilecoin-ts/transaction";
import { txSignRequestFile, txSignResponseFile } from "@mobilecoin-ts/transaction/offline";
import { AccountListMethods, type ListSource } from "../../compat/sync-lists.ts";
import type { Read } from "../../database/program.ts";
import type { AccountContext, AccountWallet } from "../accounts/account-wallet.ts";
import { walletOrderOf } from "../accounts/order-options.ts";
import { txoIdOf } from "../accounts/txo-id.ts";
import type {
  Authorize,
  BuiltTransaction,
  CancelOptions,
  CancelResult,
  ClaimOptions,
  FinishedTransaction,
  ServiceAccount,
  ServiceOrder,
  SubmitOptions,
  SweepOrder,
  TransactionLog,
  Txo,
} from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { AccountKeys } from "../store/account-record.ts";
import type { LogRecord } from "../views/log-record.ts";
import type { OwnTxo } from "../views/own-txo.ts";
import type { CallNotes } from "../views/payment-indexer.ts";
import { builtOutputsOf, loggedInputOf, loggedOutputOf, nameLog, txOutsOf } from "../views/payment-view.ts";
import { logNotFound, type Queries } from "../views/queries.ts";
import { readCurrent } from "../views/reads.ts";
import { receivedTxo } from "../views/txo-views.ts";
import { findAttempt } from "./find-payment.ts";
import { toNotSynced } from "./not-synced.ts";
import { findOwnOutputs, type Movement, readOutflow, type Spender } from "./outflow.ts";
import {
  generatedKey,
  isKeyOfClaim,
  isKeyOfTransaction,
  keyOfClaim,
  keyOfTransaction,
} from "./payment-ids.ts";
import { requireSweepable, runSweep } from "./sweep.ts";
import {
  hasUnknownOutcome,
  isUnsent,
  toUnknownOutcome,
  toUnpaidOutcome,
  type Uncertainty,
} from "./unknown-outcome.ts";

/** The error codes that may no longer occur once the account has more key images. */
const FUNDS_ERRORS: ReadonlySet<string> = new Set(["InsufficientFunds", "WouldNeedDefragmentation"]);

export interface PaymentsContext extends AccountContext {
  readonly queries: Queries;
  /** Queries the network's minimum fee. Returns undefined if the token is not accepted. */
  readonly readMinimumFee: (tokenId: bigint) => Promise<bigint | undefined>;
  /** Splits an account's outputs if its pool is short, so that the `next` payment remains possible. It never throws. */
  readonly refillPool: (accountId: string, next: readonly Amount[]) => Promise<void>;
  /** Stops an account's splits and automatic merges until the result is disposed. */
  readonly pausePool: (accountId: string) => Promise<Disposable>;
}

/** A payment's idempotency key, the notes for its log, and the call to the wallet. */
type Step = [idempotencyKey: string, notes: CallNotes, run: (wallet: OpenWallet) => Promise<Payment>];

/** The payment of a spending call. */
interface Call {
  readonly idempotencyKey: string;
  readonly isFirstRequest?: boolean | undefined;
  /** Whether the call cancels the payment. Its error then describes the cancellation, and not the payment. */
  readonly isCancellation?: boolean;
}

/** The base class of an account. It implements the payment methods of `ServiceAccount` with the SDK's wallet. */
export abstract class AccountPayments extends AccountListMethods implements Spender {
  abstract readonly keys: AccountKeys;
  abstract readonly mainAddress: PublicAddress;
  abstract readonly assigned: Spender["assigned"];
  abstract readonly opened: AccountWallet;
  abstract readonly kind: ServiceAccount["kind"];
  abstract readonly isManagedByHardwareWallet: boolean;
  abstract readonly requiresSpendSubaddress: boolean;
  abstract readonly keyImageImports: number;
  readonly #context: PaymentsContext;
  /** The spending calls in progress. */
  readonly #calls = new Set<Call>();

  constructor(context: PaymentsContext) {
    super();
    this.#context = context;
  }

  abstract isTracked(index: bigint): boolean;
  abstract lookAt(index: bigint): Promise<void>;
  abstract syncWithHardwareWallet(): Promise<void>;

  protected get listSource(): ListSource {
    return this.#context;
  }

  async build(order: ServiceOrder): Promise<BuiltTransaction> {
    const call = identify(order);
    const { idempotencyKey, isFirstRequest } = call;
    using _hold = this.#hold(idempotencyKey);
    return await this.#spend(call, async () => {
      const { payees, options } = await this.#walletOrder({ ...order, idempotencyKey });
      const failed = await this.#findFailedInBackup(idempotencyKey, (log) => hasPayees(log, order.payees));
      if (failed !== undefined) return this.describe(failed.id);
      const notes = { comment: order.comment, isFirstRequest };
      const building =
        canSign(this) && !order.isUnsigned
          ? this.#signed(idempotencyKey, notes, (wallet) => wallet.prepare(payees, options))
          : this.#logged(idempotencyKey, notes, (wallet) => wallet.prepareUnsigned(payees, options));
      const { id, status, tombstoneBlockIndex } = await building.catch((error: unknown) => {
        // A build takes no signal, so it aborts only if the account's wallet closes.
        if (!(error instanceof Error && error.name === "AbortError")) throw error;
        throw new WalletServiceError(
          "Closed",
          "the transaction was not built, because the account was resynced or removed, or the service is shutting down",
          { cause: error },
        );
      });
      if (status === "built") await this.#recordLifetime(tombstoneBlockIndex);
      return this.describe(id);
    });
  }

  async pay(
    order: ServiceOrder,
    { comment = order.comment, signal }: SubmitOptions = {},
  ): Promise<TransactionLog> {
    const call = identify(order);
    const { idempotencyKey, isFirstRequest } = call;
    using _hold = this.#hold(idempotencyKey);
    return await this.#spend(call, async () => {
      if (!canSign(this)) throw viewOnly();
      const { payees, options } = await this.#walletOrder({ ...order, idempotencyKey });
      const failed = await this.#findFailedInBackup(idempotencyKey, (log) => hasPayees(log, order.payees));
      if (failed !== undefined) return failed;
      const amounts = order.payees.map(({ amount }) => amount);
      if (order.inputs === undefined) await this.#context.refillPool(this.id, amounts);
      return this.#signed(idempotencyKey, { comment, isFirstRequest }, (wallet) =>
        wallet.pay(payees, { ...options, ...(signal && { signal }) }),
      );
    });
  }

  async sweep(order: SweepOrder, { signal }: Pick<SubmitOptions, "signal"> = {}): Promise<TransactionLog> {
    const call = identify(order);
    const { idempotencyKey, isFirstRequest } = call;
    using _hold = this.#hold(idempotencyKey);
    return await this.#spend(call, async () => {
      requireSweepable(this);
      await this.#walletOrder({ ...order, idempotencyKey, payees: [] });
      const failed = await this.#findFailedInBackup(idempotencyKey, ({ outputs }) =>
        outputs.every(({ recipient }) => addressesEqual(recipient, order.to)),
      );
      if (failed !== undefined) return failed;
      using _pause = await this.#context.pausePool(this.id);
      return await this.#logged(idempotencyKey, { comment: order.comment, isFirstRequest }, (wallet) =>
        runSweep(wallet, order, idempotencyKey, signal),
      );
    });
  }

  /**
   * Returns the log of a payment that had failed in a restored backup, while that failure is in doubt. Its request must
   * not build anything, because the payee may have been paid in another way since.
   *
   * @throws SdkError `IdempotencyKeyReused` if `isRepeated` finds that the request has other terms.
   */
  async #findFailedInBackup(
    idempotencyKey: string,
    isRepeated: (log: TransactionLog) => boolean,
  ): Promise<TransactionLog | undefined> {
    const log = this.#context.horizon.restoreCount > 0n ? await this.#findLog(idempotencyKey) : undefined;
    if (!log?.doubt?.hadFailedInBackup) return undefined;
    if (isRepeated(log)) return log;
    throw new SdkError(
      "IdempotencyKeyReused",
      "the idempotency key belongs to a payment with different payees or amounts; use a new key for each payment",
      { data: { outcome: "unpaid" } },
    );
  }

  cancel(idempotencyKey: string, options: CancelOptions = {}): Promise<CancelResult> {
    const call = { idempotencyKey, isCancellation: true };
    return this.#spend(call, async () => {
      const { wallet, payments } = this.opened;
      const payment = (await wallet.payment(idempotencyKey)) ?? logNotFound(idempotencyKey);
      const { tokenId, purpose, status } = payment;
      const isOpen = payment.outcome === "unpaid" ? status.state !== "void" : status.state === "waiting";
      // Discarding costs nothing, and is final unless a copy of the transaction may exist.
      if (isOpen && purpose !== "adopted" && !options.isDryRun) await wallet.discard(idempotencyKey);
      const hasFailed = async () =>
        (await wallet.payment(idempotencyKey))?.status.state === "void" &&
        !(await this.#findUncertainty(call));
      const isNeeded = payment.outcome !== "paid" && !(await hasFailed());
      if (isNeeded && !canSign(this))
        throw new WalletServiceError(
          "ViewOnly",
          "a cancellation needs the spend key; wait until the payment is confirmed or expires",
        );
      if (isNeeded && !options.isDryRun) await this.#sendCancellation(payment, options);
      const cancellationId = cancellationIdOf(idempotencyKey);
      for (const key of [idempotencyKey, cancellationId]) await payments.reindex(key);
      const [log, cancellation] = [await this.#findLog(idempotencyKey), await this.#findLog(cancellationId)];
      const outcome = log?.outcome ?? ((await hasFailed()) ? "unpaid" : "unknown");
      const charged = cancellation?.outcome === "unpaid" ? undefined : cancellation?.fee.value;
      const minimum = isNeeded && options.isDryRun ? await this.#context.readMinimumFee(tokenId) : undefined;
      return { log, outcome, cancellation, fee: { value: minimum ?? charged ?? 0n, tokenId } };
    });
  }

  async #sendCancellation(
    { id, changeSubaddress }: Payment,
    { maxFee, authorize }: CancelOptions,
  ): Promise<void> {
    const check = this.#checkBuilds(authorize, changeSubaddress);
    const options = { ...check, untilAccepted: true, ...(maxFee !== undefined && { maxFee }) };
    await this.#withSigner(cancellationIdOf(id), () =>
      this.opened.wallet.cancel(id, options).catch((error: unknown) => {
        throw toNotSynced(error) ?? error;
      }),
    );
  }

  async mayLand(idempotencyKey: string): Promise<boolean> {
    return (await this.#findUncertainty({ idempotencyKey })) !== undefined;
  }

  async syncFunds(order: ServiceOrder): Promise<void> {
    const { payees, options } = await this.#walletOrder(order);
    await this.opened.wallet.quote(payees, options).catch((error: unknown) => {
      const failure = toNotSynced(error) ?? error;
      // The caller's own coin selection reports every final error.
      if (!(failure instanceof SdkError) || failure.retryable) throw failure;
    });
  }

  async submit(logId: string, options: SubmitOptions = {}): Promise<TransactionLog> {
    const { wallet } = this.opened;
    const named = await this.#log(logId);
    const found = options.tx && (await findAttempt(wallet, options.tx));
    // A registered transaction can have the same log id as a payment that was built later.
    const log = (await this.#findLog(found?.payment.id ?? named.idempotencyKey)) ?? logNotFound(logId);
    const { idempotencyKey } = log;
    const payment = found?.payment ?? (await wallet.payment(idempotencyKey));
    const isRelated = log.id === logId || idempotencyKey === named.idempotencyKey;
    if (options.tx && payment && !(found && isRelated)) {
      throw new WalletServiceError(
        "InvalidArgument",
        "nothing was submitted, because the transaction does not belong to this transaction log",
      );
    }
    // Another transaction may have created the same payee outputs, or may still create them.
    const show = ({ id }: TransactionLog) => this.#read((queries) => queries.transactionLog(id));
    return this.#spend({ idempotencyKey }, async () => {
      let shown = await show(log);
      if (shown.doubt?.hadFailedInBackup) return shown;
      if (shown.status === "failed") {
        throw new WalletServiceError(
          "TransactionFailed",
          "this transaction can no longer enter the ledger, and it paid nothing; build a new one with the same idempotency_key, if it had one",
          { data: { id: logId } },
        );
      }
      const attempt = found?.attempt ?? payment?.attempts.find(({ id }) => id === payment.txHash);
      if (shown.status !== "succeeded") {
        if (payment?.status.state === "void" || attempt?.state === "failed") throw superseded(shown);
        if (payment === undefined || attempt === undefined) {
          throw new SdkError(
            payment ? "SpendKeyNeeded" : "UnknownPayment",
            "this log has no signed transaction; submit the signed transaction itself",
          );
        }
        shown = await show(await this.#send(log, payment, attempt, options));
      }
      if (shown.status === "succeeded" && options.tx && !(await this.#hasLanded(options.tx, shown)))
        throw superseded(shown);
      return shown;
    });
  }

  /** Returns whether a succeeded log was paid by this transaction, and not by an equivalent one. */
  async #hasLanded(tx: Tx, { outputs, finalizedBlockIndex }: TransactionLog): Promise<boolean> {
    const found = await findAttempt(this.opened.wallet, tx);
    if (found?.attempt?.state === "paid") return true;
    const ids = new Set(tx.prefix.outputs.map((txOut) => txoIdOf(txOut)));
    // A migrated log has no payment, and its outputs are those that landed.
    if (found === undefined || finalizedBlockIndex === undefined)
      return outputs.every(({ txoId }) => ids.has(txoId));
    const block = await this.#context.ledger.blockOutputs(finalizedBlockIndex);
    return block.outputs.filter((txOut) => ids.has(txoIdOf(txOut))).length === ids.size;
  }

  /** Sends exactly one attempt of a payment, even if the payment is rebuilt in the meantime. */
  async #send(
    log: TransactionLog,
    { id, status }: Payment,
    attempt: PaymentAttempt,
    { tx, comment, signal, authorize }: SubmitOptions,
  ): Promise<TransactionLog> {
    if (authorize !== undefined && status.state !== "underWay" && status.state !== "paid") {
      // All attempts of a payment pay the same amounts to the same payees.
      const { payees } = await this.#read((queries) => queries.outflow(this.id, log.id));
      await authorize({ payees, fee: attempt.fee });
    }
    let attemptId = attempt.id;
    if (tx !== undefined && attempt.txHash === undefined && attempt.state === "open") {
      await this.acceptSigned(log.id, tx);
      // Signing changes an attempt's id.
      attemptId = (await findAttempt(this.opened.wallet, tx))?.attempt?.id ?? attemptId;
    }
    return this.#logged(id, { comment }, (wallet) =>
      wallet.submit(id, { attempt: attemptId, ...(signal && { signal }) }),
    );
  }

  /** Runs a spending call, and adds its payment's outcome and idempotency key to any error. */
  async #spend<T>(call: Call, task: () => Promise<T>): Promise<T> {
    this.#calls.add(call);
    try {
      return await task();
    } catch (error) {
      // The error is still complete without the log's id.
      const log = await this.#findLog(call.idempotencyKey).catch(() => undefined);
      const failed = { ...call, ...(log && { id: log.id }) };
      // These errors reject the request permanently, regardless of the outcome of the payment that has its key.
      const isOtherRequest =
        error instanceof SdkError && ["IdempotencyKeyReused", "GiftUnavailable"].includes(error.code);
      if (isOtherRequest && !call.isCancellation && !hasUnknownOutcome(error))
        throw toUnpaidOutcome(error, call);
      // An unreadable journal does not show that nothing was sent.
      const found = await this.#findUncertainty(call).catch(() => "unreadable" as const);
      const uncertainty = found ?? (hasUnknownOutcome(error) ? "elsewhere" : undefined);
      // The APIs report an unexpected error as such, with an unknown outcome.
      if (isUnsent(uncertainty) && !(error instanceof CodedError)) throw error;
      throw uncertainty ? toUnknownOutcome(error, failed, uncertainty) : toUnpaidOutcome(error, failed);
    } finally {
      this.#calls.delete(call);
    }
  }

  /** Returns the reason why a call's payment may be in the ledger, now or later, or undefined if it is unpaid. */
  async #findUncertainty(call: Call): Promise<Uncertainty | undefined> {
    const { idempotencyKey, isFirstRequest } = call;
    const { finality, horizon, queries } = this.#context;
    // A concurrent call may send the payment after the journal has been read.
    const isBusy = [...this.#calls].some(
      (other) => other !== call && other.idempotencyKey === idempotencyKey,
    );
    const payment = await this.opened.wallet.payment(idempotencyKey);
    if (payment?.isCancelled) return undefined;
    const stored = payment && (await this.#read(({ logs }) => logs.findPayment(this.id, idempotencyKey)));
    const log = stored?.entry?.value.log;
    const payments = payment ? [payment] : [];
    // Transactions that create the same payee outputs make the same payment.
    for (const other of log ? await this.#findLogsOf(log.outputs) : []) {
      if (other.status === "succeeded") return "sent";
      const twin = await queries.account(other.accountId).opened.wallet.payment(other.idempotencyKey);
      if (twin !== undefined) payments.push(twin);
    }
    const states = payments.filter(({ outcome }) => outcome !== "unpaid").map(({ status }) => status.state);
    if (states.some((state) => !["prepared", "unsigned", "waiting"].includes(state))) return "sent";
    if (states.length > 0) return states.includes("waiting") ? "elsewhere" : "exported";
    const known = log ?? {
      idempotencyKey,
      restoresWhenGenerated: isFirstRequest ? horizon.restoreCount : undefined,
    };
    return isBusy || finality.mayHaveLostTransaction(this.opened, known) ? "elsewhere" : undefined;
  }

  async claimGift(code: string, { subaddress = 0n }: ClaimOptions = {}): Promise<TransactionLog> {
    if (this.kind !== "full") throw viewOnly();
    const idempotencyKey = keyOfClaim(code);
    using _hold = this.#hold(idempotencyKey);
    await this.#track(subaddress);
    return await this.#spend({ idempotencyKey }, () =>
      this.#logged(idempotencyKey, {}, (wallet) => wallet.gifts.claim(code, { subaddress })),
    );
  }

  async acceptSigned(logId: string, tx: Tx): Promise<TransactionLog> {
    const { idempotencyKey } = await this.#log(logId);
    const { wallet } = this.opened;
    const payment = await wallet.payment(idempotencyKey);
    // The signature may be for any of the payment's signing requests.
    const found = await wallet.findPayment({ tx });
    const attempt = found?.payment.id === idempotencyKey ? found.attempt?.id : undefined;
    const built = await wallet.transaction(idempotencyKey, { attempt });
    if (payment === undefined || built === undefined || "tx" in built) {
      throw new WalletServiceError("InvalidArgument", "this transaction does not need a signature");
    }
    const { accountId } = txSignRequestFile.parse(await payment.signingRequest());
    const keyImages = keyImagesOf(tx.signature);
    const txos = built.inputs.flatMap((txOutPublicKey, i) => {
      const keyImage = keyImages[i];
      return keyImage === undefined ? [] : [{ txOutPublicKey, keyImage }];
    });
    const file = txSignResponseFile.format({
      accountId,
      tx: { ...tx, feeMapDigest: new Uint8Array(0) },
      txos,
    });
    return this.#logged(idempotencyKey, {}, () => wallet.acceptSigned(file));
  }

  async register(finished: FinishedTransaction): Promise<TransactionLog> {
    const { tx, payees, changeSubaddress, authorize, isFirstRequest, isPrivate = false } = finished;
    const { id: accountId, opened } = this;
    const idempotencyKey = keyOfTransaction(tx);
    const inputs = await this.#findInputs({ tx });
    const { outflow, own } = await this.#read(() =>
      this.#readMovement(tx.prefix, inputs, payees, changeSubaddress),
    );
    await this.#requireNoConflict(tx, payees);
    if (finished.origin === "service") await this.#requireNotFailedInBackup(payees);
    await authorize?.(outflow);
    await this.#recordLifetime(tx.prefix.tombstoneBlock);
    // Transactions built with the same caller-supplied `tx_private_key` share an output key, but each transaction needs
    // its own log.
    const usualId = nameLog(payees.map(({ txOut }) => txOut));
    const isTaken =
      usualId === undefined || (await this.#read(({ logs }) => logs.findById(usualId))) !== undefined;
    const hash = bytesToHex(txHash(tx));
    const isOwn = (payee: Movement["payees"][number]) =>
      own.some(({ txOut }) => isSameOutput(txOut, payee.txOut));
    const declared: LogRecord = {
      id: isTaken ? hash : usualId,
      otherIds: isTaken ? [] : [hash],
      accountId,
      idempotencyKey,
      status: "signed",
      inputs: inputs.map(loggedInputOf),
      outputs: payees.map((payee) => loggedOutputOf(payee, isOwn(payee))),
      change: excludePayees(own, payees).map((output) => loggedOutputOf(output, true)),
      fee: tx.prefix.fee,
      feeTokenId: tx.prefix.feeTokenId,
      tombstoneBlockIndex: tx.prefix.tombstoneBlock,
      submittedBlockIndex: undefined,
      finalizedBlockIndex: undefined,
      createdAt: BigInt(Date.now()),
      comment: "",
    };
    opened.index.add({ declared });
    return this.#logged(idempotencyKey, { isFirstRequest }, (wallet) =>
      wallet.adopt(idempotencyKey, tx, { isSent: false, isPrivate }),
    );
  }

  /** Rejects a new transaction that repeats the `tx_private_key` of a payment for which `#findFailedInBackup` would match. */
  async #requireNotFailedInBackup(payees: Movement["payees"]): Promise<void> {
    for (const stored of await this.#findLogsOf(payees)) {
      const log = this.#context.queries.describeLog(stored);
      if (log.doubt?.hadFailedInBackup) throw failedInBackup(log);
    }
  }

  /**
   * Rejects a transaction that the journal lacks, although it shares an output with a payment that the wallet built. It
   * is a lost build of that payment, so a separate log could fail while the payment succeeds. If the two have the same
   * payee outputs, they share a log instead.
   */
  async #requireNoConflict(tx: Tx, payees: Movement["payees"]): Promise<void> {
    const { wallet } = this.opened;
    if ((await wallet.findPayment({ tx })) !== undefined) return;
    for (const { publicKey } of tx.prefix.outputs) {
      const { payment } = (await wallet.findPayment({ outputPublicKey: publicKey })) ?? {};
      if (payment === undefined || payment.purpose === "adopted") continue;
      const id = nameLog(await payment.outputs());
      if (id === nameLog(payees.map(({ txOut }) => txOut))) continue;
      throw new WalletServiceError(
        "InvalidArgument",
        `nothing was submitted, because the transaction is an unknown build of the payment with idempotency_key "${payment.id}"; build it again with that key`,
      );
    }
  }

  async describe(logId: string): Promise<BuiltTransaction> {
    const { idempotencyKey } = await this.#log(logId);
    const { wallet, txos, owner, payments } = this.opened;
    const built = await payments.exportTransaction(idempotencyKey);
    const payment = await wallet.payment(idempotencyKey);
    const log = (await this.#findLog(idempotencyKey)) ?? logNotFound(logId);
    if (payment === undefined || built === undefined) {
      return { log, tx: undefined, unsigned: undefined, inputs: [], outputs: [], change: [] };
    }
    return {
      log,
      tx: "tx" in built ? built.tx : undefined,
      unsigned: "unsigned" in built ? built.unsigned : undefined,
      inputs: (await this.#findInputs(built)).map((txo) => receivedTxo(owner, txo, txos.statusOf(txo))),
      ...builtOutputsOf(owner, payment, await payment.outputs(), txOutsOf(built)),
    };
  }

  /**
   * Converts a payment order to the arguments of an SDK payment.
   *
   * @throws WalletServiceError `SpendSubaddressRequired`, `InvalidArgument`, and any error from `walletOrderOf`.
   */
  async #walletOrder(order: ServiceOrder) {
    const {
      spendSubaddress,
      changeSubaddress = spendSubaddress,
      idempotencyKey = generatedKey(),
      authorize,
    } = order;
    if (this.requiresSpendSubaddress && spendSubaddress === undefined) {
      throw new WalletServiceError(
        "SpendSubaddressRequired",
        "this account pays from one subaddress at a time; set spend_subaddress",
      );
    }
    if (isKeyOfClaim(idempotencyKey) || isKeyOfTransaction(idempotencyKey)) {
      throw new WalletServiceError(
        "InvalidArgument",
        "this form of idempotency key is reserved for the service; choose another",
      );
    }
    const inputs = new Map<string, Txo>();
    for (const id of order.inputs ?? []) inputs.set(id, await this.#read((queries) => queries.txo({ id })));
    const { payees, options } = walletOrderOf(order, idempotencyKey, (id) => inputs.get(id)!.txOut.publicKey);
    const isOtherSubaddress = (txoId: string) => inputs.get(txoId)?.subaddressIndex !== spendSubaddress;
    const stray = spendSubaddress === undefined ? undefined : order.inputs?.find(isOtherSubaddress);
    if (stray !== undefined) {
      throw new WalletServiceError("InvalidArgument", `input ${stray} does not belong to spend_subaddress`);
    }
    for (const index of [spendSubaddress, changeSubaddress]) await this.#track(index);
    await this.#recordLifetime(order.tombstoneBlock);
    return { payees, options: { ...options, ...this.#checkBuilds(authorize, changeSubaddress) } };
  }

  /** Records the lifetime of a transaction that does not have the service's default lifetime. */
  async #recordLifetime(tombstoneBlock: bigint | undefined): Promise<void> {
    if (tombstoneBlock !== undefined)
      await this.#context.horizon.recordLifetime(tombstoneBlock, this.opened.settledCount);
  }

  /** Returns the option with which the wallet has each transaction authorized before it is signed. */
  #checkBuilds(authorize: Authorize | undefined, changeSubaddress: bigint | undefined) {
    if (authorize === undefined) return {};
    const check = async (built: UnsignedPayment, outputs: readonly PaymentOutput[]): Promise<void> => {
      const { txPrefix } = built.unsigned;
      const paid = outputs.flatMap(({ publicKey, recipient, amount }) => {
        const txOut = txPrefix.outputs.find((one) => equalBytes(one.publicKey, publicKey));
        return txOut && recipient && amount ? [{ txOut, recipient, amount }] : [];
      });
      const spent = await this.#findInputs(built);
      await authorize(
        (await this.#read(() => this.#readMovement(txPrefix, spent, paid, changeSubaddress))).outflow,
      );
    };
    return { authorize: check };
  }

  /** Returns the funds that a transaction moves out of the account, and its outputs that the account can spend. */
  *#readMovement(
    prefix: TxPrefix,
    inputs: readonly OwnTxo[],
    payees: Movement["payees"],
    changeSubaddress?: bigint,
  ) {
    const used = [changeSubaddress, ...inputs.map(({ subaddressIndex }) => subaddressIndex)];
    const own = yield* findOwnOutputs(this, used, prefix.outputs);
    const outflow = yield* readOutflow(this, used, {
      payees,
      inputs: inputs.map(({ amount }) => amount),
      change: excludePayees(own, payees).map(({ amount }) => amount),
      fee: { value: prefix.fee, tokenId: prefix.feeTokenId },
    });
    return { outflow, own };
  }

  async #findInputs(built: { readonly tx: Tx } | UnsignedPayment): Promise<readonly OwnTxo[]> {
    // A failed write must fail the call, because an input that the tables lack would not count against limits.
    await this.#context.writer.flush();
    return this.#read(() => this.opened.index.findInputs(built));
  }

  /** Starts tracking a subaddress if it is not tracked yet, so that a rescan also finds its outputs. */
  async #track(index: bigint | undefined): Promise<void> {
    if (index !== undefined && !this.isTracked(index)) await this.lookAt(index);
  }

  /** Hides a payment's failure during a call that may retry it. */
  #hold(idempotencyKey: string): Disposable {
    return this.#context.finality.hold({ accountId: this.id, idempotencyKey });
  }

  #read<T>(start: (queries: Queries) => Read<T>): Promise<T> {
    return readCurrent(this.#context, () => start(this.#context.queries));
  }

  #log(logId: string): Promise<LogRecord> {
    return this.#read((queries) => queries.ownLog(this.id, logId));
  }

  #findLog(idempotencyKey: string): Promise<TransactionLog | undefined> {
    return this.#read((queries) => queries.findPaymentLog(this.id, idempotencyKey));
  }

  /** Returns the logs of all payments that create any of these outputs. */
  #findLogsOf(outputs: readonly { readonly txOut: TxOut }[]): Promise<readonly LogRecord[]> {
    return this.#read(({ logs }) => logs.findAll(outputs.map(({ txOut }) => bytesToHex(txOut.publicKey))));
  }

  /**
   * Runs a step of a payment and returns the payment's log.
   *
   * @throws WalletServiceError `NotSynced` if the funds may be insufficient only because the account is behind the
   * network.
   */
  async #logged(...step: Step): Promise<TransactionLog> {
    const { opened } = this;
    const { id, status } = await opened.payments.runStep(...step).catch((error: unknown) => {
      throw toNotSynced(error) ?? error;
    });
    if (status.state === "waiting") {
      throw new WalletServiceError(
        "InvalidArgument",
        "an earlier request with this idempotency key is waiting for change and may still be sent; repeat that request to get its result",
      );
    }
    const log = await this.#findLog(id);
    if (log !== undefined) return log;
    // The journal outlives the logs of an account that was removed and imported again.
    await opened.payments.reindex(id);
    return (await this.#findLog(id)) ?? logNotFound(id);
  }

  /** Works like `#logged`, for a step that signs. */
  #signed(...step: Step): Promise<TransactionLog> {
    return this.#withSigner(step[0], () => this.#logged(...step));
  }

  /**
   * Runs a task that signs a payment. A hardware wallet account can spend only outputs whose key images are known, so this
   * method requests the missing ones from the device first.
   */
  async #withSigner<T>(idempotencyKey: string, task: () => Promise<T>): Promise<T> {
    if (!this.isManagedByHardwareWallet) return task();
    // Repeating a payment that was already built must work without the device.
    const known = (await this.#read(({ logs }) => logs.findPayment(this.id, idempotencyKey)))?.entry?.value
      .log;
    if (known === undefined || known.status === "failed") await this.syncWithHardwareWallet();
    for (;;) {
      const imports = this.keyImageImports;
      try {
        return await this.#context.hardwareWallet.withSigning(this.id, task);
      } catch (error) {
        const isBehind = error instanceof WalletServiceError && error.code === "NotSynced";
        if (!isBehind && !(error instanceof SdkError && FUNDS_ERRORS.has(error.code))) throw error;
        // Coin selection skips outputs without key images, such as the change that this payment waited for. Retry if
        // this call or a concurrent one has imported key images since the attempt started.
        await this.syncWithHardwareWallet();
        if (this.keyImageImports === imports) throw error;
      }
    }
  }
}

/** Returns whether the service can sign an account's payments, with its spend key or with a hardware wallet. */
export function canSign(account: Pick<ServiceAccount, "kind" | "isManagedByHardwareWallet">): boolean {
  return account.kind === "full" || account.isManagedByHardwareWallet;
}

/** Returns the error for a request that cannot return the unchanged payment that had failed in a restored backup. */
export function failedInBackup({ id, idempotencyKey, doubt }: TransactionLog): SdkError | WalletServiceError {
  const message = `nothing was built, because this payment had failed in the restored backup and is in doubt until block ${doubt?.endBlockIndex}`;
  return toUnknownOutcome(new SdkError("OutcomeUnknown", message), { id, idempotencyKey }, "elsewhere");
}

/** Returns the payment of an order. An order without an idempotency key starts a new one. */
function identify({ idempotencyKey, isFirstRequest }: Partial<ServiceOrder>): Call {
  return idempotencyKey === undefined
    ? { idempotencyKey: generatedKey(), isFirstRequest: true }
    : { idempotencyKey, isFirstRequest };
}

/** Returns whether a log pays exactly these payees, in any order. */
function hasPayees({ outputs }: TransactionLog, payees: ServiceOrder["payees"]): boolean {
  const unmatched = [...outputs];
  for (const { to, amount } of payees) {
    const index = unmatched.findIndex(
      (output) =>
        addressesEqual(output.recipient, to) &&
        output.amount.value === amount.value &&
        output.amount.tokenId === amount.tokenId,
    );
    if (index < 0) return false;
    unmatched.splice(index, 1);
  }
  return unmatched.length === 0;
}

function superseded({ id, status }: TransactionLog): WalletServiceError {
  const outcome = status === "succeeded" ? "has made" : "may still make";
  const message = `this transaction cannot enter the ledger, but another one ${outcome} its payment`;
  return new WalletServiceError("TransactionSuperseded", message, { data: { id, outcome: "unknown" } });
}

function viewOnly(): WalletServiceError {
  return new WalletServiceError(
    "ViewOnly",
    "this account is view-only; build an unsigned transaction, sign it with the spend key, and then submit it",
  );
}

function excludePayees<Output extends { readonly txOut: TxOut }>(
  outputs: readonly Output[],
  payees: Movement["payees"],
) {
  return outputs.filter(({ txOut }) => !payees.some((payee) => isSameOutput(payee.txOut, txOut)));
}

function isSameOutput(a: TxOut, b: TxOut): boolean {
  return equalBytes(a.publicKey, b.publicKey);
}
