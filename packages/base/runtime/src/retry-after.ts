/**
 * Returns the delay that a response's `Retry-After` header requests, in milliseconds, or undefined if the header is
 * missing or invalid. Accepts both seconds and a date.
 */
export function retryAfterOf(headers: Headers): number | undefined {
  const asked = headers.get("retry-after");
  if (asked === null) return undefined;
  const waitMs = /^\d{1,9}$/.test(asked.trim()) ? Number(asked) * 1_000 : Date.parse(asked) - Date.now();
  return Number.isFinite(waitMs) ? Math.max(0, waitMs) : undefined;
}
