import { bytesToHex as nobleBytesToHex, hexToBytes as nobleHexToBytes } from "@noble/hashes/utils.js";
import { CryptoError } from "./error.ts";

export { concatBytes as concat } from "@noble/hashes/utils.js";

const encoder = new TextEncoder();

/** Bytes up to which engines keep an array among their objects; longer ones, and views, have a buffer that costs several times more. */
const SHORT = 64;

/** UTF-8 bytes of a string. */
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
 * Lowercase hex. In Node.js it is a string of one piece: one that was put together byte by byte takes 30 bytes of memory
 * for each, and nodes keep thousands as keys.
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

/** Bytes of a hex string of even length, either case. Throws `InvalidHex`. */
export function hexToBytes(hex: string): Uint8Array {
  try {
    return nobleHexToBytes(hex);
  } catch (cause) {
    throw new CryptoError("InvalidHex", "not a hex string of even length", { cause });
  }
}

const nativeEqual = globalThis.process?.getBuiltinModule?.("node:crypto").timingSafeEqual;

/** From this length on Node.js compares faster than a loop here, the way there included. */
const LONG = 128;

/** Whether two byte strings are equal, in time that depends on their lengths only. */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  if (a.length >= LONG && nativeEqual !== undefined) return nativeEqual(a, b);
  let difference = 0;
  for (let i = 0; i < a.length; i++) difference |= a[i]! ^ b[i]!;
  return difference === 0;
}

/** All ones (-1) where two byte strings of one length are equal, else 0: for code that must not branch on it. */
export function equalMask(a: Uint8Array, b: Uint8Array): number {
  let difference = 0;
  for (let i = 0; i < a.length; i++) difference |= a[i]! ^ b[i]!;
  return (difference - 1) >> 31;
}

/** Lexicographic order of byte strings (a prefix sorts first): negative, zero or positive. Variable time. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const difference = a[i]! - b[i]!;
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** Four bytes, little-endian. Throws `IntegerOutOfRange`. */
export function u32le(value: number): Uint8Array {
  requireUnsigned(value, 0xffff_ffff);
  return lowBytes(value, 4);
}

/** The low `width` bytes of an integer, little-endian two's complement. */
export function lowBytes(value: number, width: 1 | 2 | 4): Uint8Array {
  const out = new Uint8Array(width);
  for (let i = 0; i < width; i++) out[i] = value >>> (8 * i);
  return out;
}

/** Eight bytes, little-endian. Throws `IntegerOutOfRange`. */
export function u64le(value: bigint): Uint8Array {
  return u64(value, true);
}

/** Eight bytes, big-endian. Throws `IntegerOutOfRange`. */
export function u64be(value: bigint): Uint8Array {
  return u64(value, false);
}

/** Reads eight little-endian bytes at `offset`. Throws `LengthMismatch` when they are not there. */
export function readU64le(bytes: Uint8Array, offset = 0): bigint {
  requireEight(bytes, offset);
  return joined(littleEndian32(bytes, offset + 4), littleEndian32(bytes, offset));
}

/** Reads eight big-endian bytes at `offset`. Throws `LengthMismatch` when they are not there. */
export function readU64be(bytes: Uint8Array, offset = 0): bigint {
  requireEight(bytes, offset);
  return joined(bigEndian32(bytes, offset), bigEndian32(bytes, offset + 4));
}

// Byte by byte: a view would give every small array a buffer of its own, which costs several times as much.

function u64(value: bigint, littleEndian: boolean): Uint8Array {
  requireU64(value);
  const out = new Uint8Array(8);
  const low = Number(BigInt.asUintN(32, value));
  const high = Number(BigInt.asUintN(32, value >> 32n));
  for (let i = 0; i < 4; i++) {
    out[littleEndian ? i : 7 - i] = low >>> (8 * i);
    out[littleEndian ? i + 4 : 3 - i] = high >>> (8 * i);
  }
  return out;
}

function joined(high: number, low: number): bigint {
  return (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);
}

function littleEndian32(bytes: Uint8Array, offset: number): number {
  return bytes[offset]! | (bytes[offset + 1]! << 8) | (bytes[offset + 2]! << 16) | (bytes[offset + 3]! << 24);
}

function bigEndian32(bytes: Uint8Array, offset: number): number {
  return (bytes[offset]! << 24) | (bytes[offset + 1]! << 16) | (bytes[offset + 2]! << 8) | bytes[offset + 3]!;
}

function requireEight(bytes: Uint8Array, offset: number): void {
  if (offset < 0 || bytes.length - offset < 8) {
    throw new CryptoError("LengthMismatch", `need 8 bytes at offset ${offset}, have ${bytes.length} in all`, {
      data: { found: Math.max(0, bytes.length - offset), required: 8 },
    });
  }
}

/** Throws `IntegerOutOfRange` unless `value` is an integer of 0..max. */
export function requireUnsigned(value: number, max: number): void {
  if (!Number.isInteger(value) || value < 0 || value > max) {
    throw new CryptoError("IntegerOutOfRange", `integer must be of 0..${max}`);
  }
}

/** Throws `IntegerOutOfRange` unless `value` is of 0..2^64-1. */
export function requireU64(value: bigint): void {
  // Cheaper than two comparisons: transactions hold thousands of these.
  if (BigInt.asUintN(64, value) !== value) {
    throw new CryptoError("IntegerOutOfRange", "integer must be of 0..2^64-1");
  }
}
