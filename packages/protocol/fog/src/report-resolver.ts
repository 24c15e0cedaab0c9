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
import { diagnoseRejection } from "@mobilecoin-ts/attestation/internal";
import { CurveError, Point } from "@mobilecoin-ts/curve";
import type { FogPublicKey, FogResolver } from "@mobilecoin-ts/transaction";
import { FogError } from "./error.ts";
import { findChainExpiry, verifyReportChain } from "./report-chain.ts";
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

interface VerifiedReport {
  readonly verified: VerifiedEvidence;
  readonly expiry: bigint;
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
    const { fogReportUrl } = address;
    if (fogReportUrl === "") throw new FogError("NoFogReportUrl", "the address has no Fog");
    const list = this.#lists.get(normalReportUrl(fogReportUrl));
    if (list === undefined) {
      throw new FogError(
        "NoMatchingReportResponse",
        "the Fog reports for this address have not been fetched",
      );
    }
    const time = this.#options.time?.() ?? new Date();
    const { verified, expiry } = this.#verifyNow(address, list, time);
    const key = verified.reportData.customIdentity;
    try {
      return { ingressPublicKey: Point.decode(key), expiry };
    } catch (cause) {
      if (!(cause instanceof CurveError)) throw cause;
      throw new FogError("IngestReport", "the key in the report is not a valid point", cause);
    }
  }

  /** Verifies an address's report at the local time, and passes the outcome of the evidence check to `onEvidence`. */
  #verifyNow(address: PublicAddress, list: FogReportList, time: Date): VerifiedReport {
    const { onEvidence } = this.#options;
    const url = normalReportUrl(address.fogReportUrl);
    const verifyAt = (at: Date) => this.#verifyAt(address, list, at);
    try {
      const report = verifyAt(time);
      onEvidence?.(url, report.verified);
      return report;
    } catch (rejection) {
      if (!(rejection instanceof FogError)) throw rejection;
      const expired = this.#explainExpiredChain(address, list, time);
      if (expired !== undefined) throw expired;
      const cause = diagnoseRejection(rejection, time, verifyAt);
      const error =
        cause instanceof AttestationError
          ? new FogError(rejection.code, `the Fog report could not be verified: ${cause.message}`, cause)
          : cause;
      if (
        error instanceof FogError &&
        error.code === "IngestReport" &&
        error.cause instanceof AttestationError
      )
        onEvidence?.(url, error.cause);
      throw error;
    }
  }

  /**
   * Returns the error for a report whose only fault is an expired certificate. Attestation evidence is short-lived, so
   * evidence that is valid at the local time shows that the clock is not the cause.
   */
  #explainExpiredChain(address: PublicAddress, list: FogReportList, time: Date): FogError | undefined {
    const expiry = new Date(Math.min(findChainExpiry(list.chain), time.getTime()));
    if (expiry >= time) return undefined;
    try {
      this.#requireAuthority(address, list, expiry);
      this.#verifyReport(address, list, time);
    } catch (error) {
      // The caller reports the other fault.
      if (error instanceof FogError) return undefined;
      throw error;
    }
    const certificateExpiredAt = expiry.toISOString();
    const problem = `the certificate of the Fog report server ${normalReportUrl(address.fogReportUrl)} expired at ${certificateExpiredAt}`;
    return new FogError(
      "Authority",
      `${problem}; its users can neither send nor receive payments until its operator renews the certificate`,
      new AttestationError("CertificateExpired", problem, { data: { certificateExpiredAt } }),
    );
  }

  #verifyAt(address: PublicAddress, list: FogReportList, time: Date): VerifiedReport {
    this.#requireAuthority(address, list, time);
    return this.#verifyReport(address, list, time);
  }

  #verifyReport(address: PublicAddress, list: FogReportList, time: Date): VerifiedReport {
    const report = list.reports.find(({ fogReportId }) => fogReportId === address.fogReportId);
    if (report === undefined) {
      throw new FogError("NoMatchingReportId", "the Fog server has no report with the address's report id");
    }
    if (report.evidence === undefined) throw new FogError("IngestReport", "the report has no evidence");
    try {
      return { verified: this.#verifyEvidence(report.evidence, time), expiry: report.publicKeyExpiry };
    } catch (cause) {
      if (!(cause instanceof AttestationError)) throw cause;
      throw new FogError(
        "IngestReport",
        `the enclave behind the report is not trusted: ${cause.message}`,
        cause,
      );
    }
  }

  /** Checks the chain of trust: the address signs the root, the root signs the leaf, and the leaf signs the reports. */
  #requireAuthority(address: PublicAddress, list: FogReportList, time: Date): void {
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

  #verifyEvidence(evidence: AttestationEvidence, time: Date): VerifiedEvidence {
    const { identities, root, iasRootDer, allowDebug = false } = this.#options;
    if (evidence.case === "dcapEvidence")
      return verifyDcapEvidence(evidence.value, { identities, root, allowDebug, time });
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
