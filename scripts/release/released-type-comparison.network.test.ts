import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findLostExports, TypeComparison } from "./type-comparison.ts";
import { createScratchDirectory, openTypeProgram, type TypeProgram } from "./type-program.ts";

const RELEASED = `
declare const brand: unique symbol;
export type Id = Uint8Array & { readonly [brand]: "id" };
export declare class Key { #secret; private constructor(); private cache; static parse(text: string): Key; }
export interface Store { get(id: Id): Promise<string | undefined>; }
export interface Options { store?: Store; fee: bigint | string; onStep?(step: number): void; }
export interface Payment { readonly status: "pending" | "paid"; readonly fees: bigint[]; }
export type Event = { kind: "sent"; at: number } | { kind: "failed"; at: number; reason: string };
type Copy<T> = T extends string ? T : { [Name in keyof T]: T[Name] };
export interface Wallet {
  pay(key: Key, options?: Options): Promise<Payment>;
  wait(payment: Payment, ...ids: Id[]): AsyncIterable<Event>;
  forget(payment: Copy<Payment>): void;
  read<T extends string>(name: T): T;
}
export declare function open(): Wallet;
export declare const LIMIT = 16;
`;

/** Each case has a description, the text to replace, its replacement, and the expected message if it breaks programs. */
const CHANGES: readonly (readonly [string, string, string, string?])[] = [
  ["no change", "", ""],
  ["a new method", "  pay(", "  cancel(): void; pay("],
  ["a new optional option", "store?:", "memo?: string; store?:"],
  ["a new optional argument", "options?: Options", "options?: Options, signal?: AbortSignal"],
  ["a new field of a result that is passed back", "readonly fees", "readonly outcome: string; readonly fees"],
  ["a new optional method of an implemented interface", "{ get(", "{ close?(): void; get("],
  ["a new callback argument", "step: number", "step: number, total: number"],
  ["a new status", '"paid"', '"paid" | "canceled"'],
  ["a new event", "Event = ", 'Event = { kind: "queued"; at: number } | '],
  [
    "a second event of an existing kind, with all of its fields",
    "Event = ",
    'Event = { kind: "sent"; at: number; isLate: true } | ',
  ],
  ["a widened option", "bigint | string", "bigint | string | number"],
  ["an option that becomes optional", "fee:", "fee?:"],
  [
    "different private members",
    "#secret; private constructor(); private cache;",
    "#other; private constructor();",
  ],
  ["a constant's new value", "= 16", "= 32"],
  ["a removed function", "export declare function", "declare function", "open was removed"],
  ["a removed type", "export type Event", "type Event", "Event was removed"],
  [
    "a class that becomes a type",
    "export declare class",
    "export type { Key }; declare class",
    "Key is no longer a value",
  ],
  ["a changed brand", '"id"', '"key"', 'Id.[brand] changed from "id" to "key"'],
  ["a renamed method", "pay(", "send(", "Wallet.pay was removed"],
  ["a renamed static method", "static parse", "static read", "Key.parse was removed"],
  ["a method that becomes private", "static parse", "private static parse", "Key.parse was removed"],
  ["a narrowed argument", "text: string", 'text: "a"', 'Key.parse(argument 1) changed from string to "a"'],
  [
    "a narrowed type parameter",
    "<T extends string",
    '<T extends "a"',
    'Wallet.read(argument 1) changed from string to "a"',
  ],
  ["an argument that becomes required", "options?:", "options:", "Wallet.pay(argument 2) is now required"],
  ["a removed argument", ", options?: Options", "", "Wallet.pay(argument 2) was removed"],
  ["a removed rest argument", "...ids: Id[]", "id?: Id", "Wallet.wait(argument 2) can no longer be repeated"],
  ["a narrowed option", "bigint | string", "bigint", "Options.fee no longer includes string"],
  ["a new required option", "store?:", "memo: string; store?:", "Options.memo is now required"],
  ["a removed optional option", "store?: Store;", "", "Options.store was removed"],
  [
    "a new method of an implemented interface",
    "{ get(",
    "{ close(): void; get(",
    "Store.close is now required",
  ],
  [
    "a narrowed result of an implemented method",
    "string | undefined",
    "string",
    "Store.get() no longer includes undefined",
  ],
  [
    "a widened callback argument",
    "step: number",
    "step: number | null",
    "Options.onStep(argument 1) may now be null",
  ],
  ["a removed result field", "readonly fees: bigint[];", "", "Payment.fees was removed"],
  ["a result field that becomes optional", "fees:", "fees?:", "Payment.fees is now optional"],
  [
    "a result that becomes read-only",
    "bigint[]",
    "readonly bigint[]",
    "Payment.fees changed from bigint[] to readonly bigint[]",
  ],
  ["a result that may be missing", "<Payment>", "<Payment | undefined>", "Wallet.pay() may now be undefined"],
  [
    "a second event of an existing kind, without one of its fields",
    "Event = ",
    'Event = { kind: "failed"; at: number } | ',
    'Wallet.wait() may now be { kind: "failed"; at: number; }',
  ],
  [
    "an event of any kind",
    "Event = ",
    "Event = { kind: string; at: number } | ",
    "Wallet.wait() may now be { kind: string; at: number; }",
  ],
  ["a renamed status", '"paid"', '"done"', 'Payment.status no longer includes "paid"'],
  ["a removed event field", "; reason: string", "", "Wallet.wait().reason was removed"],
  [
    "a new event without a shared field",
    "Event = ",
    'Event = { kind: "x" } | ',
    'Wallet.wait() may now be { kind: "x"; }',
  ],
  ["a result that becomes any", "(): Wallet", "(): any", "open() changed from Wallet to any"],
  [
    "an unresolved import",
    "(): Wallet",
    '(): import("./lost.js").W',
    "open() has a type that the compiler cannot resolve",
  ],
];

const root = join(import.meta.dirname, "../..");
const resources = new DisposableStack();
let program: TypeProgram;
let locate: (name: string) => string;

beforeAll(() => {
  const { path } = resources.use(createScratchDirectory(root));
  locate = (name) => join(path, `${name}.d.ts`);
  const sources = new Map(CHANGES.map(([name, from, to]) => [name, RELEASED.replace(from, to)]));
  sources.set("released", RELEASED);
  for (const [name, source] of sources) writeFileSync(locate(name), `${source}export {};\n`);
  program = resources.use(openTypeProgram(root, [...sources.keys()].map(locate)));
});
afterAll(() => resources.dispose());

function findBreaks(change: string): string[] {
  const [released, current] = [program.listExports(locate("released")), program.listExports(locate(change))];
  const comparison = new TypeComparison(program.checker, new Set(["Payment"]));
  return [...findLostExports(released, current), ...comparison.compareExports(released, current)];
}

for (const [change, from, , message] of CHANGES) {
  test(`${change} is ${message === undefined ? "compatible" : "reported"}`, () => {
    expect(RELEASED).toContain(from);
    if (message === undefined) expect(findBreaks(change)).toEqual([]);
    else expect(findBreaks(change)).toContain(message);
  });
}
