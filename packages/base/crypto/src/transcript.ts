import { Scalar } from "@mobilecoin-ts/curve";
import { lowBytes, u64le, utf8 } from "./bytes.ts";
import { requireLength } from "./error.ts";
import { encodeLabel } from "./label.ts";
import { Strobe128 } from "./strobe.ts";

/** A labeled secret value that the witness generator is bound to. */
export interface TranscriptWitness {
  readonly label: string | Uint8Array;
  readonly witness: Uint8Array;
}

const MERLIN = Strobe128.create(utf8("Merlin v1.0"));
const DOMAIN_SEPARATOR = utf8("dom-sep");
const RNG_LABEL = utf8("rng");

let readStrobe: (transcript: Transcript) => Strobe128;

/** Returns a transcript's underlying STROBE state, so that schemas can write to it directly. */
export function strobeOf(transcript: Transcript): Strobe128 {
  return readStrobe(transcript);
}

/**
 * A Merlin transcript. Each challenge depends on everything appended before it, in order (01 section 2.3). Labels and
 * messages may be arbitrary bytes, and strings are encoded as UTF-8.
 */
export class Transcript {
  static {
    readStrobe = (transcript) => transcript.#strobe;
  }

  readonly #strobe: Strobe128;

  constructor(label: string | Uint8Array | Strobe128) {
    if (label instanceof Strobe128) {
      this.#strobe = label;
    } else {
      this.#strobe = MERLIN.clone();
      this.append(DOMAIN_SEPARATOR, typeof label === "string" ? utf8(label) : label);
    }
  }

  append(label: string | Uint8Array, message: Uint8Array | string): void {
    const bytes = typeof message === "string" ? utf8(message) : message;
    this.#strobe.appendMessage(encodeLabel(label), bytes);
  }

  /** Appends eight bytes, little-endian. Throws `IntegerOutOfRange`. */
  appendU64(label: string | Uint8Array, value: bigint): void {
    this.append(label, u64le(value));
  }

  /** Appends the low `width` bytes (1, 2 or 4) of `value`, little-endian two's complement. */
  appendSmallInteger(label: string | Uint8Array, value: number, width: 1 | 2 | 4): void {
    this.append(label, lowBytes(value, width));
  }

  /** Returns `length` pseudorandom bytes that depend on everything appended so far. */
  challenge(label: string | Uint8Array, length: number): Uint8Array {
    this.#strobe.metaAd(encodeLabel(label), false);
    this.#strobe.metaAdU32(length, true);
    return this.#strobe.prf(length, false);
  }

  /** Returns a uniform scalar, computed by reducing 64 challenge bytes modulo the group order. */
  challengeScalar(label: string | Uint8Array): Scalar {
    return Scalar.fromBytesWide(this.challenge(label, 64));
  }

  /** Returns an independent copy of the current state. */
  clone(): Transcript {
    return new Transcript(this.#strobe.clone());
  }

  /**
   * Returns a generator bound to this transcript's state, the secret witnesses and 32 bytes of external randomness. Its
   * output is unpredictable as long as any one of the three is. The transcript is not modified.
   */
  rng(witnesses: readonly TranscriptWitness[], randomness: Uint8Array): TranscriptRng {
    requireLength(randomness, 32, "transcript randomness");
    const strobe = this.#strobe.clone();
    for (const { label, witness } of witnesses) {
      strobe.metaAd(encodeLabel(label), false);
      strobe.metaAdU32(witness.length, true);
      strobe.key(witness, false);
    }
    strobe.metaAd(RNG_LABEL, false);
    strobe.key(randomness, false);
    return new TranscriptRng(strobe);
  }
}

/** The generator returned by `Transcript.rng`. */
export class TranscriptRng {
  readonly #strobe: Strobe128;

  constructor(strobe: Strobe128) {
    this.#strobe = strobe;
  }

  /** Returns the next `length` bytes. Two 32-byte draws produce different output than one 64-byte draw. */
  bytes(length: number): Uint8Array {
    // Unlike in append and challenge, the length starts a new operation here.
    this.#strobe.metaAdU32(length, false);
    return this.#strobe.prf(length, false);
  }
}
