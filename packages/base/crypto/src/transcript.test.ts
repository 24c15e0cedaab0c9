import { keccakP } from "@noble/hashes/sha3.js";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { bytesToHex, concat, u32le, u64le, utf8 } from "./bytes.ts";
import { memory } from "./keccak.ts";
import { Strobe128 } from "./strobe.ts";
import { Transcript } from "./transcript.ts";

describe("Transcript", () => {
  test("produces the published challenge", () => {
    const transcript = new Transcript("test protocol");
    transcript.append("some label", "some data");
    expect(bytesToHex(transcript.challenge("challenge", 32))).toBe(
      "d5a21972d0d5fe320c0d263fac7fffb8145aa640af6e9bca177c03c7efcf0615",
    );
  });

  test("treats string labels and integers the same as their byte encodings", async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: "grapheme" }),
        fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
        (label, value) => {
          const a = new Transcript(label);
          const b = new Transcript(utf8(label));
          a.append(label, label);
          b.append(utf8(label), utf8(label));
          a.appendU64(label, value);
          b.append(label, u64le(value));
          expect(a.challenge("c", 16)).toEqual(b.challenge("c", 16));
        },
      ),
    );
  });

  test("is sensitive to message boundaries and accepts any message length", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 600 }), fc.nat(), (message, seed) => {
        const cut = seed % message.length;
        const whole = new Transcript("t");
        const split = new Transcript("t");
        whole.append("m", message);
        split.append("m", message.subarray(0, cut));
        split.append("m", message.subarray(cut));
        expect(whole.challenge("c", 32)).not.toEqual(split.challenge("c", 32));
      }),
    );
  });

  test("a clone is independent of the original", () => {
    const transcript = new Transcript("t");
    const clone = transcript.clone();
    clone.append("m", "only the clone");
    const untouched = new Transcript("t");
    expect(transcript.challenge("c", 32)).toEqual(untouched.challenge("c", 32));
    expect(clone.challenge("c", 32)).not.toEqual(new Transcript("t").challenge("c", 32));
  });

  test("rejects integers wider than 64 bits", () => {
    expect(() => new Transcript("t").appendU64("n", 2n ** 64n)).toThrow(
      expect.objectContaining({ code: "IntegerOutOfRange" }),
    );
  });
});

describe("witness generator", () => {
  const witness = { label: "w", witness: new Uint8Array(32).fill(7) };
  const randomness = new Uint8Array(32);

  test("depends on the transcript, witness and randomness, and does not modify the transcript", () => {
    const transcript = new Transcript("t");
    const draw = (from: Transcript, witnesses = [witness], random = randomness) =>
      bytesToHex(from.rng(witnesses, random).bytes(32));
    const outputs = [
      draw(transcript),
      draw(new Transcript("u")),
      draw(transcript, []),
      draw(transcript, [{ label: "w", witness: new Uint8Array(32).fill(8) }]),
      draw(transcript, [witness], new Uint8Array(32).fill(1)),
    ];
    expect(new Set(outputs).size).toBe(outputs.length);
    expect(draw(transcript)).toBe(outputs[0]);
    expect(transcript.challenge("c", 32)).toEqual(new Transcript("t").challenge("c", 32));
  });

  test("produces fresh output that depends on how draws are split", () => {
    const rng = new Transcript("t").rng([witness], randomness);
    const first = rng.bytes(32);
    expect(rng.bytes(32)).not.toEqual(first);
    expect(new Transcript("t").rng([witness], randomness).bytes(64).subarray(0, 32)).not.toEqual(first);
  });

  test("requires 32 bytes of randomness", () => {
    expect(() => new Transcript("t").rng([], new Uint8Array(31))).toThrow(
      expect.objectContaining({ code: "LengthMismatch", data: { found: 31, required: 32 } }),
    );
  });
});

/** A byte-by-byte implementation of the Merlin specification (01 section 2.3). */
class PlainTranscript {
  readonly #state = new Uint8Array(200);
  #position = 0;
  #begin = 0;

  constructor(label: Uint8Array) {
    this.#state.set([1, 168, 1, 0, 1, 96, ...utf8("STROBEv1.0.2")]);
    this.#permute();
    this.#operate(0x12, utf8("Merlin v1.0"));
    this.append(utf8("dom-sep"), label);
  }

  append(label: Uint8Array, message: Uint8Array): void {
    this.#operate(0x12, concat(label, u32le(message.length)));
    this.#operate(0x02, message);
  }

  challenge(label: Uint8Array, length: number): Uint8Array {
    this.#operate(0x12, concat(label, u32le(length)));
    this.#operate(0x07, new Uint8Array(0));
    if (this.#position !== 0) this.#endBlock();
    return Uint8Array.from({ length }, () => {
      const byte = this.#state[this.#position]!;
      this.#state[this.#position] = 0;
      this.#advance();
      return byte;
    });
  }

  #operate(flags: number, data: Uint8Array): void {
    const before = this.#begin;
    this.#begin = this.#position + 1;
    for (const byte of [before, flags, ...data]) {
      this.#state[this.#position]! ^= byte;
      this.#advance();
    }
  }

  #advance(): void {
    this.#position += 1;
    if (this.#position === 166) this.#endBlock();
  }

  #endBlock(): void {
    this.#state[this.#position]! ^= this.#begin;
    this.#state[this.#position + 1]! ^= 0x04;
    this.#state[167]! ^= 0x80;
    this.#permute();
    this.#position = 0;
    this.#begin = 0;
  }

  #permute(): void {
    keccakP(new Uint32Array(this.#state.buffer));
  }
}

test("a STROBE operation cannot continue one of a different kind", () => {
  const strobe = Strobe128.create(utf8("p"));
  strobe.ad(utf8("x"), false);
  expect(() => strobe.metaAd(utf8("y"), true)).toThrow(TypeError);
});

test("a STROBE state is unusable after its last output", () => {
  const [one, other] = [Strobe128.create(utf8("p")), Strobe128.create(utf8("p"))];
  expect(one.lastPrf(32)).toEqual(other.prf(32, false));
  expect(() => one.ad(utf8("x"), false)).toThrow(TypeError);
});

describe("messages of any length, in any order", () => {
  const bytes = fc.uint8Array({ maxLength: 200 });
  const steps = fc.array(
    fc.record({
      label: bytes,
      message: bytes,
      outputLength: fc.oneof(fc.constant(0), fc.constantFrom(1, 32, 165, 166, 167, 332, 500)),
      which: fc.nat(1),
    }),
    { maxLength: 12 },
  );

  test("match the specification, even when two transcripts are interleaved and cloned", async () => {
    await fc.assert(
      fc.property(steps, (all) => {
        const plain = [new PlainTranscript(utf8("a")), new PlainTranscript(utf8("b"))];
        const transcripts = [new Transcript("a"), new Transcript("b")];
        for (const { label, message, outputLength, which } of all) {
          plain[which]!.append(label, message);
          transcripts[which]!.append(label, message);
          transcripts[which]!.clone().append("only", "the copy");
          if (outputLength === 0) continue;
          expect(transcripts[which]!.challenge(label, outputLength)).toEqual(
            plain[which]!.challenge(label, outputLength),
          );
        }
        for (const which of [0, 1]) {
          expect(transcripts[which]!.challenge("c", 32)).toEqual(plain[which]!.challenge(utf8("c"), 32));
        }
      }),
      { numRuns: 30 },
    );
  });

  test("may be longer than the absorb buffer", () => {
    const plain = new PlainTranscript(utf8("a"));
    const transcript = new Transcript("a");
    for (const length of [10_270, 10_450, 10_460, 10_624, 21_500]) {
      const long = new Uint8Array(length).fill(length);
      for (const [label, message] of [
        [utf8("long"), long],
        [long, utf8("short")],
      ] as const) {
        plain.append(label, message);
        transcript.append(label, message);
      }
    }
    expect(transcript.challenge("c", 32)).toEqual(plain.challenge(utf8("c"), 32));
  });

  test("are cleared from shared memory once output is produced", () => {
    const transcript = new Transcript("t");
    transcript.append("secret", new Uint8Array(500).fill(0xa5));
    transcript.challenge("c", 32);
    expect(memory.findIndex((byte) => byte !== 0)).toBe(-1);
    transcript.rng([{ label: "w", witness: new Uint8Array(200).fill(0xa5) }], new Uint8Array(32).fill(1));
    expect(memory.findIndex((byte) => byte !== 0)).toBe(-1);
  });
});
