/**
 * Reads the note in a payment request's code, and checks nothing else. `readPrintable` cannot do that in a page or in
 * React Native: it loads the curve, and needs a `TextDecoder`, which Hermes lacks until a wallet has been opened.
 */
import { BinaryReader } from "@bufbuild/protobuf/wire";
import { base58, hex } from "@scure/base";

const CHECKSUM_LENGTH = 4;

/** The field numbers of `PrintableWrapper.payment_request` and `PaymentRequest.memo`. */
const REQUEST_FIELD = 2;
const MEMO_FIELD = 3;

/** Returns a request's note, or an empty string if the code has none or is malformed. */
export function readRequestNote(code: string): string {
  try {
    const request = findField(base58.decode(code).subarray(CHECKSUM_LENGTH), REQUEST_FIELD);
    return decodeUtf8(findField(request, MEMO_FIELD));
  } catch {
    // The code is not base58 or protobuf, or the note is not UTF-8.
    return "";
  }
}

function decodeUtf8(bytes: Uint8Array): string {
  return decodeURIComponent(hex.encode(bytes).replace(/../g, "%$&"));
}

/** Returns the bytes of a length-delimited field, which are empty if it is missing. */
function findField(message: Uint8Array, wanted: number): Uint8Array {
  const reader = new BinaryReader(message, decodeUtf8);
  let found: Uint8Array = new Uint8Array();
  while (reader.pos < reader.len) {
    const [field, type] = reader.tag();
    if (field === wanted) found = reader.bytes();
    else reader.skip(type, field);
  }
  return found;
}
