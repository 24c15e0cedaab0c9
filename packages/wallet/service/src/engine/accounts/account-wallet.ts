import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { OpenWallet, OpenWalletOptions, Payment, Subaddresses } from "@mobilecoin-ts/sdk";
import type { BlockCount, Tx } from "@mobilecoin-ts/transaction";
import { AccountDeposits } from "../deposits/account-deposits.ts";
import type { EngineHeights, TransactionLog } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { HardwareWallet } from "../hardware-wallet.ts";
import type { LedgerReads } from "../ledger-reads.ts";
import { type BuiltPayment, inputKeysOf, inputsToLog, logOfPayment } from "../logs/log-of-payment.ts";
import { isDuplicate, type LogRecord } from "../logs/log-record.ts";
import { type TransactionLogs, transactionLogOf } from "../logs/transaction-logs.ts";
import type { AccountKeys } from "../store/account-record.ts";
import { AccountTxos, type OwnTxo } from "./account-txos.ts";

/** The dependencies that all accounts of an engine share. */
export interface AccountContext {
  readonly openWallet: (
    options: Pick<
      OpenWalletOptions,
      "account" | "firstBlock" | "knownBlockCount" | "rescan" | "signer" | "subaddresses"
    >,
  ) => Promise<OpenWallet>;
  readonly hardwareWallet: HardwareWallet;
  readonly logs: TransactionLogs;
  readonly ledger: LedgerReads;
  readonly heights: () => EngineHeights;
  /** Called for each output that an account receives. */
  readonly onTxo: (txo: OwnTxo) => void;
  readonly onLog: (log: TransactionLog) => void;
  readonly onFailure: (error: unknown) => void;
}

/** Describes the account that owns a wallet, including the block at which scanning starts. */
export interface WalletOwner {
  readonly id: string;
  readonly keys: AccountKeys;
  readonly mainAddress: PublicAddress;
  readonly isManagedByHardwareWallet: boolean;
  readonly firstBlock: bigint;
  /** Whether the account may have received funds before `firstBlock`. */
  readonly hasUnscannedPast: boolean;
  readonly subaddresses: readonly Subaddresses[];
}

/** An account's wallet, with the state that is derived from its events: outputs, balances and transaction logs. */
export class AccountWallet {
  readonly owner: Pick<WalletOwner, "id" | "keys" | "mainAddress">;
  readonly wallet: OpenWallet;
  readonly txos = new AccountTxos();
  readonly deposits: AccountDeposits;
  readonly #context: AccountContext;
  readonly #notes = new TaskQueue();
  readonly #syncs = new TaskQueue();
  readonly #closing = new AbortController();
  #needsSync = true;
  /** The wallet's block count when the last `sync` finished. */
  #settledCount: BlockCount | undefined;
  /**
   * The number of `lookAt` calls so far. A sync uses this counter to detect whether `lookAt` was called while it was
   * running.
   */
  #lookups = 0;
  /** The comments that callers attached to payments in progress, keyed by idempotency key. */
  readonly #comments = new Map<string, string>();
  /** The payments whose logs are out of date because the ledger or the journal could not be read. */
  readonly #outdated = new Set<string>();
  /**
   * Whether a transaction that was not submitted from this store may have entered the ledger since the logs of failed
   * payments were last checked.
   */
  #hasUnexplainedSpend = true;
  /**
   * The hex public keys of the payee outputs that have already been counted in the `secreted` balance. Several logs can
   * list the same output.
   */
  readonly #secreted = new Set<string>();

  private constructor(owner: WalletOwner, context: AccountContext, wallet: OpenWallet) {
    this.owner = owner;
    this.wallet = wallet;
    this.#context = context;
    this.deposits = new AccountDeposits(owner, this.txos);
    for (const log of context.logs.all) if (log.accountId === owner.id) this.#count(log);
    wallet.watch({
      output: (found) => {
        const previous = this.txos.find(found.output.txOut.publicKey)?.found;
        const { txo, isNew } = this.txos.put(found);
        this.deposits.note(txo, previous);
        this.#hasUnexplainedSpend ||= txo.spentIn !== undefined && !txo.isReserved;
        if (isNew) context.onTxo(txo);
      },
      payment: (payment, built) => {
        const isPending = payment.status.state === "underWay" && built !== undefined;
        this.txos.hold(payment.id, isPending ? inputKeysOf(built) : []);
        this.note(payment, built).catch(context.onFailure);
      },
    });
  }

  static async open(
    owner: WalletOwner,
    context: AccountContext,
    shouldRescan = false,
  ): Promise<AccountWallet> {
    const { keys, firstBlock, subaddresses } = owner;
    const account = walletAccountOf(keys, owner.mainAddress);
    const usesDevice = owner.isManagedByHardwareWallet && !(keys instanceof AccountKey);
    const wallet = await context.openWallet({
      ...{ account, firstBlock, subaddresses, rescan: shouldRescan },
      ...(usesDevice && { signer: context.hardwareWallet.signerFor(owner.id, keys) }),
    });
    const opened = new AccountWallet(owner, context, wallet);
    await opened.#catchUpLogs();
    return opened;
  }

  get blockCount(): BlockCount {
    return this.wallet.blockCount;
  }

  /**
   * Whether a sync is needed even if there is no new block. This is the case if there are new subaddresses to look up
   * through Fog, outdated logs, or unsettled payments.
   */
  get needsSync(): boolean {
    // Sending a payment also syncs the wallet, but settles only that payment.
    return this.#needsSync || this.#outdated.size > 0 || this.#settledCount !== this.blockCount;
  }

  /** Starts tracking these subaddresses. Earlier payments to them are found no later than the next sync. */
  lookAt(subaddresses: Subaddresses): void {
    this.wallet.trackSubaddresses(subaddresses);
    this.#lookups++;
    this.#needsSync = true;
  }

  /** Scans the new blocks. Throws the same `SdkError`s as `OpenWallet.sync`. */
  sync(): Promise<void> {
    return this.#syncs.run(async () => {
      if (this.#closing.signal.aborted) return;
      const lookups = this.#lookups;
      this.#settledCount = await this.wallet.catchUp({ signal: this.#closing.signal });
      this.#needsSync = this.#lookups !== lookups;
      if (this.#hasUnexplainedSpend) await this.#recheckFailures();
      for (const id of [...this.#outdated]) await this.#relog(id).catch(this.#context.onFailure);
    });
  }

  /** Logs a payment's current status, and resolves once the log is stored. */
  note(payment: Payment, built: BuiltPayment | undefined): Promise<void> {
    const { logs, ledger, heights, onLog } = this.#context;
    // Read the block count now, because the payment may already be in a block by the time the queued task runs.
    const blockCount = max(heights().network, this.blockCount);
    return this.#notes.run(async () => {
      const known = logs.ofPayment(this.owner.id, payment.id);
      // A log describes a transaction, and a payment that waits for change gets one only when the wait succeeds.
      const { state } = payment.status;
      if (built === undefined && (state === "waiting" || (state === "void" && known === undefined))) return;
      const read = async () => {
        const log = await logOfPayment({ ...this.owner, txos: this.txos, ledger }, payment, built, known);
        return { ...log, inputs: inputsToLog(log, known, built) };
      };
      const now = await read().catch((error: unknown) => {
        this.#outdated.add(payment.id);
        throw error;
      });
      this.#outdated.delete(payment.id);
      const isSubmitted = now.status === "pending" || now.status === "succeeded";
      // If other software built the transaction, the payees are recorded only in the existing log.
      const isBuiltHere = built !== undefined && payment.purpose !== "adopted";
      const isKnown = known !== undefined && (payment.purpose === "adopted" || now.outputs.length === 0);
      const { id, inputs, outputs, change } = isKnown && !isBuiltHere ? known : now;
      // A retry of a failed payment counts as a new submission.
      const submittedBefore = known?.status === "failed" ? undefined : known?.submittedBlockIndex;
      const isSubmittedElsewhere =
        now.status === "succeeded" && (submittedBefore === undefined || known?.isSubmittedElsewhere === true);
      const log: LogRecord = {
        ...now,
        ...{ id, inputs, outputs, change },
        submittedBlockIndex:
          submittedBefore ?? (isSubmitted ? (now.finalizedBlockIndex ?? blockCount) : undefined),
        comment: this.#comments.get(payment.id) ?? known?.comment ?? "",
        ...(isSubmittedElsewhere && { isSubmittedElsewhere }),
      };
      if (known?.status !== "succeeded") this.#count(log);
      await logs.put(log);
      onLog(transactionLogOf(log));
    });
  }

  /**
   * Resumes the payments of a migrated account.
   *
   * @param logs The logs of transactions that can still enter the ledger.
   * @param added The logs that are new to this wallet.
   */
  async takeOver(
    logs: readonly { readonly log: LogRecord; readonly tx: Tx }[],
    added: readonly LogRecord[],
  ): Promise<void> {
    for (const log of added) this.#count(log);
    for (const { log, tx } of logs) {
      await this.wallet.adopt(log.idempotencyKey, tx, { isSent: log.status === "pending" });
    }
  }

  /** Runs a payment, or one step of it, and returns its log with the caller's comment. */
  async logOf(
    idempotencyKey: string,
    comment: string | undefined,
    make: (wallet: OpenWallet) => Promise<Payment>,
  ): Promise<LogRecord> {
    if (comment !== undefined) this.#comments.set(idempotencyKey, comment);
    try {
      const payment = await make(this.wallet);
      if (payment.status.state === "waiting") {
        throw new WalletServiceError(
          "InvalidArgument",
          "an earlier request with this idempotency key is waiting for change and may still be sent; repeat that request to get its result",
        );
      }
      return await this.#logged(payment);
    } finally {
      await this.#notes.run(async () => {});
      this.#comments.delete(idempotencyKey);
    }
  }

  /** Returns a payment's log once all earlier events have been logged. */
  async #logged(payment: Payment): Promise<LogRecord> {
    await this.#notes.run(async () => {});
    const find = () => this.#context.logs.ofPayment(this.owner.id, payment.id);
    if (find() === undefined || this.#outdated.has(payment.id)) await this.#relog(payment.id);
    return find()!;
  }

  /**
   * Rechecks the logs of failed payments. The wallet reports a payment as paid if a retry did in fact pay its payees.
   * This can happen if the retry was sent after this store was backed up.
   */
  async #recheckFailures(): Promise<void> {
    const { logs } = this.#context;
    this.#hasUnexplainedSpend = false;
    try {
      for (const log of logs.all) {
        if (log.accountId !== this.owner.id || log.status !== "failed") continue;
        // A migrated log may have no payment.
        if ((await this.wallet.payment(log.idempotencyKey)) === undefined) continue;
        const { id, status } = await this.wallet.reconcile(log.idempotencyKey);
        if (status.state === "paid" && !isDuplicate(log)) this.#outdated.add(id);
      }
    } catch (error) {
      this.#hasUnexplainedSpend = this.#needsSync = true;
      throw error;
    }
  }

  /** Rewrites a payment's log from the journal. */
  async #relog(id: string): Promise<void> {
    const payment = await this.wallet.payment(id);
    if (payment !== undefined) await this.note(payment, await this.wallet.transaction(id));
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#syncs.run(async () => {});
    await this.wallet.close();
    await this.#notes.run(async () => {});
  }

  /**
   * Updates the logs that were left out of date because the process exited after storing a payment's outcome but before
   * logging it.
   */
  async #catchUpLogs(): Promise<void> {
    const open = new Set(this.wallet.openPayments.map(({ id }) => id));
    for (const { accountId, idempotencyKey, status } of this.#context.logs.all) {
      const hasEnded = status === "succeeded" || status === "failed";
      if (accountId !== this.owner.id || hasEnded || open.has(idempotencyKey)) continue;
      await this.#relog(idempotencyKey).catch((error: unknown) => {
        if (!this.#outdated.has(idempotencyKey)) throw error;
      });
    }
    await this.#notes.run(async () => {});
  }

  #count({ status, outputs }: LogRecord): void {
    if (status !== "succeeded") return;
    for (const output of outputs) {
      const publicKey = bytesToHex(output.txOut.publicKey);
      if (!output.isOwn && !this.#secreted.has(publicKey)) this.txos.countSecreted(output, "add");
      this.#secreted.add(publicKey);
    }
  }
}

/**
 * Returns an account in the form that the SDK uses. The address is included because a Fog address cannot be derived
 * from view keys alone.
 */
function walletAccountOf(keys: AccountKeys, address: PublicAddress): OpenWalletOptions["account"] {
  if (keys instanceof AccountKey || address.fogReportUrl === "") return keys;
  return { viewPrivate: keys.viewPrivateKey.toBytes(), spendPublic: keys.spendPublicKey.encode(), address };
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
