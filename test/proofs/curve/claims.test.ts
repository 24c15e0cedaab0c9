import { describe, expect, it } from "vitest";
import { multiply } from "../arithmetic/integer.ts";
import { CURVE_VARIANTS, type CurveVariant, loadModule } from "../kernels.ts";
import { PUBLIC_FUNCTIONS, SECRET_CALLS } from "../secrets/curve-secrets.ts";
import { patchKernel } from "../testing.ts";
import { listClaims, PROVED_WITH, UNPROVED } from "./claims.ts";
import { proveFieldOperation } from "./field-claims.ts";
import { CurveKernel } from "./kernel.ts";

const [NOP, CONSTANT_F32, AT_MOST_I32, SUBTRACT_I32, PROMOTE_F32] = [0x01, 0x43, 0x4c, 0x6b, 0xbb];

describe.each(CURVE_VARIANTS)("the %s variant", (variant) => {
  const kernel = new CurveKernel(variant);
  const exports = [...kernel.module.exports.keys()].sort();

  it("has a claim about each export, or a reason why not", () => {
    const subjects = new Set(listClaims(variant).map(({ subject }) => subject));
    const proved = exports.filter((name) => subjects.has(name) || subjects.has(PROVED_WITH[name] ?? ""));
    expect([...proved, ...Object.keys(UNPROVED)].sort()).toEqual(exports);
  });

  it("declares whether each export may receive secrets", () => {
    expect([...Object.keys(SECRET_CALLS), ...Object.keys(PUBLIC_FUNCTIONS)].sort()).toEqual(exports);
  });

  it("is not proved for operands beyond its documented bounds", () => {
    const units = { fused: [2, 2], integer: [1, 3.4], plain: [5, 4] }[variant];
    expect(() => proveFieldOperation(kernel, `field-${variant}/multiply`, units, multiply)).toThrow(
      /inexact|overflow/,
    );
  });
});

describe("the checker rejects", () => {
  const prove = (variant: CurveVariant, subject: string, binary: Uint8Array<ArrayBuffer>) => () =>
    listClaims(variant)
      .find((claim) => claim.subject === subject)
      ?.prove(new CurveKernel(variant, binary));

  it("an unknown instruction, even in a function that no claim runs", () => {
    const binary = patchKernel("plain", "fieldMultiplications", ({ name }) => name === "f64.const", [
      CONSTANT_F32,
      0,
      0,
      0,
      0,
      PROMOTE_F32,
      NOP,
      NOP,
      NOP,
    ]);
    expect(() => loadModule("plain", binary)).toThrow("unknown instruction: f32.const");
  });

  it("an encoding that is wrong only for the value p", () => {
    // The test for "p or more" adds 18 instead of 19.
    const binary = patchKernel(
      "fused",
      "field-fused/laneToBytes",
      ({ constant }, i, code) => constant === 19n && code[i + 1]?.name === "i64.add",
      [18],
      1,
    );
    expect(prove("fused", "getCoordinates", binary)).toThrow("canonical");
  });

  it("a recoding that is wrong only if a window is exactly half", () => {
    const binary = patchKernel(
      "plain",
      "digits/windows",
      ({ name }, i, code) => name === "i32.lt_s" && code[i + 1]?.name === "local.set",
      [AT_MOST_I32],
    );
    expect(prove("plain", "digits/windows", binary)).toThrow("a digit may be out of range");
  });

  it("a loop that steps through its table backwards", () => {
    const binary = patchKernel(
      "integer",
      "multiplyFixedSecret",
      ({ name }, i, code) => name === "i32.add" && code[i - 1]?.constant === 1280n,
      [SUBTRACT_I32],
    );
    expect(prove("integer", "multiplyFixedSecret", binary)).toThrow(/undefined|bounds|expected/);
  });
});
