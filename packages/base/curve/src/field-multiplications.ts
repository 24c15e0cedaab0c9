import { kernel } from "./kernel.ts";

/**
 * Returns the number of field multiplications and squarings since the kernel was loaded with scripts/counting.ts.
 * Returns undefined for the normal kernel, which does not count. Multiplications run in pairs, so an operation that
 * uses only one lane, such as encoding a single point, still counts both.
 */
export function fieldMultiplications(): number | undefined {
  const count = kernel.fieldMultiplications();
  return count < 0 ? undefined : count;
}
