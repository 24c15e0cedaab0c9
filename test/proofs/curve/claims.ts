/** Everything that is proved about the curve kernel's results. docs/internals/proofs.md describes it in prose. */
import type { CurveVariant } from "../kernels.ts";
import type { Claim } from "./claim.ts";
import { DIGIT_CLAIMS } from "./digit-claims.ts";
import { FIELD_CLAIMS } from "./field-claims.ts";
import { MULTIPLICATION_CLAIMS } from "./multiplication-claims.ts";
import { POINT_CLAIMS } from "./point-claims.ts";
import { SCALAR_CLAIMS } from "./scalar-claims.ts";

const CLAIMS = [
  ...FIELD_CLAIMS,
  ...SCALAR_CLAIMS,
  ...POINT_CLAIMS,
  ...DIGIT_CLAIMS,
  ...MULTIPLICATION_CLAIMS,
];

export function listClaims(variant: CurveVariant): Claim[] {
  return CLAIMS.filter(({ variants }) => variants?.includes(variant) ?? true);
}

/** The exports whose results are proved by the claim about the function that uses them. */
export const PROVED_WITH: Readonly<Record<string, string>> = {
  makeFixedTable: "multiplyFixedSecret",
  makeShiftedTables: "shiftedSum",
  pippengerWork: "pippenger",
  shiftedSumWork: "shiftedSum",
  shiftedTableBytes: "shiftedSum",
  shiftedTableWork: "shiftedSum",
  tensorWork: "scalarsAddTensor",
};

/** The exports without a claim, and why. */
export const UNPROVED: Readonly<Record<string, string>> = {
  fieldMultiplications: "It returns a counter, which only the counting build updates.",
  largestProduct: "It returns a statistic, which only the counting build updates.",
  heapBase: "It returns a constant address.",
  io: "It returns a constant address.",
  isFused: "It returns a constant.",
  pointBytes: "It returns a constant size.",
  scratchSize: "It returns a constant size.",
  wipe: "It does no arithmetic. A test checks that it leaves no secret in memory.",
};

/** The number of stretches of code in each function that no claim needs to cover. */
export const GAPS: Readonly<Record<string, number>> = {
  // No window starts beyond the scalar.
  "digits/windows": 1,
  // Each inlined `memory.compare` has branches for equal addresses and for buffers that differ only in their last bytes.
  "ring-pair/multiplyImageTwo": 4,
  "ring-step/ringSteps": 2,
};
