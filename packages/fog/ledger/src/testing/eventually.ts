import { vi } from "vitest";

/** Waits until an expectation holds. The timeout only guards against hangs. */
export function eventually(expectation: () => void | Promise<void>): Promise<void> {
  return vi.waitFor(expectation, { timeout: 60_000, interval: 20 });
}
