/**
 * An interpreter for WebAssembly in which values may be unknown. Control flow and addresses are always known, or the
 * domain is asked to resolve them, so one run covers every value of the unknown inputs.
 */
import { ProofError, reject } from "../proof-error.ts";
import type { Context, Frame } from "./context.ts";
import { compileFunction } from "./instructions.ts";
import type { Memory } from "./memory.ts";
import { findFunction, type WasmFunction, type WasmModule } from "./module.ts";
import type { Operation } from "./operations.ts";
import { asWord, type Byte, type Domain, type Use, type Value, Vector, type Word } from "./values.ts";

/** Replaces the calls of a function, and returns its results. */
export type Replacement<Unknown> = (args: readonly Value<Unknown>[]) => readonly Value<Unknown>[];

export class Machine<Unknown> implements Context<Unknown> {
  readonly module: WasmModule;
  readonly domain: Domain<Unknown>;
  readonly memory: Memory<Unknown>;
  readonly globals: Value<Unknown>[];
  readonly replacements = new Map<WasmFunction, Replacement<Unknown>>();
  /** The calls in progress, with the innermost last. */
  readonly frames: Frame<Unknown>[] = [];
  /** The result of `memory.size`. */
  pageCount = 0;
  /** If set, receives a 1 at the position of each instruction that runs. */
  coverage: Uint8Array | undefined;
  /** Reports each access that the module makes. */
  onAccess: (address: number, length: number, isWrite: boolean) => void = () => {};
  /** The number of instructions after which a faulty kernel counts as looping forever. */
  remainingSteps = 50_000_000;

  constructor(
    module: WasmModule,
    domain: Domain<Unknown>,
    memory: Memory<Unknown>,
    globals = module.globals,
  ) {
    this.module = module;
    this.domain = domain;
    this.memory = memory;
    this.globals = [...globals];
  }

  /** Returns a function by name. @throws ProofError if the module has no such function. */
  find(name: string): WasmFunction {
    return (
      findFunction(this.module, name) ?? reject(`${name} does not exist; the compiler may have inlined it`)
    );
  }

  /** Calls a function by name, and returns its result, or 0 if it has none. */
  call(name: string, ...args: readonly (number | Word<Unknown>)[]): Word<Unknown> {
    const words = args.map((value) => (typeof value === "number" ? BigInt(value >>> 0) : value));
    return asWord(this.invoke(this.find(name), words)[0] ?? 0n);
  }

  invoke(callee: WasmFunction, args: readonly Value<Unknown>[]): readonly Value<Unknown>[] {
    return this.replacements.get(callee)?.(args) ?? this.execute(callee, args);
  }

  /** Runs a function's own code, even if it has a replacement. */
  execute(callee: WasmFunction, args: readonly Value<Unknown>[]): readonly Value<Unknown>[] {
    const frame = this.enter(callee, args);
    this.resume(frame, false);
    return frame.stack.slice(frame.stack.length - callee.resultCount);
  }

  /** Returns the frame of a call that has not started yet. */
  enter(callee: WasmFunction, args: readonly Value<Unknown>[]): Frame<Unknown> {
    if (args.length !== callee.parameterCount) {
      reject(`${callee.name}: expected ${callee.parameterCount} arguments, got ${args.length}`);
    }
    const zero = new Vector<Unknown>({ lanes: [0n, 0n] });
    const locals = [...args, ...callee.locals.map((isVector) => (isVector ? zero : 0n))];
    return { callee, next: 0, locals, stack: [], blocks: [{ height: 0, resultCount: callee.resultCount }] };
  }

  /** Runs a frame until it returns, or optionally until it reaches the start of a loop. Returns whether it returned. */
  resume(frame: Frame<Unknown>, stopsAtLoops: boolean): boolean {
    const code = frame.callee.code ?? reject(`the import ${frame.callee.name} has no replacement`);
    const handlers = compileFunction(code);
    this.frames.push(frame);
    try {
      while (frame.next < code.length) {
        const instruction = code[frame.next]!;
        if (this.coverage !== undefined) this.coverage[instruction.position] = 1;
        if (--this.remainingSteps < 0) reject("too many steps");
        handlers[frame.next++]!(this, frame, instruction);
        if (stopsAtLoops && code[frame.next]?.name === "loop") return false;
      }
      return true;
    } catch (error) {
      if (error instanceof ProofError) {
        error.message += `\n  in ${frame.callee.name}, at byte ${code[frame.next - 1]?.position}`;
      }
      throw error;
    } finally {
      this.frames.pop();
    }
  }

  compute(
    operation: Operation,
    a: Word<Unknown>,
    b: Word<Unknown> = 0n,
    c: Word<Unknown> = 0n,
  ): Word<Unknown> {
    const isKnown = typeof a === "bigint" && typeof b === "bigint" && typeof c === "bigint";
    return isKnown ? operation.evaluate(a, b, c) : this.domain.compute(operation, a, b, c);
  }

  resolve(value: Value<Unknown>, use: Use): bigint {
    const word = asWord(value);
    return typeof word === "bigint" ? word : this.domain.resolve(word, use);
  }

  load(address: number, length: number): Byte<Unknown>[] {
    this.onAccess(address, length, false);
    return this.memory.read(address, length);
  }

  store(address: number, bytes: readonly Byte<Unknown>[]): void {
    this.onAccess(address, bytes.length, true);
    this.memory.write(address, bytes);
  }
}
