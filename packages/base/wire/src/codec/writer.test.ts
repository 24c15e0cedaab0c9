import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LedgerWriter } from "./writer.ts";

type AnyWriter = Pick<
  BinaryWriter,
  "tag" | "uint32" | "uint64" | "fixed32" | "fixed64" | "bool" | "string" | "bytes" | "fork" | "join"
>;
type Step = (writer: AnyWriter) => unknown;

const step = fc.letrec<{ step: Step; nested: Step }>((tie) => ({
  step: fc.oneof(
    { maxDepth: 5 },
    fc.nat(0xffff_ffff).map(
      (value): Step =>
        (writer) =>
          writer.uint32(value),
    ),
    fc.nat(0xffff_ffff).map(
      (value): Step =>
        (writer) =>
          writer.fixed32(value),
    ),
    fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }).map(
      (value): Step =>
        (writer) =>
          writer.fixed64(value),
    ),
    fc.tuple(fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }), fc.nat(63)).map(
      ([value, shift]): Step =>
        (writer) =>
          writer.uint64(value >> BigInt(shift)),
    ),
    fc.boolean().map(
      (value): Step =>
        (writer) =>
          writer.bool(value),
    ),
    fc.string({ unit: "binary" }).map(
      (value): Step =>
        (writer) =>
          writer.string(value),
    ),
    fc.constantFrom(0, 1, 127, 128, 300, 4095, 4097, 17_000).map(
      (length): Step =>
        (writer) =>
          writer.tag(3, WireType.LengthDelimited).bytes(new Uint8Array(length).fill(length)),
    ),
    tie("nested"),
  ),
  nested: fc.array(tie("step"), { maxLength: 6 }).map(
    (steps): Step =>
      (writer) => {
        writer.fork();
        for (const one of steps) one(writer);
        writer.join();
      },
  ),
})).step;

test("produces the same bytes as the library's writer", async () => {
  await fc.assert(
    fc.property(fc.array(step), (steps) => {
      const [ours, theirs] = [new LedgerWriter(), new BinaryWriter()];
      for (const one of steps) {
        one(ours as unknown as AnyWriter);
        one(theirs);
      }
      expect(Buffer.compare(ours.finish(), theirs.finish())).toBe(0);
    }),
  );
});

test("concurrent writers and their results do not share memory", () => {
  const first = new LedgerWriter().uint32(1).finish();
  const outer = new LedgerWriter().uint32(2);
  const inner = new LedgerWriter().uint32(3).finish();
  const whole = outer.bytes(inner).finish();
  new LedgerWriter().fixed32(0xffff_ffff).finish();
  expect([first, inner, whole]).toEqual([Uint8Array.of(1), Uint8Array.of(3), Uint8Array.of(2, 1, 3)]);
});

test("rejects out-of-range numbers", () => {
  for (const value of [-1, 0.5, 2 ** 32, Number.NaN]) {
    expect(() => new LedgerWriter().uint32(value)).toThrow(RangeError);
    expect(() => new LedgerWriter().fixed32(value)).toThrow(RangeError);
  }
  for (const value of [-1n, 2n ** 64n]) {
    expect(() => new LedgerWriter().uint64(value)).toThrow(RangeError);
    expect(() => new LedgerWriter().fixed64(value)).toThrow(RangeError);
  }
});
