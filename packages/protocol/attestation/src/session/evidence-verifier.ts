import { equalBytes } from "@mobilecoin-ts/crypto";
import { AttestationError } from "../error.ts";
import type { AttestationEvidence } from "../evidence.ts";
import { type DcapVerificationOptions, verifyDcapEvidence } from "../verify/dcap.ts";
import { verifyIasReport } from "../verify/ias.ts";
import type { AttestationRoot } from "../verify/roots.ts";
import type { TrustedIdentity } from "../verify/trusted-identity.ts";
import type { VerifiedEvidence } from "../verify/verified-evidence.ts";

/**
 * Verifies the evidence from a handshake whose remote key is `staticKey` (32 bytes). Throws if the evidence is not
 * trusted.
 */
export type EvidenceVerifier = (evidence: AttestationEvidence, staticKey: Uint8Array) => VerifiedEvidence;

/**
 * The chain ids of mainnet, which holds real funds, and testnet, which mirrors it. Simulated evidence is never accepted
 * on these chains (05 section 5.2).
 */
const HARDWARE_ONLY_CHAINS: readonly string[] = ["main", "test"];

export interface EvidenceVerifierOptions
  extends Pick<DcapVerificationOptions, "allowDebug" | "crlPolicy" | "strict"> {
  /** The trusted identities. The first match is used. An empty list is an error. */
  readonly identities: readonly TrustedIdentity[];
  /** The only trusted root. */
  readonly root: AttestationRoot;
  /** Returns the time at which to check validity periods. Enclaves have no clock and return undefined. */
  readonly time: () => Date | undefined;
  /**
   * The DER-encoded root for EPID reports. Defaults to Intel's, except under a development root, where EPID reports are
   * rejected by default.
   */
  readonly iasRootDer?: Uint8Array;
  /** The id of the chain. `main` and `test` do not allow a development root. */
  readonly chainId?: string;
}

/** Throws `InvalidTrust` if `root` is a development root and the chain is `main` or `test`. */
export function requireRootForChain(root: AttestationRoot, chainId: string): void {
  if (root.kind === "development" && HARDWARE_ONLY_CHAINS.includes(chainId)) {
    throw new AttestationError(
      "InvalidTrust",
      `trust: chain ${chainId} requires Intel's root, but a development root is configured; remove the development root or specify another chain`,
    );
  }
}

/**
 * Returns a verifier for a server's evidence. The verifier checks that the evidence attests the handshake key
 * (otherwise it throws `BadRemoteIdentity`), chains to the root and matches one of the identities (05 sections 2.7,
 * 2.11 and 2.12). This function throws `InvalidTrust` immediately if there are no identities or the root is not allowed
 * for the chain.
 */
export function evidenceVerifier(options: EvidenceVerifierOptions): EvidenceVerifier {
  const { identities, root, time, iasRootDer, chainId, ...policy } = options;
  if (identities.length === 0) {
    throw new AttestationError(
      "InvalidTrust",
      "trust: no trusted identities are configured; specify at least one",
    );
  }
  if (chainId !== undefined) requireRootForChain(root, chainId);
  return (evidence, staticKey) => {
    const now = time();
    if (evidence.case === "dcapEvidence") {
      requireKey(evidence.value.reportData?.key, staticKey);
      return verifyDcapEvidence(evidence.value, {
        identities,
        root,
        ...policy,
        ...(now === undefined ? {} : { time: now }),
      });
    }
    if (root.kind === "development" && iasRootDer === undefined) {
      throw new AttestationError(
        "InvalidTrust",
        "evidence: found an Intel Attestation Service report, expected a quote that chains to the development root",
      );
    }
    const verified = verifyIasReport(evidence.value, {
      identities,
      ...(policy.allowDebug === undefined ? {} : { allowDebug: policy.allowDebug }),
      ...(iasRootDer === undefined ? {} : { rootDer: iasRootDer }),
    });
    requireKey(verified.reportBody.reportData.subarray(0, 32), staticKey);
    return verified;
  };
}

/**
 * Checks that the evidence attests the handshake key. Evidence is public, so without this check anyone could replay it.
 */
function requireKey(key: Uint8Array | undefined, staticKey: Uint8Array): void {
  if (key === undefined || !equalBytes(key, staticKey)) {
    throw new AttestationError(
      "BadRemoteIdentity",
      "evidence: the attested key does not match the key used in this handshake",
    );
  }
}

/**
 * Runs a verifier during a handshake. Errors other than `BadRemoteIdentity` are wrapped in
 * `AttestationEvidenceVerification`.
 */
export function verifyRemote(
  verify: EvidenceVerifier,
  evidence: AttestationEvidence,
  staticKey: Uint8Array,
  remote: string,
): VerifiedEvidence {
  try {
    return verify(evidence, staticKey);
  } catch (cause) {
    if (cause instanceof AttestationError && cause.code === "BadRemoteIdentity") throw cause;
    const why = cause instanceof Error ? cause.message : "unknown";
    throw new AttestationError(
      "AttestationEvidenceVerification",
      `evidence from ${remote} was rejected: ${why}`,
      {
        cause,
      },
    );
  }
}
