import { utf8 } from "./bytes.ts";

/**
 * The maximum number of cached labels. Labels are normally a few string literals, each used thousands of times. The
 * limit stops the cache from growing indefinitely if a caller passes data as a label.
 */
const MAX_CACHED_LABELS = 4096;
const cache = new Map<string, Uint8Array>();

/** Returns the UTF-8 encoding of a transcript label, caching the result. */
export function encodeLabel(label: string | Uint8Array): Uint8Array {
  if (typeof label !== "string") return label;
  let bytes = cache.get(label);
  if (bytes === undefined) {
    bytes = utf8(label);
    if (cache.size < MAX_CACHED_LABELS) cache.set(label, bytes);
  }
  return bytes;
}
