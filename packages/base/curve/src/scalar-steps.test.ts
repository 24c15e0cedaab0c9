import { describe, expect, it } from "vitest";
import { Scalar } from "./scalar.ts";
import { ScalarSteps } from "./scalar-steps.ts";

const scalars = (...values: number[]) => values.map((value) => Scalar.fromBigInt(BigInt(value)));

describe("ScalarSteps", () => {
  it("computes each step from the inputs and earlier results", () => {
    const steps = new ScalarSteps(3);
    const first = steps.multiplyAdd(0, 1, 2);
    expect(steps.multiplyAdd(first, first, 0)).toBe(4);
    for (const [a, b, c] of [
      [2, 3, 4],
      [5, 7, 11],
    ] as const) {
      using all = steps.run(scalars(a, b, c));
      const product = a * b + c;
      expect(all.toScalars().map((scalar) => Number(scalar.toBigInt()))).toEqual([
        a,
        b,
        c,
        product,
        product * product + a,
      ]);
    }
  });

  it("accepts more steps after a run", () => {
    const steps = new ScalarSteps(1);
    steps.run(scalars(3)).dispose();
    steps.multiplyAdd(0, 0, 0);
    using all = steps.run(scalars(3));
    expect(all.get(1).toBigInt()).toBe(12n);
  });

  it.each([-1, 1, 0.5])("rejects a step that refers to the undefined scalar %s", (place) => {
    const steps = new ScalarSteps(1);
    expect(() => steps.multiplyAdd(0, place, 0)).toThrow(expect.objectContaining({ code: "INDEX_RANGE" }));
  });

  it("rejects the wrong number of inputs", () => {
    expect(() => new ScalarSteps(2).run(scalars(1))).toThrow(
      expect.objectContaining({ code: "LENGTH_MISMATCH" }),
    );
  });
});
