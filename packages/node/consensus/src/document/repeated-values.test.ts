import type { Document } from "@mobilecoin-ts/documents";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { decodeCbor, encodeCbor, MAX_CBOR_LENGTH } from "./cbor.ts";
import { RepeatedValues } from "./repeated-values.ts";

const SAME = { names: ["same"], depths: [1, 2], maxBytes: 64 * 1024 };

const documentOf = (same: Document, other: Document) =>
  encodeCbor(
    new Map([
      ["same", same],
      ["other", other],
    ]),
  );

function outcomeOf(bytes: Uint8Array, repeated?: RepeatedValues): unknown {
  try {
    return decodeCbor(bytes, MAX_CBOR_LENGTH, repeated);
  } catch (error) {
    return String(error);
  }
}

it("returns the same object when a tracked value recurs", () => {
  const repeated = new RepeatedValues([SAME]);
  const [first, second] = [1, 2].map(
    () => outcomeOf(documentOf([1, 2], [3]), repeated) as Map<string, Document>,
  );
  expect(second!.get("same")).toBe(first!.get("same"));
  expect(second!.get("other")).not.toBe(first!.get("other"));
});

it("never changes the result or the error, regardless of earlier documents", async () => {
  const repeated = new RepeatedValues([SAME]);
  const value = fc.array(fc.constantFrom<Document>(0, 24, "a", [], [0]), { maxLength: 3 });
  await fc.assert(
    fc.property(value, value, fc.nat(40), fc.nat(255), fc.nat(40), (same, other, place, byte, length) => {
      const whole = documentOf(same, other);
      const tampered = whole.map((old, i) => (i === place ? byte : old));
      for (const bytes of [whole, tampered, whole.subarray(0, length)])
        expect(outcomeOf(bytes, repeated)).toEqual(outcomeOf(bytes));
    }),
    { numRuns: 500 },
  );
});

it("evicts the oldest values when the size limit is exceeded", () => {
  const repeated = new RepeatedValues([SAME]);
  const read = (first: number) =>
    (outcomeOf(documentOf([first, new Uint8Array(30_000)], 0), repeated) as Map<string, Document>).get(
      "same",
    );
  const [oldest, , newest] = [1, 2, 3].map(read);
  expect(read(3)).toBe(newest);
  expect(read(1)).not.toBe(oldest);
});

it("encodes a cached value exactly like an uncached one", () => {
  const repeated = new RepeatedValues([SAME]);
  const values = [1, "ä", new Uint8Array(3000)].map((inner) => new Map([["inner", inner]]));
  for (const same of [...values, ...values]) {
    const document = new Map<string, Document>([
      ["same", same],
      ["other", 7],
    ]);
    expect(encodeCbor(document, repeated)).toEqual(documentOf(same, 7));
  }
});

it("applies the nesting limit to a value that recurs at a greater depth", () => {
  const repeated = new RepeatedValues([SAME]);
  let deep: Document = [];
  for (let depth = 1; depth < 126; depth++) deep = [deep];
  expect(outcomeOf(documentOf(deep, 0), repeated)).toBeInstanceOf(Map);
  expect(outcomeOf(encodeCbor([new Map([["same", deep]])]), repeated)).toMatch(/nested/);
});
