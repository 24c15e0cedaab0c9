/** The reads that the APIs make, as programs over the tables and the accounts' unspent outputs. */

import { CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Conditions } from "@mobilecoin-ts/sdk/internal";
import type {
  AssignedAddress,
  Deposit,
  DepositCursor,
  LogFilter,
  Outflow,
  Page,
  TokenBalance,
  TransactionLog,
  Txo,
  TxoFilter,
  TxoKey,
  UncertainDeposit,
} from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { depositOf, depositRecordOf } from "../../model/records/deposit-record.ts";
import type { LogOutput, LogRecord } from "../../model/records/log-record.ts";
import type { Listing, Read } from "../../storage/database/program.ts";
import { BATCH_SIZE, Window } from "../../storage/database/table.ts";
import type { StoredDeposit, Tables } from "../../storage/tables.ts";
import type { DepositFeed } from "../deposits/deposit-feed.ts";
import { findAddressRows } from "../indexing/assigned-addresses.ts";
import { expandStatus, LogIndex, type UnconfirmedFailures } from "../indexing/log-index.ts";
import { findOutput } from "../indexing/output-index.ts";
import { readTotals } from "../indexing/totals.ts";
import type { OpenedAccount } from "../wallet/account-wallet.ts";
import type { FailureFinality } from "../wallet/failure-finality.ts";
import { readOutflow } from "./outflow.ts";
import { type AccountTxo, listReceived } from "./received-outputs.ts";
import { createdTxo, receivedTxo } from "./txo-views.ts";

const DEFAULT_DEPOSIT_LIMIT = 100;

/** The format of a cursor for uncertain deposits. The number is the output's position in the ledger. */
const UNCERTAIN_CURSOR = /^uncertain-(\d{1,20})$/;

export interface QueryContext {
  readonly tables: Tables;
  readonly feed: DepositFeed;
  readonly finality: FailureFinality;
  /** The accounts by id, in the order in which they were added. */
  readonly accounts: ReadonlyMap<string, OpenedAccount>;
  /** Returns the last known fee of a token, and the size of the ledger. */
  readonly readConditions: (tokenId: bigint) => Conditions;
  /** Returns the reason why the stored funds may not be the network's, if there is one. */
  readonly findChainProblem: () => Error | undefined;
}

/** Implements `WalletReads`. */
export class Queries {
  readonly logs: LogIndex;
  readonly #context: QueryContext;

  constructor(context: QueryContext) {
    this.logs = new LogIndex(context.tables);
    this.#context = context;
  }

  account(id: string): OpenedAccount {
    return this.#context.accounts.get(id) ?? accountNotFound(id);
  }

  /** Returns a function that throws `AccountNotFound` if the account has been removed since this call. */
  trackAccount(id = ""): () => void {
    const { accounts } = this.#context;
    const account = accounts.get(id);
    return () => {
      if (account !== undefined && accounts.get(id) !== account) accountNotFound(id);
    };
  }

  address(accountId: string, subaddressIndex: bigint): Read<AssignedAddress> {
    return this.account(accountId).assigned.at(subaddressIndex);
  }

  addresses(accountId: string, page?: Page): Listing<AssignedAddress> {
    return this.account(accountId).assigned.list(page);
  }

  *findAddress({ spendPublicKey }: PublicAddress): Read<AssignedAddress | undefined> {
    const found = this.#findOwner(yield* findAddressRows(this.#context.tables, spendPublicKey));
    if (found !== undefined) return yield* found.owner.assigned.at(BigInt(found.entry.seq));
    const owner = [...this.#context.accounts.values()].find(({ assigned }) =>
      assigned.isChange(spendPublicKey),
    );
    return owner && (yield* owner.assigned.at(CHANGE_SUBADDRESS));
  }

  balances(accountId: string): ReadonlyMap<bigint, TokenBalance> {
    this.#requireChain();
    const { txos, index } = this.account(accountId).opened;
    return txos.balances(this.#context.readConditions, index.totals);
  }

  *balancesOf(accountId: string, subaddressIndex: bigint): Read<ReadonlyMap<bigint, TokenBalance>> {
    this.#requireChain();
    const { txos, index } = this.account(accountId).opened;
    const totals = yield* readTotals(this.#context.tables, index.key, subaddressIndex);
    return txos.balances(this.#context.readConditions, index.totals, { index: subaddressIndex, totals });
  }

  *findTxo(by: TxoKey): Read<Txo | undefined> {
    this.#requireChain();
    const found = this.#findOwner(yield* findOutput(this.#context.tables, by));
    if (found !== undefined)
      return (yield* this.#describeReceived([{ account: found.owner, txo: found.entry.value }]))[0];
    const name = "id" in by ? by.id : bytesToHex(by.publicKey);
    const created = (yield* this.logs.findCreated([name])).get(name);
    return created && ("publicKey" in by || created.output.txoId === name) ? createdTxo(created) : undefined;
  }

  *txo(by: TxoKey): Read<Txo> {
    const txo = yield* this.findTxo(by);
    if (txo !== undefined) return txo;
    const id = "id" in by ? by.id : bytesToHex(by.publicKey);
    throw new WalletServiceError("TxoNotFound", "no account has an output with this id", { data: { id } });
  }

  *txos(accountId: string | undefined, filter: TxoFilter = {}): Listing<Txo> {
    this.#requireChain();
    const { tables } = this.#context;
    const accounts =
      accountId === undefined ? [...this.#context.accounts.values()] : [this.account(accountId)];
    const { status, tokenId } = filter;
    const window = new Window(filter);
    yield* listReceived(accounts, filter, (found) => this.#describeReceived(found), window);

    const { subaddressIndex, minReceivedBlockIndex, maxReceivedBlockIndex, spentBlockIndex } = filter;
    const isPositional = [
      subaddressIndex,
      minReceivedBlockIndex,
      maxReceivedBlockIndex,
      spentBlockIndex,
    ].some((value) => value !== undefined);
    if (filter.receivedOnly || isPositional) return;
    // An unfiltered list of all accounts already has the outputs that one account has paid to another.
    const isComplete = accountId === undefined && status === undefined;
    for (const { id, opened } of accounts) {
      for (const logStatus of listLogStatuses(status)) {
        if (window.limit === 0) return;
        const logWindow = new Window();
        function* describeCreated(logs: readonly LogRecord[]): Read<readonly Txo[]> {
          const created = logs.flatMap((log) =>
            (status === "secreted" ? log.outputs : [...log.outputs, ...log.change])
              .filter((output) => output.tokenId === (tokenId ?? output.tokenId))
              .map((output) => createdTxo({ log, output })),
          );
          const hashKey = ({ txOut }: Txo) => tables.hash("output", txOut.publicKey);
          const rows = yield* tables.outputs.find({ key: created.map(hashKey) });
          const received = new Set(
            rows.filter(({ account }) => isComplete || account === opened.index.key).map(({ key }) => key),
          );
          const page = window.take(created.filter((txo) => !received.has(hashKey(txo))));
          if (window.limit === 0) logWindow.limit = 0;
          return page;
        }
        yield* this.logs.list(
          { accountId: id, ...(logStatus && { status: logStatus }) },
          describeCreated,
          logWindow,
        );
      }
    }
  }

  *findTransactionLog(id: string): Read<TransactionLog | undefined> {
    const log = yield* this.logs.show(id);
    return log && this.describeLog(log);
  }

  *transactionLog(id: string): Read<TransactionLog> {
    return (yield* this.findTransactionLog(id)) ?? logNotFound(id);
  }

  *findPaymentLog(accountId: string, idempotencyKey: string): Read<TransactionLog | undefined> {
    const log = (yield* this.logs.findPayment(accountId, idempotencyKey))?.entry?.value.log;
    return log && this.describeLog(log);
  }

  /** Returns the log that decides a key's status. After a failure, another transaction may have the same payee outputs. */
  *findDecidingLog(accountId: string, idempotencyKey: string): Read<LogRecord | undefined> {
    const log = (yield* this.logs.findPayment(accountId, idempotencyKey))?.entry?.value.log;
    return log && this.describeLog(log).status === "failed" ? yield* this.logs.show(log.id) : log;
  }

  *transactionLogs(filter: LogFilter = {}): Listing<TransactionLog> {
    const { accountId, idempotencyKey, status, minBlockIndex: min, maxBlockIndex: max } = filter;
    const matches = (log: TransactionLog | undefined): log is TransactionLog =>
      log !== undefined && expandStatus(status ?? log.status).includes(log.status);
    const window = new Window(filter);
    if (idempotencyKey === undefined) {
      const describe = (logs: readonly LogRecord[]) =>
        logs.map((log) => this.describeLog(log)).filter(matches);
      const isAffected = status === "pending" || status === "failed";
      const unconfirmed = isAffected ? yield* this.#findUnconfirmed(accountId) : undefined;
      function* convert(logs: readonly LogRecord[]): Read<readonly TransactionLog[]> {
        yield* [];
        return describe(logs);
      }
      return yield* this.logs.list(filter, convert, window, unconfirmed);
    }
    const isInRange = ({ submittedBlockIndex: block }: TransactionLog) =>
      block === undefined
        ? min === undefined && max === undefined
        : (min ?? block) <= block && block <= (max ?? block);
    for (const id of accountId === undefined ? this.#context.accounts.keys() : [accountId]) {
      const record = yield* this.findDecidingLog(id, idempotencyKey);
      const log = record && { ...this.describeLog(record), idempotencyKey };
      if (matches(log) && isInRange(log)) yield { page: window.take([log]) };
    }
  }

  /** Returns a log of this account. @throws WalletServiceError `TransactionLogNotFound` */
  *ownLog(accountId: string, logId: string): Read<LogRecord> {
    const log = yield* this.logs.findById(logId);
    return log?.accountId === accountId ? log : logNotFound(logId);
  }

  *outflow(accountId: string, logId: string): Read<Outflow> {
    const { inputs, outputs, change, fee, feeTokenId } = yield* this.ownLog(accountId, logId);
    const spent: Txo[] = [];
    for (const { txoId: id } of inputs) spent.push(yield* this.txo({ id }));
    const used = spent.map(({ subaddressIndex }) => subaddressIndex);
    const toOutput = ({ txOut, recipient, value, tokenId }: LogOutput) => ({
      txOut,
      recipient,
      amount: { value, tokenId },
    });
    return yield* readOutflow(this.account(accountId), used, {
      inputs: spent,
      payees: outputs.map(toOutput),
      change: change.map(toOutput),
      fee: { value: fee, tokenId: feeTokenId },
    });
  }

  /** Converts a stored log. A failure is shown as pending until it is final. */
  describeLog(log: LogRecord): TransactionLog {
    return this.#context.finality.describe(log);
  }

  *deposits(after?: DepositCursor, limit = DEFAULT_DEPOSIT_LIMIT): Read<readonly Deposit[]> {
    if (this.#context.findChainProblem() !== undefined) return [];
    return yield* this.describeDeposits(yield* this.#context.feed.read(after, limit));
  }

  *uncertainDeposits(after?: string, limit = DEFAULT_DEPOSIT_LIMIT): Read<readonly UncertainDeposit[]> {
    if (this.#context.findChainProblem() !== undefined) return [];
    const position = after === undefined ? "-1" : UNCERTAIN_CURSOR.exec(after)?.[1];
    if (position === undefined) {
      throw new WalletServiceError(
        "UnknownCursor",
        "invalid cursor: pass the `cursor` of an uncertain deposit, or omit it to start at the first one",
      );
    }
    const page = [...this.#context.accounts.values()]
      .flatMap(({ id, opened }) =>
        Array.from(opened.deposits.uncertain, ([txo, reason]) => ({ id, txo, reason })),
      )
      .filter(({ txo }) => txo.globalIndex > BigInt(position))
      .sort((a, b) => Number(a.txo.globalIndex - b.txo.globalIndex))
      .slice(0, limit);
    const deposits = yield* this.describeDeposits(
      page.map(({ id, txo }) => ({
        record: depositRecordOf(id, txo),
        cursor: `uncertain-${txo.globalIndex}`,
      })),
    );
    return deposits.map((deposit, i) => ({ ...deposit, reason: page[i]!.reason }));
  }

  /** Adds the comments of their subaddresses to deposits. */
  *describeDeposits(entries: readonly StoredDeposit[]): Read<readonly Deposit[]> {
    const comments = new Map<StoredDeposit, string | undefined>();
    for (const [accountId, own] of Map.groupBy(entries, ({ record }) => record.accountId)) {
      const assigned = this.#context.accounts.get(accountId)?.assigned;
      while (assigned !== undefined && own.length > 0) {
        const batch = own.splice(0, BATCH_SIZE);
        const found = yield* assigned.readComments(batch.map(({ record }) => record.subaddressIndex));
        for (const entry of batch) comments.set(entry, found.get(entry.record.subaddressIndex));
      }
    }
    return entries.map((entry) => depositOf(entry.record, entry.cursor, comments.get(entry) ?? ""));
  }

  /** Finds the failed logs that `describeLog` shows as pending. */
  *#findUnconfirmed(accountId: string | undefined): Read<UnconfirmedFailures> {
    const { accounts, finality } = this.#context;
    const includes = (log: LogRecord) => this.describeLog(log).status === "pending";
    const ids = accountId === undefined ? [...accounts.keys()] : [accountId];
    const payments = finality.listCandidates(ids);
    return { keys: payments && (yield* this.logs.findFailedKeys(payments, ids)), includes };
  }

  *#describeReceived(found: readonly AccountTxo[]): Read<readonly Txo[]> {
    const names = found.map(({ txo }) => bytesToHex(txo.txOut.publicKey));
    const created = yield* this.logs.findCreated(names);
    return found.map(({ account, txo }, i) =>
      receivedTxo(
        account,
        txo,
        account.opened.txos.statusOf(txo),
        created.get(names[i]!),
        account.opened.isChecking(txo),
      ),
    );
  }

  /** Returns the row of the account that was added first. Migrated accounts can share their keys. */
  #findOwner<Entry extends { readonly account: string }>(entries: readonly Entry[]) {
    for (const owner of entries.length > 0 ? this.#context.accounts.values() : []) {
      const entry = entries.find(({ account }) => account === owner.opened.index.key);
      if (entry !== undefined) return { owner, entry };
    }
    return undefined;
  }

  #requireChain(): void {
    const problem = this.#context.findChainProblem();
    if (problem !== undefined) throw problem;
  }
}

/** Returns the statuses of the logs whose created outputs have this status. Undefined stands for all of them. */
function listLogStatuses(status: TxoFilter["status"]): readonly LogFilter["status"][] {
  if (status === undefined || status === "pending") return [status];
  if (status === "secreted") return ["succeeded"];
  return status === "created" ? ["signed", "built", "failed"] : [];
}

export function logNotFound(id: string): never {
  throw new WalletServiceError("TransactionLogNotFound", "no transaction log has this id", { data: { id } });
}

export function accountNotFound(id: string, advice?: string): never {
  const message = `no account has this id${advice === undefined ? "" : `: ${advice}`}`;
  throw new WalletServiceError("AccountNotFound", message, { data: { id } });
}
