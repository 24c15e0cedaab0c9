import { utf8 } from "@mobilecoin-ts/crypto";
import { type Document, UNREADABLE } from "@mobilecoin-ts/documents";
import { countAllowedFields, DEFAULT_LIMIT, type MessageLimit } from "@mobilecoin-ts/wire/limits";
import { ConsensusError } from "../error.ts";
import type { RepeatedValues } from "./repeated-values.ts";

/**
 * The nesting depth, counting the outermost container, at which decoding fails. It matches the recursion limit of
 * serde_cbor 0.11, which the reference uses (04 section 2.7).
 */
const MAX_CBOR_DEPTH = 128;

/** The default maximum document size in bytes. It equals the largest message that the peer listener accepts. */
export const MAX_CBOR_LENGTH = 4 * 1024 * 1024;

/** The densest valid document is a list of transaction hashes, each of which has 3 counted values in at least 42 bytes. */
const LIMIT: MessageLimit = { ...DEFAULT_LIMIT, bytesPerField: 14 };

/** The length from which text is not counted, because it needs little more memory than its encoding. */
const UNCOUNTED_TEXT = 8;

/**
 * Encodes a document as CBOR, with definite lengths, minimal heads, map entries in insertion order, and no tags.
 *
 * @param repeated A cache of values that recur across documents. It does not affect the output.
 * @throws ConsensusError `InvalidField` if the document contains a value that cannot be encoded.
 */
export function encodeCbor(document: Document, repeated?: RepeatedValues): Uint8Array {
  const writer = new CborWriter(repeated);
  writer.value(document);
  return writer.finish();
}

/**
 * Decodes `bytes` as exactly one CBOR value, as leniently as the reference does. Indefinite lengths and non-minimal
 * heads are accepted, and tags are skipped. Map keys may be text or byte strings, and entries with any other key are
 * dropped. Duplicate keys are rejected.
 *
 * @param repeated A cache of values that recur across documents. It does not affect the result.
 * @throws ConsensusError `Malformed`, `LimitExceeded`
 */
export function decodeCbor(
  bytes: Uint8Array,
  maxLength = MAX_CBOR_LENGTH,
  repeated?: RepeatedValues,
): Document {
  if (bytes.length > maxLength) {
    throw new ConsensusError(
      "LimitExceeded",
      `CBOR document is too large: expected at most ${maxLength} bytes, got ${bytes.length}`,
    );
  }
  checkValueCount(bytes);
  const reader = new CborReader(bytes, repeated);
  const document = reader.value(0);
  reader.requireEnd();
  return document;
}

/**
 * Counts the containers, byte strings and short texts at any depth, without allocating them. An empty map takes one byte of input and
 * about 200 bytes of memory. Syntax errors are left to the decoder, which reads the same heads until it finds one.
 */
function checkValueCount(bytes: Uint8Array): void {
  const allowed = countAllowedFields(bytes.length, LIMIT);
  if (bytes.length <= allowed) return;
  let count = 0;
  for (let at = 0; at < bytes.length;) {
    const head = bytes[at++]!;
    const major = head >>> 5;
    const info = head & 31;
    const headEnd = info >= 24 && info < 28 ? at + (1 << (info - 24)) : at;
    if (major === MAJOR.bytes || major === MAJOR.text) {
      let length = info < 24 ? info : 0;
      while (at < headEnd) length = 256 * length + (bytes[at++] ?? 0);
      at += length;
      if (major === MAJOR.bytes || length < UNCOUNTED_TEXT) count++;
    } else {
      at = headEnd;
      if (major === MAJOR.array || major === MAJOR.map) count++;
    }
    if (count > allowed) {
      throw new ConsensusError(
        "LimitExceeded",
        `CBOR document has more than ${allowed} containers and strings, which is the limit for ${bytes.length} bytes`,
      );
    }
  }
}

const MAJOR = { uint: 0, negative: 1, bytes: 2, text: 3, array: 4, map: 5, tag: 6, simple: 7 } as const;
const INDEFINITE = 31;
const BREAK = 0xff;
const SHORT_TEXT = 15;
const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** The simple values, identified by the argument in their head. */
const SIMPLE = {
  false: 20,
  true: 21,
  null: 22,
  undefined: 23,
  float16: 25,
  float32: 26,
  float64: 27,
} as const;

class CborWriter {
  readonly #repeated: RepeatedValues | undefined;
  #bytes = new Uint8Array(2048);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;

  constructor(repeated: RepeatedValues | undefined) {
    this.#repeated = repeated;
  }

  finish(): Uint8Array {
    return this.#bytes.slice(0, this.#length);
  }

  value(document: Document): void {
    if (typeof document === "number" || typeof document === "bigint") {
      this.#integer(document);
    } else if (typeof document === "string") {
      this.#string(MAJOR.text, utf8(document));
    } else if (typeof document === "boolean") {
      this.#head(MAJOR.simple, document ? SIMPLE.true : SIMPLE.false);
    } else if (document === null) {
      this.#head(MAJOR.simple, SIMPLE.null);
    } else if (document === UNREADABLE) {
      throw new ConsensusError("InvalidField", "the document contains a value that cannot be encoded");
    } else if (document instanceof Uint8Array) {
      this.#string(MAJOR.bytes, document);
    } else if (document instanceof Map) {
      this.#map(document);
    } else {
      this.#array(document as readonly Document[]);
    }
  }

  #array(items: readonly Document[]): void {
    this.#head(MAJOR.array, items.length);
    for (const item of items) this.value(item);
  }

  #map(entries: ReadonlyMap<string, Document>): void {
    this.#head(MAJOR.map, entries.size);
    for (const [name, item] of entries) {
      this.#string(MAJOR.text, utf8(name));
      const encoding = this.#repeated?.encodingOf(name, item, encodeCbor);
      if (encoding === undefined) this.value(item);
      else this.#copy(encoding);
    }
  }

  #integer(value: number | bigint): void {
    if (value >= 0) this.#head(MAJOR.uint, value);
    else this.#head(MAJOR.negative, typeof value === "bigint" ? -1n - value : -1 - value);
  }

  #string(major: number, content: Uint8Array): void {
    this.#head(major, content.length);
    this.#copy(content);
  }

  #copy(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  #head(major: number, argument: number | bigint): void {
    this.#reserve(9);
    const at = this.#length;
    const type = major << 5;
    if (argument < 24) {
      this.#bytes[at] = type | Number(argument);
      this.#length += 1;
    } else if (argument < 0x100) {
      this.#bytes[at] = type | 24;
      this.#bytes[at + 1] = Number(argument);
      this.#length += 2;
    } else if (argument < 0x1_0000) {
      this.#bytes[at] = type | 25;
      this.#view.setUint16(at + 1, Number(argument));
      this.#length += 3;
    } else if (argument < 0x1_0000_0000) {
      this.#bytes[at] = type | 26;
      this.#view.setUint32(at + 1, Number(argument));
      this.#length += 5;
    } else {
      this.#bytes[at] = type | 27;
      this.#view.setBigUint64(at + 1, BigInt(argument));
      this.#length += 9;
    }
  }

  #reserve(count: number): void {
    const needed = this.#length + count;
    if (needed <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(needed, 2 * this.#bytes.length));
    grown.set(this.#bytes.subarray(0, this.#length));
    this.#bytes = grown;
    this.#view = new DataView(grown.buffer);
  }
}

/** Returns a name that was encoded as either text or UTF-8 bytes, or undefined for any other value. */
export function nameOf(value: Document | undefined): string | undefined {
  if (typeof value === "string") return value;
  if (!(value instanceof Uint8Array)) return undefined;
  try {
    return UTF8.decode(value);
  } catch {
    return undefined;
  }
}

class CborReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #repeated: RepeatedValues | undefined;
  #offset = 0;

  constructor(bytes: Uint8Array, repeated: RepeatedValues | undefined) {
    this.#repeated = repeated;
    // Use a plain Uint8Array view, because `slice` on a Buffer does not copy.
    this.#bytes = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  requireEnd(): void {
    if (this.#offset !== this.#bytes.length) throw this.#malformed("has trailing bytes");
  }

  /** Reads the next value. `depth` is the number of containers that enclose it. */
  value(depth: number): Document {
    let head = this.#byte();
    // Tags do not count toward the depth and can be stacked without limit, so skip them in a loop.
    while (head >>> 5 === MAJOR.tag) {
      this.#argument(head & 31);
      head = this.#byte();
    }
    const info = head & 31;
    switch (head >>> 5) {
      case MAJOR.uint:
        return this.#argument(info);
      case MAJOR.negative: {
        const argument = this.#argument(info);
        return typeof argument === "number" && argument < Number.MAX_SAFE_INTEGER
          ? -1 - argument
          : -1n - BigInt(argument);
      }
      case MAJOR.bytes:
        return info === INDEFINITE ? this.#chunks(MAJOR.bytes) : this.#take(this.#argument(info)).slice();
      case MAJOR.text:
        return (
          this.#shortText(info) ??
          this.#text(info === INDEFINITE ? this.#chunks(MAJOR.text) : this.#take(this.#argument(info)))
        );
      case MAJOR.array:
        return this.#array(info, this.#enter(depth));
      case MAJOR.map:
        return this.#map(info, this.#enter(depth));
      default:
        return this.#simple(info);
    }
  }

  #enter(depth: number): number {
    if (depth + 1 >= MAX_CBOR_DEPTH) {
      throw new ConsensusError("LimitExceeded", `CBOR is nested ${MAX_CBOR_DEPTH} or more levels deep`);
    }
    return depth + 1;
  }

  #array(info: number, depth: number): Document[] {
    const items: Document[] = [];
    const more = this.#counter(info);
    while (more()) items.push(this.#smallNumber() ?? this.value(depth));
    return items;
  }

  /**
   * Reads the next value if it is a minimally encoded integer below 256. This is a fast path for hashes and signatures,
   * which are arrays of such integers.
   */
  #smallNumber(): number | undefined {
    const head = this.#bytes[this.#offset];
    if (head === undefined || head > 24) return undefined;
    this.#offset += 1;
    return head < 24 ? head : this.#byte();
  }

  #map(info: number, depth: number): Map<string, Document> {
    const entries = new Map<string, Document>();
    const more = this.#counter(info);
    while (more()) {
      const name = nameOf(this.value(depth));
      const value = this.#entry(name ?? "", depth);
      if (name === undefined) continue;
      if (entries.has(name)) throw this.#malformed("has a duplicate map key");
      entries.set(name, value);
    }
    return entries;
  }

  /** Reads the value of a map entry. */
  #entry(name: string, depth: number): Document {
    const start = this.#offset;
    const known = this.#repeated?.find(name, depth, this.#bytes, start);
    if (known !== undefined) {
      this.#offset += known.encoding.length;
      return known.value;
    }
    const value = this.value(depth);
    this.#repeated?.add(name, depth, value, this.#bytes, start, this.#offset);
    return value;
  }

  /**
   * Returns a function that reports whether another element follows. The declared length is untrusted, so it is not
   * used to preallocate memory.
   */
  #counter(info: number): () => boolean {
    if (info === INDEFINITE) {
      return () => {
        if (this.#bytes[this.#offset] !== BREAK) return true;
        this.#offset += 1;
        return false;
      };
    }
    let left = this.#argument(info);
    if (typeof left === "bigint") throw this.#malformed("is truncated");
    return () => left-- > 0;
  }

  #simple(info: number): Document {
    switch (info) {
      case SIMPLE.false:
        return false;
      case SIMPLE.true:
        return true;
      case SIMPLE.null:
        return null;
      case SIMPLE.undefined:
        return UNREADABLE;
      case SIMPLE.float16:
      case SIMPLE.float32:
      case SIMPLE.float64:
        this.#skip(1 << (info - 24));
        return UNREADABLE;
      default:
        throw this.#malformed("has a reserved or unsupported code");
    }
  }

  #chunks(major: number): Uint8Array {
    const chunks: Uint8Array[] = [];
    let length = 0;
    for (;;) {
      const head = this.#byte();
      if (head === BREAK) break;
      if (head >>> 5 !== major || (head & 31) === INDEFINITE) {
        throw this.#malformed("has an indefinite-length string with an invalid chunk");
      }
      const chunk = this.#take(this.#argument(head & 31));
      chunks.push(chunk);
      length += chunk.length;
    }
    const whole = new Uint8Array(length);
    let offset = 0;
    for (const chunk of chunks) {
      whole.set(chunk, offset);
      offset += chunk.length;
    }
    return whole;
  }

  /**
   * Reads the next string if it is short and ASCII. Most strings are map keys, for which this is faster than calling
   * `TextDecoder`.
   *
   * @param length The low five bits of the head. Values up to 23 are the length in bytes.
   */
  #shortText(length: number): string | undefined {
    if (length > SHORT_TEXT) return undefined;
    let text = "";
    for (let at = this.#offset; text.length < length; at++) {
      const byte = this.#bytes[at];
      if (byte === undefined || byte >= 0x80) return undefined;
      text += String.fromCharCode(byte);
    }
    this.#offset += length;
    return text;
  }

  #text(bytes: Uint8Array): string {
    try {
      return UTF8.decode(bytes);
    } catch {
      throw this.#malformed("has a string that is not valid UTF-8");
    }
  }

  #argument(info: number): number | bigint {
    if (info < 24) return info;
    if (info > 27) throw this.#malformed("has a reserved or unsupported code");
    const offset = this.#skip(1 << (info - 24));
    switch (info) {
      case 24:
        return this.#view.getUint8(offset);
      case 25:
        return this.#view.getUint16(offset);
      case 26:
        return this.#view.getUint32(offset);
      default: {
        const argument = this.#view.getBigUint64(offset);
        return argument <= Number.MAX_SAFE_INTEGER ? Number(argument) : argument;
      }
    }
  }

  #byte(): number {
    const byte = this.#bytes[this.#offset];
    if (byte === undefined) throw this.#malformed("is truncated");
    this.#offset += 1;
    return byte;
  }

  /** Skips `length` bytes and returns the offset at which they start. */
  #skip(length: number | bigint): number {
    if (length > this.#bytes.length - this.#offset) throw this.#malformed("is truncated");
    const start = this.#offset;
    this.#offset += Number(length);
    return start;
  }

  #take(length: number | bigint): Uint8Array {
    return this.#bytes.subarray(this.#skip(length), this.#offset);
  }

  #malformed(reason: string): ConsensusError {
    return new ConsensusError("Malformed", `CBOR ${reason}, at byte ${this.#offset}`);
  }
}
