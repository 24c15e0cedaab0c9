import {
  type AttestationEvidence,
  type AttestationRoot,
  completeDcapEvidence,
  type EvidenceVerifier,
  encodeEvidence,
  INTEL_SGX_ROOT,
  ownIdentity,
  parseIasReportBody,
  parseQuote,
  parseSignedJson,
  parseTcbInfo,
  pckChainOf,
  platformTcbOf,
  type ReportBody,
  type TrustedIdentity,
  tcbLevelOf,
} from "@mobilecoin-ts/attestation";
import { localEvidenceVerifier } from "@mobilecoin-ts/attestation/internal";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { ReportResolverOptions } from "@mobilecoin-ts/fog";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { NetworkEnclave } from "@mobilecoin-ts/sdk";
import type { EnclaveClaims, Verdict } from "./observations.ts";
import type { ServerCheck } from "./server-check.ts";

type Trust = Pick<ReportResolverOptions, "identities" | "root" | "allowDebug">;

/**
 * Runs `verify` under each of the network's trust policies, and records the evidence with both verdicts. Returns the result
 * under a policy that accepts the evidence, or else throws the pinned policy's error. Without a network description, any
 * enclave is accepted, but the signatures, dates and platform status are still verified.
 */
export function verifyUnderPolicies<T>(
  { findings, about, network }: ServerCheck,
  enclave: NetworkEnclave,
  evidence: AttestationEvidence,
  verify: (trust: Trust) => T,
): T {
  findings.addEvidence(about, "attestation", encodeEvidence(evidence));
  if (network === undefined) return verify(trustAsPresented(evidence));
  const attempt = (
    identities: readonly TrustedIdentity[],
  ): { verdict: Verdict } & ({ value: T } | { error: unknown }) => {
    try {
      return {
        value: verify({ identities, root: rootOf(network.developmentRoot) }),
        verdict: { result: "accepted" },
      };
    } catch (error) {
      return { error, verdict: { result: "rejected", reason: reasonOf(error) } };
    }
  };
  const pinned = attempt(network.trust[enclave]);
  const signers = network.signerTrust?.[enclave] ?? [];
  const signer = signers.length === 0 ? undefined : attempt(signers);
  const signerTrust = signer?.verdict ?? { result: "absent" };
  findings.observed.enclaves.push({
    about,
    enclave,
    ...readClaims(evidence),
    trust: pinned.verdict,
    signerTrust,
  });
  if ("value" in pinned) {
    if (signerTrust.result === "rejected") {
      findings.warning(
        about,
        `the pinned policy accepts the enclave, but the signer policy does not: ${signerTrust.reason}`,
        "correct signer_trust in the network description, or the wallet service may stop paying at the next enclave upgrade",
      );
    }
    return pinned.value;
  }
  if (signer === undefined || "error" in signer) throw pinned.error;
  findings.problem(
    about,
    `wallets reject the enclave, although the signer policy accepts it: ${pinned.verdict.reason}`,
    "the enclave was probably upgraded, so update mobilecoin-ts or the network description; the wallet service and mobilecoind accept it unless --pin-enclaves is set",
  );
  return signer.value;
}

/** Returns as much of the evidence as can be parsed, without verifying it. */
function readClaims(evidence: AttestationEvidence): EnclaveClaims {
  const describe = (body: ReportBody): EnclaveClaims => ({
    mrEnclave: bytesToHex(body.mrEnclave),
    mrSigner: bytesToHex(body.mrSigner),
    productId: body.isvProdId,
    securityVersion: body.isvSvn,
  });
  let claims: EnclaveClaims = {};
  try {
    if (evidence.case !== "dcapEvidence") {
      const { quote, quoteStatus, advisoryIds } = parseIasReportBody(evidence.value.httpBody);
      return { ...describe(quote.reportBody), tcbStatus: quoteStatus, advisories: advisoryIds };
    }
    const { quote: bytes, collateral } = completeDcapEvidence(evidence.value);
    const quote = parseQuote(bytes);
    claims = describe(quote.reportBody);
    const tcbInfo = parseTcbInfo(parseSignedJson(collateral.tcbInfo, "tcbInfo", "TCB info").node);
    const { status, ids } = tcbLevelOf(tcbInfo, platformTcbOf(pckChainOf(quote, false)[0]!));
    return { ...claims, tcbStatus: status, advisories: ids };
  } catch {
    // Verification parses the same data, so the verdicts report this error.
    return claims;
  }
}

/** Returns the identity and the root that the evidence itself names. */
function trustAsPresented(evidence: AttestationEvidence): Trust {
  if (evidence.case !== "dcapEvidence") {
    const { mrEnclave } = parseIasReportBody(evidence.value.httpBody).quote.reportBody;
    return { identities: [ownIdentity(mrEnclave)], root: INTEL_SGX_ROOT, allowDebug: true };
  }
  const quote = parseQuote(completeDcapEvidence(evidence.value).quote);
  const root = rootOf(pckChainOf(quote, false).at(-1)?.der);
  return { identities: [ownIdentity(quote.reportBody.mrEnclave)], root, allowDebug: true };
}

/** Returns a verifier for attested sessions that applies `verifyUnderPolicies`. */
export function verifierFor(check: ServerCheck, enclave: NetworkEnclave): EvidenceVerifier {
  const { chainId = "" } = check;
  return (evidence, staticKey) =>
    verifyUnderPolicies(check, enclave, evidence, (trust) =>
      localEvidenceVerifier({ ...trust, chainId })(evidence, staticKey),
    );
}

function rootOf(der: Uint8Array | undefined): AttestationRoot {
  return der === undefined || equalBytes(der, INTEL_SGX_ROOT.der)
    ? INTEL_SGX_ROOT
    : { der, kind: "development" };
}
