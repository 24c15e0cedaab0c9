import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { AttestationError } from "../error.ts";
import { type AttestationRoot, INTEL_SGX_ROOT } from "../verify/roots.ts";
import { textOf } from "./decode-text.ts";

/** Matches a file that contains exactly one PEM certificate and nothing else. */
const ONE_PEM = /^\s*-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----\s*$/;

const INTEL_COMMON_NAME = "CN=Intel SGX Root CA";

/**
 * Reads a root of trust from a file that contains one PEM or DER certificate. Intel's root is recognized by its exact
 * bytes. Any other certificate is a development root, which is trusted instead of Intel's and is never accepted for a
 * chain with real funds. Throws `InvalidTrust` if the file has no certificate, or if the certificate uses Intel's name
 * but is not Intel's root. Throws the system error if the file cannot be read.
 */
export async function readAttestationRoot(file: string): Promise<AttestationRoot> {
  const certificate = onlyCertificateOf(await readFile(file));
  if (certificate === undefined) {
    throw new AttestationError(
      "InvalidTrust",
      `attestation root ${file}: found no certificate, expected one in PEM or DER`,
    );
  }
  const der = Uint8Array.from(certificate.raw);
  if (equalBytes(der, INTEL_SGX_ROOT.der)) return INTEL_SGX_ROOT;
  if (certificate.subject.split("\n").includes(INTEL_COMMON_NAME)) {
    throw new AttestationError(
      "InvalidTrust",
      `attestation root ${file}: found a different certificate that uses Intel's name, expected Intel's root or a development root`,
    );
  }
  return { der, kind: "development" };
}

/**
 * Returns the file's certificate, or undefined unless it contains exactly one. A file with several certificates could
 * be a quote's chain, whose first certificate is not the intended root.
 */
function onlyCertificateOf(content: Uint8Array): X509Certificate | undefined {
  const text = textOf(content);
  try {
    if (text !== undefined) return ONE_PEM.test(text) ? new X509Certificate(text) : undefined;
    const certificate = new X509Certificate(content);
    return equalBytes(content, certificate.raw) ? certificate : undefined;
  } catch {
    return undefined;
  }
}
