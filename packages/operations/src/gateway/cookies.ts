// Load balancers use cookies to pin an attested session to one replica. The gateway stores no cookies: each client holds
// its own, so they cannot reach another client, and any gateway process can serve any request.

const MAX_COOKIES = 4;
const COOKIE = /^([\w.-]{1,64}=[\x21-\x3a\x3c-\x7e]{0,512})\s*(?:;|$)/;
const REMOVAL = /;\s*max-age\s*=\s*(?:0+|-\d+)\s*(?:;|$)/i;

/**
 * Converts an upstream server's `Set-Cookie` values to session cookies for the client. They have no `Path`, so the
 * browser returns them only with calls to the same server, under whichever path the gateway is published.
 */
export function cookiesForClient(prefix: string, setCookie: readonly string[], isSecure: boolean): string[] {
  const attributes = `HttpOnly; SameSite=Strict${isSecure ? "; Secure" : ""}`;
  return setCookie.slice(0, MAX_COOKIES).flatMap((line) => {
    const [, pair] = COOKIE.exec(line) ?? [];
    const expiry = REMOVAL.test(line) ? "; Max-Age=0" : "";
    return pair === undefined ? [] : [`${prefix}${pair}; ${attributes}${expiry}`];
  });
}

/** Returns the `Cookie` header for the upstream server, or undefined if the client sent none of its cookies. */
export function cookiesForUpstream(prefix: string, cookie = ""): string | undefined {
  const pairs = cookie
    .split(";")
    .map((pair) => pair.trim())
    .filter((pair) => pair.startsWith(prefix))
    .map((pair) => pair.slice(prefix.length))
    .filter((pair) => COOKIE.test(pair));
  return pairs.length === 0 ? undefined : pairs.slice(0, MAX_COOKIES).join("; ");
}

/** Returns the `Set-Cookie` values that delete a client's cookies for a server, which the page cannot do itself. */
export function expireCookies(prefix: string, cookie: string | undefined, isSecure: boolean): string[] {
  const pairs = cookiesForUpstream(prefix, cookie)?.split("; ") ?? [];
  return cookiesForClient(
    prefix,
    pairs.map((pair) => `${pair}; Max-Age=0`),
    isSecure,
  );
}
