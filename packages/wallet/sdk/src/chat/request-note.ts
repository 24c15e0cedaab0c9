/**
 * Reads the note in a payment request's code, and checks nothing else. `readPrintable` cannot do that in a page or in
 * React Native: it loads the curve, and needs a `TextDecoder`, which Hermes lacks until a wallet has been opened.
 */

const BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
const CHECKSUM_LENGTH = 4;

/** The protobuf keys of `PrintableWrapper.payment_request` and `PaymentRequest.memo`. */
const REQUEST_KEY = 0x12;
const MEMO_KEY = 0x1a;

/** Returns a request's note, or an empty string if the code has none or is malformed. */
export function readRequestNote(code: string): string {
  const request = findField(decodeBase58(code).slice(CHECKSUM_LENGTH), REQUEST_KEY);
  const escaped = findField(request, MEMO_KEY).map((byte) => `%${byte.toString(16).padStart(2, "0")}`);
  try {
    return decodeURIComponent(escaped.join(""));
  } catch {
    // The note is not UTF-8.
    return "";
  }
}

/** Returns a code's bytes, or none if it is not base58. */
function decodeBase58(code: string): readonly number[] {
  let value = 0n;
  for (const character of code) {
    const digit = BASE58.indexOf(character);
    if (digit < 0) return [];
    value = value * 58n + BigInt(digit);
  }
  const hex = value.toString(16);
  const zeros = "00".repeat(code.search(/[^1]|$/));
  const pairs = `${zeros}${hex.length % 2 === 0 ? "" : "0"}${hex}`.match(/../g) ?? [];
  return pairs.map((pair) => Number.parseInt(pair, 16));
}

/** Returns the bytes of a length-delimited field, or none. A request's other fields are varints or length-delimited. */
function findField(bytes: readonly number[], wanted: number): readonly number[] {
  let at = 0;
  const readVarint = () => {
    let value = 0;
    for (let shift = 0; at < bytes.length && shift < 70; shift += 7) {
      const byte = bytes[at++]!;
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) break;
    }
    return value;
  };

  let found: readonly number[] = [];
  while (at < bytes.length) {
    const key = readVarint();
    const value = readVarint();
    if (key === wanted) found = bytes.slice(at, at + value);
    if (key % 8 === 2) at += value;
  }
  return found;
}
