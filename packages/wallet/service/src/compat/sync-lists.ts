/** The synchronous lists of releases 0.2 and 0.3. They run the same queries as `WalletReads`, and block the thread. */
import type { PublicAddress } from "@mobilecoin-ts/account";
import { type Connection, collect, type Read, runSync } from "../database/program.ts";
import type { Deposit, DepositCursor, UncertainDeposit } from "../engine/types/deposits.ts";
import type { Page } from "../engine/types/page.ts";
import type { LogFilter, Outflow, TransactionLog } from "../engine/types/payments.ts";
import type { AssignedAddress, TxoKey } from "../engine/types/reads.ts";
import type { TokenBalance, Txo, TxoFilter } from "../engine/types/txos.ts";
import type { Queries } from "../engine/views/queries.ts";
import type { AccountLists, EngineLists } from "./sync-list-types.ts";

export interface ListSource {
  readonly connection: Connection;
  readonly queries: Queries;
}

/** The base class that adds the lists to the engine. */
export abstract class EngineListMethods implements EngineLists {
  protected abstract get listSource(): ListSource;

  findAddress(address: PublicAddress): AssignedAddress | undefined {
    return readSync(this.listSource, (queries) => queries.findAddress(address));
  }

  txo(by: TxoKey): Txo {
    return readSync(this.listSource, (queries) => queries.txo(by));
  }

  transactionLog(id: string): TransactionLog {
    return readSync(this.listSource, (queries) => queries.transactionLog(id));
  }

  transactionLogs(filter?: LogFilter): readonly TransactionLog[] {
    return readSync(this.listSource, (queries) => collect(queries.transactionLogs(filter)));
  }

  deposits(after?: DepositCursor, limit?: number): readonly Deposit[] {
    return readSync(this.listSource, (queries) => queries.deposits(after, limit));
  }

  uncertainDeposits(after?: string, limit?: number): readonly UncertainDeposit[] {
    return readSync(this.listSource, (queries) => queries.uncertainDeposits(after, limit));
  }
}

/** The base class that adds the lists to an account. */
export abstract class AccountListMethods implements AccountLists {
  abstract readonly id: string;
  protected abstract get listSource(): ListSource;

  assignedAddress(subaddressIndex: bigint): AssignedAddress {
    return readSync(this.listSource, (queries) => queries.address(this.id, subaddressIndex));
  }

  addresses(page?: Page): readonly AssignedAddress[] {
    return readSync(this.listSource, (queries) => collect(queries.addresses(this.id, page)));
  }

  balancesOf(subaddressIndex: bigint): ReadonlyMap<bigint, TokenBalance> {
    return readSync(this.listSource, (queries) => queries.balancesOf(this.id, subaddressIndex));
  }

  txos(filter?: TxoFilter): readonly Txo[] {
    return readSync(this.listSource, (queries) => collect(queries.txos(this.id, filter)));
  }

  outflowOf(logId: string): Outflow {
    return readSync(this.listSource, (queries) => queries.outflow(this.id, logId));
  }
}

/** Returns an engine's lists, for a view of that engine. */
export function forwardEngineLists(engine: EngineLists): EngineLists {
  return {
    findAddress: (address) => engine.findAddress(address),
    txo: (by) => engine.txo(by),
    transactionLog: (id) => engine.transactionLog(id),
    transactionLogs: (filter) => engine.transactionLogs(filter),
    deposits: (after, limit) => engine.deposits(after, limit),
    uncertainDeposits: (after, limit) => engine.uncertainDeposits(after, limit),
  };
}

/** Returns an account's lists, for a view of that account. */
export function forwardAccountLists(account: AccountLists): AccountLists {
  return {
    assignedAddress: (index) => account.assignedAddress(index),
    addresses: (page) => account.addresses(page),
    balancesOf: (index) => account.balancesOf(index),
    txos: (filter) => account.txos(filter),
    outflowOf: (logId) => account.outflowOf(logId),
  };
}

function readSync<T>({ connection, queries }: ListSource, start: (queries: Queries) => Read<T>): T {
  return runSync(start(queries), (query) => connection.readSync(query));
}
