import { applyMemoCipher } from "@mobilecoin-ts/crypto";
import { MEMO_PAYLOAD_LENGTH, requirePayload } from "./memo.ts";

/**
 * Encrypts a 66-byte memo payload with the output's 32-byte shared secret (02 section 2.7.1). Unused memos are
 * encrypted too. Throws `BadLength` (area `memo`) if the payload has the wrong length.
 */
export function encryptMemo(payload: Uint8Array, sharedSecret: Uint8Array): Uint8Array {
  requirePayload(payload);
  return applyMemoCipher(sharedSecret, payload);
}

/**
 * Decrypts an output's memo and returns the 66-byte payload. If the output has no memo, returns the unused payload.
 *
 * The encryption is not authenticated, so a wrong secret or a dishonest sender can produce arbitrary bytes. Throws
 * `BadLength` (area `memo`) if the memo has the wrong length.
 */
export function decryptMemo(eMemo: Uint8Array | undefined, sharedSecret: Uint8Array): Uint8Array {
  if (eMemo === undefined) return new Uint8Array(MEMO_PAYLOAD_LENGTH);
  requirePayload(eMemo);
  return applyMemoCipher(sharedSecret, eMemo);
}
