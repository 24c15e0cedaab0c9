/** The checks that apply to every recorded Intel Attestation Service (IAS) report, from a Fog report or a session. */
import {
  AttestationError,
  type IasVerificationOptions,
  type MrSignerIdentity,
  parseIasReportBody,
  type TrustedIdentity,
  type VerificationReport,
  verifyIasReport,
} from "@mobilecoin-ts/attestation";
import { bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { base64 } from "@scure/base";
import { expect, test } from "vitest";
import { z } from "zod";
import { evidenceCheck } from "../../../apps/explorer/src/verify/evidence-check.ts";
import { flipBit, listOffsets } from "./bit-flips.ts";

export interface RecordedIasReport {
  readonly report: VerificationReport;
  readonly signer: MrSignerIdentity;
  /** The day on which Intel signed the report. */
  readonly date: string;
  readonly securityVersion: number;
  readonly isDebug: boolean;
}

const bodySchema = z.object({
  id: z.string(),
  timestamp: z.string(),
  version: z.number().transform(String),
  nonce: z.string(),
  epidPseudonym: z.string(),
  advisoryURL: z.string(),
  advisoryIDs: z.array(z.string()).min(1),
  isvEnclaveQuoteStatus: z.string(),
  isvEnclaveQuoteBody: z.string().transform((text) => base64.decode(text)),
});

/** Returns the code of the `AttestationError` that `verify` throws, or "accepted". */
export function findOutcome(verify: () => unknown): string {
  try {
    verify();
    return "accepted";
  } catch (error) {
    if (!(error instanceof AttestationError)) throw error;
    return error.code;
  }
}

/** Declares the tests for one report in the current suite. */
export function testIasReport({ report, signer, date, securityVersion, isDebug }: RecordedIasReport): void {
  const json = bodySchema.parse(JSON.parse(report.httpBody));
  const quote = json.isvEnclaveQuoteBody;
  // The offsets in this function are those of Intel's `sgx_quote_t`, whose report body starts at byte 48.
  const mrEnclave = quote.slice(112, 144);
  const options = { identities: [signer], allowDebug: isDebug };
  const check = (changes: Partial<VerificationReport>, policy: Partial<IasVerificationOptions> = {}) =>
    findOutcome(() => verifyIasReport({ ...report, ...changes }, { ...options, ...policy }));
  const damaged = {
    body: { httpBody: report.httpBody.replace(json.id, `${json.id}0`) },
    signature: { signature: flipBit(report.signature, 0) },
    emptyChain: { chain: [] },
    missingRoot: { chain: report.chain.slice(0, 1) },
  };

  test("Intel's report verifies under the built-in root, for the signer that the Swift SDK expects", () => {
    expect(report.chain).toHaveLength(2);
    expect(json.timestamp.slice(0, 10)).toBe(date);
    expect(verifyIasReport(report, options)).toMatchObject({
      trust: "intel",
      tcbStatus: "SWHardeningNeeded",
      identity: signer,
      advisories: json.advisoryIDs,
      reportBody: { isvProdId: signer.productId, isvSvn: securityVersion },
      reportData: { key: quote.slice(368, 400), customIdentity: quote.slice(400, 432) },
    });
  });

  test("the parser returns the fields of the JSON body and its quote", () => {
    const view = new DataView(quote.buffer, quote.byteOffset);
    expect(parseIasReportBody(report.httpBody)).toMatchObject({
      id: json.id,
      timestamp: json.timestamp,
      version: json.version,
      nonce: json.nonce,
      epidPseudonym: json.epidPseudonym,
      advisoryUrl: json.advisoryURL,
      advisoryIds: json.advisoryIDs,
      quoteStatus: json.isvEnclaveQuoteStatus,
      quote: {
        version: 2,
        signType: 1,
        gid: quote.slice(4, 8),
        qeSvn: view.getUint16(8, true),
        pceSvn: view.getUint16(10, true),
        basename: quote.slice(16, 48),
        reportBody: {
          cpuSvn: quote.slice(48, 64),
          attributesFlags: view.getBigUint64(96, true),
          xfrm: view.getBigUint64(104, true),
          mrEnclave,
          mrSigner: signer.mrSigner,
        },
      },
    });
  });

  test(`the default policy ${isDebug ? "rejects this debug" : "accepts this production"} enclave`, () => {
    const outcome = findOutcome(() => verifyIasReport(report, { identities: [signer] }));
    expect(outcome).toBe(isDebug ? "DebugEnclave" : "accepted");
  });

  test("rejects another identity, a later security version and unmitigated advisories", () => {
    const checkAs = (identity: TrustedIdentity) => check({}, { identities: [identity] });
    expect(checkAs({ ...signer, kind: "mrEnclave", mrEnclave })).toBe("accepted");
    expect(checkAs({ ...signer, kind: "mrEnclave", mrEnclave: flipBit(mrEnclave, 31) })).toBe("Identity");
    expect(checkAs({ ...signer, mrSigner: flipBit(signer.mrSigner, 31) })).toBe("Identity");
    expect(checkAs({ ...signer, productId: signer.productId + 1 })).toBe("Identity");
    expect(checkAs({ ...signer, minimumSvn: securityVersion })).toBe("accepted");
    expect(checkAs({ ...signer, minimumSvn: securityVersion + 1 })).toBe("Identity");
    expect(checkAs({ ...signer, hardeningAdvisories: [] })).toBe("Advisories");
    expect(check({}, { identities: [] })).toBe("NoIdentities");
  });

  test("rejects an altered body, an altered signature and an incomplete chain", () => {
    expect(check(damaged.body)).toBe("BadSignature");
    expect(check(damaged.signature)).toBe("BadSignature");
    expect(check(damaged.emptyChain)).toBe("NoChain");
    expect(check(damaged.missingRoot)).toBe("BadSignature");
  });

  test("rejects a flipped bit in every fifth byte of the body and the signature", () => {
    const body = utf8(report.httpBody);
    const outcomes = [
      ...listOffsets(0, body.length, 5).map((i) =>
        // Invalid UTF-8 decodes to a different string.
        check({ httpBody: new TextDecoder().decode(flipBit(body, i)) }),
      ),
      ...listOffsets(0, report.signature.length, 5).map((i) =>
        check({ signature: flipBit(report.signature, i) }),
      ),
    ];
    expect(new Set(outcomes)).toEqual(new Set(["BadSignature"]));
  });

  test("the explorer shows the enclave, and reports damaged evidence as false", () => {
    const explore = (changes: Partial<VerificationReport>) =>
      evidenceCheck({ case: "verificationReport", value: { ...report, ...changes } }, undefined, undefined);
    const program = {
      mrEnclave: bytesToHex(mrEnclave),
      mrSigner: bytesToHex(signer.mrSigner),
      productId: signer.productId,
      securityVersion,
      isDebug,
    };
    expect(explore({})).toMatchObject({ kind: "epid", outcome: "holds", program });
    // Real blocks contain chains that omit the root, which is built in.
    expect(explore(damaged.missingRoot)).toMatchObject({ outcome: "holds", program });
    for (const changes of [damaged.body, damaged.signature, damaged.emptyChain]) {
      expect(explore(changes)).toMatchObject({ outcome: "false", program });
    }
  });
}
