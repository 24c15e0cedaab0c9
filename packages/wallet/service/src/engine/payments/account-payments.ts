import { bytesToHex, compareBytes, equalBytes } from "@mobilecoin-ts/crypto";
import { type PaymentOutput, SdkError, type UnsignedPayment } from "@mobilecoin-ts/sdk";
import { keyImagesOf, type Tx, type TxPrefix, txHash } from "@mobilecoin-ts/transaction";
import { txSignRequestFile, txSignResponseFile } from "@mobilecoin-ts/transaction/offline";
import type { OwnTxo } from "../accounts/account-txos.ts";
import type { AccountContext, AccountWallet } from "../accounts/account-wallet.ts";
import { walletOrderOf } from "../accounts/order-options.ts";
import { receivedTxo } from "../accounts/txo-views.ts";
import type {
  BuiltTransaction,
  ClaimOptions,
  FinishedTransaction,
  Outflow,
  ServiceAccount,
  ServiceOrder,
  SubmitOptions,
  TransactionLog,
} from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import { builtOutputsOf, loggedInputOf, loggedOutputOf, spentBy, txOutsOf } from "../logs/log-of-payment.ts";
import type { LogRecord } from "../logs/log-record.ts";
import { required, transactionLogOf } from "../logs/transaction-logs.ts";
import { toNotSynced } from "./not-synced.ts";
import { type Movement, openOwnOutput, outflowOf, type Spender } from "./outflow.ts";
import { generatedKey, isKeyOfClaim, isKeyOfTransaction, keyOfTransaction } from "./payment-ids.ts";

/** The error codes that may no longer occur once the account has more key images. */
const FUNDS_ERRORS: ReadonlySet<string> = new Set(["InsufficientFunds", "WouldNeedDefragmentation"]);

/** The account members that the payment methods need. */
interface PayingAccount
  extends Omit<Spender, "otherSubaddresses">,
    Pick<ServiceAccount, "kind" | "isTracked" | "lookAt" | "requiresSpendSubaddress">,
    Pick<ServiceAccount, "isManagedByHardwareWallet" | "syncWithHardwareWallet"> {
  readonly opened: AccountWallet;
  readonly keyImageImports: number;
}

export interface PaymentsContext extends AccountContext {
  /** Returns the public key of the output with this id. @throws WalletServiceError `TxoNotFound` */
  readonly publicKeyOf: (txoId: string) => Uint8Array;
}

/** Implements the payment methods of `ServiceAccount` using the SDK's payment pipeline. */
export class AccountPayments {
  readonly #account: PayingAccount;
  readonly #context: PaymentsContext;

  constructor(account: PayingAccount, context: PaymentsContext) {
    this.#account = account;
    this.#context = context;
  }

  async build(order: ServiceOrder): Promise<BuiltTransaction> {
    const { payees, options, idempotencyKey } = await this.#walletOrder(order);
    const building =
      canSign(this.#account) && !order.isUnsigned
        ? this.#signed(idempotencyKey, order.comment, (wallet) => wallet.prepare(payees, options))
        : this.#logged(idempotencyKey, order.comment, (wallet) => wallet.prepareUnsigned(payees, options));
    const { id } = await building.catch((error: unknown) => {
      // A build takes no signal, so it aborts only if the account's wallet closes.
      if (!(error instanceof Error && error.name === "AbortError")) throw error;
      throw new WalletServiceError(
        "Closed",
        "the transaction was not built, because the account was resynced or removed, or the service is shutting down",
        { cause: error },
      );
    });
    return this.describe(id);
  }

  async pay(
    order: ServiceOrder,
    { comment = order.comment, signal }: SubmitOptions = {},
  ): Promise<TransactionLog> {
    if (!canSign(this.#account)) throw viewOnly();
    const { payees, options, idempotencyKey } = await this.#walletOrder(order);
    return this.#signed(idempotencyKey, comment, (wallet) =>
      wallet.pay(payees, { ...options, ...(signal && { signal }) }),
    );
  }

  async syncFunds(order: ServiceOrder): Promise<void> {
    const { payees, options } = await this.#walletOrder(order);
    await this.#account.opened.wallet.quote(payees, options).catch((error: unknown) => {
      const failure = toNotSynced(error) ?? error;
      // The caller's own coin selection reports every final error.
      if (!(failure instanceof SdkError) || failure.retryable) throw failure;
    });
  }

  async submit(logId: string, { comment, signal, tx }: SubmitOptions = {}): Promise<TransactionLog> {
    const { idempotencyKey, status, fee } = this.#log(logId);
    const shown = () => transactionLogOf(required(this.#context.logs.find(logId), logId));
    // Check the logs first. Another transaction may have created the same payee outputs, or may still create them, and
    // the SDK is not aware of that transaction.
    const isSettled =
      status === "failed"
        ? shown().status !== "failed"
        : isKeyOfTransaction(idempotencyKey) && shown().status === "succeeded";
    if (isSettled) return shown();
    if (status === "failed") {
      throw new WalletServiceError(
        "TransactionFailed",
        "this transaction can no longer enter the ledger, and it paid nothing; build a new one with the same idempotency_key, if it had one",
        { data: { id: logId } },
      );
    }
    // Release 0.3 corrected only the log if an equivalent transaction paid the payees, and left the payment void.
    if (
      status === "succeeded" &&
      (await this.#account.opened.wallet.payment(idempotencyKey))?.status.state === "void"
    )
      return shown();
    const attempt =
      tx && status === "signed" ? await this.#selectAttempt(idempotencyKey, tx, fee) : undefined;
    const log = await this.#logged(idempotencyKey, comment, (wallet) =>
      wallet.submit(idempotencyKey, { ...(signal && { signal }), ...(attempt && { attempt }) }),
    );
    return log.id === logId ? shown() : log;
  }

  /**
   * Returns the id of a caller's transaction if it is an open attempt of the payment, or undefined to send the newest.
   *
   * @param loggedFee The fee of the newest attempt, against which the API key's limits were checked.
   * @throws WalletServiceError `InvalidArgument` if the fee to be paid exceeds the caller's fee or the logged fee.
   */
  async #selectAttempt(idempotencyKey: string, tx: Tx, loggedFee: bigint): Promise<string | undefined> {
    const { payment, attempt } = (await this.#account.opened.wallet.findPayment({ tx })) ?? {};
    const { fee } = tx.prefix;
    if (payment?.id === idempotencyKey && attempt?.state === "open") {
      if (fee <= loggedFee) return attempt.id;
    } else if (loggedFee <= fee) return undefined;
    throw new WalletServiceError(
      "InvalidArgument",
      `nothing was submitted, because the payment was rebuilt with a fee of ${loggedFee} and this transaction has a fee of ${fee}; build it again with the same idempotency_key, and submit the result`,
    );
  }

  async claimGift(code: string, { subaddress = 0n }: ClaimOptions = {}): Promise<TransactionLog> {
    if (this.#account.kind !== "full") throw viewOnly();
    await this.#track(subaddress);
    return this.#logged("", undefined, (wallet) => wallet.gifts.claim(code, { subaddress }));
  }

  async acceptSigned(logId: string, tx: Tx): Promise<TransactionLog> {
    const { idempotencyKey } = this.#log(logId);
    const { wallet } = this.#account.opened;
    const payment = await wallet.payment(idempotencyKey);
    const built = await wallet.transaction(idempotencyKey);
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
    return this.#logged(idempotencyKey, undefined, () => wallet.acceptSigned(file));
  }

  async register(finished: FinishedTransaction): Promise<TransactionLog> {
    const { tx, payees, changeSubaddress, authorize } = finished;
    const { id: accountId, opened } = this.#account;
    const { logs } = this.#context;
    const idempotencyKey = keyOfTransaction(tx);
    const inputs = spentBy(opened.txos, { tx });
    const spender = this.#spender(inputs, changeSubaddress);
    const movement = movementOf(spender, tx.prefix, inputs, payees);
    await authorize?.(outflowOf(spender, movement));
    // Transactions built with the same caller-supplied `tx_private_key` share an output key, but each transaction needs
    // its own log.
    const [first] = payees.map(({ txOut }) => txOut.publicKey).sort(compareBytes);
    const isTaken = first === undefined || logs.find(bytesToHex(first)) !== undefined;
    await logs.addNew([
      {
        ...{ id: bytesToHex(isTaken ? txHash(tx) : first), accountId, idempotencyKey, status: "signed" },
        inputs: inputs.map(loggedInputOf),
        outputs: payees.map((payee) =>
          loggedOutputOf(payee, openOwnOutput(spender, payee.txOut) !== undefined),
        ),
        change: movement.ownOutputs.map((output) => loggedOutputOf(output, true)),
        ...{
          fee: tx.prefix.fee,
          feeTokenId: tx.prefix.feeTokenId,
          tombstoneBlockIndex: tx.prefix.tombstoneBlock,
        },
        ...{ submittedBlockIndex: undefined, finalizedBlockIndex: undefined },
        ...{ createdAt: BigInt(Date.now()), comment: "" },
      },
    ]);
    return this.#logged(idempotencyKey, undefined, (wallet) =>
      wallet.adopt(idempotencyKey, tx, { isSent: false }),
    );
  }

  async describe(logId: string): Promise<BuiltTransaction> {
    const { idempotencyKey } = this.#log(logId);
    const { wallet, txos, owner } = this.#account.opened;
    const built = await wallet.transaction(idempotencyKey);
    const payment = await wallet.payment(idempotencyKey);
    const log = transactionLogOf(required(this.#context.logs.ofPayment(owner.id, idempotencyKey), logId));
    if (payment === undefined || built === undefined) {
      return { log, tx: undefined, unsigned: undefined, inputs: [], outputs: [], change: [] };
    }
    return {
      log,
      tx: "tx" in built ? built.tx : undefined,
      unsigned: "unsigned" in built ? built.unsigned : undefined,
      inputs: spentBy(txos, built).map((txo) => receivedTxo(owner, txo, undefined)),
      ...builtOutputsOf(owner, payment, await payment.outputs(), txOutsOf(built)),
    };
  }

  outflowOf(logId: string): Outflow {
    const { inputs, outputs, change, fee, feeTokenId } = this.#log(logId);
    const spent = inputs.flatMap(({ txoId }) => this.#find(txoId) ?? []);
    return outflowOf(this.#spender(spent), {
      ...{ inputs, change, fee: { value: fee, tokenId: feeTokenId } },
      payees: outputs.map(({ txOut, recipient, value, tokenId }) => ({
        txOut,
        recipient,
        amount: { value, tokenId },
      })),
    });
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
    if (this.#account.requiresSpendSubaddress && spendSubaddress === undefined) {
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
    const { payees, options } = walletOrderOf(order, idempotencyKey, this.#context.publicKeyOf);
    const isOtherSubaddress = (txoId: string) => this.#find(txoId)?.subaddressIndex !== spendSubaddress;
    const stray = spendSubaddress === undefined ? undefined : order.inputs?.find(isOtherSubaddress);
    if (stray !== undefined) {
      throw new WalletServiceError("InvalidArgument", `input ${stray} does not belong to spend_subaddress`);
    }
    for (const index of [spendSubaddress, changeSubaddress]) await this.#track(index);
    const check = (built: UnsignedPayment, outputs: readonly PaymentOutput[]) =>
      authorize?.(this.#outflowOfUnsigned(built, outputs, changeSubaddress));
    return { payees, options: { ...options, ...(authorize && { authorize: check }) }, idempotencyKey };
  }

  #outflowOfUnsigned(
    built: UnsignedPayment,
    outputs: readonly PaymentOutput[],
    changeSubaddress?: bigint,
  ): Outflow {
    const { txPrefix } = built.unsigned;
    const inputs = spentBy(this.#account.opened.txos, built);
    const payees = outputs.flatMap(({ publicKey, recipient, amount }) => {
      const txOut = txPrefix.outputs.find((one) => equalBytes(one.publicKey, publicKey));
      return txOut && recipient && amount ? [{ txOut, recipient, amount }] : [];
    });
    const spender = this.#spender(inputs, changeSubaddress);
    return outflowOf(spender, movementOf(spender, txPrefix, inputs, payees));
  }

  #spender(inputs: readonly OwnTxo[], changeSubaddress?: bigint): Spender {
    const { id, keys, mainAddress, assigned } = this.#account;
    const used = [changeSubaddress, ...inputs.map(({ subaddressIndex }) => subaddressIndex)];
    return {
      id,
      keys,
      mainAddress,
      assigned,
      otherSubaddresses: used.filter((index) => index !== undefined),
    };
  }

  /** Starts tracking a subaddress if it is not tracked yet, so that a rescan also finds its outputs. */
  async #track(index: bigint | undefined): Promise<void> {
    if (index !== undefined && !this.#account.isTracked(index)) await this.#account.lookAt(index);
  }

  #find(txoId: string): OwnTxo | undefined {
    return this.#account.opened.txos.find(this.#context.publicKeyOf(txoId));
  }

  #log(logId: string): LogRecord {
    const log = this.#context.logs.stored(logId);
    return required(log?.accountId === this.#account.id ? log : undefined, logId);
  }

  /**
   * Runs a step of a payment and returns the payment's log.
   *
   * @throws WalletServiceError `NotSynced` if the funds may be insufficient only because the account is behind the
   * network.
   */
  async #logged(...step: Parameters<AccountWallet["logOf"]>): Promise<TransactionLog> {
    try {
      return transactionLogOf(await this.#account.opened.logOf(...step));
    } catch (error) {
      throw toNotSynced(error) ?? error;
    }
  }

  /**
   * Works like `#logged`, for a step that signs. A hardware wallet account can spend only outputs whose key images are
   * known, so this method requests the missing ones from the device first.
   */
  async #signed(...step: Parameters<AccountWallet["logOf"]>): Promise<TransactionLog> {
    const account = this.#account;
    if (!account.isManagedByHardwareWallet) return this.#logged(...step);
    // Repeating a payment that was already built must work without the device.
    const known = this.#context.logs.ofPayment(account.id, step[0]);
    if (known === undefined || known.status === "failed") await account.syncWithHardwareWallet();
    for (;;) {
      const imports = account.keyImageImports;
      try {
        return await this.#context.hardwareWallet.withSigning(account.id, () => this.#logged(...step));
      } catch (error) {
        const isBehind = error instanceof WalletServiceError && error.code === "NotSynced";
        if (!isBehind && !isAboutFunds(error)) throw error;
        // Coin selection skips outputs without key images, such as the change that this payment waited for. Retry if
        // this call or a concurrent one has imported key images since the attempt started.
        await account.syncWithHardwareWallet();
        if (account.keyImageImports === imports) throw error;
      }
    }
  }
}

/** Returns whether the service can sign an account's payments, with its spend key or with a hardware wallet. */
export function canSign(account: Pick<ServiceAccount, "kind" | "isManagedByHardwareWallet">): boolean {
  return account.kind === "full" || account.isManagedByHardwareWallet;
}

function isAboutFunds(error: unknown): error is SdkError {
  return error instanceof SdkError && FUNDS_ERRORS.has(error.code);
}

function viewOnly(): WalletServiceError {
  return new WalletServiceError(
    "ViewOnly",
    "this account is view-only; build an unsigned transaction, sign it with the spend key, and then submit it",
  );
}

function movementOf(
  spender: Spender,
  prefix: TxPrefix,
  inputs: readonly OwnTxo[],
  payees: Movement["payees"],
) {
  const ownOutputs = prefix.outputs
    .filter(({ publicKey }) => !payees.some(({ txOut }) => equalBytes(txOut.publicKey, publicKey)))
    .flatMap((txOut) => openOwnOutput(spender, txOut) ?? []);
  return {
    ...{ payees, ownOutputs, change: ownOutputs.map(({ amount }) => amount) },
    inputs: inputs.map(({ found }) => found.output.amount),
    fee: { value: prefix.fee, tokenId: prefix.feeTokenId },
  };
}
