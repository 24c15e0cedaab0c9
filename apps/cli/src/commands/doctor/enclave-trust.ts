import {
  type AttestationEvidence,
  type AttestationRoot,
  completeDcapEvidence,
  type EvidenceVerifier,
  INTEL_SGX_ROOT,
  ownIdentity,
  parseIasReportBody,
  parseQuote,
  pckChainOf,
} from "@mobilecoin-ts/attestation";
import { localEvidenceVerifier } from "@mobilecoin-ts/attestation/internal";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { ReportResolverOptions } from "@mobilecoin-ts/fog";
import type { NetworkEnclave } from "@mobilecoin-ts/sdk";
import type { CheckSettings } from "./server-check.ts";

/**
 * Returns the identities and the root with which to verify an enclave's evidence. They come from the network description.
 * Without one, they come from the evidence itself, so that its signatures, dates and platform status are still verified.
 */
export function trustFor(
  { network }: CheckSettings,
  enclave: NetworkEnclave,
  evidence: AttestationEvidence,
): Pick<ReportResolverOptions, "identities" | "root" | "allowDebug"> {
  if (network !== undefined)
    return { identities: network.trust[enclave], root: rootOf(network.developmentRoot) };
  if (evidence.case !== "dcapEvidence") {
    const { mrEnclave } = parseIasReportBody(evidence.value.httpBody).quote.reportBody;
    return { identities: [ownIdentity(mrEnclave)], root: INTEL_SGX_ROOT, allowDebug: true };
  }
  const quote = parseQuote(completeDcapEvidence(evidence.value).quote);
  const root = rootOf(pckChainOf(quote, false).at(-1)?.der);
  return { identities: [ownIdentity(quote.reportBody.mrEnclave)], root, allowDebug: true };
}

/** Returns a verifier for attested sessions that applies `trustFor`. */
export function verifierFor(settings: CheckSettings, enclave: NetworkEnclave): EvidenceVerifier {
  const { chainId = "" } = settings;
  return (evidence, staticKey) =>
    localEvidenceVerifier({ ...trustFor(settings, enclave, evidence), chainId })(evidence, staticKey);
}

function rootOf(der: Uint8Array | undefined): AttestationRoot {
  return der === undefined || equalBytes(der, INTEL_SGX_ROOT.der)
    ? INTEL_SGX_ROOT
    : { der, kind: "development" };
}
