import { bytesToHex, concat, equalBytes } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { LruMap } from "@mobilecoin-ts/runtime";
import { AttestationError } from "../error.ts";
import type { DcapEvidence, EnclaveReportDataContents } from "../evidence.ts";
import { verifyDcapEvidence } from "../verify/dcap.ts";
import type { TrustedIdentity } from "../verify/trusted-identity.ts";
import { reportDataHash } from "../verify/verified-evidence.ts";
import { completeDcapEvidence, encodeInitiatorPayload, encodeResponderPayload } from "./evidence-payload.ts";
import type { QuotingPlatform } from "./quoting-platform.ts";

/** The maximum number of reports that can be waiting for a quote (05 section 2.7). */
const MAX_PENDING_REPORTS = 64;

const NONCE_LENGTH = 16;
const REPORT_BODY_OFFSET = 48;
const REPORT_BODY_LENGTH = 384;

interface CachedEvidence {
  readonly evidence: DcapEvidence;
  readonly initiatorPayload: Uint8Array;
  readonly responderPayload: Uint8Array;
}

export interface EvidenceCacheOptions {
  readonly platform: QuotingPlatform;
  /** The 32-byte public key that the enclave uses for its sessions. */
  readonly identityKey: Uint8Array;
  /** The custom identity (32 bytes or empty). */
  readonly customIdentity: Uint8Array;
  /** The program's own identity, which its evidence must match. */
  readonly identity: TrustedIdentity;
  readonly random: RandomBytes;
}

/** Stores a program's own evidence and the reports that are waiting to be quoted (05 section 2.15). */
export class EvidenceCache {
  readonly #options: EvidenceCacheOptions;
  readonly #pending = new LruMap<Uint8Array>(MAX_PENDING_REPORTS);
  #customIdentity: Uint8Array;
  #cached: CachedEvidence | undefined;

  constructor(options: EvidenceCacheOptions) {
    this.#options = options;
    this.#customIdentity = options.customIdentity;
  }

  /** Sets the custom identity for future reports. Cached evidence contains the old value until it is replaced. */
  setCustomIdentity(customIdentity: Uint8Array): void {
    this.#customIdentity = customIdentity.slice();
  }

  /** Returns a report for the host to submit for quoting, and the contents that its report data commits to. */
  newReport(): { readonly report: Uint8Array; readonly contents: EnclaveReportDataContents } {
    const { platform, identityKey } = this.#options;
    const nonce = this.#unusedNonce();
    const contents = { nonce, key: identityKey.slice(), customIdentity: this.#customIdentity.slice() };
    const report = platform.createReport(concat(reportDataHash(contents), new Uint8Array(32)));
    this.#pending.set(bytesToHex(nonce), report.slice());
    return { report, contents };
  }

  /**
   * Caches the evidence if it covers a pending report and verifies against this program's own identity. Each pending
   * report can be used once. Throws a conversion error, `InvalidState` if the report is not pending, `ReportMismatch`,
   * or a verification error. On failure, the existing evidence is kept.
   */
  cache(untrusted: DcapEvidence): void {
    const evidence = completeDcapEvidence(untrusted);
    const pending = this.#pending.take(bytesToHex(evidence.reportData.nonce));
    if (pending === undefined) {
      throw new AttestationError("InvalidState", "evidence: no pending report has this nonce");
    }
    const quoted = evidence.quote.subarray(REPORT_BODY_OFFSET, REPORT_BODY_OFFSET + REPORT_BODY_LENGTH);
    if (!equalBytes(quoted, pending)) {
      throw new AttestationError("ReportMismatch", "evidence: the quote does not cover the pending report");
    }
    const { platform, identity } = this.#options;
    verifyDcapEvidence(evidence, {
      identities: [identity],
      root: platform.attestationRoot,
      allowDebug: platform.allowDebug,
    });
    this.#cached = {
      evidence,
      initiatorPayload: encodeInitiatorPayload(evidence),
      responderPayload: encodeResponderPayload(evidence),
    };
  }

  /** The cached evidence. Throws `NoAttestationEvidenceAvailable` if there is none yet. */
  get current(): CachedEvidence {
    if (this.#cached === undefined) {
      throw new AttestationError(
        "NoAttestationEvidenceAvailable",
        "evidence: none is available yet; the report cache must be filled before a handshake",
      );
    }
    return this.#cached;
  }

  #unusedNonce(): Uint8Array {
    for (;;) {
      const nonce = this.#options.random(NONCE_LENGTH);
      if (!this.#pending.has(bytesToHex(nonce))) return nonce;
    }
  }
}
