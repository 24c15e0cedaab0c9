/** Words, vectors and bytes that may be unknown. A domain defines what is tracked about an unknown word. */
import type { Operation } from "./operations.ts";

/** A scalar value: its unsigned bit pattern, or a domain's description of it. */
export type Word<Unknown> = bigint | Unknown;

/** Consecutive bytes of a word. */
interface Slice<Unknown> {
  readonly word: Unknown;
  /** The size of the whole word in bytes. */
  readonly size: number;
  readonly start: number;
}

export type Byte<Unknown> = number | Slice<Unknown>;

/** The uses of a value that the machine cannot perform without knowing it, and that an attacker can observe. */
export type Use = "a branch" | "an address" | "a division" | "the host";

export interface Domain<Unknown> {
  /** Returns the result of an operation that has at least one unknown operand. */
  compute(operation: Operation, a: Word<Unknown>, b: Word<Unknown>, c: Word<Unknown>): Word<Unknown>;
  /** Returns the word that consists of these little-endian bytes, which are not simply those of another word. */
  assemble(bytes: readonly Byte<Unknown>[]): Word<Unknown>;
  /** Returns the result of a `select` whose condition is known. Defaults to the chosen value. */
  select?(chosen: Value<Unknown>, other: Value<Unknown>): Value<Unknown>;
  /** Returns the value of a word that the machine must know. @throws ProofError if the domain does not allow that. */
  resolve(word: Unknown, use: Use): bigint;
}

const view = new DataView(new ArrayBuffer(8));

/** Appends a word's little-endian bytes to `bytes`, and returns that array. */
export function toBytes<Unknown>(
  word: Word<Unknown>,
  size: number,
  bytes: Byte<Unknown>[] = [],
): Byte<Unknown>[] {
  if (typeof word === "bigint") view.setBigUint64(0, word, true);
  for (let start = 0; start < size; start++) {
    bytes.push(typeof word === "bigint" ? view.getUint8(start) : { word, size, start });
  }
  return bytes;
}

/** Returns the word in `size` bytes at `offset`, if they are all known or are exactly one unknown word. */
function findWord<Unknown>(
  bytes: readonly Byte<Unknown>[],
  offset: number,
  size: number,
): Word<Unknown> | undefined {
  const first = bytes[offset]!;
  view.setFloat64(0, 0);
  for (let i = 0; i < size; i++) {
    const byte = bytes[offset + i]!;
    if (typeof first === "number") {
      if (typeof byte !== "number") return undefined;
      view.setUint8(i, byte);
    } else if (
      typeof byte === "number" ||
      byte.word !== first.word ||
      byte.start !== i ||
      byte.size !== size
    ) {
      return undefined;
    }
  }
  return typeof first === "number" ? view.getBigUint64(0, true) : first.word;
}

export function toWord<Unknown>(
  domain: Domain<Unknown>,
  bytes: readonly Byte<Unknown>[],
  offset = 0,
  size = bytes.length,
): Word<Unknown> {
  return findWord(bytes, offset, size) ?? domain.assemble(bytes.slice(offset, offset + size));
}

/** A 128-bit value, which converts between bytes and lanes on demand. */
export class Vector<Unknown> {
  #bytes: readonly Byte<Unknown>[] | undefined;
  #lanes: readonly Word<Unknown>[] | undefined;

  /** Takes 16 bytes, or two or four lanes. */
  constructor(content: { bytes: readonly Byte<Unknown>[] } | { lanes: readonly Word<Unknown>[] }) {
    if ("bytes" in content) this.#bytes = content.bytes;
    else this.#lanes = content.lanes;
  }

  get bytes(): readonly Byte<Unknown>[] {
    if (this.#bytes !== undefined) return this.#bytes;
    const lanes = this.#lanes ?? [];
    const bytes: Byte<Unknown>[] = [];
    for (const lane of lanes) toBytes(lane, 16 / lanes.length, bytes);
    this.#bytes = bytes;
    return bytes;
  }

  /** Returns whether the vector can be read as two lanes without assembling unknown words. */
  get hasWideLanes(): boolean {
    if (this.#lanes?.length === 2) return true;
    return findWord(this.bytes, 0, 8) !== undefined && findWord(this.bytes, 8, 8) !== undefined;
  }

  lanes(domain: Domain<Unknown>, count: number): readonly Word<Unknown>[] {
    if (this.#lanes?.length === count) return this.#lanes;
    const lanes: Word<Unknown>[] = [];
    for (let offset = 0; offset < 16; offset += 16 / count)
      lanes.push(toWord(domain, this.bytes, offset, 16 / count));
    this.#lanes ??= lanes;
    return lanes;
  }
}

export type Value<Unknown> = Word<Unknown> | Vector<Unknown>;

export function asWord<Unknown>(value: Value<Unknown> | undefined): Word<Unknown> {
  if (value === undefined || value instanceof Vector) throw new TypeError("expected a scalar");
  return value;
}

export function popWord<Unknown>(stack: Value<Unknown>[]): Word<Unknown> {
  return asWord(stack.pop());
}

export function popVector<Unknown>(stack: Value<Unknown>[]): Vector<Unknown> {
  const value = stack.pop();
  if (value instanceof Vector) return value;
  throw new TypeError("expected a vector");
}
