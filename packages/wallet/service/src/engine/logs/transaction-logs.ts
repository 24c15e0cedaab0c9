import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LogFilter, LoggedOutput, TransactionLog, TransactionStatus } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import { hashInKey, isKeyOfClaim, isKeyOfTransaction } from "../payments/payment-ids.ts";
import { type EngineRecords, PagedTable } from "../store/paged-table.ts";
import { isDuplicate, type LogOutput, type LogRecord, logRecordCodec } from "./log-record.ts";

/** An output that one of the service's accounts has created. */
export interface CreatedOutput {
  readonly log: LogRecord;
  readonly output: LogOutput;
}

/**
 * The log statuses in ascending order of precedence. If several logs have the same payee outputs, this order determines
 * which log is chosen.
 */
const PROGRESS: readonly string[] = ["failed", "built", "signed", "pending", "succeeded"];

/** The transaction logs of all accounts. */
export class TransactionLogs {
  readonly #table: PagedTable<LogRecord>;
  readonly #byId = new Map<string, number>();
  /** The position of each log in the table, keyed by account and idempotency key. */
  readonly #byKey = new Map<string, number>();
  /** The positions of the submitted logs, in submission order. */
  readonly #submitted: number[] = [];
  readonly #unsubmitted = new Set<number>();
  readonly #pending = new Set<number>();
  /**
   * The table positions of duplicate logs, indexed by their output keys. A duplicate is a log whose usual id is already
   * taken by another log, so it uses its transaction hash as its id instead.
   */
  readonly #duplicates = new Map<string, Set<number>>();
  /** The outputs that the accounts created. Each is indexed by both its id and its hex public key. */
  readonly #createdOutputs = new Map<string, CreatedOutput>();

  private constructor(table: PagedTable<LogRecord>) {
    this.#table = table;
    for (const [position, log] of table.rows.entries()) if (log !== undefined) this.#index(log, position);
  }

  static async open(records: EngineRecords): Promise<TransactionLogs> {
    return new TransactionLogs(await PagedTable.open(records, "transaction logs", logRecordCodec));
  }

  /**
   * Returns the log to show to callers for this id. If several transactions have the same payee outputs, returns the
   * log of the transaction that progressed furthest.
   */
  find(id: string): LogRecord | undefined {
    const log = this.stored(id);
    const group = log && this.#groupOf(log);
    return group === undefined ? log : { ...group.leader, id: group.id };
  }

  /** Returns the log that is stored under this exact id, ignoring other logs with the same payee outputs. */
  stored(id: string): LogRecord | undefined {
    return this.#at(this.#byId.get(id));
  }

  /**
   * Returns the group of logs that have the same payee outputs as this log, or undefined if there are no others. The
   * group's id is derived from those outputs.
   */
  #groupOf(log: LogRecord): { readonly id: string; readonly leader: LogRecord } | undefined {
    if (this.#duplicates.size === 0) return undefined;
    const outputs = outputKeysOf(log);
    const duplicates = [...(this.#duplicates.get(outputs.join()) ?? [])].flatMap(
      (position) => this.#at(position) ?? [],
    );
    const named = this.stored(outputs[0] ?? "");
    if (duplicates.length === 0 || named === undefined || outputKeysOf(named).join() !== outputs.join())
      return undefined;
    const rank = ({ status }: LogRecord) => PROGRESS.indexOf(status);
    return {
      id: named.id,
      leader: duplicates.reduce((best, other) => (rank(other) > rank(best) ? other : best), named),
    };
  }

  ofPayment(accountId: string, idempotencyKey: string): LogRecord | undefined {
    return this.#at(this.#byKey.get(keyOf(accountId, idempotencyKey)));
  }

  /** Finds a created output by its id, or by its public key in hex. */
  made(name: string): CreatedOutput | undefined {
    return this.#createdOutputs.get(name);
  }

  get all(): Iterable<LogRecord> {
    return this.#table.rows.filter((log) => log !== undefined);
  }

  /** Adds a log, replacing any existing log for the same payment. Resolves once the log is stored. */
  async put(log: LogRecord): Promise<void> {
    const known = this.#byKey.get(keyOf(log.accountId, log.idempotencyKey));
    const holder = this.#byId.get(log.id);
    const other = holder === known ? undefined : this.#at(holder);
    // A log's id is the public key of a payee output. If the log of a registered transaction already uses that id,
    // reassign the id to the payment that can recreate the output.
    if (holder !== undefined && other !== undefined && isKeyOfTransaction(other.idempotencyKey)) {
      this.#replace(holder, { ...other, id: hashInKey(other.idempotencyKey) });
    }
    if (known === undefined) this.#index(log, this.#table.add(log));
    else this.#replace(known, log);
    await this.#table.flush();
  }

  #replace(position: number, log: LogRecord): void {
    this.#forget(this.#table.rows[position], position);
    this.#table.set(position, log);
    this.#index(log, position);
  }

  /** Adds the logs of payments that have no log yet, and returns the added logs. */
  async addNew(logs: readonly LogRecord[]): Promise<readonly LogRecord[]> {
    const added = logs.filter((log) => {
      const isNew = !this.#byKey.has(keyOf(log.accountId, log.idempotencyKey));
      if (isNew) this.#index(log, this.#table.add(log));
      return isNew;
    });
    await this.#table.flush();
    return added;
  }

  /** Removes all logs of an account. */
  async remove(accountId: string): Promise<void> {
    for (const [position, log] of this.#table.rows.entries()) {
      if (log?.accountId !== accountId) continue;
      this.#forget(log, position);
      this.#table.set(position, undefined);
    }
    await this.#table.flush();
  }

  /** Implements `WalletEngine.transactionLogs`. */
  list({ offset = 0, limit = Number.POSITIVE_INFINITY, ...filter }: LogFilter): readonly LogRecord[] {
    const found: LogRecord[] = [];
    let left = offset;
    for (const log of this.#matching(filter)) {
      if (found.length >= limit) break;
      if (left > 0) left--;
      else found.push(log);
    }
    return found;
  }

  *#matching(filter: LogFilter): Generator<LogRecord> {
    const { accountId, status, idempotencyKey } = filter;
    for (const log of this.#candidates(filter)) {
      if (accountId !== undefined && log.accountId !== accountId) continue;
      if (status !== undefined && log.status !== status) continue;
      if (idempotencyKey !== undefined) {
        if (log.idempotencyKey === idempotencyKey) yield log;
        continue;
      }
      // Omit gift claims, because clients show every listed log as money sent. As in full-service, a claim appears only
      // as a received output.
      if (isKeyOfClaim(log.idempotencyKey)) continue;
      const group = this.#groupOf(log);
      if (group === undefined) yield log;
      else if (group.leader === log) yield { ...log, id: group.id };
    }
  }

  #candidates({ accountId, idempotencyKey, status, minBlockIndex: min, maxBlockIndex: max }: LogFilter) {
    if (status === "pending" && min === undefined && max === undefined) {
      const pending = [...this.#pending].flatMap((position) => this.#at(position) ?? []);
      return pending.reverse().sort((a, b) => Number(submissionOf(b) - submissionOf(a)));
    }
    const isOfPayment = accountId !== undefined && idempotencyKey !== undefined;
    if (!isOfPayment || min !== undefined || max !== undefined) return this.#newestFirst(min, max);
    // The payout guard runs this query for every payment, so it must not scan all logs.
    const log = this.ofPayment(accountId, idempotencyKey);
    return log === undefined ? [] : [log];
  }

  *#newestFirst(min?: bigint, max?: bigint): Generator<LogRecord> {
    for (let i = this.#submitted.length - 1; i >= 0; i--) {
      const log = this.#at(this.#submitted[i]);
      if (log === undefined || (max !== undefined && submissionOf(log) > max)) continue;
      if (min !== undefined && submissionOf(log) < min) return;
      yield log;
    }
    if (min !== undefined || max !== undefined) return;
    for (const position of [...this.#unsubmitted].reverse()) yield this.#at(position)!;
  }

  #at(position: number | undefined): LogRecord | undefined {
    return position === undefined ? undefined : this.#table.rows[position];
  }

  #index(log: LogRecord, position: number): void {
    this.#byId.set(log.id, position);
    if (log.status === "pending") this.#pending.add(position);
    if (isDuplicate(log)) {
      const outputs = outputKeysOf(log).join();
      this.#duplicates.set(outputs, (this.#duplicates.get(outputs) ?? new Set<number>()).add(position));
    }
    this.#byKey.set(keyOf(log.accountId, log.idempotencyKey), position);
    for (const output of [...log.outputs, ...log.change]) {
      const created = { log, output };
      this.#createdOutputs.set(output.txoId, created).set(bytesToHex(output.txOut.publicKey), created);
    }
    if (log.submittedBlockIndex === undefined) this.#unsubmitted.add(position);
    else {
      // The new entry nearly always belongs at the end.
      let index = this.#submitted.length;
      while (index > 0 && submissionOf(this.#at(this.#submitted[index - 1])) > log.submittedBlockIndex)
        index--;
      this.#submitted.splice(index, 0, position);
    }
  }

  #forget(log: LogRecord | undefined, position: number): void {
    if (log === undefined) return;
    this.#byId.delete(log.id);
    this.#byKey.delete(keyOf(log.accountId, log.idempotencyKey));
    for (const { txoId, txOut } of [...log.outputs, ...log.change]) {
      this.#createdOutputs.delete(txoId);
      this.#createdOutputs.delete(bytesToHex(txOut.publicKey));
    }
    this.#unsubmitted.delete(position);
    this.#pending.delete(position);
    const index = this.#submitted.lastIndexOf(position);
    if (index >= 0) this.#submitted.splice(index, 1);
  }
}

/** Returns `log` if it is defined. @throws WalletServiceError `TransactionLogNotFound` */
export function required(log: LogRecord | undefined, id: string): LogRecord {
  if (log !== undefined) return log;
  throw new WalletServiceError("TransactionLogNotFound", "no transaction log has this id", {
    data: { id },
  });
}

/** Converts a stored log to the form that the APIs use. */
export function transactionLogOf(log: LogRecord): TransactionLog {
  const { fee, feeTokenId, createdAt, status, inputs, ...rest } = log;
  // Gift claims and merges pay only the account itself. Clients expect every log to have an output, so the change is
  // listed as the output.
  const [outputs, change] = log.outputs.length > 0 ? [log.outputs, log.change] : [log.change, []];
  const values = new Map<bigint, bigint>();
  for (const { tokenId, value } of outputs) values.set(tokenId, (values.get(tokenId) ?? 0n) + value);
  return {
    ...rest,
    // The cast is safe because only this service writes the status.
    status: status as TransactionStatus,
    inputs: inputs.map(({ txoId, value, tokenId }) => ({ txoId, amount: { value, tokenId } })),
    outputs: outputs.map(loggedOutputOf),
    change: change.map(loggedOutputOf),
    fee: { value: fee, tokenId: feeTokenId },
    values,
    createdAt: Number(createdAt),
  };
}

function loggedOutputOf(output: LogOutput): LoggedOutput {
  const { txoId, value, tokenId, txOut, recipient, confirmationNumber } = output;
  return { txoId, amount: { value, tokenId }, publicKey: txOut.publicKey, recipient, confirmationNumber };
}

function outputKeysOf({ outputs }: LogRecord): readonly string[] {
  return outputs.map(({ txOut }) => bytesToHex(txOut.publicKey)).sort();
}

function keyOf(accountId: string, idempotencyKey: string): string {
  return `${accountId} ${idempotencyKey}`;
}

function submissionOf(log: LogRecord | undefined): bigint {
  return log?.submittedBlockIndex ?? -1n;
}
