import type { Route } from "@mobilecoin-ts/ui/route";

/**
 * The maximum length of a gift code, including a `mob:` prefix. Addresses with Fog are longer, so most payment links
 * can be ruled out without decoding them.
 */
const MAX_CODE_LENGTH = 140;

/** Returns the route that claims a gift. Routes are in the URL fragment, which browsers never send to a server. */
export function claimPath(code: string): string {
  return `/gifts/take?code=${encodeURIComponent(code)}`;
}

/** A code in a link that may be a gift. */
export interface LinkedCode {
  readonly code: string;
  /** Whether the link is a claim link. Otherwise, it is a Send link, which can also hold an address or a request. */
  readonly isClaimLink: boolean;
}

/** Returns the route's code if it may be a gift. A Send link can also hold one, as `mob:` handlers create them. */
export function linkedCode({ path, query }: Route): LinkedCode | undefined {
  const code = query.get("code") ?? "";
  if (code === "") return undefined;
  if (path === "/gifts/take") return { code, isClaimLink: true };
  // Only payment requests have a return URL.
  if (query.has("return")) return undefined;
  return path === "/pay" && code.length <= MAX_CODE_LENGTH ? { code, isClaimLink: false } : undefined;
}
