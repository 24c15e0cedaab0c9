import { describe, expect, it } from "vitest";
import { CURVE_VARIANTS } from "../kernels.ts";
import { patchKernel } from "../testing.ts";
import { proveCurveHidesSecrets, SECRET_CALLS } from "./curve-secrets.ts";
import { proveKernelIsOblivious } from "./oblivious-secrets.ts";

const DIVIDE_I32 = 0x6e;

describe("no secret reaches a branch, an address or a division", () => {
  it.each(CURVE_VARIANTS)("in the %s variant of the curve kernel", (variant) =>
    proveCurveHidesSecrets(variant),
  );

  it("in the oblivious kernel, apart from the declared ones", () => proveKernelIsOblivious());
});

describe("the analysis rejects", () => {
  const { multiplySecret = [], scalarsPowers = [] } = SECRET_CALLS;

  it("a variable-time multiplication", () => {
    expect(() => proveCurveHidesSecrets("plain", undefined, { multiplyPublic: multiplySecret })).toThrow(
      "a secret reaches a branch",
    );
  });

  it("runs that leave a branch uncovered", () => {
    expect(() =>
      proveCurveHidesSecrets("plain", undefined, { scalarsPowers: scalarsPowers.slice(1) }),
    ).toThrow("must cover all code");
  });

  it("a division of a secret", () => {
    const binary = patchKernel("oblivious", "tree/planEviction", ({ name }) => name === "i32.xor", [
      DIVIDE_I32,
    ]);
    expect(() => proveKernelIsOblivious(binary)).toThrow("a secret reaches a division");
  });

  it("an address that is read from a secret", () => {
    // A slot's secret mask is stored over its address.
    const binary = patchKernel(
      "oblivious",
      "tree/open",
      ({ name, offset }) => name === "i32.store" && offset === 4,
      [0],
      2,
    );
    expect(() => proveKernelIsOblivious(binary)).toThrow("a secret reaches an address");
  });
});
