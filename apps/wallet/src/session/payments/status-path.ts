/** Returns the route of a payment's status page. */
export function statusPath(id: string): string {
  return `/pay/status/${encodeURIComponent(id)}`;
}
