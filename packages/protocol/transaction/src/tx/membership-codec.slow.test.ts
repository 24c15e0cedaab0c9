import { type Codec, type DecodeOptions, f, message, WireError } from "@mobilecoin-ts/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  declaredElementCodec,
  membershipElementCodec,
  membershipProofCodec,
  packedProofCodec,
} from "./membership-codec.ts";
import type { TxOutMembershipElement, TxOutMembershipProof } from "./membership-proof.ts";

interface Elements {
  readonly list: readonly TxOutMembershipElement[];
  readonly single: TxOutMembershipElement;
}

function elementsCodec(element: Codec<TxOutMembershipElement>): Codec<Elements> {
  return message<Elements>("Elements", { list: f.repeated(1, element), single: f.message(2, element) });
}

const ours = elementsCodec(membershipElementCodec);
const declared = elementsCodec(declaredElementCodec);

const index = fc.oneof(
  { weight: 6, arbitrary: fc.bigInt(1n, 2n ** 28n - 1n) },
  { weight: 1, arbitrary: fc.constantFrom(0n, 2n ** 28n, 2n ** 64n - 1n) },
);
const hash = fc.oneof(
  { weight: 20, arbitrary: fc.uint8Array({ minLength: 32, maxLength: 32 }) },
  { weight: 1, arbitrary: fc.constantFrom(0, 31, 33).map((length) => new Uint8Array(length)) },
);
const element = fc.record({ range: fc.record({ from: index, to: index }), hash });
const elements = fc.record({ list: fc.array(element, { maxLength: 3 }), single: element });
const form = fc.constantFrom("store" as const, "wire" as const);

/** Returns the decoded value, or the reason why decoding failed. */
function outcome<T>(codec: Codec<T>, bytes: Uint8Array, options: DecodeOptions): T | string {
  try {
    return codec.decode(bytes, options);
  } catch (error) {
    if (error instanceof WireError) return `${error.code}: ${error.message}`;
    throw error;
  }
}

function expectSameOutcome(bytes: Uint8Array, options: DecodeOptions): void {
  expect(outcome(ours, bytes, options)).toEqual(outcome(declared, bytes, options));
}

test("the fast path writes elements exactly like the schema codec", async () => {
  await fc.assert(
    fc.property(elements, form, (value, order) => {
      expect(ours.encode(value, order)).toEqual(declared.encode(value, order));
    }),
    { numRuns: 500 },
  );
});

test("the fast path reads elements like the schema codec, including duplicates and limits", async () => {
  await fc.assert(
    fc.property(elements, elements, form, fc.nat(3), fc.nat(26), (a, b, form, maxDepth, maxMessages) => {
      const bytes = Uint8Array.of(...declared.encode(a, form), ...declared.encode(b, form));
      for (const limits of [{}, { maxDepth }, { maxMessages }]) expectSameOutcome(bytes, { form, ...limits });
    }),
    { numRuns: 500 },
  );
});

test.each(["store", "wire"] as const)(
  "both codecs react identically to any single-byte change in %s form",
  (form) => {
    const usual = { range: { from: 256n, to: 511n }, hash: new Uint8Array(32).fill(8) };
    const bytes = declared.encode({ list: [usual], single: usual }, form);
    // Change only the first element's bytes. The second element catches reads past its end.
    for (let offset = 0; offset < bytes.length / 2; offset++) {
      for (let byte = 0; byte < 256; byte++) expectSameOutcome(bytes.with(offset, byte), { form });
    }
  },
);

test("both codecs read a hash with a trailing field identically", () => {
  const range = [0x0a, 4, 0x08, 1, 0x10, 2];
  const longerHash = [0x12, 36, 0x0a, 32, ...new Uint8Array(32).fill(7), 0x10, 1];
  expectSameOutcome(Uint8Array.of(0x0a, 44, ...range, ...longerHash), {});
});

test("packed proofs decode like plain ones, including altered encodings and limits", async () => {
  const declare = (codec: Codec<TxOutMembershipProof>) =>
    message<{ readonly proofs: readonly TxOutMembershipProof[] }>("Proofs", { proofs: f.repeated(1, codec) });
  const [plain, packed] = [declare(membershipProofCodec), declare(packedProofCodec)];
  const small = fc.bigInt(0n, 2n ** 28n - 1n);
  const common = fc.record({
    range: fc.record({ from: small, to: small }),
    hash: fc.uint8Array({ minLength: 32, maxLength: 32 }),
  });
  const list = fc.oneof(
    fc.array(common, { maxLength: 70, size: "max" }),
    fc.array(element, { maxLength: 3 }),
  );
  const proof = fc.record({ index, highestIndex: index, elements: list });
  const limits = fc.record(
    { maxDepth: fc.nat(4), maxMessages: fc.nat(200), maxElements: fc.nat(40) },
    { requiredKeys: [] },
  );
  const change = fc.option(fc.tuple(fc.nat(), fc.nat(255)), { freq: 2 });
  await fc.assert(
    fc.property(fc.array(proof, { maxLength: 3 }), change, limits, (proofs, altered, options) => {
      const bytes = plain.encode({ proofs });
      if (altered !== null && bytes.length > 0) bytes[altered[0] % bytes.length] = altered[1];
      const found = outcome(packed, bytes, options);
      const unpacked =
        typeof found === "string"
          ? found
          : {
              proofs: found.proofs.map(({ index, highestIndex, elements }) => ({
                index,
                highestIndex,
                elements,
              })),
            };
      expect(unpacked).toEqual(outcome(plain, bytes, options));
    }),
    { numRuns: 300 },
  );
});

test("a repeated element that omits the start of its range keeps the earlier start", () => {
  const encode = (from: bigint) =>
    declared.encode({ list: [], single: { range: { from, to: 7n }, hash: new Uint8Array(32).fill(1) } });
  const bytes = Uint8Array.of(...encode(4n), ...encode(0n));
  expect(ours.decode(bytes).single.range).toEqual({ from: 4n, to: 7n });
  expectSameOutcome(bytes, { form: "wire" });
});
