import { equalBytes } from "@mobilecoin-ts/crypto";
import { verificationError } from "../error.ts";
import type { Certificate, SignedObject } from "./certificate.ts";
import type { RevocationList } from "./crl.ts";
import { verifySignature } from "./signatures.ts";

/** The maximum number of authorities between a leaf and the anchor. */
const MAX_INTERMEDIATES = 8;

export interface ChainOptions {
  /** The name of the chain in error messages. */
  readonly step: string;
  /** The certificates, leaf first. The anchor may be omitted. */
  readonly chain: readonly Certificate[];
  readonly anchor: Certificate;
  readonly crls: readonly RevocationList[];
  /**
   * Whether to reject irregularities that the reference accepts: certificates that are not part of the path, an inexact
   * copy of the anchor, and a certificate whose issuer has no revocation list in `crls`.
   */
  readonly strict: boolean;
}

/** A path from a leaf to the anchor, with valid signatures and no revoked certificates. */
export interface VerifiedChain {
  /** The certificates, leaf first and without the anchor. */
  readonly path: readonly Certificate[];
  /** The revocation lists that the path was checked against. */
  readonly crls: readonly RevocationList[];
}

/**
 * Verifies a chain from its first certificate to the anchor (05 section 2.11 C.3). Checks names, signatures, CA flags,
 * key usage, path length and revocation. Use `requireChainDates` to check dates. Throws `SignatureVerification`,
 * `CertificateRevoked` or `GeneralCertificateError`, and in strict mode also `NotCanonical` or `CrlMissing`.
 */
export function verifyChain({ step, chain, anchor, crls, strict }: ChainOptions): VerifiedChain {
  const leaf = chain[0];
  if (leaf === undefined)
    throw verificationError("GeneralCertificateError", step, "no certificate", "a chain");
  const path = [leaf];
  const used: RevocationList[] = [];
  let index = 0;
  for (;;) {
    const subject = chain[index]!;
    const toAnchor = mayIssue(anchor, path.length - 1) && isSignedBy(subject, anchor);
    const above = toAnchor
      ? -1
      : chain.findIndex(
          (candidate, i) =>
            i > index && mayIssue(candidate, path.length - 1) && isSignedBy(subject, candidate),
        );
    if (!toAnchor && above < 0) {
      throw verificationError(
        "SignatureVerification",
        step,
        `certificate "${subject.subjectText}" that is not signed by any authority in its chain`,
        `a chain of signatures to "${anchor.subjectText}"`,
      );
    }
    const issuer = toAnchor ? anchor : chain[above]!;
    used.push(...requireNotRevoked(step, subject, issuer, crls, strict));
    if (toAnchor) break;
    if (path.length > MAX_INTERMEDIATES) {
      throw verificationError(
        "GeneralCertificateError",
        step,
        `more than ${MAX_INTERMEDIATES} intermediate authorities`,
        `at most ${MAX_INTERMEDIATES}`,
      );
    }
    path.push(issuer);
    index = above;
  }
  if (strict) requireWholeChain(step, chain, path, anchor);
  return { path, crls: used };
}

/** Throws `CertificateNotYetValid` or `CertificateExpired` unless every certificate is valid at `time`. */
export function requireChainDates(step: string, certificates: readonly Certificate[], time: Date): void {
  for (const { subjectText, notBefore, notAfter } of certificates) {
    if (time < notBefore) {
      throw verificationError(
        "CertificateNotYetValid",
        step,
        `certificate "${subjectText}" valid from ${notBefore.toISOString()}`,
        `one valid at ${time.toISOString()}`,
      );
    }
    if (time > notAfter) {
      throw verificationError(
        "CertificateExpired",
        step,
        `certificate "${subjectText}" valid until ${notAfter.toISOString()}`,
        `one valid at ${time.toISOString()}`,
      );
    }
  }
}

/**
 * Throws `CrlNotYetValid` or `CrlExpired` unless every revocation list is current at `time` or expired less than
 * `grace` milliseconds earlier.
 */
export function requireCrlDates(step: string, { crls }: VerifiedChain, time: Date, grace: number): void {
  for (const { thisUpdate, nextUpdate } of crls) {
    if (time < thisUpdate) {
      throw verificationError(
        "CrlNotYetValid",
        step,
        `a revocation list issued at ${thisUpdate.toISOString()}`,
        `one current at ${time.toISOString()}`,
      );
    }
    if (nextUpdate !== undefined && time.getTime() >= nextUpdate.getTime() + grace) {
      throw verificationError(
        "CrlExpired",
        step,
        `a revocation list that expired at ${nextUpdate.toISOString()}`,
        `one current at ${time.toISOString()}`,
      );
    }
  }
}

/**
 * Returns whether a certificate may issue other certificates, given the number of authorities between it and the leaf.
 */
function mayIssue(issuer: Certificate, authoritiesBelow: number): boolean {
  return (
    issuer.isAuthority &&
    issuer.keyUsage?.signsCertificates !== false &&
    (issuer.pathLength === undefined || issuer.pathLength >= authoritiesBelow)
  );
}

/** Returns whether an object specifies this issuer and has a valid signature from it. */
export function isSignedBy(
  { issuer: name, algorithm, signed, signature }: SignedObject,
  issuer: Certificate,
): boolean {
  return (
    algorithm !== undefined &&
    equalBytes(name, issuer.subject) &&
    verifySignature(issuer.spki, issuer.publicKey, algorithm, signed, signature)
  );
}

function requireNotRevoked(
  step: string,
  subject: Certificate,
  issuer: Certificate,
  crls: readonly RevocationList[],
  strict: boolean,
): RevocationList[] {
  const lists = crls.filter((crl) => equalBytes(crl.issuer, subject.issuer));
  for (const crl of lists) {
    if (issuer.keyUsage?.signsCrls === false || !isSignedBy(crl, issuer)) {
      throw verificationError(
        "SignatureVerification",
        step,
        `a revocation list from "${issuer.subjectText}" with an invalid signature`,
        "a valid signature",
      );
    }
    if (crl.revoked.has(subject.serial)) {
      throw verificationError(
        "CertificateRevoked",
        step,
        `revoked certificate "${subject.subjectText}" (serial ${subject.serial})`,
        "an unrevoked certificate",
      );
    }
  }
  if (strict && lists.length === 0) {
    throw verificationError(
      "CrlMissing",
      step,
      `no revocation list from "${issuer.subjectText}"`,
      "one for each issuer",
    );
  }
  return lists;
}

function requireWholeChain(
  step: string,
  chain: readonly Certificate[],
  path: readonly Certificate[],
  anchor: Certificate,
): void {
  const whole = [...path, anchor];
  const isPrefix = chain.every((certificate, i) => {
    const wanted = whole[i];
    return wanted !== undefined && equalBytes(certificate.der, wanted.der);
  });
  if (!isPrefix) {
    throw verificationError(
      "NotCanonical",
      step,
      `${chain.length} certificates, some of which are not part of the path`,
      `only the path to "${anchor.subjectText}"`,
    );
  }
}
