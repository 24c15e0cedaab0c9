import type { WireType } from "@bufbuild/protobuf/wire";

const UTF8 = new TextEncoder();
const MAX_UINT32 = 0xffff_ffff;

/** The minimum length at which a byte string bypasses the buffer and is copied directly into the result. */
const LONG = 4096;

/** The size of the largest buffer to retain for the next writer. */
const MAX_SPARE = 256 * 1024;

/** A long byte string and the buffer offset at which to insert it. */
interface Insertion {
  at: number;
  readonly bytes: Uint8Array;
}

/** Converts fixed-width integers, which may be secret, without bigint arithmetic. */
const word = new DataView(new ArrayBuffer(8));

/** The zeroed buffer of the most recently finished writer. */
let spare: Uint8Array | undefined;

/**
 * Writes fields sequentially into a single buffer. By contrast, the protobuf runtime's writer allocates an array for
 * every field and message. A transaction has two thousand of those, so the allocations dominate its encoding time.
 *
 * The buffer is reused between writers, and long byte strings bypass it, because allocating more buffer memory triggers
 * full garbage collections more often.
 */
export class LedgerWriter {
  #bytes: Uint8Array;
  #end = 0;
  /** The start offsets of the messages that are still open. */
  readonly #starts: number[] = [];
  /** The pending insertions, sorted by offset. */
  readonly #insertions: Insertion[] = [];

  constructor() {
    this.#bytes = spare ?? new Uint8Array(256);
    spare = undefined;
  }

  /** Returns the encoded bytes. The writer must not be used afterwards. */
  finish(): Uint8Array {
    const whole = this.#insertions.length === 0 ? this.#bytes.slice(0, this.#end) : this.#withInsertions();
    // Zero the buffer, because its contents may be secret.
    this.#bytes.fill(0, 0, this.#end);
    if (this.#bytes.length <= MAX_SPARE) spare = this.#bytes;
    return whole;
  }

  #withInsertions(): Uint8Array {
    const whole = new Uint8Array(this.#insertions.reduce((sum, { bytes }) => sum + bytes.length, this.#end));
    let from = 0;
    let inserted = 0;
    for (const { at, bytes } of this.#insertions) {
      whole.set(this.#bytes.subarray(from, at), from + inserted);
      whole.set(bytes, at + inserted);
      from = at;
      inserted += bytes.length;
    }
    whole.set(this.#bytes.subarray(from, this.#end), from + inserted);
    return whole;
  }

  /** Starts a length-prefixed message or packed field. Call `join` to end it. */
  fork(): this {
    // Most lengths take one byte; `join` makes room for longer ones.
    this.#starts.push(this.#take(1) + 1);
    return this;
  }

  join(): this {
    const start = this.#starts.pop()!;
    const end = this.#end;
    const insertions = this.#insertions;
    let length = end - start;
    let first = insertions.length;
    while (first > 0 && insertions[first - 1]!.at >= start) length += insertions[--first]!.bytes.length;
    let more = 0;
    for (let rest = length >>> 7; rest > 0; rest >>>= 7) more++;
    if (more > 0) {
      this.#take(more);
      this.#bytes.copyWithin(start + more, start, end);
      for (let i = first; i < insertions.length; i++) insertions[i]!.at += more;
    }
    this.#setVarint(start - 1, length);
    return this;
  }

  tag(field: number, wireType: WireType): this {
    return this.uint32(((field << 3) | wireType) >>> 0);
  }

  uint32(value: number): this {
    requireUint32(value);
    this.#end = this.#setVarint(this.#take(5), value);
    return this;
  }

  uint64(value: bigint): this {
    requireUint64(value);
    let rest = value;
    for (; rest > 0x7fff_ffffn; rest >>= 21n) {
      const low = Number(rest & 0x1f_ffffn);
      const start = this.#take(3);
      this.#bytes[start] = low | 0x80;
      this.#bytes[start + 1] = (low >>> 7) | 0x80;
      this.#bytes[start + 2] = (low >>> 14) | 0x80;
    }
    return this.uint32(Number(rest));
  }

  fixed32(value: number): this {
    requireUint32(value);
    const start = this.#take(4);
    for (let i = 0; i < 4; i++) this.#bytes[start + i] = value >>> (8 * i);
    return this;
  }

  fixed64(value: bigint): this {
    requireUint64(value);
    const start = this.#take(8);
    word.setBigUint64(0, value, true);
    for (let i = 0; i < 8; i++) this.#bytes[start + i] = word.getUint8(i);
    return this;
  }

  bool(value: boolean): this {
    return this.uint32(value ? 1 : 0);
  }

  /** Writes a byte string. `value` must not be modified until `finish` is called. */
  bytes(value: Uint8Array): this {
    this.uint32(value.length);
    if (value.length >= LONG) {
      this.#insertions.push({ at: this.#end, bytes: value });
      return this;
    }
    const start = this.#take(value.length);
    this.#bytes.set(value, start);
    return this;
  }

  string(value: string): this {
    return this.bytes(UTF8.encode(value));
  }

  /** Reserves `length` bytes and returns their offset. */
  #take(length: number): number {
    const start = this.#end;
    this.#end += length;
    if (this.#end > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(this.#end, 4 * this.#bytes.length));
      larger.set(this.#bytes.subarray(0, start));
      this.#bytes = larger;
    }
    return start;
  }

  /** Writes a varint at `start` and returns its end offset. */
  #setVarint(start: number, value: number): number {
    let position = start;
    let rest = value;
    for (; rest > 0x7f; rest >>>= 7) this.#bytes[position++] = rest | 0x80;
    this.#bytes[position++] = rest;
    return position;
  }
}

function requireUint32(value: number): void {
  if (!Number.isInteger(value) || value < 0 || value > MAX_UINT32) {
    throw new RangeError(`expected an unsigned 32-bit integer, got ${value}`);
  }
}

function requireUint64(value: bigint): void {
  if (BigInt.asUintN(64, value) !== value) {
    throw new RangeError(`expected an unsigned 64-bit integer, got ${value}`);
  }
}
