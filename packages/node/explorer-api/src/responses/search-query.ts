import { compareBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { base64, base64nopad, base64url, base64urlnopad } from "@scure/base";

const KEY_LENGTH = 32;
/** The tag and length that precede a key in its protobuf message, which the wallet service returns for many keys. */
const PROTOBUF_PREFIX = Uint8Array.of(0x0a, KEY_LENGTH);
const MAX_U64 = 2n ** 64n - 1n;
/** The text that may precede a block's index, without spaces: "block" in the explorer's languages, "number" and "#". */
const BLOCK_LABEL = /^(?:block|bloque|bloco|bloc)?(?:number|index|height|n[or]\.?|n\.?[°º])?:?#?/i;

type Understood =
  | { readonly kind: "number"; readonly value: bigint }
  | { readonly kind: "bytes"; readonly value: Uint8Array };

/** Parses a query as a block index or as a 32-byte key, which may be wrapped in a protobuf message. */
export function parseQuery(query: string): Understood | undefined {
  const text = query.replace(/[\s"'`“”‘’]/g, "");
  const digits = text
    .replace(BLOCK_LABEL, "")
    .replace(/[.,;:]$/, "")
    .replace(/(?<=\d)[.,_](?=\d{3}(?!\d))/g, "");
  if (/^\d{1,20}$/.test(digits)) {
    const value = BigInt(digits);
    return value <= MAX_U64 ? { kind: "number", value } : undefined;
  }
  for (const bytes of decodeBytes(text)) {
    if (bytes.length === KEY_LENGTH) return { kind: "bytes", value: bytes };
    if (compareBytes(bytes.subarray(0, -KEY_LENGTH), PROTOBUF_PREFIX) === 0)
      return { kind: "bytes", value: bytes.slice(-KEY_LENGTH) };
  }
  return undefined;
}

/** Yields each valid decoding of a string as hex, a JSON array of bytes or base64. */
function* decodeBytes(text: string): Generator<Uint8Array> {
  const hex = text.replace(/^0x/i, "").replace(/[:\-.]/g, "");
  if (/^(?:[0-9a-f]{2})+$/i.test(hex)) yield hexToBytes(hex);
  const numbers = /^\[(\d+(?:,\d+)*)\]$/.exec(text)?.[1]?.split(",").map(Number);
  if (numbers?.every((value) => value <= 0xff)) yield Uint8Array.from(numbers);
  for (const coding of [base64, base64nopad, base64url, base64urlnopad]) {
    try {
      yield coding.decode(text);
    } catch {
      // Try the next encoding.
    }
  }
}
