import { CryptoError, utf8 } from "@mobilecoin-ts/crypto";
import { AttestationError, type SessionErrorCode } from "../error.ts";
import { MAX_AUTH_MESSAGE_BYTES } from "./messages.ts";

/** Returns the handshake prologue, which is the responder id in UTF-8 (05 section 2.3). Throws `InvalidResponderId`. */
export function prologueOf(responderId: string): Uint8Array {
  if (!responderId.includes(":")) {
    throw new AttestationError(
      "InvalidResponderId",
      `responder id: found ${JSON.stringify(responderId)}, expected host:port`,
    );
  }
  return utf8(responderId);
}

/**
 * Reads a handshake message by calling `act`, and translates its errors. An invalid authentication tag usually means
 * that the two sides use different responder ids, so the error includes the local responder id.
 */
export function readHandshake<T>(
  code: Extract<SessionErrorCode, "HandshakeRead" | "HandshakeWrite">,
  message: Uint8Array,
  responderId: string,
  act: () => T,
): T {
  if (message.length > MAX_AUTH_MESSAGE_BYTES) {
    throw new AttestationError(
      "MessageTooLong",
      `handshake: found a message of ${message.length} bytes, expected at most ${MAX_AUTH_MESSAGE_BYTES}`,
      { data: { found: message.length, limit: MAX_AUTH_MESSAGE_BYTES } },
    );
  }
  try {
    return act();
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new AttestationError(
      code,
      `handshake with responder id ${responderId} failed: ${cause.message} (do both sides use this responder id?)`,
      { cause, data: { responderId } },
    );
  }
}
