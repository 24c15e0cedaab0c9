/**
 * The table of logs, which indexes the wallets' journals for the APIs. A row is written whenever a wallet reports a change
 * of its payment, and is computed from that payment and its stored facts.
 *
 * Transactions that share a caller-supplied `tx_private_key` are separate payments, and at most one of them lands. If they
 * also pay the same amounts, the APIs show them as one log: that of the payment that has progressed furthest.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isClaimId } from "@mobilecoin-ts/sdk/internal";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { LogFilter, PaymentHold } from "../../model/engine.ts";
import { type LogOutput, type LogRecord, paysSame } from "../../model/records/log-record.ts";
import type { Listing, Read, Write } from "../../storage/database/program.ts";
import { BATCH_SIZE, type FoundEntry, mapEntries, type Where, Window } from "../../storage/database/table.ts";
import type { IndexedLog, PaymentFacts, Tables } from "../../storage/tables.ts";
import { isKeyOfTransaction } from "./payment-ids.ts";
import { nameLog } from "./payment-view.ts";

/** An output that one of the service's accounts has created. */
export interface CreatedOutput {
  readonly log: LogRecord;
  readonly output: LogOutput;
}

/** A payment's stored facts, its position among all payments, and its log if it has one. */
export interface StoredPayment {
  readonly facts: PaymentFacts;
  readonly number: number;
  readonly entry: FoundEntry<IndexedLog> | undefined;
}

/** The logs that are stored as failed but shown as pending. */
export interface UnconfirmedFailures {
  /** The keys of the rows that may qualify, or undefined if any row may. */
  readonly keys: readonly string[] | undefined;
  readonly includes: (log: LogRecord) => boolean;
}

/** The statuses in ascending order of progress. */
const PROGRESS: readonly string[] = ["failed", "built", "signed", "pending", "succeeded"];

/** Submitted logs have positive sequence numbers, in order of submission. Others start here, in order of creation. */
const FIRST_UNSUBMITTED = -(2 ** 52);

export class LogIndex {
  readonly #tables: Tables;

  constructor(tables: Tables) {
    this.#tables = tables;
  }

  *findPayment(accountId: string, idempotencyKey: string): Read<StoredPayment | undefined> {
    const key = this.#hashPayment(accountId, idempotencyKey);
    const [stored] = yield* this.#tables.payments.find({ key });
    const [entry] = stored ? yield* this.#tables.logs.find({ key }) : [];
    return stored && { facts: stored.value, number: stored.seq, entry };
  }

  /** Returns the comments of an account's payments, by idempotency key. */
  *readComments(accountId: string, idempotencyKeys: readonly string[]): Read<ReadonlyMap<string, string>> {
    const key = idempotencyKeys.map((one) => this.#hashPayment(accountId, one));
    const found = yield* this.#tables.payments.find({ key });
    return new Map(found.map(({ value }) => [value.idempotencyKey, value.comment]));
  }

  /** Stores a payment's facts, and returns its position. `stored` is the result of `findPayment`. */
  *putFacts(accountId: string, value: PaymentFacts, stored: StoredPayment | undefined): Write<number> {
    const { payments } = this.#tables;
    const key = this.#hashPayment(accountId, value.idempotencyKey);
    const seq = stored?.number ?? (yield* payments.findEnd());
    yield* payments.put([{ key, account: this.#hashAccount(accountId), seq, value }]);
    return seq;
  }

  /** Stores a log, and returns the amounts that it adds to the account's `secreted` balance. */
  *put(log: LogRecord, number: number, before: FoundEntry<IndexedLog> | undefined): Write<readonly Amount[]> {
    const { logs, logNames } = this.#tables;
    const key = this.#hashPayment(log.accountId, log.idempotencyKey);
    const account = this.#hashAccount(log.accountId);
    const related = (yield* this.#findNamed(listPayees(log))).filter((entry) => entry.key !== key);
    const twins = related.filter(({ value }) => hasSamePayees(value.log, log));
    const value = { log, number: BigInt(number), listedId: undefined };
    const members = [...twins.map((twin) => twin.value), value];
    const leader = findLeader(members);
    // The usual id may belong to a transaction that has the same output keys but other amounts.
    const usualId = nameLog(log.outputs.map(({ txOut }) => txOut));
    const named =
      members.find((member) => member.log.id === usualId) ??
      members.reduce((a, b) => (a.number < b.number ? a : b));
    const toEntry = (key: string, account: string, seq: number, member: IndexedLog) => {
      const { idempotencyKey, status, isMerge } = member.log;
      // Clients show every listed log as money sent. As in full-service, a gift claim appears only as a received output.
      const isListed = member === leader && !isClaimId(idempotencyKey);
      const hashes = {
        state: this.#tables.hash("status", status),
        listed: isListed ? this.#tables.hash("listed") : null,
        merges: isMerge ? this.#tables.hash("merges", account) : null,
      };
      return {
        key,
        account,
        seq,
        hashes,
        value: { ...member, listedId: isListed ? named.log.id : undefined },
      };
    };
    // Placing a row can renumber others, so it follows the update of known rows.
    yield* logs.put(twins.map((twin) => toEntry(twin.key, twin.account, twin.seq, twin.value)));
    let seq = before !== undefined && rankOf(before.value) === rankOf(value) ? before.seq : undefined;
    if (log.submittedBlockIndex === undefined) seq = FIRST_UNSUBMITTED + number;
    seq ??= (yield* logs.place({}, [rankOf(value)], rankOf))[0] ?? 0;
    yield* logs.put([toEntry(key, account, seq, value)]);

    const known = before === undefined ? [] : listNames(before.value.log);
    yield* logNames.put(
      listNames(log)
        .filter((name) => !known.includes(name))
        .map((name) => this.#hashName(name))
        .map((name) => ({
          key: this.#tables.hash("log name", name, key),
          account,
          hashes: { name },
          value: key,
        })),
    );

    if (log.status !== "succeeded" || before?.value.log.status === "succeeded") return [];
    // Equivalent outputs have different ids, because their Fog hints are random. The ledger holds each public key once.
    const counted = related.flatMap(({ value: { log: other } }) =>
      other.accountId === log.accountId && other.status === "succeeded" ? listPayees(other) : [],
    );
    return log.outputs.filter(({ isOwn, txOut }) => !isOwn && !counted.includes(bytesToHex(txOut.publicKey)));
  }

  /** Returns the log of the payment that has this id, or had it with an earlier transaction. */
  *findById(id: string): Read<LogRecord | undefined> {
    const logs = (yield* this.#findNamed([id])).map(({ value }) => value.log);
    const matches = logs.filter((log) => log.id === id || log.otherIds.includes(id));
    // A payment that the SDK built can recreate the output, so it takes precedence over a registered transaction.
    return matches.find(({ idempotencyKey }) => !isKeyOfTransaction(idempotencyKey)) ?? matches[0];
  }

  /** Returns the log to show for an id. It belongs to another payment if that one has the same payee outputs. */
  *show(id: string): Read<LogRecord | undefined> {
    const log = yield* this.findById(id);
    if (log === undefined) return undefined;
    const related = (yield* this.#findNamed(listPayees(log))).map(({ value }) => value);
    const twins = related.filter((other) => hasSamePayees(other.log, log));
    const leader = twins.length > 1 ? findLeader(twins) : undefined;
    return { ...(leader?.log ?? log), id: leader?.listedId ?? id };
  }

  /** Returns the logs that have or had one of these ids or outputs, from the furthest progress to the least. */
  *findAll(names: readonly string[]): Read<readonly LogRecord[]> {
    const found = (yield* this.#findNamed(names)).map(({ value }) => value);
    return found.sort(compareProgress).map(({ log }) => log);
  }

  /** Finds created outputs. Each name is an output's id, or its public key in hex. */
  *findCreated(names: readonly string[]): Read<ReadonlyMap<string, CreatedOutput>> {
    const created = new Map<string, CreatedOutput>();
    for (const log of (yield* this.findAll(names)).toReversed()) {
      for (const output of [...log.outputs, ...log.change])
        for (const name of nameOutput(output)) created.set(name, { log, output });
    }
    return created;
  }

  /** Returns the logs that have any of these outputs as an input. */
  *findSpending(txoIds: readonly string[]): Read<readonly LogRecord[]> {
    const found = new Map<string, LogRecord>();
    for (let start = 0; start < txoIds.length; start += BATCH_SIZE) {
      const names = txoIds.slice(start, start + BATCH_SIZE).map(nameInput);
      for (const { key, value } of yield* this.#findNamed(names)) found.set(key, value.log);
    }
    // A row keeps the names of its earlier transactions, which may have had other inputs.
    const wanted = new Set(txoIds);
    return [...found.values()].filter(({ inputs }) => inputs.some(({ txoId }) => wanted.has(txoId)));
  }

  /** Returns the row keys of the failed logs that belong to these payments or have these outputs. */
  *findFailedKeys(payments: readonly PaymentHold[], accountIds: readonly string[]): Read<readonly string[]> {
    const found: FoundEntry<IndexedLog>[] = [];
    const keys: string[] = [];
    for (const payment of payments) {
      if ("publicKeys" in payment)
        found.push(...(yield* this.#findNamed(payment.publicKeys.map((key) => bytesToHex(key)))));
      else
        for (const id of payment.accountId === undefined ? accountIds : [payment.accountId])
          keys.push(this.#hashPayment(id, payment.idempotencyKey));
    }
    while (keys.length > 0)
      found.push(...(yield* this.#tables.logs.find({ key: keys.splice(0, BATCH_SIZE) })));
    return found.filter(({ value }) => value.log.status === "failed").map(({ key }) => key);
  }

  /**
   * Lists logs, most recently submitted first. Unsubmitted logs come last.
   *
   * @param unconfirmed The logs to add to a list of pending logs, or to omit from a list of failed ones.
   */
  *list<Item>(
    filter: LogFilter,
    convert: (logs: readonly LogRecord[]) => Read<readonly Item[]>,
    window = new Window(filter),
    unconfirmed?: UnconfirmedFailures,
  ): Listing<Item> {
    const { logs } = this.#tables;
    const { accountId, status, minBlockIndex: min, maxBlockIndex: max } = filter;
    const findLastBefore = (block: bigint) =>
      logs.search({}, ({ log }) => (log.submittedBlockIndex ?? 0n) < block);
    const where: Where = {
      ...this.#select(accountId, status),
      listed: this.#tables.hash("listed"),
      after: min === undefined && max === undefined ? undefined : yield* findLastBefore(min ?? 0n),
      before: max === undefined ? undefined : (yield* findLastBefore(max + 1n)) + 1,
    };
    const show = ({ value }: FoundEntry<IndexedLog>) => ({
      ...value.log,
      id: value.listedId ?? value.log.id,
    });
    let { before } = where;
    const listDownTo = (after: number | undefined) =>
      logs.list({ ...where, after, before }, (entries) => convert(entries.map(show)), window, "desc");
    // The unconfirmed failures divide the list into ranges, which share the window.
    let candidates: Where = { ...where, ...this.#select(accountId, "failed"), key: unconfirmed?.keys };
    while (unconfirmed !== undefined && unconfirmed.keys?.length !== 0 && window.limit > 0) {
      const batch = yield* logs.take(candidates, BATCH_SIZE, "desc");
      for (const entry of batch) {
        if (!unconfirmed.includes(show(entry))) continue;
        yield* listDownTo(entry.seq);
        if (status === "pending") yield { page: yield* convert(window.take([show(entry)])) };
        before = entry.seq;
      }
      if (batch.length < BATCH_SIZE) break;
      candidates = { ...candidates, before: batch.at(-1)?.seq };
    }
    yield* listDownTo(where.after);
  }

  /** Lists an account's logs, or only those that have a status. It includes the logs that `list` omits. */
  listByStatus(accountId: string, status?: string): Listing<LogRecord> {
    return this.#tables.logs.list(
      this.#select(accountId, status),
      mapEntries(({ value }) => value.log),
    );
  }

  /** Lists an account's merges, most recently submitted first. */
  listMerges(accountId: string): Listing<LogRecord> {
    const where = { merges: this.#tables.hash("merges", this.#hashAccount(accountId)) };
    return this.#tables.logs.list(
      where,
      mapEntries(({ value }) => value.log),
      new Window(),
      "desc",
    );
  }

  #select(accountId: string | undefined, status: string | undefined): Where {
    return {
      account: accountId === undefined ? undefined : this.#hashAccount(accountId),
      state: status && expandStatus(status).map((one) => this.#tables.hash("status", one)),
    };
  }

  *#findNamed(names: readonly string[]): Read<FoundEntry<IndexedLog>[]> {
    const links = yield* this.#tables.logNames.find({ name: names.map((name) => this.#hashName(name)) });
    const found = yield* this.#tables.logs.find({ key: [...new Set(links.map(({ value }) => value))] });
    return found.sort((a, b) => Number(a.value.number - b.value.number));
  }

  #hashName(name: string): string {
    return this.#tables.hash("log name", name);
  }

  #hashAccount(accountId: string): string {
    return this.#tables.hash("account", accountId);
  }

  #hashPayment(accountId: string, idempotencyKey: string): string {
    return this.#tables.hash("payment", accountId, idempotencyKey);
  }
}

/** Returns the statuses that a filter selects. */
export function expandStatus(status: string): readonly string[] {
  return status === "unsubmitted" ? ["built", "signed"] : [status];
}

function rankOf({ log, number }: IndexedLog): bigint {
  return ((log.submittedBlockIndex ?? -1n) << 64n) + number;
}

function findLeader(members: readonly IndexedLog[]): IndexedLog | undefined {
  return members.toSorted(compareProgress)[0];
}

/**
 * Orders logs from the furthest progress to the least. Of paid ones, the one that has the transaction is first. Of failed
 * ones, the one that can be retried under its key is first.
 */
function compareProgress(a: IndexedLog, b: IndexedLog): number {
  const score = ({ log: { status, idempotencyKey, isPaidByOther = false } }: IndexedLog) =>
    2 * PROGRESS.indexOf(status) -
    Number(status === "failed" ? isKeyOfTransaction(idempotencyKey) : isPaidByOther);
  return score(b) - score(a) || Number(a.number - b.number);
}

function hasSamePayees({ outputs: a }: LogRecord, { outputs: b }: LogRecord): boolean {
  const isInB = ({ txOut }: LogOutput) => b.some((other) => paysSame(other.txOut, txOut));
  return a.length === b.length && a.every(isInB);
}

function listPayees({ outputs }: LogRecord): readonly string[] {
  return outputs.map(({ txOut }) => bytesToHex(txOut.publicKey));
}

function listNames({ id, otherIds, inputs, outputs, change }: LogRecord): readonly string[] {
  const spent = inputs.map(({ txoId }) => nameInput(txoId));
  return [...new Set([id, ...otherIds, ...spent, ...[...outputs, ...change].flatMap(nameOutput)])];
}

function nameInput(txoId: string): string {
  return `input ${txoId}`;
}

function nameOutput({ txoId, txOut }: LogOutput): readonly string[] {
  return [txoId, bytesToHex(txOut.publicKey)];
}
