/**
 * A minimal assembler for the WebAssembly binary format (core specification, chapter 5) that builds a single-function
 * module at load time. The hash kernels are just a few loops over 64-bit words, so emitting their instructions takes
 * less code than shipping binaries and needs no build step.
 */
import { compileWasm } from "@mobilecoin-ts/runtime/internal";

const I32 = 0x7f;
const I64 = 0x7e;
export const VOID = 0x40;
export const LOOP = 0x03;
export const IF = 0x04;
export const BRANCH = 0x0c;
export const BRANCH_IF = 0x0d;
export const END = 0x0b;
export const GET = 0x20;
export const SET = 0x21;
export const TEE = 0x22;
export const I64_LOAD = 0x29;
export const I32_LOAD8_U = 0x2d;
export const I32_LOAD16_U = 0x2f;
export const I64_STORE = 0x37;
export const I32_STORE8 = 0x3a;
export const I32_STORE16 = 0x3b;
export const I32_CONST = 0x41;
export const I64_CONST = 0x42;
export const I32_NE = 0x47;
export const I32_LT_U = 0x49;
export const I32_GE_U = 0x4f;
export const I32_ADD = 0x6a;
export const I32_SUB = 0x6b;
export const I32_MUL = 0x6c;
export const I32_AND = 0x71;
export const I32_OR = 0x72;
export const I32_SHR_U = 0x76;
export const I64_ADD = 0x7c;
export const I64_AND = 0x83;
export const I64_OR = 0x84;
export const I64_XOR = 0x85;
export const I64_SHL = 0x86;
export const I64_SHR_U = 0x88;
export const I64_ROTL = 0x89;
export const I64_ROTR = 0x8a;
export const I64_EXTEND_I32_S = 0xac;
export const I64_EXTEND_I32_U = 0xad;

/** The alignment operands for loads and stores: unaligned and 8-byte aligned. */
export const ALIGN_1 = 0;
export const ALIGN_8 = 3;

/** The encoding of the constant operand -1. */
export const MINUS_ONE = 0x7f;

/** A module with one memory page and one exported function that returns nothing. */
export interface FunctionSource {
  /** The number of i32 parameters. */
  readonly parameters: number;
  /** The number of i32 and i64 locals that follow the parameters, in that order. */
  readonly locals: readonly [i32: number, i64: number];
  readonly body: readonly number[];
  /** The initial contents of memory. */
  readonly data: { readonly address: number; readonly bytes: Uint8Array };
}

export interface AssembledFunction {
  readonly memory: Uint8Array;
  readonly run: (...parameters: number[]) => void;
}

/** Assembles and instantiates a module. The memory never grows, so the returned view stays valid. */
export function assemble({ parameters, locals, body, data }: FunctionSource): AssembledFunction {
  const name = (text: string) => [text.length, ...new TextEncoder().encode(text)];
  const section = (id: number, content: readonly number[]) => [id, ...leb128(content.length), ...content];
  const code = [2, locals[0], I32, locals[1], I64, ...body, END];
  const module = compileWasm(
    Uint8Array.of(
      ...[0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
      ...section(1, [1, 0x60, parameters, ...new Array<number>(parameters).fill(I32), 0]),
      ...section(3, [1, 0]),
      // One page, also as the maximum. Without a maximum, V8 reserves 4 GiB of an SGX enclave for the memory.
      ...section(5, [1, 1, 1, 1]),
      ...section(7, [2, ...name("memory"), 2, 0, ...name("run"), 0, 0]),
      ...section(10, [1, ...leb128(code.length), ...code]),
      ...section(11, [
        1,
        0,
        I32_CONST,
        ...leb128(data.address),
        END,
        ...leb128(data.bytes.length),
        ...data.bytes,
      ]),
    ),
  );
  const { exports } = new WebAssembly.Instance(module);
  const { memory, run } = exports as { memory: WebAssembly.Memory; run: AssembledFunction["run"] };
  return { memory: new Uint8Array(memory.buffer), run };
}

/** Encodes a small non-negative number as LEB128 that is valid for both signed and unsigned operands. */
export function leb128(value: number): number[] {
  const low = value & 0x7f;
  const rest = value >> 7;
  // A final byte with bit 6 set would be read as negative in a signed operand.
  return rest === 0 && low < 0x40 ? [low] : [low | 0x80, ...leb128(rest)];
}
