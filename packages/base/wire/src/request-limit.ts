/** The response metadata in which Fog ledger states the maximum number of key images per request. */
export const KEY_IMAGE_LIMIT_HEADER = "mc-max-key-images";

/** The response metadata in which Fog view states the maximum number of search keys per request. */
export const SEARCH_KEY_LIMIT_HEADER = "mc-max-search-keys";

/** The prefix that the plain HTTP protocol adds to metadata. */
const HTTP_PREFIX = "grpc-metadata-";

/** The response metadata that states request limits. Relays must pass it on, and browsers must be allowed to read it. */
export const LIMIT_HEADERS = [KEY_IMAGE_LIMIT_HEADER, SEARCH_KEY_LIMIT_HEADER] as const;

export type LimitHeader = (typeof LIMIT_HEADERS)[number];

/** The names of `LIMIT_HEADERS` in the plain HTTP protocol. */
export const HTTP_LIMIT_HEADERS: readonly string[] = LIMIT_HEADERS.map((name) => HTTP_PREFIX + name);

/** Returns the limit that a response states in any protocol, or undefined if it is missing or is not a positive integer. */
export function readRequestLimit(headers: Headers, name: LimitHeader): number | undefined {
  const value = headers.get(name) ?? headers.get(HTTP_PREFIX + name) ?? "";
  return /^[1-9]\d{0,8}$/.test(value) ? Number(value) : undefined;
}
