/** The response metadata in which Fog ledger states the maximum number of key images per request. */
export const KEY_IMAGE_LIMIT_HEADER = "mc-max-key-images";

/** The name of `KEY_IMAGE_LIMIT_HEADER` in the plain HTTP protocol, which adds a prefix to metadata. */
export const HTTP_KEY_IMAGE_LIMIT_HEADER = `grpc-metadata-${KEY_IMAGE_LIMIT_HEADER}`;

/** Returns the limit that a response states in any protocol, or undefined if it is missing or is not a positive integer. */
export function readKeyImageLimit(headers: Headers): number | undefined {
  const value = headers.get(KEY_IMAGE_LIMIT_HEADER) ?? headers.get(HTTP_KEY_IMAGE_LIMIT_HEADER) ?? "";
  return /^[1-9]\d{0,8}$/.test(value) ? Number(value) : undefined;
}
