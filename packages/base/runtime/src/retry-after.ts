/**
 * Returns the delay that a response's `Retry-After` header requests, in milliseconds, or undefined if the header is
 * missing or invalid. Accepts both seconds and a date.
 */
export function retryAfterOf(headers: Pick<Headers, "get">): number | undefined {
  const header = headers.get("retry-after");
  if (header === null) return undefined;
  const waitMs = /^\d{1,9}$/.test(header.trim()) ? Number(header) * 1_000 : Date.parse(header) - Date.now();
  return Number.isFinite(waitMs) ? Math.max(0, waitMs) : undefined;
}
