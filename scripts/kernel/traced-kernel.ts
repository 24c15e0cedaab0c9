import binaryen from "assemblyscript/binaryen";

/** The imported functions that record an operand and return it, with the operand's type. */
const PROBES = { condition: "i32", load: "i32", store: "i32", word: "i32", long: "i64" } as const;
type Probe = keyof typeof PROBES;

/** The operands that an instruction reveals, by position. A negative position counts from the last operand. */
const REVEALED: readonly (readonly [instruction: RegExp, probe: Probe, ...positions: number[]])[] = [
  [/^if$/, "condition", 0],
  [/^(br_if|select)$/, "condition", -1],
  [/^(br_table|(return_)?call_indirect|memory\.grow)$/, "word", -1],
  [/\.load/, "load", 0],
  [/\.(store|atomic\.rmw)/, "store", 0],
  [/^memory\.(copy|init)$/, "word", 0, 1, 2],
  [/^memory\.fill$/, "word", 0, 2],
  // The duration of a division depends on its operands.
  [/^i32\.(div|rem)_/, "word", 0, 1],
  [/^i64\.(div|rem)_/, "long", 0, 1],
];

/** The prefix under which an instrumented module exports its mutable globals. */
const STATE = "state:";

/** A kernel instrumented to report its execution. */
export interface TracedKernel {
  /** A view of the kernel's memory, valid until the memory grows. */
  readonly memory: Uint8Array;
  readonly exports: WebAssembly.Exports;
  /** Returns the value of an exported global. */
  global(name: string): number;
  call(name: string, ...values: number[]): number;
  /** Returns the count and hash of all events that occur during `run`. */
  trace(run: () => void): { events: number; hash: number };
  /** Returns the count and hash of the events since the previous cut, and resets both. */
  cut(): { events: number; hash: number };
  /** Returns a function that restores the memory and the globals to their current state. */
  snapshot(): () => void;
}

export interface TraceOptions {
  /** The module's imports, apart from the tracing functions. */
  readonly imports?: WebAssembly.Imports;
  /** Maps the address of a load or store to the value that is recorded. Defaults to the identity function. */
  readonly place?: (address: number, isStore: boolean) => number;
  /** The name of the only instruction to trace, for tests that need many samples. Defaults to all instructions. */
  readonly only?: string | undefined;
}

/** Returns the first and last line of each operand. Binaryen prints one instruction per line, indented by its depth. */
function findOperands(
  depths: readonly number[],
  lines: readonly string[],
  parent: number,
): [number, number][] {
  const operands: [number, number][] = [];
  const depth = depths[parent]! + 1;
  for (let i = parent + 1; depths[i]! >= depth; i++) {
    if (depths[i] !== depth) continue;
    if (lines[i]![depth] === "(") operands.push([i, i]);
    if (lines[i]![depth] === ")") operands.at(-1)![1] = i;
  }
  return operands;
}

function instrument(code: Uint8Array, only: string | undefined): WebAssembly.Module {
  const original = binaryen.readBinary(code);
  const lines = original
    .emitText()
    .replace(/ ;; .*$/gm, "")
    .split("\n");
  original.dispose();
  const depths = lines.map((line) => line.search(/\S/));
  const output = [...lines];
  for (const [name, type] of Object.entries(PROBES)) {
    output[0] += `(import "probes" "${name}" (func $${name} (param i32 i32 ${type}) (result ${type})))`;
  }
  for (const [site, line] of lines.entries()) {
    const global = /^ \(global (\S+) \(mut [if]/.exec(line)?.[1];
    if (global !== undefined) output[0] += `(export "${STATE}${global}" (global ${global}))`;
    const instruction = /\(([\w.]+)/.exec(line)?.[1] ?? "";
    const rule = REVEALED.find(([pattern]) => pattern.test(instruction));
    if (rule === undefined || instruction !== (only ?? instruction)) continue;
    const [, probe, ...positions] = rule;
    const offset = /offset=(\d+)/.exec(line)?.[1] ?? 0;
    for (const position of positions) {
      const operand = findOperands(depths, lines, site).at(position);
      if (operand === undefined) throw new Error(`cannot find operand ${position} of ${instruction}`);
      const [first, last] = operand;
      output[first] = `(call $${probe} (i32.const ${site}) (i32.const ${offset}) ${output[first]}`;
      output[last] += ")";
    }
  }
  const module = binaryen.parseText(output.map((line) => line.trimStart()).join("\n"));
  module.setFeatures(binaryen.Features.All);
  const binary = module.emitBinary().slice();
  module.dispose();
  return new WebAssembly.Module(binary);
}

const instrumented = new WeakMap<Uint8Array, Map<string | undefined, WebAssembly.Module>>();

/**
 * Instruments a kernel to report every condition, jump target, memory address, copied or filled range, and division.
 *
 * @throws Error if an instruction cannot be instrumented.
 */
export function tracedKernel(code: Uint8Array, options: TraceOptions = {}): TracedKernel {
  const { place = (address) => address, only } = options;
  const variants = instrumented.get(code) ?? new Map<string | undefined, WebAssembly.Module>();
  const compiled = variants.get(only) ?? instrument(code, only);
  instrumented.set(code, variants.set(only, compiled));

  let events = 0;
  let hash = 0;
  const record = <Operand>(site: number, observed: number, operand: Operand): Operand => {
    events++;
    hash = Math.imul(Math.imul(hash ^ site, 0x85ebca6b) ^ observed, 0x9e3779b1);
    hash ^= hash >>> 15;
    return operand;
  };
  const cut = () => {
    const digest = { events, hash };
    events = 0;
    hash = 0;
    return digest;
  };
  const probes = {
    condition: (site: number, _: number, value: number) => record(site, value === 0 ? 0 : 1, value),
    load: (site: number, offset: number, base: number) =>
      record(site, place((base >>> 0) + offset, false), base),
    store: (site: number, offset: number, base: number) =>
      record(site, place((base >>> 0) + offset, true), base),
    word: (site: number, _: number, value: number) => record(site, value, value),
    long: (site: number, _: number, value: bigint) => record(site, Number(value % 0x7fff_ffffn), value),
  };
  const { exports } = new WebAssembly.Instance(compiled, { ...options.imports, probes });
  const memory = () => new Uint8Array((exports.memory as WebAssembly.Memory).buffer);
  return {
    exports,
    get memory() {
      return memory();
    },
    global: (name) => (exports[name] as WebAssembly.Global).value,
    call: (name, ...values) => (exports[name] as (...values: number[]) => number)(...values),
    cut,
    trace(run) {
      cut();
      run();
      return cut();
    },
    snapshot() {
      const bytes = memory().slice();
      const globals = Object.entries(exports).flatMap(([name, global]) =>
        name.startsWith(STATE) && global instanceof WebAssembly.Global
          ? [{ global, value: global.value }]
          : [],
      );
      return () => {
        memory().set(bytes);
        for (const { global, value } of globals) global.value = value;
      };
    },
  };
}
