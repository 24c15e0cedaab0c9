/**
 * Database code is written as generators that yield statements and receive their rows. A connection can therefore run
 * the same code synchronously on SQLite or asynchronously on PostgreSQL, and can repeat a transaction after a lost
 * connection. A program must not change anything outside the database.
 */
import { setImmediate } from "node:timers/promises";
import { createQueryId, PostgresQueryCompiler, type RootOperationNode, SqliteQueryCompiler } from "kysely";
import type { Parameter } from "./builder.ts";
import { type Change, toQuery } from "./change.ts";

export type Dialect = "sqlite" | "postgres";

export interface Query {
  toOperationNode(): RootOperationNode;
}

export type Row = Readonly<Record<string, unknown>>;

/** Code that only reads. */
export type Read<T> = Generator<Query, T, readonly Row[]>;

/** Code that runs in a transaction. */
export type Write<T> = Generator<Query | Change, T, readonly Row[]>;

/** Code that reads a list, and yields each page of it. */
export type Listing<T> = Generator<Query | { readonly page: readonly T[] }, void, readonly Row[]>;

/** A compiled statement. */
export interface Statement {
  readonly sql: string;
  readonly parameters: readonly Parameter[];
}

export interface Reader {
  read(query: Query): Promise<readonly Row[]>;
}

/** A connection to the database that holds the service's tables. Methods throw the same `SdkError`s as a `Store`. */
export interface Connection extends Reader {
  readonly dialect: Dialect;
  /** Runs a program in one durable transaction. The program may be started more than once. */
  transact<T>(program: () => Write<T>): Promise<T>;
  /** Returns the reason why writes are expected to fail, if there is one. */
  findProblem?(): string | undefined;
}

const COMPILERS = { sqlite: new SqliteQueryCompiler(), postgres: new PostgresQueryCompiler() };

/** The time after which a long read lets other calls run, in milliseconds. */
const MAX_TURN_MS = 10;

export function compile(dialect: Dialect, step: Query | Change): Statement {
  const node = ("table" in step ? toQuery(step) : step).toOperationNode();
  const { sql, parameters } = COMPILERS[dialect].compileQuery(node, createQueryId());
  // The cast is safe because `Columns` admits no other values.
  return { sql, parameters: parameters as readonly Parameter[] };
}

export function runSync<Step, T>(
  program: Generator<Step, T, readonly Row[]>,
  execute: (step: Step) => readonly Row[],
): T {
  let next = program.next();
  while (next.done !== true) next = program.next(execute(next.value));
  return next.value;
}

export async function run<Step, T>(
  program: Generator<Step, T, readonly Row[]>,
  execute: (step: Step) => Promise<readonly Row[]>,
): Promise<T> {
  const endTurn = createTurns();
  let next = program.next();
  while (next.done !== true) {
    await endTurn();
    next = program.next(await execute(next.value));
  }
  return next.value;
}

export function read<T>(reader: Reader, program: Read<T>): Promise<T> {
  return run(program, (query) => reader.read(query));
}

/** Yields a list's items, and holds one page in memory. */
export async function* stream<T>(reader: Reader, listing: Listing<T>): AsyncGenerator<T> {
  const endTurn = createTurns();
  for (let next = listing.next(); next.done !== true; await endTurn()) {
    const step = next.value;
    if ("page" in step) yield* step.page;
    next = listing.next("page" in step ? [] : await reader.read(step));
  }
}

/** Reads a whole list into memory. */
export function* collect<T>(listing: Listing<T>): Read<T[]> {
  const items: T[] = [];
  for (let next = listing.next(); next.done !== true;) {
    const step = next.value;
    if ("page" in step) items.push(...step.page);
    next = listing.next("page" in step ? [] : yield step);
  }
  return items;
}

/** Returns a function that waits for the event loop if its caller has run for too long. SQLite itself never waits. */
export function createTurns(turnMs = MAX_TURN_MS): () => Promise<void> {
  let startedAt = performance.now();
  return async () => {
    if (performance.now() - startedAt < turnMs) return;
    await setImmediate();
    startedAt = performance.now();
  };
}
