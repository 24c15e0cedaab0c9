import { AccountError, type PublicAddress, verifyFogAuthority } from "@mobilecoin-ts/account";
import {
  AttestationError,
  type AttestationEvidence,
  type AttestationRoot,
  parseIasReportBody,
  type TrustedIdentity,
  type VerifiedEvidence,
  verifyDcapEvidence,
  verifyIasReport,
} from "@mobilecoin-ts/attestation";
import { CurveError, Point } from "@mobilecoin-ts/curve";
import type { FogPublicKey, FogResolver } from "@mobilecoin-ts/transaction";
import { FogError } from "./error.ts";
import { verifyReportChain } from "./report-chain.ts";
import { type FogReportList, isReportListSigned } from "./report-list.ts";
import { normalReportUrl } from "./report-url.ts";

export interface ReportResolverOptions {
  /** Ingest enclaves that are trusted. */
  readonly identities: readonly TrustedIdentity[];
  /** The trusted attestation root for those enclaves. */
  readonly root: AttestationRoot;
  /** The root certificate, in DER, for legacy Intel Attestation Service reports. Defaults to Intel's. */
  readonly iasRootDer?: Uint8Array;
  readonly allowDebug?: boolean;
  readonly time?: () => Date;
  /** Called after each evidence check with the normalized report URL and either the verified evidence or the error. */
  readonly onEvidence?: (reportUrl: string, outcome: VerifiedEvidence | AttestationError) => void;
}

/**
 * Resolves and fully verifies the key that encrypts an address's Fog hint (07 section 2.6), so that only the
 * recipient's Fog enclave can learn who a payment is for. Fetch the reports first and pass them to `add`.
 */
export class ReportResolver implements FogResolver {
  readonly #options: ReportResolverOptions;
  readonly #lists = new Map<string, FogReportList>();

  constructor(options: ReportResolverOptions) {
    this.#options = options;
  }

  /** Stores a report server's response, replacing any previous one for that URL. @throws FogError `Url` */
  add(reportUrl: string, list: FogReportList): void {
    this.#lists.set(normalReportUrl(reportUrl), list);
  }

  /** Returns the verified ingress key for an address, and its expiry. @throws FogError */
  resolve(address: PublicAddress): FogPublicKey {
    const { fogReportUrl, fogReportId } = address;
    if (fogReportUrl === "") throw new FogError("NoFogReportUrl", "the address has no Fog");
    const list = this.#lists.get(normalReportUrl(fogReportUrl));
    if (list === undefined) {
      throw new FogError(
        "NoMatchingReportResponse",
        "the Fog reports for this address have not been fetched",
      );
    }
    this.#requireAuthority(address, list);
    const report = list.reports.find((candidate) => candidate.fogReportId === fogReportId);
    if (report === undefined) {
      throw new FogError("NoMatchingReportId", "the Fog server has no report with the address's report id");
    }
    if (report.evidence === undefined) throw new FogError("IngestReport", "the report has no evidence");
    const key = this.#ingressKeyOf(report.evidence, normalReportUrl(fogReportUrl));
    try {
      return { ingressPublicKey: Point.decode(key), expiry: report.publicKeyExpiry };
    } catch (cause) {
      if (!(cause instanceof CurveError)) throw cause;
      throw new FogError("IngestReport", "the key in the report is not a valid point", cause);
    }
  }

  /** Checks the chain of trust: the address signs the root, the root signs the leaf, and the leaf signs the reports. */
  #requireAuthority(address: PublicAddress, list: FogReportList): void {
    const time = this.#options.time?.() ?? new Date();
    const { leafPublicKey, authoritySpki } = verifyReportChain(list.chain, time);
    try {
      verifyFogAuthority(address, authoritySpki);
    } catch (cause) {
      if (!(cause instanceof AccountError)) throw cause;
      throw new FogError(
        "Authority",
        `the address does not endorse the authority that signed its Fog reports: ${cause.message}`,
        cause,
      );
    }
    if (!isReportListSigned(list, leafPublicKey)) {
      throw new FogError("Authority", "the reports' signature is invalid");
    }
  }

  /** Verifies the evidence and returns its 32-byte ingress key. */
  #ingressKeyOf(evidence: AttestationEvidence, reportUrl: string): Uint8Array {
    const { onEvidence } = this.#options;
    try {
      const verified = this.#verify(evidence);
      onEvidence?.(reportUrl, verified);
      return verified.reportData.customIdentity;
    } catch (cause) {
      if (!(cause instanceof AttestationError)) throw cause;
      onEvidence?.(reportUrl, cause);
      throw new FogError(
        "IngestReport",
        `the enclave behind the report is not trusted: ${cause.message}`,
        cause,
      );
    }
  }

  #verify(evidence: AttestationEvidence): VerifiedEvidence {
    const { identities, root, iasRootDer, allowDebug = false, time } = this.#options;
    if (evidence.case === "dcapEvidence") {
      const now = time?.() ?? new Date();
      return verifyDcapEvidence(evidence.value, { identities, root, allowDebug, time: now });
    }
    return verifyIasReport(evidence.value, {
      identities,
      allowDebug,
      ...(iasRootDer === undefined ? {} : { rootDer: iasRootDer }),
    });
  }
}

/**
 * Returns the 32-byte key in an ingest enclave's evidence without verifying it. Use it only for display, never for
 * encryption.
 *
 * @throws AttestationError if the evidence cannot be parsed.
 */
export function unverifiedIngressKey(evidence: AttestationEvidence): Uint8Array {
  if (evidence.case === "dcapEvidence") return evidence.value.reportData?.customIdentity ?? new Uint8Array(0);
  return parseIasReportBody(evidence.value.httpBody).quote.reportBody.reportData.slice(32, 64);
}
