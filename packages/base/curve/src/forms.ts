import { fusedKernel, integerKernel } from "./generated/kernel.ts";
import { instantiate, type KernelExports } from "./instantiate.ts";

/**
 * The kernel variants, fastest first. React Native's bundler substitutes forms.react-native.ts through the
 * `react-native` field in package.json, so other platforms never load the fallbacks for engines without SIMD.
 */
export const forms: readonly (() => KernelExports)[] = [
  () => instantiate(fusedKernel()),
  () => instantiate(integerKernel()),
];
