/** The scalar operations of WebAssembly on known values. A value is its bit pattern, as an unsigned `bigint`. */

export interface Operation {
  /** The name without the result type, such as `add`. Operations on doubles keep their prefix, as in `f64.add`. */
  readonly name: string;
  /** The width of the operands in bits. */
  readonly width: number;
  readonly resultWidth: number;
  readonly arity: number;
  readonly evaluate: (a: bigint, b: bigint, c: bigint) => bigint;
}

type Evaluate = Operation["evaluate"];

const view = new DataView(new ArrayBuffer(8));

export function floatToBits(value: number): bigint {
  view.setFloat64(0, value);
  return view.getBigUint64(0);
}

export function bitsToFloat(bits: bigint): number {
  view.setBigUint64(0, bits);
  return view.getFloat64(0);
}

export function bitLength(value: bigint): number {
  const hex = value.toString(16);
  return 4 * hex.length + 28 - Math.clz32(Number.parseInt(hex[0]!, 16));
}

/** Returns the number of trailing zero bits, which is infinite for 0. */
export function trailingZeros(value: bigint): number {
  if ((value & 1n) === 1n) return 0;
  return value === 0n ? Number.POSITIVE_INFINITY : bitLength(value & -value) - 1;
}

/** Returns a double as `integer / 2^shift`, with the smallest shift that is not negative. Throws unless it is finite. */
export function toFraction(value: number): { integer: bigint; shift: number } {
  if (!Number.isFinite(value)) throw new RangeError("a double is not finite");
  let shift = 0;
  for (; !Number.isInteger(value); value *= 2) shift++;
  return { integer: BigInt(value), shift };
}

/** Returns a b + c with a single rounding. The kernel uses `relaxed_madd` only on engines that fuse it. */
function fusedMultiplyAdd(a: number, b: number, c: number): number {
  if (a * b === 0) return a * b + c;
  const [x, y, z] = [toFraction(a), toFraction(b), toFraction(c)];
  const sum = ((x.integer * y.integer) << BigInt(z.shift)) + (z.integer << BigInt(x.shift + y.shift));
  return Number(sum) / 2 ** (x.shift + y.shift + z.shift);
}

function defineIntegerOperations(width: number): Record<string, Evaluate> {
  const bits = BigInt(width);
  const signed = (value: bigint) => BigInt.asIntN(width, value);
  return {
    add: (a, b) => a + b,
    sub: (a, b) => a - b,
    mul: (a, b) => a * b,
    div_s: (a, b) => signed(a) / signed(b),
    div_u: (a, b) => a / b,
    rem_s: (a, b) => signed(a) % signed(b),
    rem_u: (a, b) => a % b,
    and: (a, b) => a & b,
    or: (a, b) => a | b,
    xor: (a, b) => a ^ b,
    bitselect: (a, b, mask) => (a & mask) | (b & ~mask),
    shl: (a, b) => a << (b % bits),
    shr_s: (a, b) => signed(a) >> (b % bits),
    shr_u: (a, b) => a >> (b % bits),
    rotl: (a, b) => (a << (b % bits)) | (a >> (bits - (b % bits))),
    rotr: (a, b) => (a >> (b % bits)) | (a << (bits - (b % bits))),
    clz: (a) => BigInt(width - bitLength(a)),
    ctz: (a) => BigInt(Math.min(width, trailingZeros(a))),
    eqz: (a) => BigInt(a === 0n),
    eq: (a, b) => BigInt(a === b),
    ne: (a, b) => BigInt(a !== b),
    lt_s: (a, b) => BigInt(signed(a) < signed(b)),
    lt_u: (a, b) => BigInt(a < b),
    gt_s: (a, b) => BigInt(signed(a) > signed(b)),
    gt_u: (a, b) => BigInt(a > b),
    le_s: (a, b) => BigInt(signed(a) <= signed(b)),
    le_u: (a, b) => BigInt(a <= b),
    ge_s: (a, b) => BigInt(signed(a) >= signed(b)),
    ge_u: (a, b) => BigInt(a >= b),
  };
}

const FLOAT_OPERATIONS: Record<string, (a: number, b: number, c: number) => number> = {
  "f64.add": (a, b) => a + b,
  "f64.sub": (a, b) => a - b,
  "f64.mul": (a, b) => a * b,
  "f64.neg": (a) => -a,
  "f64.madd": fusedMultiplyAdd,
};

/** Converts a double to a signed integer. Values that would trap or saturate are errors. */
function truncate(bits: bigint, width: number): bigint {
  const value = BigInt(Math.trunc(bitsToFloat(bits)));
  if (BigInt.asIntN(width, value) !== value) throw new RangeError("a double is too large to convert");
  return value;
}

const operations = new Map<string, Operation>();

function define(
  key: string,
  name: string,
  width: number,
  resultWidth: number,
  evaluate: Evaluate,
  arity = evaluate.length,
) {
  const wrapped: Evaluate = (a, b, c) => BigInt.asUintN(resultWidth, evaluate(a, b, c));
  operations.set(key, { name, width, resultWidth, arity, evaluate: wrapped });
}

for (const width of [32, 64]) {
  for (const [name, evaluate] of Object.entries(defineIntegerOperations(width))) {
    define(`i${width}.${name}`, name, width, width, evaluate);
  }
  // Narrow loads extend their value, with or without its sign.
  for (const from of [8, 16, 32]) {
    define(`i${width}.load${from}_s`, "load_s", from, width, (a) => BigInt.asIntN(from, a));
    define(`i${width}.load${from}_u`, "load_u", from, width, (a) => a);
  }
  define(`f64.convert_i${width}_s`, "convert", width, 64, (a) =>
    floatToBits(Number(BigInt.asIntN(width, a))),
  );
  define(`i${width}.trunc_f64_s`, "truncate", width, width, (a) => truncate(a, width));
  define(`i${width}.trunc_sat_f64_s`, "truncate", width, width, (a) => truncate(a, width));
}
define("i32.wrap_i64", "wrap", 64, 32, (a) => a);
define("i64.extend_i32_s", "extend_s", 32, 64, (a) => BigInt.asIntN(32, a));
define("i64.extend_i32_u", "extend_u", 32, 64, (a) => a);
for (const [name, evaluate] of Object.entries(FLOAT_OPERATIONS)) {
  const onBits: Evaluate = (a, b = 0n, c = 0n) =>
    floatToBits(evaluate(bitsToFloat(a), bitsToFloat(b), bitsToFloat(c)));
  define(name, name, 64, 64, onBits, evaluate.length);
}

/** The operations by instruction name. `bitselect` and `madd` exist only as the lanes of vector instructions. */
export const OPERATIONS: ReadonlyMap<string, Operation> = operations;
