import { equalBytes } from "@mobilecoin-ts/crypto";
import { verificationError } from "../error.ts";
import { type Certificate, parseCertificate } from "./certificate.ts";
import { isSignedBy, requireChainDates } from "./chain.ts";

const STEP = "server's certificates";
const MAX_CERTIFICATES = 16;

export interface PinnedChainOptions {
  /** The trusted keys, each a DER-encoded SubjectPublicKeyInfo. */
  readonly pinnedKeys: readonly Uint8Array[];
  /** If set, every certificate below the pinned one must be valid at this time. */
  readonly time?: Date;
}

/**
 * Returns a certificate's SubjectPublicKeyInfo. Pinning the key instead of the certificate allows for renewals. Throws
 * `Der`.
 */
export function publicKeyInfoOf(der: Uint8Array): Uint8Array {
  return parseCertificate(der).spki.slice();
}

/**
 * Verifies that a server's chain (DER, leaf first) leads to a pinned key: one certificate must have the key, and each
 * certificate below it must be signed by the next. Returns the certificates up to and including the pinned one. Only
 * the pinned certificate's key is trusted, so its dates and issuer are ignored. Throws `NotPinned`,
 * `SignatureVerification`, `Der`, `CertificateNotYetValid` or `CertificateExpired`.
 */
export function verifyPinnedChain(
  chain: readonly Uint8Array[],
  { pinnedKeys, time }: PinnedChainOptions,
): Certificate[] {
  if (chain.length > MAX_CERTIFICATES) {
    throw verificationError("NotPinned", STEP, `${chain.length} certificates`, `at most ${MAX_CERTIFICATES}`);
  }
  const certificates = chain.map((der) => parseCertificate(der, STEP));
  const pinned = certificates.findIndex(({ spki }) => pinnedKeys.some((key) => equalBytes(key, spki)));
  if (pinned < 0) {
    throw verificationError(
      "NotPinned",
      STEP,
      `${chain.length} certificates without a pinned key`,
      "at least one pinned key",
    );
  }
  for (let i = 0; i < pinned; i++) {
    const issuer = certificates[i + 1]!;
    const mayIssue = issuer.isAuthority && issuer.keyUsage?.signsCertificates !== false;
    const hasRoom = issuer.pathLength === undefined || issuer.pathLength >= i;
    if (!mayIssue || !hasRoom || !isSignedBy(certificates[i]!, issuer)) {
      throw verificationError(
        "SignatureVerification",
        STEP,
        `certificate "${certificates[i]!.subjectText}" not signed by "${issuer.subjectText}"`,
        "each certificate to be signed by the next",
      );
    }
  }
  if (time !== undefined) requireChainDates(STEP, certificates.slice(0, pinned), time);
  return certificates.slice(0, pinned + 1);
}
