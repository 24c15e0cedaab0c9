import { X509Certificate } from "node:crypto";
import {
  AttestationError,
  INTEL_IAS_ROOT,
  iasAdvisories,
  isDebug,
  matchIdentity,
  parseIasReportBody,
  type TrustedIdentity,
} from "@mobilecoin-ts/attestation";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { readUpstream, readUpstreamText } from "./files.ts";

const bodyShape = z.object({
  id: z.string(),
  timestamp: z.string(),
  nonce: z.string(),
  version: z.number(),
  isvEnclaveQuoteStatus: z.string(),
  isvEnclaveQuoteBody: z.base64(),
  platformInfoBlob: z.string().optional(),
  advisoryURL: z.string().optional(),
  advisoryIDs: z.array(z.string()).default([]),
});

describe("The built-in root for EPID reports is the Intel certificate that the reference trusts", () => {
  test("both have the same bytes", () => {
    const pem = readUpstream("mobilecoin", "attest/verifier/data/AttestationReportSigningCACert.pem");
    expect(INTEL_IAS_ROOT.der).toEqual(new Uint8Array(new X509Certificate(pem).raw));
  });
});

describe("Six unsigned EPID report bodies from the reference's tests parse, and match only identities that allow their status", () => {
  // The last column lists the kinds of mitigation that are sufficient if they name all of the report's advisories.
  describe.each([
    ["ias_ok", "UpToDate", 0, ["none", "hardening", "configuration", "both"]],
    ["ias_sw", "SWHardeningNeeded", 1, ["hardening", "configuration", "both"]],
    ["ias_sw_334_615", "SWHardeningNeeded", 2, ["hardening", "configuration", "both"]],
    ["ias_config", "ConfigurationNeeded", 1, ["configuration", "both"]],
    ["ias_config_sw", "ConfigurationAndSWHardeningNeeded", 1, ["both"]],
    ["ias_config_sw_334_615", "ConfigurationAndSWHardeningNeeded", 2, ["both"]],
  ] as const)("%s", (name, status, advisoryCount, sufficient) => {
    const text = readUpstreamText("mobilecoin", `attest/verifier/data/test/${name}.json`);
    const json = bodyShape.parse(JSON.parse(text));
    const ids = json.advisoryIDs;

    // The report body starts at byte 48 of the quote.
    const report = Buffer.from(json.isvEnclaveQuoteBody, "base64").subarray(48);
    const mitigations = { configAdvisories: ids, hardeningAdvisories: ids };
    const program = {
      kind: "mrEnclave",
      mrEnclave: new Uint8Array(report.subarray(64, 96)),
      ...mitigations,
    } as const;
    const signer = {
      kind: "mrSigner",
      mrSigner: new Uint8Array(report.subarray(128, 160)),
      productId: report.readUInt16LE(256),
      minimumSvn: report.readUInt16LE(258),
      ...mitigations,
    } as const;

    function match(identity: TrustedIdentity): string {
      const body = parseIasReportBody(text);
      try {
        matchIdentity(body.quote.reportBody, iasAdvisories(body), [identity]);
        return "accepted";
      } catch (error) {
        if (error instanceof AttestationError) return error.code;
        throw error;
      }
    }

    test(`describes a debug enclave on a platform that is ${status}`, () => {
      const body = parseIasReportBody(text);
      expect(body).toMatchObject({
        id: json.id,
        timestamp: json.timestamp,
        nonce: json.nonce,
        version: `${json.version}`,
        quoteStatus: json.isvEnclaveQuoteStatus,
        platformInfoBlob: json.platformInfoBlob,
        advisoryUrl: json.advisoryURL,
      });
      expect(ids).toHaveLength(advisoryCount);
      expect(iasAdvisories(body)).toEqual({ status, ids });
      expect(isDebug(body.quote.reportBody)).toBe(true);
    });

    test.each([program, signer])("matches by $kind only with sufficient mitigations", (identity) => {
      const kinds = {
        none: { configAdvisories: [], hardeningAdvisories: [] },
        hardening: { configAdvisories: [], hardeningAdvisories: ids },
        configuration: { configAdvisories: ids, hardeningAdvisories: [] },
        both: mitigations,
      };
      const accepted = Object.entries(kinds).filter(
        ([, lists]) => match({ ...identity, ...lists }) === "accepted",
      );
      expect(accepted.map(([kind]) => kind)).toEqual(sufficient);

      for (const omitted of ids) {
        const others = ids.map((id) => (id === omitted ? "INTEL-SA-1" : id));
        expect(match({ ...identity, configAdvisories: others, hardeningAdvisories: others })).toBe(
          "Advisories",
        );
      }
    });

    test("does not match another program, signer or product, or a higher minimum version", () => {
      const others = [
        { ...program, mrEnclave: signer.mrSigner },
        { ...signer, mrSigner: program.mrEnclave },
        { ...signer, productId: signer.productId + 1 },
        { ...signer, minimumSvn: signer.minimumSvn + 1 },
      ];
      expect(others.map(match)).toEqual(["Identity", "Identity", "Identity", "Identity"]);
    });
  });
});
