/**
 * Reads a Fog authority from a certificate file.
 *
 * A sender pays a Fog address only if the address endorses the key of the report chain's self-signed root. With any other
 * certificate's key, a wallet opens and syncs but cannot be paid, so a certificate's position never selects the root.
 */
import { X509Certificate } from "node:crypto";
import { AttestationError, parseCertificate } from "@mobilecoin-ts/attestation";
import { CryptoError, decodePemBlocks } from "@mobilecoin-ts/crypto";
import { decodeText } from "@mobilecoin-ts/documents";
import { readFileBytes } from "@mobilecoin-ts/documents/internal/files";
import { UserError } from "../user-error.ts";

/** OpenSSL also writes certificates under these PEM labels. */
const OTHER_LABELS = /(?<=-----(?:BEGIN|END) )(?:TRUSTED|X509) (?=CERTIFICATE-----)/g;

/**
 * Returns the self-signed certificate in a PEM or DER file, which may hold a chain in any order. If a root was reissued
 * with the same key, returns the last copy.
 *
 * @throws UserError unless the file has the root of exactly one authority; DocumentError if it cannot be read.
 */
export function readRootCertificate(file: string): X509Certificate {
  const certificates = readCertificates(file);
  const roots = certificates.filter(isSelfSigned);
  const root = roots.at(-1);
  if (root === undefined) {
    const found = certificates.map(
      ({ subject, issuer }) => `${formatName(subject)} issued by ${formatName(issuer)}`,
    );
    throw new UserError(`expected a self-signed root certificate in ${file}, got only ${found.join(", ")}`, {
      advice:
        "pass the root of the report server's chain, because addresses that endorse another key cannot be paid",
    });
  }

  if (roots.every(({ publicKey }) => publicKey.equals(root.publicKey))) return root;
  const names = roots.map(({ subject }) => formatName(subject)).join(", ");
  throw new UserError(`expected one root certificate in ${file}, got roots with different keys: ${names}`, {
    advice: "pass a file that has only the root of the report server's chain",
  });
}

/**
 * Returns the root's SubjectPublicKeyInfo, with the exact bytes that senders read from the report chain.
 *
 * @throws The errors of `readRootCertificate`; UserError if wallets cannot parse the root.
 */
export function readAuthoritySpki(file: string): Uint8Array {
  const root = readRootCertificate(file);
  try {
    return parseCertificate(new Uint8Array(root.raw)).spki.slice();
  } catch (cause) {
    if (!(cause instanceof AttestationError)) throw cause;
    throw new UserError(`wallets would reject the root certificate in ${file}`, {
      cause,
      advice: "reissue that certificate; see docs/operators/fog-certificates.md#certificate-rules",
    });
  }
}

function readCertificates(file: string): X509Certificate[] {
  const bytes = readFileBytes(file);
  try {
    return isDer(bytes) ? parseDerCertificates(bytes) : parsePemCertificates(bytes);
  } catch (cause) {
    // The decoder's advice to save a file as UTF-8 would corrupt a binary file.
    throw new UserError(`${file} is not a certificate`, {
      cause: cause instanceof CryptoError ? cause : undefined,
      advice: "pass the root certificate of the report server's chain, in PEM or DER format",
    });
  }
}

/** Returns whether the bytes start with a SEQUENCE of at least 128 bytes, which no UTF-8 text does. */
function isDer([tag, length = 0]: Uint8Array): boolean {
  return tag === 0x30 && length >= 0x81 && length <= 0x83;
}

function parseDerCertificates(bytes: Uint8Array): X509Certificate[] {
  const certificates: X509Certificate[] = [];
  for (let offset = 0; offset < bytes.length;) {
    const certificate = new X509Certificate(bytes.subarray(offset));
    certificates.push(certificate);
    offset += certificate.raw.length;
  }
  return certificates;
}

function parsePemCertificates(bytes: Uint8Array): X509Certificate[] {
  const text = decodeText(bytes).replaceAll(OTHER_LABELS, "");
  return decodePemBlocks("CERTIFICATE", text).map((der) => new X509Certificate(der));
}

/** The names are not enough, because a report certificate may have the same name as its root. */
function isSelfSigned(certificate: X509Certificate): boolean {
  return certificate.subject === certificate.issuer && certificate.verify(certificate.publicKey);
}

/** Returns a distinguished name on one line. Node.js reports an empty name as undefined. */
function formatName(name: string | undefined): string {
  return `"${name?.replaceAll("\n", ", ") ?? ""}"`;
}
