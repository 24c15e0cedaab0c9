import {
  AttestationError,
  type AttestationEvidence,
  type AttestationRoot,
  type DcapEvidence,
  INTEL_SGX_ROOT,
  isDebug,
  parseIasReportBody,
  parseQuote,
  pckChainOf,
  type ReportBody,
  type TrustedIdentity,
  type VerificationReport,
  type VerifiedEvidence,
  verifyDcapEvidence,
  verifyIasReport,
} from "@mobilecoin-ts/attestation";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { EvidenceCheck, Program } from "./report.ts";

/** The error codes that depend on the verification time. */
const DATE_ERRORS: readonly string[] = [
  "CertificateNotYetValid",
  "CertificateExpired",
  "CrlNotYetValid",
  "CrlExpired",
  "TcbInfoNotYetValid",
  "TcbInfoExpired",
  "QeIdentityNotYetValid",
  "QeIdentityExpired",
];

/**
 * The error codes that indicate a genuine processor in a vulnerable state. These errors occur only after all signatures
 * have been verified.
 */
const PLATFORM_ERRORS: readonly string[] = ["Advisories", "QuoteStatus"];

const ADVISORY = /INTEL-[A-Z]+-\d+/g;

/**
 * Checks that a genuine processor ran the enclave described by the evidence. The explorer has no expected measurement,
 * so the report includes the measurement for the user to compare.
 *
 * @param signer The key that signed the block.
 * @param time The block's timestamp in Unix seconds, if a node recorded one.
 */
export function evidenceCheck(
  evidence: AttestationEvidence,
  signer: Uint8Array | undefined,
  time: bigint | undefined,
): EvidenceCheck {
  const judged =
    evidence.case === "dcapEvidence" ? judgeDcap(evidence.value, time) : judgeIas(evidence.value);
  const { key, ...found } = judged;
  return {
    subject: "evidence",
    compared: [],
    kind: evidence.case === "dcapEvidence" ? "dcap" : "epid",
    signer: key && bytesToHex(key),
    isSigner: key !== undefined && signer !== undefined && equalBytes(key, signer),
    judgedAt: time === undefined ? undefined : `${time}`,
    ...found,
  };
}

type Judged = Pick<
  EvidenceCheck,
  "outcome" | "reason" | "refusal" | "program" | "platform" | "advisories"
> & {
  readonly key: Uint8Array | undefined;
};

function judgeDcap(evidence: DcapEvidence, time: bigint | undefined): Judged {
  const read = attempt(() => {
    const quote = parseQuote(evidence.quote ?? new Uint8Array(0));
    return { body: quote.reportBody, top: pckChainOf(quote, false).at(-1)!.der };
  });
  if ("refusal" in read) return refused(read.refusal, undefined);
  const { body, top } = read.value;
  const isIntels = equalBytes(top, INTEL_SGX_ROOT.der);
  const root: AttestationRoot = isIntels ? INTEL_SGX_ROOT : { der: top, kind: "development" };
  const identities = [itself(body, evidence.collateral?.tcbInfo ?? "")];
  const verify = (at: Date | undefined) =>
    attempt(() =>
      verifyDcapEvidence(evidence, {
        identities,
        root,
        allowDebug: true,
        ...(at === undefined ? {} : { time: at }),
      }),
    );
  if (!isIntels) {
    const simulated = verify(undefined);
    if ("refusal" in simulated) return refused(simulated.refusal, body);
    return { ...accepted(simulated.value), outcome: "open", reason: "simulated" };
  }
  const dated = verify(time === undefined ? undefined : new Date(Number(time) * 1_000));
  if (!("refusal" in dated)) return accepted(dated.value);
  if (!DATE_ERRORS.includes(dated.refusal.code)) return refused(dated.refusal, body);
  const undated = verify(undefined);
  if ("refusal" in undated) return refused(undated.refusal, body);
  return {
    ...accepted(undated.value),
    outcome: "open",
    reason: "staleStatements",
    refusal: dated.refusal.message,
  };
}

function judgeIas(report: VerificationReport): Judged {
  const read = attempt(() => parseIasReportBody(report.httpBody).quote.reportBody);
  if ("refusal" in read) return refused(read.refusal, undefined);
  const body = read.value;
  const identities = [itself(body, report.httpBody)];
  // The reference accepts certificate chains that omit the root, and real blocks contain such reports.
  const verified = attempt(() => verifyIasReport(report, { identities, allowDebug: true, strict: false }));
  return "refusal" in verified ? refused(verified.refusal, body) : accepted(verified.value);
}

/**
 * Returns a trusted identity that matches the enclave's own measurement and allows every advisory listed in
 * `statement`.
 */
function itself(body: ReportBody, statement: string): TrustedIdentity {
  const advisories = [...new Set(statement.match(ADVISORY))];
  return {
    kind: "mrEnclave",
    mrEnclave: body.mrEnclave,
    configAdvisories: advisories,
    hardeningAdvisories: advisories,
  };
}

function programOf(body: ReportBody): Program {
  return {
    mrEnclave: bytesToHex(body.mrEnclave),
    mrSigner: bytesToHex(body.mrSigner),
    productId: body.isvProdId,
    securityVersion: body.isvSvn,
    isDebug: isDebug(body),
  };
}

function accepted(verified: VerifiedEvidence): Judged {
  const { customIdentity } = verified.reportData;
  return {
    outcome: "holds",
    program: programOf(verified.reportBody),
    platform: verified.tcbStatus,
    advisories: verified.advisories,
    key: customIdentity.length === 0 ? undefined : customIdentity,
  };
}

function refused(error: AttestationError, body: ReportBody | undefined): Judged {
  const isWeak = PLATFORM_ERRORS.includes(error.code);
  return {
    outcome: isWeak ? "open" : "false",
    ...(isWeak ? { reason: "weakPlatform" } : {}),
    refusal: error.message,
    program: body && programOf(body),
    platform: undefined,
    advisories: [],
    key: undefined,
  };
}

function attempt<T>(run: () => T): { readonly value: T } | { readonly refusal: AttestationError } {
  try {
    return { value: run() };
  } catch (error) {
    if (!(error instanceof AttestationError)) throw error;
    return { refusal: error };
  }
}
