import {
  type AttestationEvidence,
  attestationEvidenceDigestible,
  dcapEvidenceCodec,
  verificationReportCodec,
} from "@mobilecoin-ts/attestation";
import { type Digestible, d, digest32, ed25519Sign, ed25519VerifyStrict } from "@mobilecoin-ts/crypto";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** A report that publishes the key for encrypting Fog hints, and its expiry (07 section 2.3). */
export interface FogReport {
  /** The report's id on its server. It is usually empty. */
  readonly fogReportId: string;
  /** The ingest enclave's attestation evidence, which contains the key. */
  readonly evidence: AttestationEvidence | undefined;
  /** Index of the first block in which the key must not be used. */
  readonly publicKeyExpiry: bigint;
}

/** All reports of a server, signed. */
export interface FogReportList {
  readonly reports: readonly FogReport[];
  /** Certificates in DER, leaf first, root last. */
  readonly chain: readonly Uint8Array[];
  /** The leaf key's signature, 64 bytes. */
  readonly signature: Uint8Array;
}

// The evidence is hashed under its original field name, which dates from when there was only one kind of evidence.
const reportDigestible: Digestible<FogReport> = d.struct<FogReport>("Report", [
  ["fog_report_id", d.str, { neverOmit: true }],
  ["report", d.option(attestationEvidenceDigestible), { key: "evidence" }],
  ["pubkey_expiry", d.u64, { key: "publicKeyExpiry" }],
]);

const reportsDigestible = d.list(reportDigestible);

/** Returns the 32-byte digest that the leaf key signs (07 section 2.4). */
export function reportListDigest(reports: readonly FogReport[]): Uint8Array {
  return digest32("Fog ingest reports", reportsDigestible, reports);
}

/** Signs reports with the private key (32 bytes) of the chain's leaf. */
export function signReportList(
  reports: readonly FogReport[],
  chain: readonly Uint8Array[],
  leafPrivateKey: Uint8Array,
): FogReportList {
  return { reports, chain, signature: ed25519Sign(leafPrivateKey, reportListDigest(reports)) };
}

/** Returns whether the reports are signed by a 32-byte Ed25519 leaf key. */
export function isReportListSigned(
  { reports, signature }: FogReportList,
  leafPublicKey: Uint8Array,
): boolean {
  return signature.length === 64 && ed25519VerifyStrict(leafPublicKey, reportListDigest(reports), signature);
}

const reportCodec: Codec<FogReport> = message<FogReport>("Report", {
  fogReportId: f.string(1),
  publicKeyExpiry: f.fixed64(3),
  evidence: f.union({
    verificationReport: f.message(2, verificationReportCodec, { optional: true }),
    dcapEvidence: f.message(4, dcapEvidenceCodec, { optional: true }),
  }),
});

/** `report.ReportResponse`, as servers send it. */
export const reportListCodec: Codec<FogReportList> = message<FogReportList>("ReportResponse", {
  reports: f.repeated(1, reportCodec),
  chain: f.repeatedBytes(2),
  signature: f.bytes(3),
});
