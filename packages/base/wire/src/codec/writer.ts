import type { WireType } from "@bufbuild/protobuf/wire";

const UTF8 = new TextEncoder();
const MAX_UINT32 = 0xffff_ffff;

/** Byte strings from this length on are copied only once, into the result. */
const LONG = 4096;

/** The longest buffer that is kept for the next writer. */
const MAX_SPARE = 256 * 1024;

/** A long byte string, and before which byte of the buffer it belongs. */
interface Insertion {
  at: number;
  readonly bytes: Uint8Array;
}

/** The buffer of the last writer that has finished, all zero. */
let spare: Uint8Array | undefined;

/**
 * Writes fields one behind the other into one buffer. The runtime's writer makes an array for every field and every message,
 * which costs a transaction of two thousand of them most of its encoding. The buffer passes from one writer to the next and long
 * byte strings stay out of it, because engines go through their whole heap the more often, the more bytes of buffers are made.
 */
export class LedgerWriter {
  #bytes: Uint8Array;
  #end = 0;
  /** Where the messages under way begin. */
  readonly #starts: number[] = [];
  /** In the order of their places. */
  readonly #insertions: Insertion[] = [];

  constructor() {
    this.#bytes = spare ?? new Uint8Array(256);
    spare = undefined;
  }

  /** All that was written. It ends the writer's use. */
  finish(): Uint8Array {
    const whole = this.#insertions.length === 0 ? this.#bytes.slice(0, this.#end) : this.#withInsertions();
    // What was written may be secret.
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

  /** Begins what has its length before it, a message or a run of numbers; `join` ends it. */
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
    return this.fixed32(Number(BigInt.asUintN(32, value))).fixed32(Number(value >> 32n));
  }

  bool(value: boolean): this {
    return this.uint32(value ? 1 : 0);
  }

  /** `value` must stay as it is until `finish`. */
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

  /** Where the next `length` bytes go. */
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

  /** Returns where it ends. */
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
    throw new RangeError(`${value} is not an unsigned number of 32 bits`);
  }
}

function requireUint64(value: bigint): void {
  if (BigInt.asUintN(64, value) !== value) {
    throw new RangeError(`${value} is not an unsigned number of 64 bits`);
  }
}
