/** Decodes a WebAssembly binary into flat instruction lists whose branch targets are resolved. */
import {
  BinaryReader,
  type IDataSegmentBody,
  type IExportEntry,
  type IFunctionEntry,
  type IFunctionInformation,
  type IImportEntry,
  Int64,
  type IOperatorInformation,
  type IStartEntry,
  type ITypeEntry,
  OperatorCodeNames,
} from "wasmparser";
import { floatToBits } from "./operations.ts";

export interface Instruction {
  /** The name in the text format, such as `i32.add`. */
  readonly name: string;
  /** The offset of the instruction in the binary. */
  readonly position: number;
  /** The index of a local, a global, a function or a lane, a branch's depth, or a block's number of results. */
  readonly index: number;
  /** The static offset of a memory access. */
  readonly offset: number;
  /** The bit pattern of a scalar constant. */
  readonly constant: bigint;
  /** The bytes of a vector constant, or the indices of a shuffle. */
  readonly bytes: readonly number[];
  /** The instruction at which `if`, `else`, `br` or `br_if` continues if it jumps. */
  target: number;
}

export interface WasmFunction {
  readonly name: string;
  readonly parameterCount: number;
  readonly resultCount: number;
  /** For each local that is not a parameter, whether it is a vector. */
  readonly locals: readonly boolean[];
  /** The instructions, or undefined for an imported function. */
  readonly code: readonly Instruction[] | undefined;
}

export interface WasmModule {
  readonly functions: readonly WasmFunction[];
  readonly exports: ReadonlyMap<string, WasmFunction>;
  readonly globals: readonly bigint[];
  readonly data: readonly { readonly address: number; readonly bytes: Uint8Array }[];
  readonly start: WasmFunction | undefined;
}

/** The parser's states, and the result in each. The parser declares them as a `const enum`, which cannot be imported. */
interface Results {
  11: ITypeEntry;
  12: IImportEntry;
  13: IFunctionEntry;
  17: IExportEntry;
  22: IStartEntry;
  26: IOperatorInformation;
  28: IFunctionInformation;
  30: IOperatorInformation;
  37: IDataSegmentBody;
  45: IOperatorInformation;
}
const STATES = {
  type: 11,
  import: 12,
  function: 13,
  export: 17,
  start: 22,
  globalValue: 26,
  body: 28,
  instruction: 30,
  data: 37,
  dataAddress: 45,
} as const;
const FUNCTION_KIND = 0;
const VECTOR_TYPE = -5;
const EMPTY_BLOCK_TYPE = -64;

interface Entry {
  readonly state: number;
  readonly result: BinaryReader["result"];
  readonly position: number;
}

function* readEntries(binary: Uint8Array): Generator<Entry> {
  const reader = new BinaryReader();
  reader.setData(new Uint8Array(binary).buffer, 0, binary.length);
  for (let position = 0; reader.read(); position = reader.position) {
    if (reader.state < 0) throw reader.error;
    yield { state: reader.state, result: reader.result, position };
  }
}

function isState<State extends keyof Results>(
  entry: Entry,
  state: State,
): entry is Entry & { readonly result: Results[State] } {
  return entry.state === state;
}

/**
 * Decodes a module that the engine has validated.
 *
 * @param names The names of the functions that the module defines, in order.
 */
export function parseModule(binary: Uint8Array, names: readonly string[]): WasmModule {
  if (!WebAssembly.validate(new Uint8Array(binary))) throw new Error("the engine rejects the module");
  const decoder = new TextDecoder();
  const types: Pick<WasmFunction, "parameterCount" | "resultCount">[] = [];
  const signatures: number[] = [];
  const functions: WasmFunction[] = [];
  const exported = new Map<string, number>();
  const globals: bigint[] = [];
  const data: { address: number; bytes: Uint8Array }[] = [];
  let code: Instruction[] = [];
  let [bodyCount, dataAddress, start] = [0, 0, -1];
  for (const entry of readEntries(binary)) {
    if (isState(entry, STATES.type)) {
      const { params = [], returns = [] } = entry.result;
      types.push({ parameterCount: params.length, resultCount: returns.length });
    } else if (isState(entry, STATES.import) && entry.result.funcTypeIndex !== undefined) {
      const type = types[entry.result.funcTypeIndex]!;
      functions.push({ ...type, name: decoder.decode(entry.result.field), locals: [], code: undefined });
    } else if (isState(entry, STATES.function)) signatures.push(entry.result.typeIndex);
    else if (isState(entry, STATES.export) && entry.result.kind === FUNCTION_KIND) {
      exported.set(decoder.decode(entry.result.field), entry.result.index);
    } else if (isState(entry, STATES.start)) start = entry.result.index;
    else if (isState(entry, STATES.body)) {
      const locals = entry.result.locals.flatMap(({ count, type }) =>
        Array<boolean>(count).fill(type.code === VECTOR_TYPE),
      );
      code = [];
      functions.push({ ...types[signatures[bodyCount]!]!, name: names[bodyCount++] ?? "", locals, code });
    } else if (isState(entry, STATES.instruction)) code.push(toInstruction(entry.result, entry.position));
    else if (isState(entry, STATES.globalValue)) globals.push(...readInitializer(entry.result));
    else if (isState(entry, STATES.dataAddress)) {
      for (const address of readInitializer(entry.result)) dataAddress = Number(address);
    } else if (isState(entry, STATES.data)) data.push({ address: dataAddress, bytes: entry.result.data });
  }
  if (bodyCount !== names.length) throw new Error(`expected ${bodyCount} names, got ${names.length}`);
  for (const { code } of functions) resolveBranches(code ?? []);
  const exports = new Map([...exported].map(([name, index]) => [name, functions[index]!]));
  return { functions, exports, globals, data, start: functions[start] };
}

function readInitializer(operator: IOperatorInformation): bigint[] {
  const { name, constant } = toInstruction(operator, 0);
  if (name === "end") return [];
  if (/^(i32|i64|f64)\.const$/.test(name)) return [constant];
  throw new Error(`unknown instruction in an initializer: ${name}`);
}

function toInstruction(operator: IOperatorInformation, position: number): Instruction {
  const { literal, blockType } = operator;
  const name: string = OperatorCodeNames[operator.code] ?? `opcode ${operator.code}`;
  if (blockType?.isIndex) throw new Error("blocks with parameters or several results are not supported");
  const resultCount = blockType === undefined || blockType.code === EMPTY_BLOCK_TYPE ? 0 : 1;
  let constant = 0n;
  if (literal instanceof Int64) constant = Buffer.from(literal.data).readBigUInt64LE();
  if (typeof literal === "number")
    constant = name === "f64.const" ? floatToBits(literal) : BigInt(literal >>> 0);
  const { localIndex, globalIndex, funcIndex, lineIndex, brDepth } = operator;
  return {
    name,
    position,
    index: localIndex ?? globalIndex ?? funcIndex ?? lineIndex ?? brDepth ?? resultCount,
    offset: (operator.memoryAddress?.offset ?? 0) >>> 0,
    constant,
    bytes: [...(literal instanceof Uint8Array ? literal : (operator.lines ?? []))],
    target: -1,
  };
}

/** Points each jump at the `loop` instruction that it repeats, or at the `end` or else-branch that it skips to. */
function resolveBranches(code: readonly Instruction[]): void {
  // The function's body is the outermost block.
  const open = [{ start: -1, exits: [] as Instruction[] }];
  for (const [at, instruction] of code.entries()) {
    const { name } = instruction;
    if (name === "block" || name === "loop" || name === "if") open.push({ start: at, exits: [] });
    else if (name === "br" || name === "br_if") {
      const { start, exits } = open.at(-1 - instruction.index)!;
      if (code[start]?.name === "loop") instruction.target = start;
      else exits.push(instruction);
    } else if (name === "else") {
      code[open.at(-1)!.start]!.target = at + 1;
      open.at(-1)!.exits.push(instruction);
    } else if (name === "end") {
      const { start, exits } = open.pop()!;
      if (code[start]?.name === "if" && code[start].target < 0) code[start].target = at;
      for (const exit of exits) exit.target = at;
    }
  }
}

/** Returns a function by its export name or its name in the source, or undefined if the compiler has inlined it. */
export function findFunction(module: WasmModule, name: string): WasmFunction | undefined {
  return module.exports.get(name) ?? module.functions.find((candidate) => candidate.name === name);
}

/** Returns whether some path from instruction `start` reads a local before it writes it. */
export function isLive(code: readonly Instruction[], start: number, local: number): boolean {
  const reached = new Set([start]);
  for (const at of reached) {
    const instruction = code[at];
    if (instruction === undefined) continue;
    const { name, index, target } = instruction;
    if (name.startsWith("local.") && index === local) {
      if (name === "local.get") return true;
      continue;
    }
    if (target >= 0) reached.add(target);
    if (name !== "br" && name !== "else") reached.add(at + 1);
  }
  return false;
}
