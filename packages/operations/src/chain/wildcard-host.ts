/** Returns the loopback address for a wildcard listen address, and any other host unchanged. */
export function replaceWildcard(host: string): string {
  if (host === "0.0.0.0") return "127.0.0.1";
  return host === "[::]" ? "[::1]" : host;
}
