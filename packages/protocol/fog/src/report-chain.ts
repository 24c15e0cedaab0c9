import { type Certificate, parseCertificate, verifyPinnedChain } from "@mobilecoin-ts/attestation";
import { requireChainDates } from "@mobilecoin-ts/attestation/internal";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { FogError } from "./error.ts";

/** The keys from a report server's verified certificate chain. */
export interface ReportChain {
  /** Ed25519 key that signs reports, 32 bytes. */
  readonly leafPublicKey: Uint8Array;
  /** The root's SubjectPublicKeyInfo in DER, which addresses endorse by signing it. */
  readonly authoritySpki: Uint8Array;
}

/** The SubjectPublicKeyInfo prefix that precedes a 32-byte Ed25519 key (RFC 8410). */
const ED25519_SPKI = Uint8Array.of(0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00);

/** The size limit of a chain, which is far above any real one. Parsed certificates are cached, and take much more memory. */
const MAX_CHAIN_BYTES = 32 * 1024;

/**
 * Verifies a report server's certificate chain from the leaf to a self-signed root (07 section 2.5). This does not make
 * the root trusted: the address must also endorse it.
 *
 * @throws FogError `Authority`.
 */
export function verifyReportChain(chain: readonly Uint8Array[], time: Date): ReportChain {
  const bytes = chain.reduce((sum, { length }) => sum + length, 0);
  if (bytes > MAX_CHAIN_BYTES)
    throw rejection(`expected a certificate chain of at most ${MAX_CHAIN_BYTES} bytes, got ${bytes}`);
  const certificates = certificatesOf(chain);
  const [leaf] = certificates;
  const root = certificates.at(-1);
  if (leaf === undefined || root === undefined) throw rejection("the reports have no certificate");
  if (!equalBytes(root.issuer, root.subject))
    throw rejection("the last certificate is not a self-signed root");
  try {
    verifyPinnedChain(
      certificates.map(({ der }) => der),
      { pinnedKeys: [root.spki], time },
    );
  } catch (cause) {
    throw rejection("the reports' certificate chain is invalid", cause);
  }
  try {
    requireChainDates("Fog authority", [root], time);
  } catch (cause) {
    throw rejection("the root certificate is expired or not yet valid", cause);
  }
  return { leafPublicKey: ed25519KeyOf(leaf.spki), authoritySpki: root.spki };
}

/** Returns the time at which the first of a chain's certificates expires, in milliseconds. */
export function findChainExpiry(chain: readonly Uint8Array[]): number {
  return certificatesOf(chain).reduce((first, { notAfter }) => Math.min(first, notAfter.getTime()), Infinity);
}

/** Parses certificates up to the first unreadable one, as the network's other clients do. */
function certificatesOf(chain: readonly Uint8Array[]): readonly Certificate[] {
  const certificates: Certificate[] = [];
  for (const der of chain) {
    try {
      certificates.push(parseCertificate(der));
    } catch {
      break;
    }
  }
  return certificates;
}

function ed25519KeyOf(spki: Uint8Array): Uint8Array {
  if (
    spki.length !== ED25519_SPKI.length + 32 ||
    !equalBytes(spki.subarray(0, ED25519_SPKI.length), ED25519_SPKI)
  ) {
    throw rejection("the leaf certificate's key is not an Ed25519 key");
  }
  return spki.slice(ED25519_SPKI.length);
}

function rejection(message: string, cause?: unknown): FogError {
  return new FogError("Authority", message, cause);
}
