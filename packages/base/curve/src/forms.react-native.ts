import { javaScriptKernel } from "./generated/javascript-kernel.ts";
import { fusedKernel, integerKernel } from "./generated/kernel.ts";
import { plainKernel } from "./generated/plain-kernel.ts";
import { instantiate, type KernelExports } from "./instantiate.ts";

/** The variants in forms.ts, plus fallbacks for engines without SIMD or without WebAssembly. */
export const forms: readonly (() => KernelExports)[] = [
  () => instantiate(fusedKernel()),
  () => instantiate(integerKernel()),
  () => instantiate(plainKernel()),
  javaScriptKernel,
];
