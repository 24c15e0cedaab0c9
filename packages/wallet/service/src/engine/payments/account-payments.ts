import { addressesEqual, DEFAULT_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import {
  type OpenWallet,
  type Payment,
  type PaymentAttempt,
  type PaymentOutput,
  SdkError,
  type UnsignedPayment,
} from "@mobilecoin-ts/sdk";
import { cancellationIdOf, markStopped } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import {
  type Amount,
  keyImagesOf,
  type Tx,
  type TxOut,
  type TxPrefix,
  txHash,
} from "@mobilecoin-ts/transaction";
import { txSignRequestFile, txSignResponseFile } from "@mobilecoin-ts/transaction/offline";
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
} from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import type { AccountKeys, AccountRecord } from "../../model/records/account-record.ts";
import type { LogRecord } from "../../model/records/log-record.ts";
import type { OwnTxo } from "../../model/records/own-txo.ts";
import { txoIdOf } from "../../model/txo-id.ts";
import { generatedKey, isReservedKey, keyOfClaim, keyOfTransaction } from "../indexing/payment-ids.ts";
import type { CallNotes } from "../indexing/payment-indexer.ts";
import {
  builtOutputsOf,
  loggedInputOf,
  loggedOutputOf,
  nameLog,
  txOutsOf,
} from "../indexing/payment-view.ts";
import { findAttempt } from "../views/find-payment.ts";
import { findOwnOutputs, type Movement, readOutflow, type Spender } from "../views/outflow.ts";
import { logNotFound } from "../views/queries.ts";
import { receivedTxo } from "../views/txo-views.ts";
import type { AccountWallet } from "../wallet/account-wallet.ts";
import { type CancelContext, Cancellation, type KeyState } from "./cancellation.ts";
import { findFailedInBackup, hasPayees, requireNotFailedInBackup } from "./failed-in-backup.ts";
import { KeylessPayments } from "./keyless-payments.ts";
import { deferUncertainConflict } from "./missing-addresses.ts";
import { toNotSynced } from "./not-synced.ts";
import { walletOrderOf } from "./order-options.ts";
import { type LogsContext, PaymentLogs } from "./payment-logs.ts";
import { type Call, SpendingCalls, stoppedByCancellation } from "./spending-calls.ts";
import { requireNoStoppedLock } from "./stopped-locks.ts";
import { findSweepQuote, requireSweepable, runSweep } from "./sweep.ts";

/** The error codes that may no longer occur once the account has more key images. */
const FUNDS_ERRORS: ReadonlySet<string> = new Set(["InsufficientFunds", "WouldNeedDefragmentation"]);

export interface PaymentsContext extends LogsContext {
  /** Queries the network's minimum fee. Returns undefined if the token is not accepted. */
  readonly readMinimumFee: (tokenId: bigint) => Promise<bigint | undefined>;
  /** Splits an account's outputs if its pool is short, so that the `next` payment remains possible. It never throws. */
  readonly refillPool: (accountId: string, next: readonly Amount[]) => Promise<void>;
  /** Starts the merges that a payment needs, if the operator's merging limits allow them. */
  readonly startMerging: (accountId: string, wanted: readonly Amount[]) => void;
  /** Stops an account's splits and automatic merges until the result is disposed. */
  readonly pausePool: (accountId: string) => Promise<Disposable>;
}

/** A payment's idempotency key, the notes for its log, and the call to the wallet. */
type Step = [idempotencyKey: string, notes: CallNotes, run: (wallet: OpenWallet) => Promise<Payment>];

/** The base class of an account. It implements the payment methods of `ServiceAccount` with the SDK's wallet. */
export abstract class AccountPayments implements Spender {
  abstract readonly id: string;
  abstract readonly record: AccountRecord;
  abstract readonly keys: AccountKeys;
  abstract readonly mainAddress: PublicAddress;
  abstract readonly assigned: Spender["assigned"];
  abstract readonly opened: AccountWallet;
  abstract readonly kind: ServiceAccount["kind"];
  abstract readonly isManagedByHardwareWallet: boolean;
  abstract readonly requiresSpendSubaddress: boolean;
  abstract readonly keyImageImports: number;
  readonly #context: PaymentsContext;
  readonly #logs: PaymentLogs;
  readonly #calls: SpendingCalls;
  readonly #keyless: KeylessPayments;

  constructor(context: PaymentsContext) {
    this.#context = context;
    this.#logs = new PaymentLogs(context, this);
    this.#calls = new SpendingCalls(context, this, this.#logs);
    this.#keyless = new KeylessPayments(context, this, this.#logs, this.#calls);
  }

  abstract isTracked(index: bigint): boolean;
  abstract lookAt(index: bigint): Promise<void>;
  abstract syncWithHardwareWallet(): Promise<void>;

  async build(order: ServiceOrder): Promise<BuiltTransaction> {
    const call = identify(order);
    const { idempotencyKey, isFirstRequest } = call;
    return this.#calls.run(call, async (stopped) => {
      using _hold = this.#hold(idempotencyKey);
      const isUnsigned = !canSign(this) || order.isUnsigned === true;
      const { payees, options } = await this.#walletOrder({ ...order, idempotencyKey, isUnsigned });
      requireNotFailedInBackup(
        await this.#findFailedInBackup(idempotencyKey, (log) => hasPayees(log, order.payees)),
      );
      const notes = { comment: order.comment, isFirstRequest };
      const prepare = (wallet: OpenWallet) => {
        stopped.throwIfAborted();
        return isUnsigned ? wallet.prepareUnsigned(payees, options) : wallet.prepare(payees, options);
      };
      const building = isUnsigned
        ? this.#logged(idempotencyKey, notes, prepare)
        : this.#signed(idempotencyKey, notes, prepare);
      const { id } = await building.catch((error: unknown) => {
        // A build takes no signal, so it aborts only if the account's wallet closes.
        if (!(error instanceof Error && error.name === "AbortError")) throw error;
        throw new WalletServiceError(
          "Closed",
          "the transaction was not built, because the account was resynced or removed, or the service is shutting down",
          { cause: error },
        );
      });
      stopped.throwIfAborted();
      return await this.describe(id);
    });
  }

  async pay(order: ServiceOrder, options: SubmitOptions = {}): Promise<TransactionLog> {
    const { requester, signal } = options;
    const call = identify(order);
    const pay = () => this.#pay(order, call, options);
    return requester === undefined ? pay() : this.#keyless.run(order, call, requester, signal, pay);
  }

  #pay(
    order: ServiceOrder,
    call: Call,
    { comment = order.comment, signal }: SubmitOptions,
  ): Promise<TransactionLog> {
    const { idempotencyKey, isFirstRequest } = call;
    return this.#calls.run(call, async (stopped) => {
      using _hold = this.#hold(idempotencyKey);
      if (!canSign(this)) throw viewOnly();
      const { payees, options } = await this.#walletOrder({ ...order, idempotencyKey });
      const failed = await this.#findFailedInBackup(idempotencyKey, (log) => hasPayees(log, order.payees));
      if (failed !== undefined) return failed;
      const amounts = order.payees.map(({ amount }) => amount);
      if (order.inputs === undefined) await abortable(this.#context.refillPool(this.id, amounts), stopped);
      stopped.throwIfAborted();
      return await this.#signed(idempotencyKey, { comment, isFirstRequest }, (wallet) =>
        wallet.pay(payees, { ...options, signal: combineSignals(stopped, signal) }),
      ).catch((error: unknown) => {
        const isFragmented = error instanceof SdkError && error.is("WouldNeedDefragmentation");
        // A merge cannot help a payment that restricts its inputs.
        if (isFragmented && order.inputs === undefined && order.spendSubaddress === undefined)
          this.#context.startMerging(this.id, amounts);
        throw error;
      });
    });
  }

  async sweep(order: SweepOrder, { signal }: Pick<SubmitOptions, "signal"> = {}): Promise<TransactionLog> {
    const call = identify(order);
    const { idempotencyKey, isFirstRequest } = call;
    return this.#calls.run(call, async (stopped) => {
      using _hold = this.#hold(idempotencyKey);
      const failed = await this.#checkSweep(order, idempotencyKey);
      if (failed !== undefined) return failed;
      using _pause = await this.#context.pausePool(this.id);
      return await this.#logged(idempotencyKey, { comment: order.comment, isFirstRequest }, (wallet) =>
        runSweep(wallet, order, idempotencyKey, combineSignals(stopped, signal)),
      );
    });
  }

  async quoteSweep(order: SweepOrder, { signal }: Pick<SubmitOptions, "signal"> = {}) {
    const call = identify(order);
    const key = call.idempotencyKey;
    return this.#calls.run(call, async (stopped) => {
      const nothing = { tokenId: order.tokenId, amount: 0n, fee: 0n, merges: 0, total: 0n };
      const failed = await this.#checkSweep(order, key);
      if (failed !== undefined) return { quote: nothing, log: failed };
      const quote = await findSweepQuote(this.opened.wallet, order, key, combineSignals(stopped, signal));
      return { quote: quote ?? nothing, log: await this.#logs.find(key) };
    });
  }

  /** Validates a sweep. Returns its log if it had failed in a restored backup, in which case it must not run. */
  async #checkSweep(order: SweepOrder, idempotencyKey: string): Promise<TransactionLog | undefined> {
    requireSweepable(this);
    await this.#walletOrder({ ...order, idempotencyKey, payees: [] });
    return this.#findFailedInBackup(idempotencyKey, ({ outputs }) =>
      outputs.every(({ recipient }) => addressesEqual(recipient, order.to)),
    );
  }

  #findFailedInBackup(idempotencyKey: string, isRepeated: (log: TransactionLog) => boolean) {
    return findFailedInBackup(this.#context, this.#logs, idempotencyKey, isRepeated);
  }

  cancel(idempotencyKey: string, options: CancelOptions = {}): Promise<CancelResult> {
    return this.#createCancellation(idempotencyKey, options).run();
  }

  async stop(idempotencyKey: string): Promise<void> {
    await this.#createCancellation(idempotencyKey, {}).stop();
    await this.opened.payments.reindex(idempotencyKey);
  }

  #createCancellation(idempotencyKey: string, options: CancelOptions): Cancellation {
    const send = canSign(this)
      ? (tokenId: bigint) => this.#sendCancellation(idempotencyKey, tokenId, options)
      : undefined;
    const context: CancelContext = {
      ...this.#context,
      account: this,
      calls: this.#calls,
      logs: this.#logs,
      send,
      deferConflict: (task) => this.#deferConflict(idempotencyKey, task),
    };
    return new Cancellation(context, idempotencyKey, options);
  }

  async #sendCancellation(
    key: string,
    tokenId: bigint,
    { isFinal, spendSubaddress, maxFee, authorize }: CancelOptions,
  ): Promise<KeyState | undefined> {
    const { wallet } = this.opened;
    const payment = await wallet.payment(key);
    // An account that separates its subaddresses' funds must not take the fee from an arbitrary one.
    const from = spendSubaddress ?? (this.requiresSpendSubaddress ? DEFAULT_SUBADDRESS : undefined);
    const check = this.#checkBuilds(authorize, payment ? payment.changeSubaddress : from);
    const options = { ...check, untilAccepted: true, ...(maxFee !== undefined && { maxFee }) };
    return this.#withSigner(cancellationIdOf(key), async () => {
      try {
        if (isFinal) return await wallet[INTERNALS].cancelKey(key, { ...options, tokenId, from });
        await wallet.cancel(key, options);
        return undefined;
      } catch (error) {
        throw toNotSynced(error) ?? error;
      }
    });
  }

  unlessStopped<T>(idempotencyKey: string, read: () => Promise<T>): Promise<T> {
    return this.#calls.track({ idempotencyKey }, (stopped) => abortable(read(), stopped));
  }

  async mayLand(idempotencyKey: string): Promise<boolean> {
    return (await this.#calls.findUncertainty({ idempotencyKey })) !== undefined;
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
    const named = await this.#logs.readById(logId);
    const found = options.tx && (await findAttempt(wallet, options.tx));
    // A registered transaction can have the same log id as a payment that was built later.
    const log = (await this.#logs.find(found?.payment.id ?? named.idempotencyKey)) ?? logNotFound(logId);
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
    const show = ({ id }: TransactionLog) => this.#logs.read((queries) => queries.transactionLog(id));
    return this.#calls.run({ idempotencyKey }, async (stopped) => {
      let shown = await show(log);
      if (shown.doubt?.hadFailedInBackup) return shown;
      const isStopped = (await wallet.payment(idempotencyKey))?.isCancelRequested === true;
      if (shown.status === "failed") throw transactionFailed(logId, isStopped);
      const attempt = found?.attempt ?? payment?.attempts.find(({ id }) => id === payment.txHash);
      if (shown.status !== "succeeded") {
        // The wallet would also reject the call, but only after it had been authorized.
        if (isStopped) throw stoppedByCancellation();
        if (options.tx && payment?.purpose === "adopted")
          await requireNoStoppedLock(this.#context.records, this.opened, options.tx);
        if (payment?.status.state === "void" || attempt?.state === "failed") throw superseded(shown);
        if (payment === undefined || attempt === undefined) {
          throw new SdkError(
            payment ? "SpendKeyNeeded" : "UnknownPayment",
            "this log has no signed transaction; submit the signed transaction itself",
          );
        }
        const signal = combineSignals(stopped, options.signal);
        shown = await show(await this.#send(log, payment, attempt, { ...options, signal }));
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
      const { payees } = await this.#logs.read((queries) => queries.outflow(this.id, log.id));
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

  async claimGift(code: string, { subaddress = 0n }: ClaimOptions = {}): Promise<TransactionLog> {
    if (this.kind !== "full") throw viewOnly();
    const idempotencyKey = keyOfClaim(code);
    using _hold = this.#hold(idempotencyKey);
    await this.#track(subaddress);
    return await this.#calls.run({ idempotencyKey }, () =>
      this.#logged(idempotencyKey, {}, (wallet) => wallet.gifts.claim(code, { subaddress })),
    );
  }

  async acceptSigned(logId: string, tx: Tx): Promise<TransactionLog> {
    const { idempotencyKey } = await this.#logs.readById(logId);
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
    const { outflow, own } = await this.#logs.read(() =>
      this.#readMovement(tx.prefix, inputs, payees, changeSubaddress),
    );
    await requireNoStoppedLock(this.#context.records, opened, tx);
    await this.#requireNoConflict(tx, payees);
    // A new transaction can repeat the `tx_private_key` of an earlier payment.
    for (const earlier of finished.origin === "service" ? await this.#logs.findByOutputs(payees) : [])
      requireNotFailedInBackup(this.#context.queries.describeLog(earlier));
    await authorize?.(outflow);
    await this.#recordLifetime(tx.prefix.tombstoneBlock);
    // Transactions built with the same caller-supplied `tx_private_key` share an output key, but each transaction needs
    // its own log.
    const usualId = nameLog(payees.map(({ txOut }) => txOut));
    const isTaken =
      usualId === undefined || (await this.#logs.read(({ logs }) => logs.findById(usualId))) !== undefined;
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
    const { idempotencyKey } = await this.#logs.readById(logId);
    const { wallet, txos, owner, payments } = this.opened;
    const built = await payments.exportTransaction(idempotencyKey);
    const payment = await wallet.payment(idempotencyKey);
    const log = (await this.#logs.find(idempotencyKey)) ?? logNotFound(logId);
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
    if (isReservedKey(idempotencyKey)) {
      throw new WalletServiceError(
        "InvalidArgument",
        "this form of idempotency key is reserved for the service; choose another",
      );
    }
    const inputs = new Map<string, Txo>();
    for (const id of order.inputs ?? [])
      inputs.set(id, await this.#logs.read((queries) => queries.txo({ id })));
    const { payees, options } = walletOrderOf(order, idempotencyKey, (id) => inputs.get(id)!.txOut.publicKey);
    const isOtherSubaddress = (txoId: string) => inputs.get(txoId)?.subaddressIndex !== spendSubaddress;
    const stray = spendSubaddress === undefined ? undefined : order.inputs?.find(isOtherSubaddress);
    if (stray !== undefined) {
      throw new WalletServiceError("InvalidArgument", `input ${stray} does not belong to spend_subaddress`);
    }
    for (const index of [spendSubaddress, changeSubaddress]) await this.#track(index);
    const hasOwnLifetime = order.tombstoneBlock !== undefined || order.isUnsigned === true;
    const checks = this.#checkBuilds(authorize, changeSubaddress);
    if (!hasOwnLifetime) return { payees, options: { ...options, ...checks } };
    // The wallet calls this last before it signs and stores a transaction, so a rejected request records nothing.
    const record = async (built: UnsignedPayment, outputs: readonly PaymentOutput[]): Promise<void> => {
      await checks.authorize?.(built, outputs);
      await this.#recordLifetime(built.unsigned.txPrefix.tombstoneBlock);
    };
    return { payees, options: { ...options, authorize: record } };
  }

  #recordLifetime(tombstoneBlock: bigint): Promise<void> {
    return this.#context.horizon.recordLifetime(tombstoneBlock, this.opened.settledCount);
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
        (await this.#logs.read(() => this.#readMovement(txPrefix, spent, paid, changeSubaddress))).outflow,
      );
    };
    return { authorize: check };
  }

  /** Returns the funds that a transaction pays, and its outputs that the account can spend. */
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
      inputs,
      change: excludePayees(own, payees),
      fee: { value: prefix.fee, tokenId: prefix.feeTokenId },
    });
    return { outflow, own };
  }

  async #findInputs(built: { readonly tx: Tx } | UnsignedPayment): Promise<readonly OwnTxo[]> {
    // A failed write must fail the call, because an input that the tables lack would not count against limits.
    await this.#context.writer.flush();
    return this.#logs.read(() => this.opened.index.findInputs(built));
  }

  /** Starts tracking a subaddress if it is not tracked yet, so that a rescan also finds its outputs. */
  async #track(index: bigint | undefined): Promise<void> {
    if (index !== undefined && !this.isTracked(index)) await this.lookAt(index);
  }

  /** Hides a payment's failure during a call that may retry it. */
  #hold(idempotencyKey: string): Disposable {
    return this.#context.finality.hold({ accountId: this.id, idempotencyKey });
  }

  /**
   * Runs a step of a payment and returns the payment's log.
   *
   * @throws WalletServiceError `NotSynced` if the funds may be insufficient only because the account is behind the
   * network.
   */
  async #logged(...step: Step): Promise<TransactionLog> {
    const { opened } = this;
    const run = () => opened.payments.runStep(...step);
    const { id, status } = await this.#deferConflict(step[0], run).catch((error: unknown) => {
      throw toNotSynced(error) ?? error;
    });
    if (status.state === "waiting") {
      throw new WalletServiceError(
        "InvalidArgument",
        "an earlier request with this idempotency key is waiting for change and may still be sent; repeat that request to get its result",
      );
    }
    const log = await this.#logs.find(id);
    if (log !== undefined) return log;
    // The journal outlives the logs of an account that was removed and imported again.
    await opened.payments.reindex(id);
    return (await this.#logs.find(id)) ?? logNotFound(id);
  }

  #deferConflict<T>(idempotencyKey: string, task: () => Promise<T>): Promise<T> {
    return deferUncertainConflict(this.#context, this, idempotencyKey, task);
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
    const known = await this.#logs.findStored(idempotencyKey);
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

/** Returns the payment of an order. An order without an idempotency key starts a new one. */
function identify({ idempotencyKey, isFirstRequest }: Partial<ServiceOrder>): Call {
  return idempotencyKey === undefined
    ? { idempotencyKey: generatedKey(), isFirstRequest: true }
    : { idempotencyKey, isFirstRequest };
}

function combineSignals(stopped: AbortSignal, signal: AbortSignal | undefined): AbortSignal {
  return signal === undefined ? stopped : AbortSignal.any([stopped, signal]);
}

function transactionFailed(id: string, isCancelRequested: boolean): WalletServiceError {
  const advice = isCancelRequested
    ? "a request to cancel has stopped its payment"
    : "build a new one with the same idempotency_key, if it had one";
  return new WalletServiceError(
    "TransactionFailed",
    `this transaction can no longer enter the ledger, and it paid nothing; ${advice}`,
    { data: isCancelRequested ? markStopped({ id }) : { id } },
  );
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
