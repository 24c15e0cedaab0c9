import {
  type AttestationEvidence,
  type AttestationRoot,
  encodeEvidence,
  requireRootForChain,
  type TrustedIdentity,
  verifyDcapEvidence,
  verifyIasReport,
} from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import { LedgerSyncError } from "../error.ts";
import { hashEvidence } from "./evidence-hash.ts";

/**
 * Verifies evidence against the trust configuration and returns the attested block-signing key (32 bytes). Throws if
 * verification fails.
 *
 * @param signedAt the block's signing time according to its archive, in Unix seconds, or undefined if unknown.
 */
export type EvidenceJudge = (evidence: AttestationEvidence, signedAt: bigint | undefined) => Uint8Array;

export interface EvidenceJudgeOptions {
  /** The trusted enclave identities. The first match applies. */
  readonly identities: readonly TrustedIdentity[];
  /** The only trusted attestation root. */
  readonly root: AttestationRoot;
  /**
   * A DER root certificate for IAS reports, which replaces Intel's. If it is omitted and `root` is a development root,
   * all IAS reports are rejected.
   */
  readonly iasRootDer?: Uint8Array;
  /** Accepts debug enclaves, whose memory the host can inspect. */
  readonly allowDebug?: boolean;
  /** See `DcapVerificationOptions`. */
  readonly strict?: boolean;
  /** The chain id. `main` and `test` do not allow a development root. */
  readonly chainId?: string;
}

const SECONDS_PER_DAY = 86_400n;
/**
 * The size of the result cache. A node presents the same evidence for hours, so it is verified once per signing day.
 */
const MAX_CACHED_RESULTS = 256;
const SIGNER_LENGTH = 32;

/**
 * Creates a verifier for the chain of trust in 03 section 2.14: the measurement and the root must be trusted, and the
 * enclave's identity field must contain a key. Certificates and revocation lists are checked as of the day the block
 * was signed, because those for old blocks expired long ago.
 *
 * @throws AttestationError `InvalidTrust` if `chainId` does not allow a development root, or LedgerSyncError
 * `InvalidConfig` if there are no identities.
 */
export function evidenceJudge(options: EvidenceJudgeOptions): EvidenceJudge {
  const { identities, root, chainId } = options;
  if (identities.length === 0) {
    throw new LedgerSyncError(
      "watcher",
      "InvalidConfig",
      "no trusted enclave identities are configured, so all evidence would be rejected",
    );
  }
  if (chainId !== undefined) requireRootForChain(root, chainId);
  const known = new LruMap<() => Uint8Array>(MAX_CACHED_RESULTS);
  return (evidence, signedAt) => {
    const day = signedAt === undefined ? undefined : signedAt / SECONDS_PER_DAY;
    const key = `${day}:${bytesToHex(hashEvidence(encodeEvidence(evidence)))}`;
    const verdict = known.get(key) ?? captureResult(evidence, signedAt, options);
    known.set(key, verdict);
    return verdict();
  };
}

function captureResult(
  evidence: AttestationEvidence,
  signedAt: bigint | undefined,
  options: EvidenceJudgeOptions,
): () => Uint8Array {
  try {
    const signer = evaluate(evidence, signedAt, options);
    return () => signer;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

function evaluate(
  evidence: AttestationEvidence,
  signedAt: bigint | undefined,
  { identities, root, iasRootDer, allowDebug = false, strict = true }: EvidenceJudgeOptions,
): Uint8Array {
  if (evidence.case === "dcapEvidence") {
    const { reportData } = verifyDcapEvidence(evidence.value, {
      identities,
      root,
      allowDebug,
      strict,
      ...(signedAt === undefined ? {} : { time: timeOf(signedAt) }),
    });
    return signerOf(reportData.customIdentity);
  }
  if (root.kind === "development" && iasRootDer === undefined) {
    throw evidenceError(
      "expected a quote under the development root, got an Intel Attestation Service report",
    );
  }
  const { reportData } = verifyIasReport(evidence.value, {
    identities,
    allowDebug,
    ...(iasRootDer === undefined ? {} : { rootDer: iasRootDer }),
  });
  return signerOf(reportData.customIdentity);
}

/** Converts a signing time to a `Date`. The value comes from an archive and may be out of range. */
function timeOf(signedAt: bigint): Date {
  const time = new Date(Number(signedAt) * 1_000);
  if (Number.isNaN(time.getTime())) throw evidenceError(`invalid signing time: ${signedAt}`);
  return time;
}

function signerOf(customIdentity: Uint8Array): Uint8Array {
  if (customIdentity.length === SIGNER_LENGTH) return customIdentity;
  throw evidenceError(
    `expected a 32-byte block-signing key, got an identity of ${customIdentity.length} bytes`,
  );
}

function evidenceError(text: string): LedgerSyncError<"watcher"> {
  return new LedgerSyncError("watcher", "EvidenceRefused", `evidence: ${text}`);
}
