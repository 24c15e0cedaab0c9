export {
  type AttestationEvidence,
  type Collateral,
  type DcapEvidence,
  dcapEvidenceCodec,
  decodeEvidence,
  type EnclaveReportDataContents,
  encodeEvidence,
  type VerificationReport,
  verificationReportCodec,
} from "@mobilecoin-ts/attestation/evidence";
