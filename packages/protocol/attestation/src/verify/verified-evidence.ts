import { concat } from "@mobilecoin-ts/crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import type { EnclaveReportDataContents } from "../evidence.ts";
import type { TcbStatus } from "./advisories.ts";
import type { ReportBody } from "./report-body.ts";
import type { AttestationRoot } from "./roots.ts";
import type { TrustedIdentity } from "./trusted-identity.ts";

/** The result of verifying a quote. */
export interface VerifiedQuote {
  readonly reportBody: ReportBody;
  /** The first trusted identity that matched. */
  readonly identity: TrustedIdentity;
  /** The ids of the advisories that affect the platform. The identity allows all of them. */
  readonly advisories: readonly string[];
  readonly tcbStatus: TcbStatus;
  /** The kind of root that the quote chains to. */
  readonly trust: AttestationRoot["kind"];
}

/** The result of verifying evidence: the verified quote and the contents that its report data commits to. */
export interface VerifiedEvidence extends VerifiedQuote {
  /**
   * The contents of the report data. For an IAS report, these are the two halves of the report data, and the nonce is
   * empty.
   */
  readonly reportData: EnclaveReportDataContents;
}

/**
 * Returns the hash that forms the first 32 bytes of the report data (05 section 2.8). An empty custom identity hashes
 * differently from an all-zero one.
 */
export function reportDataHash({ nonce, key, customIdentity }: EnclaveReportDataContents): Uint8Array {
  return sha256(concat(nonce, key, customIdentity));
}
