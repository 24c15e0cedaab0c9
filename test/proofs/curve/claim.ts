import type { CurveVariant } from "../kernels.ts";
import type { CurveKernel } from "./kernel.ts";

/** A statement about one function. Every claim includes that nothing overflows and that results are within their bounds. */
export interface Claim {
  /** The function's export name, or its name in the source. */
  readonly subject: string;
  readonly statement: string;
  /** The variants that have the function. Defaults to all. */
  readonly variants?: readonly CurveVariant[];
  /** @throws ProofError */
  readonly prove: (kernel: CurveKernel) => void;
}

export const SIMD_VARIANTS: readonly CurveVariant[] = ["fused", "integer"];
