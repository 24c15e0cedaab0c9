import { verifyIasReport } from "@mobilecoin-ts/attestation";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  type FogReport,
  isReportListSigned,
  reportListCodec,
  reportListDigest,
  verifyReportChain,
} from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import { describeBothSets, describeVectors, loadVectorJson, readVectorBytes } from "./vectors.ts";

interface ReportCase {
  readonly name: string;
  readonly file: string;
  readonly reports: readonly {
    readonly fog_report_id: string;
    readonly pubkey_expiry: string;
    readonly ingress_public_key: string;
    readonly mr_enclave: string;
    readonly advisory_ids: readonly string[];
  }[];
  readonly reports_digest: string;
  readonly signature: string;
  readonly leaf_public_key: string;
  readonly root_spki: string;
  readonly signature_valid: boolean;
  readonly verify_at: string;
}

interface DigestRow {
  readonly name: string;
  readonly reports: readonly {
    readonly fog_report_id: string;
    readonly pubkey_expiry: string;
    readonly epid?: {
      readonly signature: string;
      readonly chain: readonly string[];
      readonly http_body: string;
    };
    readonly dcap?: Readonly<Record<string, unknown>>;
  }[];
  readonly digest: string;
}

describeVectors("fog_report", () => {
  const { cases } = loadVectorJson<{ readonly cases: readonly ReportCase[] }>("fog_report/cases.json");

  test.each(cases)("$name: report server response", (row) => {
    const bytes = readVectorBytes(`fog_report/${row.file}`);
    const list = reportListCodec.decode(bytes);
    expect(bytesToHex(list.signature)).toBe(row.signature);
    expect(bytesToHex(reportListDigest(list.reports))).toBe(row.reports_digest);
    const chain = verifyReportChain(list.chain, new Date(row.verify_at));
    expect(bytesToHex(chain.leafPublicKey)).toBe(row.leaf_public_key);
    expect(bytesToHex(chain.authoritySpki)).toBe(row.root_spki);
    expect(isReportListSigned(list, chain.leafPublicKey)).toBe(row.signature_valid);
    expect(list.reports).toHaveLength(row.reports.length);
    for (const [i, expected] of row.reports.entries()) {
      const { fogReportId, publicKeyExpiry, evidence } = list.reports[i]!;
      expect([fogReportId, publicKeyExpiry.toString()]).toEqual([
        expected.fog_report_id,
        expected.pubkey_expiry,
      ]);
      if (evidence?.case !== "verificationReport") throw new Error("expected an IAS verification report");
      const { reportBody } = verifyIasReport(evidence.value, {
        // Test networks ran debug enclaves.
        allowDebug: true,
        identities: [
          {
            kind: "mrEnclave",
            mrEnclave: hexToBytes(expected.mr_enclave),
            configAdvisories: [],
            hardeningAdvisories: expected.advisory_ids,
          },
        ],
      });
      expect(bytesToHex(reportBody.reportData.subarray(32))).toBe(expected.ingress_public_key);
    }
  });
});

describeBothSets("fog_report: digests", (vectors) => {
  test.each(vectors.rows<DigestRow>("fog_report/report_digests.jsonl"))(
    "digest of $name",
    ({ reports, digest }) => {
      const list = reports.map((row): FogReport => {
        if (row.epid === undefined && row.dcap !== undefined) throw new Error("unsupported evidence type");
        return {
          fogReportId: row.fog_report_id,
          publicKeyExpiry: BigInt(row.pubkey_expiry),
          evidence: row.epid && {
            case: "verificationReport",
            value: {
              signature: hexToBytes(row.epid.signature),
              chain: row.epid.chain.map(hexToBytes),
              httpBody: row.epid.http_body,
            },
          },
        };
      });
      expect(bytesToHex(reportListDigest(list))).toBe(digest);
    },
  );
});
