import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { TxOut } from "@mobilecoin-ts/transaction";
import type { TransactionLog } from "../../model/engine.ts";
import type { LogRecord } from "../../model/records/log-record.ts";
import type { Read } from "../../storage/database/program.ts";
import type { Queries } from "../views/queries.ts";
import { readCurrent } from "../views/reads.ts";
import type { AccountContext, AccountWallet } from "../wallet/account-wallet.ts";

export interface LogsContext extends AccountContext {
  readonly queries: Queries;
  /** Aborts when the service starts to shut down. */
  readonly shutdown?: AbortSignal | undefined;
}

/** An account that pays. A resync replaces `opened`, so callers must not store it. */
export interface PayingAccount {
  readonly id: string;
  readonly opened: AccountWallet;
}

/** Reads the current logs of an account's payments. */
export class PaymentLogs {
  readonly #context: LogsContext;
  readonly #account: PayingAccount;

  constructor(context: LogsContext, account: PayingAccount) {
    this.#context = context;
    this.#account = account;
  }

  read<T>(start: (queries: Queries) => Read<T>): Promise<T> {
    return readCurrent(this.#context, () => start(this.#context.queries));
  }

  /** Returns the stored log with this id. @throws WalletServiceError `TransactionLogNotFound` */
  readById(logId: string): Promise<LogRecord> {
    return this.read((queries) => queries.ownLog(this.#account.id, logId));
  }

  /** Returns a payment's log as clients see it. */
  find(idempotencyKey: string): Promise<TransactionLog | undefined> {
    return this.read((queries) => queries.findPaymentLog(this.#account.id, idempotencyKey));
  }

  /** Returns a payment's log as it is stored, in which a failure is never hidden. */
  async findStored(idempotencyKey: string): Promise<LogRecord | undefined> {
    const stored = await this.read(({ logs }) => logs.findPayment(this.#account.id, idempotencyKey));
    return stored?.entry?.value.log;
  }

  /** Returns the stored logs of all payments, from any account, that create any of these outputs. */
  findByOutputs(outputs: readonly { readonly txOut: TxOut }[]): Promise<readonly LogRecord[]> {
    return this.read(({ logs }) => logs.findAll(outputs.map(({ txOut }) => bytesToHex(txOut.publicKey))));
  }
}
