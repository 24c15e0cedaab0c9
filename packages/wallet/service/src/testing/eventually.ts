import { vi } from "vitest";

/** Retries an expectation until it passes, with enough time allowed for a heavily loaded machine. */
export function eventually<T>(expectation: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(expectation, { timeout: 60_000, interval: 20 });
}
