import {
  CryptoError,
  decodeEd25519PrivateDer,
  decodePem,
  decodePemBlocks,
  ed25519PublicKey,
  equalBytes,
} from "@mobilecoin-ts/crypto";
import { FogError, type ReportSigner, verifyReportChain } from "@mobilecoin-ts/fog";
import { CodedError } from "@mobilecoin-ts/runtime";

/** The reason that a report server's signing files are invalid. The names follow the protocol (07 section 2.3). */
export type SigningFilesErrorCode = "Pem" | "Key" | "Chain" | "ChainKeyMismatch";

export class SigningFilesError extends CodedError<SigningFilesErrorCode> {
  constructor(code: SigningFilesErrorCode, message: string, cause?: unknown) {
    super("SigningFilesError", code, message, { cause });
  }
}

/**
 * Parses a report server's certificate chain and signing key, and runs the same checks that senders will.
 *
 * @param chain The PEM certificates, with the leaf first and the root last.
 * @param key The leaf's Ed25519 private key, as PKCS #8 in PEM.
 * @throws SigningFilesError
 */
export function parseReportSigner(chain: string, key: string, now: Date): ReportSigner {
  const certificates = parsed("Pem", "the certificate chain", () => decodePemBlocks("CERTIFICATE", chain));
  const privateKey = parsed("Key", "the signing key", () =>
    decodeEd25519PrivateDer(decodePem("PRIVATE KEY", key)),
  );
  let leafPublicKey: Uint8Array;
  try {
    ({ leafPublicKey } = verifyReportChain(certificates, now));
  } catch (cause) {
    if (!(cause instanceof FogError)) throw cause;
    const detail = cause.cause instanceof Error ? `: ${cause.cause.message}` : "";
    throw new SigningFilesError(
      "Chain",
      `senders would reject the certificate chain: ${cause.message}${detail}`,
      cause,
    );
  }
  if (!equalBytes(leafPublicKey, ed25519PublicKey(privateKey))) {
    throw new SigningFilesError(
      "ChainKeyMismatch",
      "the signing key does not match the chain's first certificate; order the chain as leaf, intermediates, root",
    );
  }
  return { chain: certificates, privateKey };
}

function parsed<T>(code: SigningFilesErrorCode, what: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new SigningFilesError(code, `cannot parse ${what}: ${cause.message}`, cause);
  }
}
