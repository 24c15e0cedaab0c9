import type { WasmFunction, WasmModule } from "./module.ts";
import type { Operation } from "./operations.ts";
import type { Byte, Domain, Use, Value, Word } from "./values.ts";

/** The state of one function call. */
export interface Frame<Unknown> {
  readonly callee: WasmFunction;
  /** The index of the next instruction. */
  next: number;
  readonly locals: Value<Unknown>[];
  readonly stack: Value<Unknown>[];
  /** The enclosing blocks, with the stack's height at their start and the number of values that a branch passes. */
  readonly blocks: { readonly height: number; readonly resultCount: number }[];
}

/** The parts of the machine that an instruction can use, apart from its frame. */
export interface Context<Unknown> {
  readonly module: WasmModule;
  readonly domain: Domain<Unknown>;
  readonly globals: Value<Unknown>[];
  readonly pageCount: number;
  compute(operation: Operation, a: Word<Unknown>, b?: Word<Unknown>, c?: Word<Unknown>): Word<Unknown>;
  resolve(value: Value<Unknown>, use: Use): bigint;
  load(address: number, length: number): Byte<Unknown>[];
  store(address: number, bytes: readonly Byte<Unknown>[]): void;
  invoke(callee: WasmFunction, args: readonly Value<Unknown>[]): readonly Value<Unknown>[];
}
