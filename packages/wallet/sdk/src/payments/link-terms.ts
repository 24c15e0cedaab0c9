/**
 * A request's code has no deadline, and its amount may be only the rest of a larger one. A `mob:` link can state both in
 * its query, which other wallets ignore. Anyone can write or remove these terms, so they never change a payment, and
 * never suppress the warning about an earlier one.
 */

/** @internal The terms in the query of a `mob:` link. */
export interface LinkTerms {
  /** The request's original amount in smallest units, before any payment. */
  readonly total: bigint | undefined;
  /** The deadline in Unix seconds. */
  readonly expiresAt: number | undefined;
}

/** @internal Returns a `mob:` link with terms. */
export function addLinkTerms(uri: string, total: bigint, expiresAt: number): string {
  return `${uri}?total=${total}&expires=${expiresAt}`;
}

/** @internal Returns the terms of a code or a `mob:` link. A term that is missing, repeated or malformed is undefined. */
export function readLinkTerms(text: string): LinkTerms {
  // As in `readPrintable`, a link may be wrapped, quoted, or followed by punctuation.
  const query = new URLSearchParams(/\?([\w=&%.+-]*)/.exec(text.replace(/[\s>]/g, ""))?.[1]);
  const read = (name: string, pattern: RegExp) => pattern.exec(query.getAll(name).join())?.[1];
  const total = read("total", /^([1-9]\d{0,19})\.*$/);
  // Any other length is a truncated time, or one in milliseconds.
  const expires = read("expires", /^(\d{10})\.*$/);
  return {
    total: total === undefined ? undefined : BigInt(total),
    expiresAt: expires === undefined ? undefined : Number(expires),
  };
}

/** @internal Returns whether a link's deadline has passed at a time in Unix milliseconds. */
export function isLinkExpired({ expiresAt }: LinkTerms, now: number): boolean {
  return expiresAt !== undefined && now >= expiresAt * 1000;
}
