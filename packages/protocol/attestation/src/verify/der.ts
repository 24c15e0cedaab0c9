import { bytesToHex } from "@mobilecoin-ts/crypto";
import { verificationError } from "../error.ts";

/** A DER element: its content, and its full encoding including the tag and length. */
export interface DerElement {
  readonly tag: number;
  readonly content: Uint8Array;
  readonly encoded: Uint8Array;
}

export const DER_TAG = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectIdentifier: 0x06,
  sequence: 0x30,
} as const;

/**
 * Reads DER elements sequentially. It accepts only the canonical encoding of each length, because signatures cover
 * exact bytes and element boundaries must be unambiguous. Throws `Der`.
 */
export class DerReader {
  readonly #bytes: Uint8Array;
  readonly #what: string;
  #offset = 0;

  constructor(bytes: Uint8Array, what: string) {
    this.#bytes = bytes;
    this.#what = what;
  }

  /** Whether all input has been read. */
  get done(): boolean {
    return this.#offset === this.#bytes.length;
  }

  /** The tag of the next element, or undefined at the end of the input. */
  get tag(): number | undefined {
    return this.#bytes[this.#offset];
  }

  /** Reads the next element. If `tag` is given, the element must have that tag. */
  next(tag?: number): DerElement {
    const start = this.#offset;
    const found = this.#octet();
    if (tag !== undefined && found !== tag) throw this.#malformed(`tag ${found}`, `tag ${tag}`);
    if ((found & 0x1f) === 0x1f) throw this.#malformed("a multi-octet tag", "a single-octet tag");
    const length = this.#length();
    const end = this.#offset + length;
    if (end > this.#bytes.length) {
      throw this.#malformed(`${this.#bytes.length - this.#offset} bytes`, `${length}`);
    }
    const content = this.#bytes.subarray(this.#offset, end);
    this.#offset = end;
    return { tag: found, content, encoded: this.#bytes.subarray(start, end) };
  }

  /** Reads the next element, which must be a SEQUENCE, and returns a reader for its members. */
  sequence(): DerReader {
    return new DerReader(this.next(DER_TAG.sequence).content, this.#what);
  }

  /** Throws if any input remains. */
  end(): void {
    if (!this.done)
      throw this.#malformed(`${this.#bytes.length - this.#offset} trailing bytes`, "the end of the input");
  }

  #octet(): number {
    const octet = this.#bytes[this.#offset];
    if (octet === undefined) throw this.#malformed("the end of the input", "another element");
    this.#offset += 1;
    return octet;
  }

  #length(): number {
    const first = this.#octet();
    if (first < 0x80) return first;
    const octets = first & 0x7f;
    if (octets < 1 || octets > 4) throw this.#malformed(`a length of ${octets} octets`, "one to four");
    let length = 0;
    for (let i = 0; i < octets; i++) length = length * 256 + this.#octet();
    if (length < 0x80 || length < 256 ** (octets - 1)) {
      throw this.#malformed("a non-minimal length", "the shortest form");
    }
    return length;
  }

  #malformed(found: string, wanted: string) {
    return verificationError("Der", this.#what, `${found} at byte ${this.#offset}`, wanted);
  }
}

/** Returns a reader for the members of `bytes`, which must be exactly one SEQUENCE. */
export function readDerSequence(bytes: Uint8Array, what: string): DerReader {
  const reader = new DerReader(bytes, what);
  const members = reader.sequence();
  reader.end();
  return members;
}

/** Returns the content of a BIT STRING, which must consist of whole octets. */
export function wholeBits(element: DerElement, what: string): Uint8Array {
  if (element.content[0] !== 0)
    throw verificationError("Der", what, "a bit string with unused bits", "whole octets");
  return element.content.subarray(1);
}

/** Parses a non-negative INTEGER below 2^32. */
export function smallInteger(element: DerElement, what: string): number {
  const { content } = element;
  const shortest = content.length > 0 && (content[0] !== 0 || content.length === 1 || content[1]! >= 0x80);
  const magnitude = content[0] === 0 ? content.subarray(1) : content;
  if (!shortest || content[0]! >= 0x80 || magnitude.length > 4) {
    throw verificationError(
      "Der",
      what,
      `integer ${bytesToHex(content.subarray(0, 8))}`,
      "a value from 0 to 2^32-1",
    );
  }
  return magnitude.reduce((sum, octet) => sum * 256 + octet, 0);
}

/** Returns an OBJECT IDENTIFIER in dotted notation. */
export function dottedOid(element: DerElement, what: string): string {
  const arcs: number[] = [];
  let arc = 0;
  for (const octet of element.content) {
    arc = arc * 128 + (octet & 0x7f);
    if (arc > 0xffff_ffff)
      throw verificationError(
        "Der",
        what,
        "an object identifier with an oversized arc",
        "arcs of at most 32 bits",
      );
    if (octet < 0x80) {
      arcs.push(arc);
      arc = 0;
    }
  }
  const [first, ...rest] = arcs;
  if (first === undefined || (element.content.at(-1) ?? 0x80) >= 0x80) {
    throw verificationError("Der", what, "a truncated object identifier", "a complete one");
  }
  const top = Math.min(2, Math.floor(first / 40));
  return [top, first - top * 40, ...rest].join(".");
}
