export { EdwardsKey, edwardsBaseMultiple } from "./edwards.ts";
export { CurveError, type CurveErrorCode } from "./error.ts";
export { fieldMultiplications } from "./field-multiplications.ts";
export { FixedBase } from "./fixed-base.ts";
export { Point } from "./point.ts";
export { PointVector } from "./point-vector.ts";
export { type RandomBytes, systemRandom } from "./random.ts";
export {
  type EncodedRingStep,
  encodedRingStepsPublic,
  type RingStepOperands,
  ringStepPublic,
} from "./ring-step.ts";
export { ORDER, Scalar } from "./scalar.ts";
export { ScalarSteps } from "./scalar-steps.ts";
export { ScalarVector } from "./scalar-vector.ts";
export { StaticTable } from "./static-table.ts";
export { type Product, selectedSum, sumOfProducts, sumOfProductsPublic } from "./sum-of-products.ts";
