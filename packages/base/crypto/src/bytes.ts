import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { bytesToHex as nobleBytesToHex, hexToBytes as nobleHexToBytes } from "@noble/hashes/utils.js";
import { CryptoError } from "./error.ts";

/**
 * Joins byte strings into a new array. Unlike noble's function, it accepts a Node.js `Buffer` from another realm.
 *
 * @throws TypeError if an argument is not a `Uint8Array`.
 */
export function concat(...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  let length = 0;
  for (let i = 0; i < parts.length; i++) {
    const part = parts[i];
    if (!isBytes(part)) throw new TypeError(`expected a Uint8Array, got ${typeof part}`);
    length += part.length;
  }
  const joined = new Uint8Array(length);
  for (let i = 0, offset = 0; i < parts.length; i++) {
    joined.set(parts[i]!, offset);
    offset += parts[i]!.length;
  }
  return joined;
}

const encoder = new TextEncoder();

/**
 * The largest typed array, in bytes, that engines store on the heap. Longer arrays and views need a separate buffer,
 * which costs several times more.
 */
const SHORT = 64;

/** Encodes a string as UTF-8. */
export function utf8(text: string): Uint8Array {
  if (text.length > SHORT) return encoder.encode(text);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return encoder.encode(text);
    bytes[i] = code;
  }
  return bytes;
}

const NodeBuffer = globalThis.process?.getBuiltinModule?.("node:buffer").Buffer;
const hexSource = NodeBuffer?.alloc(SHORT);

/**
 * Encodes bytes as lowercase hex. In Node.js the result is a flat string. A string built by concatenation uses 30 bytes
 * of memory per input byte, and nodes hold thousands of these strings as map keys.
 */
export function bytesToHex(bytes: Uint8Array): string {
  if (NodeBuffer === undefined || hexSource === undefined) return nobleBytesToHex(bytes);
  if (bytes.length > SHORT)
    return NodeBuffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("hex");
  hexSource.set(bytes);
  const hex = hexSource.toString("hex", 0, bytes.length);
  for (let i = 0; i < bytes.length; i++) hexSource[i] = 0;
  return hex;
}

/** Decodes an even-length hex string in either case. Throws `InvalidHex`. */
export function hexToBytes(hex: string): Uint8Array {
  try {
    return nobleHexToBytes(hex);
  } catch (cause) {
    throw new CryptoError("InvalidHex", "expected a hex string of even length", { cause });
  }
}

const nativeEqual = globalThis.process?.getBuiltinModule?.("node:crypto").timingSafeEqual;

/**
 * The minimum length at which Node.js's native comparison is faster than a JavaScript loop, including call overhead.
 */
const LONG = 128;

/** Returns whether two byte strings are equal. The running time depends only on their lengths. */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  if (a.length >= LONG && nativeEqual !== undefined) return nativeEqual(a, b);
  let difference = 0;
  for (let i = 0; i < a.length; i++) difference |= a[i]! ^ b[i]!;
  return difference === 0;
}

/**
 * Returns all ones (-1) if two equal-length byte strings match, or 0 otherwise. Use it in code that must not branch on
 * the result.
 */
export function equalMask(a: Uint8Array, b: Uint8Array): number {
  let difference = 0;
  for (let i = 0; i < a.length; i++) difference |= a[i]! ^ b[i]!;
  return (difference - 1) >> 31;
}

/**
 * Compares byte strings lexicographically (a prefix sorts first), and returns a negative, zero or positive number. Runs
 * in variable time.
 */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const difference = a[i]! - b[i]!;
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** The size below which freeing an array costs more than leaving it to the garbage collector. */
const WORTH_RELEASING = 8192;

/**
 * Frees the buffer of a large array immediately, which empties all its views. The caller must own the whole buffer.
 * Otherwise, tens of megabytes per thread accumulate, and cause a full garbage collection.
 */
export function releaseBytes({ buffer, length }: Uint8Array): void {
  if (length >= WORTH_RELEASING && buffer instanceof ArrayBuffer) buffer.transfer?.(0);
}

/** Encodes an integer as four little-endian bytes. Throws `IntegerOutOfRange`. */
export function u32le(value: number): Uint8Array {
  requireUnsigned(value, 0xffff_ffff);
  return lowBytes(value, 4);
}

/** Returns the low `width` bytes of an integer, in little-endian two's complement. */
export function lowBytes(value: number, width: 1 | 2 | 4): Uint8Array {
  const out = new Uint8Array(width);
  for (let i = 0; i < width; i++) out[i] = value >>> (8 * i);
  return out;
}

/** Encodes an integer as eight little-endian bytes. Throws `IntegerOutOfRange`. */
export function u64le(value: bigint): Uint8Array {
  return u64(value, true);
}

/** Encodes an integer as eight big-endian bytes. Throws `IntegerOutOfRange`. */
export function u64be(value: bigint): Uint8Array {
  return u64(value, false);
}

/** Reads a little-endian u64 at `offset`. Throws `LengthMismatch` if fewer than eight bytes remain. */
export function readU64le(bytes: Uint8Array, offset = 0): bigint {
  return readU64(bytes, offset, true);
}

/** Reads a big-endian u64 at `offset`. Throws `LengthMismatch` if fewer than eight bytes remain. */
export function readU64be(bytes: Uint8Array, offset = 0): bigint {
  return readU64(bytes, offset, false);
}

/**
 * Converts integers without bigint arithmetic, whose work depends on their size. It is shared, because a view of each
 * small array would force that array to allocate a buffer, which is several times slower.
 */
const word = new DataView(new ArrayBuffer(8));

function u64(value: bigint, littleEndian: boolean): Uint8Array {
  requireU64(value);
  const out = new Uint8Array(8);
  word.setBigUint64(0, value, littleEndian);
  for (let i = 0; i < 8; i++) out[i] = word.getUint8(i);
  return out;
}

function readU64(bytes: Uint8Array, offset: number, littleEndian: boolean): bigint {
  requireEight(bytes, offset);
  for (let i = 0; i < 8; i++) word.setUint8(i, bytes[offset + i]!);
  return word.getBigUint64(0, littleEndian);
}

function requireEight(bytes: Uint8Array, offset: number): void {
  if (offset < 0 || bytes.length - offset < 8) {
    throw new CryptoError(
      "LengthMismatch",
      `cannot read 8 bytes at offset ${offset} of a ${bytes.length}-byte input`,
      {
        data: { found: Math.max(0, bytes.length - offset), required: 8 },
      },
    );
  }
}

/** Throws `IntegerOutOfRange` unless `value` is an integer from 0 to `max`. */
export function requireUnsigned(value: number, max: number): void {
  if (!Number.isInteger(value) || value < 0 || value > max) {
    throw new CryptoError("IntegerOutOfRange", `expected an integer between 0 and ${max}`);
  }
}

/** Throws `IntegerOutOfRange` unless `value` is between 0 and 2^64-1. */
export function requireU64(value: bigint): void {
  // This is faster than two comparisons, which matters because a transaction contains thousands of integers.
  if (BigInt.asUintN(64, value) !== value) {
    throw new CryptoError("IntegerOutOfRange", "expected an integer between 0 and 2^64-1");
  }
}
