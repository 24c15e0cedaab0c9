import { equalBytes } from "@mobilecoin-ts/crypto";
import { verificationError } from "../error.ts";
import { type Certificate, parseCertificate } from "./certificate.ts";
import type { AttestationRoot } from "./roots.ts";

/**
 * Parses a root's certificate. A root of kind `intel` must match the genuine certificate exactly. A development root
 * must not be Intel's certificate or use its name. Throws `InvalidTrustAnchor`.
 */
export function anchorOf(root: AttestationRoot, genuine: AttestationRoot): Certificate {
  const isGenuine = equalBytes(root.der, genuine.der);
  if (isGenuine !== (root.kind === "intel")) {
    throw verificationError(
      "InvalidTrustAnchor",
      "root",
      isGenuine ? "Intel's root labeled as a development root" : "a different root labeled as Intel's",
      "a label that matches the certificate",
    );
  }
  let anchor: Certificate;
  try {
    anchor = parseCertificate(root.der, "root");
  } catch (cause) {
    throw verificationError("InvalidTrustAnchor", "root", "no valid certificate", "a DER certificate", cause);
  }
  if (!isGenuine && equalBytes(anchor.subject, parseCertificate(genuine.der, "root").subject)) {
    throw verificationError(
      "InvalidTrustAnchor",
      "root",
      "a development root that uses Intel's name",
      "a distinct name",
    );
  }
  return anchor;
}
