import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { isBytes, toPlainBytes } from "./bytes.ts";

const otherRealm: Uint8Array = runInNewContext("Uint8Array.of(0, 1, 2, 3).subarray(1, 3)");
const otherBuffer: Uint8Array = runInNewContext("(class Buffer extends Uint8Array {}).of(1, 2)");

test("recognizes bytes from any realm, and returns a plain view of them", () => {
  for (const bytes of [Uint8Array.of(1, 2), Buffer.of(1, 2), otherRealm, otherBuffer]) {
    expect(isBytes(bytes)).toBe(true);
    expect(toPlainBytes(bytes)).toStrictEqual(Uint8Array.of(1, 2));
    expect(toPlainBytes(bytes).buffer).toBe(bytes.buffer);
  }
});

test("neither accepts nor converts other values", () => {
  const views = [new Int8Array(1), new Uint8ClampedArray(1), new DataView(new ArrayBuffer(1))];
  for (const value of [undefined, null, "ab", [1], { [Symbol.toStringTag]: "Uint8Array" }, ...views]) {
    expect(isBytes(value)).toBe(false);
    expect(Reflect.apply(toPlainBytes, undefined, [value])).toBe(value);
  }
});
