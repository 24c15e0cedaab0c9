import { describe, it } from "vitest";
import { CURVE_VARIANTS, readBinary } from "../kernels.ts";
import { requireCoverage } from "../wasm/coverage.ts";
import { GAPS, listClaims, UNPROVED } from "./claims.ts";
import { CurveKernel } from "./kernel.ts";

describe.each(CURVE_VARIANTS)("in the %s variant", (variant) => {
  // The claims share the contracts that have been proved.
  const kernel = new CurveKernel(variant);
  const coverage = new Uint8Array(readBinary(variant).length);
  kernel.coverage = coverage;
  const remaining = new Set(listClaims(variant));

  for (const claim of remaining) {
    it(`${claim.subject} ${claim.statement}`, () => {
      remaining.delete(claim);
      claim.prove(kernel);
    });
  }

  it("the claims cover every instruction of the proved functions", () => {
    for (const claim of remaining) claim.prove(kernel);
    const proved = [...kernel.module.exports].flatMap(([name, callee]) => (name in UNPROVED ? [] : [callee]));
    requireCoverage(kernel.module, proved, coverage, GAPS);
  });
});
