import type { Route } from "@mobilecoin-ts/ui/route";

/**
 * Returns the web page that a payment link leads back to, if it has a valid one. Anyone can write the link, so never
 * present that page as the recipient, and never open it automatically.
 */
export function readReturnUrl({ query }: Route): URL | undefined {
  try {
    const url = new URL(query.get("return") ?? "");
    return /^https?:$/.test(url.protocol) && url.username + url.password === "" ? url : undefined;
  } catch {
    // The payment works without a return URL.
    return undefined;
  }
}

/** Adds a return URL to a route, where it survives locking and reloading. */
export function addReturnUrl(path: string, url: URL | undefined): string {
  if (url === undefined) return path;
  return `${path}${path.includes("?") ? "&" : "?"}return=${encodeURIComponent(url.href)}`;
}
