import { reject } from "../proof-error.ts";
import type { WasmFunction, WasmModule } from "./module.ts";

/**
 * Checks that the runs have covered every instruction that the given functions can reach. A fault that needs another size or
 * another option would otherwise go unnoticed.
 *
 * @param gaps The number of stretches of code that may remain uncovered, by function.
 * @throws ProofError
 */
export function requireCoverage(
  module: WasmModule,
  entries: readonly WasmFunction[],
  coverage: Uint8Array,
  gaps: Readonly<Record<string, number>> = {},
): void {
  const functions = new Set(entries);
  const missed: string[] = [];
  for (const { name, code = [] } of functions) {
    for (const { name, index } of code) if (name === "call") functions.add(module.functions[index]!);
    // A trap ends the run, and the markers of a block's end do nothing.
    const steps = code.filter((instruction) => !/^(unreachable|end|else)$/.test(instruction.name));
    const isCovered = (i: number) => i < 0 || coverage[steps[i]!.position] === 1;
    const starts = steps.filter((_, i) => !isCovered(i) && isCovered(i - 1)).map(({ position }) => position);
    if (starts.length > (gaps[name] ?? 0))
      missed.push(`${name} has ${starts.length} gaps, at bytes [${starts}]`);
  }
  if (missed.length > 0) reject(`the runs must cover all code, but ${missed.join("; ")}`);
}
