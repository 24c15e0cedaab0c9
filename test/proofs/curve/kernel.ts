import { SymbolicDomain } from "../arithmetic/domain.ts";
import type { Symbolic } from "../arithmetic/words.ts";
import { type CurveVariant, createImage, loadModule, readBinary } from "../kernels.ts";
import { reject } from "../proof-error.ts";
import { Machine } from "../wasm/machine.ts";
import { Memory } from "../wasm/memory.ts";
import type { WasmModule } from "../wasm/module.ts";
import type { Value } from "../wasm/values.ts";
import { createShapes, type Shapes } from "./shapes.ts";

/** The size of the kernel's initial memory, which holds all static data. */
const STATIC_BYTES = 2 ** 19;
const IO_BYTES = 4096;
const [CONSTANT, VARIABLE] = [1, 2];

/** A variant of the curve kernel, in the state after its start function. */
export class CurveKernel {
  readonly variant: CurveVariant;
  readonly module: WasmModule;
  readonly shapes: Shapes;
  readonly globals: readonly bigint[];
  /** The first address after the static data. */
  readonly heapStart: number;
  /** The addresses of the working memory, as kernel/scratch.ts divides it. A wrong address can only make a proof fail. */
  readonly scratch: Readonly<
    Record<"start" | "end" | "powers" | "codec" | "points" | "scalarPowers", number>
  >;
  /** If set, receives a 1 at the position of each instruction that a proof runs. */
  coverage: Uint8Array | undefined;
  readonly #memory: Memory<Symbolic>;
  readonly #usage = new Uint8Array(STATIC_BYTES);

  constructor(variant: CurveVariant, binary = readBinary(variant)) {
    this.variant = variant;
    this.module = loadModule(variant, binary);
    this.shapes = createShapes(variant);
    const image = createImage(this.module, STATIC_BYTES);
    this.#memory = new Memory((address) => image[address]);
    const machine = new Machine(this.module, new SymbolicDomain(), this.#memory);
    if (this.module.start !== undefined) machine.invoke(this.module.start, []);
    this.globals = machine.globals.map(requireKnown);
    const ask = (name: string) => Number(requireKnown(machine.call(name)));
    this.heapStart = ask("heapBase");
    const { pairSize } = this.shapes;
    const start = ask("io");
    const powers = start + IO_BYTES + 8 * pairSize;
    const codec = powers + 4 * pairSize;
    const points = codec + 16 * pairSize + 640;
    this.scratch = {
      start,
      end: start + ask("scratchSize"),
      powers,
      codec,
      points,
      scalarPowers: points + 64 * pairSize,
    };
  }

  /** Returns a byte of static data, or undefined for working memory and the heap, whose content depends on earlier calls. */
  readStatic(address: number): number | undefined {
    if (address >= this.heapStart || this.isScratch(address)) return undefined;
    const [byte] = this.#memory.read(address, 1);
    return typeof byte === "number" ? byte : undefined;
  }

  isScratch(address: number): boolean {
    return address >= this.scratch.start && address < this.scratch.end;
  }

  /** Returns whether an address is in the part of the working memory that holds the caller's arguments and results. */
  isArgumentBlock(address: number): boolean {
    return address >= this.scratch.start && address < this.scratch.start + IO_BYTES;
  }

  /** Records how a proof uses a static byte. @throws ProofError if one proof relies on a value that another one changes. */
  recordUse(address: number, isWrite: boolean): void {
    this.#usage[address]! |= isWrite ? VARIABLE : CONSTANT;
    if (this.#usage[address] === (CONSTANT | VARIABLE))
      reject(`the constant at address ${address} is overwritten`);
  }
}

export function requireKnown<Unknown>(value: Value<Unknown> | undefined): bigint {
  return typeof value === "bigint" ? value : reject("expected a value that does not depend on the inputs");
}
