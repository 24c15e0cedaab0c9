import { cleanPasted, findEncoded } from "./codes-in.ts";
import { TAKE_OFFER_PATH } from "./offer-link.ts";
import { removeProofs } from "./offer-proofs.ts";

/** The maximum size of an offer in bytes, which is also the SDK's limit. */
const MAX_OFFER_BYTES = 100_000;

/** The maximum length of text that can hold an offer, allowing for base64 and line breaks. */
export const MAX_OFFER_TEXT_LENGTH: number = 2 * MAX_OFFER_BYTES;

/** The minimum length of an offer in base64. */
const MIN_OFFER_TEXT_LENGTH = 2_000;

/** The number of compressed bytes to expand at a time. Deflate expands its input at most about 1,000 times. */
const INFLATE_STEP = 256;

/** Encodes an offer as base64, for files. It keeps the membership proofs, which the phone SDKs need. */
export function offerText(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/**
 * Returns the route that opens an offer for review. The offer is compressed with deflate and encoded as base64url. Its
 * membership proofs are omitted to keep the link short, because this wallet fetches its own.
 */
export async function offerPath(bytes: Uint8Array): Promise<string> {
  const stream = new Blob([Uint8Array.from(removeProofs(bytes))])
    .stream()
    .pipeThrough(new CompressionStream("deflate-raw"));
  const compressed = new Uint8Array(await new Response(stream).arrayBuffer());
  const encoded = offerText(compressed).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  // The version comes last because chat apps tend to cut a trailing - or _ off a link.
  return `${TAKE_OFFER_PATH}?offer=${encoded}&v=1`;
}

/** Decodes an offer link or base64 offer text. Returns undefined for other text, for several offers, and for truncated or oversized links. */
export async function readOfferText(text: string): Promise<Uint8Array | undefined> {
  if (text.length > MAX_OFFER_TEXT_LENGTH) return undefined;
  const unwrapped = cleanPasted(text).replace(/[\s>]/g, "");
  const [linked, other] = new Set(Array.from(unwrapped.matchAll(/[?&]offer=([\w-]+)/g), (match) => match[1]));
  if (other !== undefined) return undefined;
  try {
    if (linked !== undefined) return await inflate(decodeBase64(linked));
    const encoded = findEncoded(text, MIN_OFFER_TEXT_LENGTH);
    return encoded === undefined ? undefined : decodeBase64(encoded);
  } catch {
    return undefined;
  }
}

function decodeBase64(text: string): Uint8Array {
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(binary, (character) => character.charCodeAt(0));
}

/** Decompresses an offer. Throws if the data is malformed, or as soon as the output exceeds the size limit. */
async function inflate(compressed: Uint8Array): Promise<Uint8Array> {
  let offset = 0;
  let size = 0;
  const input = new ReadableStream<BufferSource>({
    pull: (controller) => {
      if (offset >= compressed.length) return controller.close();
      controller.enqueue(compressed.slice(offset, offset + INFLATE_STEP));
      offset += INFLATE_STEP;
    },
  });
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform: (chunk, controller) => {
      size += chunk.length;
      if (size > MAX_OFFER_BYTES) throw new RangeError("the offer is too large");
      controller.enqueue(chunk);
    },
  });
  const output = input.pipeThrough(new DecompressionStream("deflate-raw")).pipeThrough(limit);
  return new Uint8Array(await new Response(output).arrayBuffer());
}
