import { vi } from "vitest";

/** Resolves when the expectations pass. The timeout is long enough that a slow machine does not cause a failure. */
export function until(expectations: () => void): Promise<void> {
  return vi.waitFor(expectations, { timeout: 200_000, interval: 1 });
}
