import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { type FogReport, reportListDigest } from "@mobilecoin-ts/fog";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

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
  }[];
  readonly digest: string;
}

describe("fog_report: digests", () => {
  test.each(referenceVectors.rows<DigestRow>("fog_report/report_digests.jsonl"))(
    "digest of $name",
    ({ reports, digest }) => {
      const list = reports.map(
        (row): FogReport => ({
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
        }),
      );
      expect(bytesToHex(reportListDigest(list))).toBe(digest);
    },
  );
});
