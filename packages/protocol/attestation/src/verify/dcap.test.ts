import { concat } from "@mobilecoin-ts/crypto";
import { p256 } from "@noble/curves/nist.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { describe, expect, test } from "vitest";
import { AttestationError, type AttestationErrorCode } from "../error.ts";
import type { Collateral } from "../evidence.ts";
import {
  certificate,
  distinguishedName,
  type Issuer,
  revocationList,
  signingKeyOf,
} from "../simulation/certificates.ts";
import { der } from "../simulation/der-writer.ts";
import {
  LAB_PROGRAM,
  LAB_SIGNER,
  LAB_TIME,
  type LabChanges,
  labEvidence,
  sgxExtension,
} from "../testing/evidence-lab.ts";
import { editDer, runCheck } from "../testing/x509-lab.ts";
import { parseRevocationList } from "./crl.ts";
import { type DcapVerificationOptions, verifyDcapEvidence, verifyDcapQuote } from "./dcap.ts";
import { INTEL_SGX_ROOT } from "./roots.ts";
import { bigEndian } from "./rsa.ts";
import type { TrustedIdentity } from "./trusted-identity.ts";

const program: TrustedIdentity = {
  kind: "mrEnclave",
  mrEnclave: LAB_PROGRAM,
  configAdvisories: [],
  hardeningAdvisories: [],
};

function judge(changes: LabChanges, options: Partial<DcapVerificationOptions> = {}) {
  const { evidence, root } = labEvidence(changes);
  return verifyDcapEvidence(evidence, { identities: [program], root, time: LAB_TIME, ...options });
}

/** Returns the error code or the accepted result, and checks that every error message is a single line. */
function verdict(changes: LabChanges, options: Partial<DcapVerificationOptions> = {}): string {
  try {
    return judge(changes, options).tcbStatus;
  } catch (error) {
    if (!(error instanceof AttestationError)) throw error;
    expect(error.message).toBe(
      `${error.data.step}: found ${error.data.found}, expected ${error.data.wanted}`,
    );
    expect(error.message).not.toContain("\n");
    return error.code;
  }
}

const reference: Partial<DcapVerificationOptions> = { strict: false, crlPolicy: "reference" };
const anyTime = new Date("2026-06-20T00:00:00Z");

const UP_TO_DATE = { tcbDate: "2026-01-01T00:00:00Z", tcbStatus: "UpToDate" };

function withComponents(svns: readonly number[]): LabChanges {
  const tcb = { sgxtcbcomponents: svns.map((svn) => ({ svn })), pcesvn: 7 };
  return { tcbInfo: { tcbLevels: [{ ...UP_TO_DATE, tcb }] } };
}

function checkCollateral(edit: (collateral: Collateral) => Partial<Collateral>): string {
  const { evidence, root } = labEvidence();
  const collateral = { ...evidence.collateral, ...edit(evidence.collateral) };
  return runCheck(() => verifyDcapQuote(evidence.quote, collateral, { identities: [program], root }));
}

describe("DCAP evidence", () => {
  test("is accepted if valid, by measurement or by signer", () => {
    const verified = judge({});
    expect(verified).toMatchObject({
      identity: program,
      advisories: [],
      tcbStatus: "UpToDate",
      trust: "development",
    });
    expect(verified.reportData.key).toEqual(new Uint8Array(32).fill(2));
    const signer: TrustedIdentity = {
      kind: "mrSigner",
      mrSigner: LAB_SIGNER,
      productId: 3,
      minimumSvn: 4,
      configAdvisories: [],
      hardeningAdvisories: [],
    };
    expect(judge({}, { identities: [signer] }).identity).toBe(signer);
    for (const other of [{ productId: 4 }, { minimumSvn: 5 }, { mrSigner: LAB_PROGRAM }]) {
      expect(verdict({}, { identities: [{ ...signer, ...other }] })).toBe("Identity");
    }
  });

  test("is rejected under Intel's root and under a mislabeled root", () => {
    expect(verdict({}, { root: INTEL_SGX_ROOT })).toBe("SignatureVerification");
    expect(verdict({}, { root: { der: labEvidence().root.der, kind: "intel" } })).toBe("InvalidTrustAnchor");
    expect(verdict({}, { root: { der: INTEL_SGX_ROOT.der, kind: "development" } })).toBe(
      "InvalidTrustAnchor",
    );
    expect(verdict({}, { root: { der: new Uint8Array(9), kind: "development" } })).toBe("InvalidTrustAnchor");
  });

  test("is never accepted with an empty identity list", () => {
    expect(verdict({}, { identities: [] })).toBe("NoIdentities");
    expect(verdict({}, { identities: [], ...reference })).toBe("NoIdentities");
  });

  test("is verified in tens of milliseconds", () => {
    judge({});
    const start = process.threadCpuUsage();
    for (let i = 0; i < 5; i++) verdict({});
    expect(process.threadCpuUsage(start).user / 1000 / 5).toBeLessThan(250);
  });

  // One case for each rule that the reference also enforces.
  test.each<[string, LabChanges, AttestationErrorCode]>([
    ["an unsupported quote version", { header: { version: 4 } }, "Version"],
    ["an unknown certification data type", { certificationType: 8 }, "CertificationDataType"],
    ["an unsupported certification data type", { certificationType: 4 }, "UnsupportedQuoteCertificationData"],
    ["no certificates", { certificationText: () => "" }, "Der"],
    [
      "a certificate that is not base64",
      { certificationText: (pem) => pem.replace("\nMII", "\n=II") },
      "Der",
    ],
    ["no FMSPC", { pckExtension: sgxExtension({ leaveOut: "4" }) }, "MissingSgxExtension"],
    ["no PCE version", { pckExtension: sgxExtension({ leaveOut: "2.17" }) }, "MissingSgxExtension"],
    ["a short FMSPC", { pckExtension: sgxExtension({ fmspc: new Uint8Array(5) }) }, "FmspcSize"],
    ["a malformed extension", { pckExtension: Uint8Array.of(5, 0, 0) }, "Der"],
    ["another platform", { tcbInfo: { fmspc: "000000000000" } }, "FmspcMismatch"],
    ["an outdated component", { tcbLevels: [{ svn: 201, status: "UpToDate" }] }, "UnsupportedTcbLevel"],
    ["an outdated PCE", { tcbLevels: [{ pceSvn: 8, status: "UpToDate" }] }, "UnsupportedTcbLevel"],
    ["one outdated component", withComponents([...Array(15).fill(200), 201]), "UnsupportedTcbLevel"],
    ["15 components", withComponents(Array(15).fill(200)), "Serde"],
    ["no TCB type", { tcbInfo: { tcbType: undefined } }, "Serde"],
    ["no TCB evaluation number", { tcbInfo: { tcbEvaluationDataNumber: undefined } }, "Serde"],
    ["an invalid month", { tcbInfo: { issueDate: "2025-13-01T00:00:00Z" } }, "Serde"],
    ["fractional seconds", { tcbInfo: { issueDate: "2026-05-01T00:00:00.0Z" } }, "Serde"],
    ["a six-digit year", { tcbInfo: { nextUpdate: "+012026-05-01T00:00:00Z" } }, "Serde"],
    ["a NUL after a date", { tcbInfo: { issueDate: "2026-05-01T00:00:00Z\0" } }, "Serde"],
    [
      "a QE with an advisory",
      { qeIdentity: { tcbLevels: [{ ...UP_TO_DATE, tcb: { isvsvn: 5 }, advisoryIDs: ["INTEL-SA-1"] }] } },
      "QeReport",
    ],
    ["an unknown status", { tcbLevels: [{ status: "Fine" }] }, "Serde"],
    ["an unsupported TCB info version", { tcbInfo: { version: 2 } }, "TcbInfoVersion"],
    ["a forged TCB info", { tcbSigner: "stranger" }, "SignatureVerification"],
    [
      "TCB info that is not yet valid",
      { tcbInfo: { issueDate: "2026-06-01T00:00:01Z" } },
      "TcbInfoNotYetValid",
    ],
    ["expired TCB info", { tcbInfo: { nextUpdate: "2026-06-01T00:00:00Z" } }, "TcbInfoExpired"],
    ["an invalid date", { tcbInfo: { issueDate: "2026-02-30T00:00:00Z" } }, "Serde"],
    ["an unsupported QE identity version", { qeIdentity: { version: 1 } }, "QeIdentityVersion"],
    ["a forged QE identity", { qeSigner: "stranger" }, "SignatureVerification"],
    [
      "a QE identity that is not yet valid",
      { qeIdentity: { issueDate: "2026-06-01T00:00:01Z" } },
      "QeIdentityNotYetValid",
    ],
    ["an expired QE identity", { qeIdentity: { nextUpdate: "2026-06-01T00:00:00Z" } }, "QeIdentityExpired"],
    ["a fractional number", { qeIdentity: { isvprodid: 1.5 } }, "Serde"],
    ["the wrong QE signer", { qeBody: { mrSigner: LAB_SIGNER } }, "QeReport"],
    ["the wrong QE product id", { qeBody: { isvProdId: 2 } }, "QeReport"],
    ["a QE with MISCSELECT", { qeBody: { miscSelect: 1 } }, "QeReport"],
    ["a QE in debug mode", { qeBody: { attributesFlags: 0x17n } }, "QeReport"],
    ["an old QE", { qeBody: { isvSvn: 4 } }, "QeReport"],
    ["a QE below every level", { qeBody: { isvSvn: 1 } }, "QeReport"],
    ["a QE report signed by the wrong key", { qeReportSigner: "stranger" }, "SignatureVerification"],
    [
      "a QE report for a different attestation key",
      { qeBody: { reportData: new Uint8Array(64) } },
      "QeReportData",
    ],
    ["a report signed by the wrong key", { bodySigner: "stranger" }, "SignatureVerification"],
    ["another program", { body: { mrEnclave: LAB_SIGNER } }, "Identity"],
    ["an enclave in debug mode", { body: { attributesFlags: 7n } }, "DebugEnclave"],
    ["mismatched report data", { body: { reportData: new Uint8Array(64) } }, "ReportData"],
    ["a revoked platform", { revoked: ["pck"] }, "CertificateRevoked"],
    ["a revoked platform authority", { revoked: ["pckCa"] }, "CertificateRevoked"],
    ["a revoked TCB signing certificate", { revoked: ["signer"] }, "CertificateRevoked"],
    ["a forged revocation list", { rootCrlSigner: "stranger" }, "SignatureVerification"],
    ["an issuer that is not an authority", { pckCaIsLeaf: true }, "SignatureVerification"],
    [
      "a chain without its intermediate",
      { pckChain: ([pck, , root]) => [pck!, root!] },
      "SignatureVerification",
    ],
  ])("is rejected with %s", (_name, changes, code) => {
    expect(verdict(changes)).toBe(code);
    expect(verdict(changes, reference)).toBe(code);
  });

  // Cases that only strict mode rejects.
  test.each<[string, LabChanges, AttestationErrorCode]>([
    ["another key type", { header: { keyType: 3 } }, "AttestationKeyType"],
    ["another vendor", { header: { vendor: new Uint8Array(16) } }, "QeVendorId"],
    ["an incorrect declared length", { signatureDataLength: 7 }, "NotCanonical"],
    ["two NUL bytes", { certificationText: (pem) => `${pem}\0\0` }, "NotCanonical"],
    ["text before the certificates", { certificationText: (pem) => `hello\n${pem}` }, "NotCanonical"],
    ["an extra certificate", { pckChain: (chain) => [...chain, chain[0]!] }, "NotCanonical"],
    ["TCB info for TDX", { tcbInfo: { id: "TDX" } }, "TcbInfoId"],
    ["the identity of a different enclave", { qeIdentity: { id: "TD_QE" } }, "QeIdentityId"],
    ["another PCE", { tcbInfo: { pceId: "0002" } }, "PceIdMismatch"],
    [
      "a missing PCE id and an empty one in the TCB info",
      { pckExtension: sgxExtension({ leaveOut: "3" }), tcbInfo: { pceId: "" } },
      "PceIdMismatch",
    ],
    ["a missing PCE id", { pckExtension: sgxExtension({ leaveOut: "3" }) }, "PceIdMismatch"],
    ["a platform certificate that is an authority", { pckPathLength: 0 }, "CertificatePurpose"],
    ["collateral signed by a platform certificate", { signerIsPlatform: true }, "CertificatePurpose"],
    ["collateral signed under an intermediate authority", { signerIssuer: "pckCa" }, "CrlMissing"],
    ["no PCK revocation list", { pckCrlOf: "pck" }, "CrlMissing"],
    ["certificates that are not yet valid", { dates: { notBefore: anyTime } }, "CertificateNotYetValid"],
    ["expired certificates", { dates: { notAfter: new Date("2026-05-02") } }, "CertificateExpired"],
  ])("is rejected in strict mode with %s", (_name, changes, code) => {
    expect(verdict(changes)).toBe(code);
    expect(verdict(changes, reference)).toBe("UpToDate");
  });

  test("is rejected in strict mode if the quote has trailing bytes", () => {
    const { evidence, root } = labEvidence();
    const longer = { ...evidence, quote: concat(evidence.quote, Uint8Array.of(0)) };
    const options = { identities: [program], root, time: LAB_TIME };
    expect(() => verifyDcapEvidence(longer, options)).toThrow("1 trailing bytes, expected none");
    expect(verifyDcapEvidence(longer, { ...options, strict: false }).tcbStatus).toBe("UpToDate");
  });

  test.each<[string, LabChanges]>([
    ["TCB info that was just issued", { tcbInfo: { issueDate: "2026-06-01T00:00:00Z" } }],
    ["a QE identity that was just issued", { qeIdentity: { issueDate: "2026-06-01T00:00:00Z" } }],
    ["the lowest up-to-date QE version", { qeBody: { isvSvn: 5 } }],
    ["a QE with a CPU version", { qeBody: { cpuSvn: new Uint8Array(16).fill(1) } }],
    [
      "an uppercase PCE id",
      {
        tcbInfo: { pceId: "00AB" },
        pckExtension: editDer(sgxExtension(), [1], (pair) =>
          pair.with(1, der.octets(Uint8Array.of(0, 0xab))),
        ),
      },
    ],
  ])("is accepted with %s", (_name, changes) => {
    expect(verdict(changes)).toBe("UpToDate");
  });

  test.each(["zz", "0", "00"])("is rejected with %s appended to a collateral signature", (suffix) => {
    expect(checkCollateral(({ tcbInfo }) => ({ tcbInfo: tcbInfo.replace(/"}$/, `${suffix}"}`) }))).toBe(
      "SignatureDecodeError",
    );
  });

  test("is rejected if any chain in the collateral is invalid", () => {
    expect(checkCollateral(() => ({ pckCrlIssuerChain: [new Uint8Array(4)] }))).toBe("Der");
    for (const name of ["tcbInfoIssuerChain", "qeIdentityIssuerChain"]) {
      expect(checkCollateral(({ pckCrlIssuerChain }) => ({ [name]: pckCrlIssuerChain }))).toBe(
        "SignatureVerification",
      );
    }
  });

  test("is rejected if only the root has expired", () => {
    const dates = { notAfter: new Date("2027-01-01") };
    expect(verdict({ dates }, { time: new Date("2026-07-02") })).toBe("CertificateExpired");
  });

  test("may end in one NUL", () => {
    expect(verdict({ certificationText: (pem) => `${pem}\0` })).toBe("UpToDate");
  });

  test("skips date checks if no time is given", () => {
    const { evidence, root } = labEvidence({
      tcbInfo: { issueDate: "unparsed", nextUpdate: "2020-01-01T00:00:00Z" },
      qeIdentity: { nextUpdate: "2020-01-01T00:00:00Z" },
      crlDates: { nextUpdate: new Date("2020-01-01") },
    });
    expect(verifyDcapEvidence(evidence, { identities: [program], root }).tcbStatus).toBe("UpToDate");
  });

  test("with expired revocation lists is accepted during the grace period or if the policy allows it", () => {
    const stale = { crlDates: { nextUpdate: new Date("2026-05-26T00:00:00Z") } };
    expect(verdict(stale)).toBe("UpToDate");
    expect(verdict(stale, { crlGrace: 0 })).toBe("CrlExpired");
    expect(verdict({ crlDates: { nextUpdate: new Date("2026-05-25T00:00:00Z") } })).toBe("CrlExpired");
    expect(verdict(stale, { crlGrace: 0, crlPolicy: "reference" })).toBe("UpToDate");
    expect(verdict({ crlDates: { thisUpdate: anyTime } })).toBe("CrlNotYetValid");
  });

  test("from a debug enclave is accepted if allowed", () => {
    expect(verdict({ body: { attributesFlags: 7n } }, { allowDebug: true })).toBe("UpToDate");
  });

  test("uses the first TCB level that the platform meets, in document order", () => {
    const tcbLevels = [
      { svn: 201, status: "UpToDate" },
      { svn: 200, status: "SWHardeningNeeded", ids: ["INTEL-SA-00334"] },
      { svn: 1, status: "OutOfDate" },
    ];
    const hardened = { ...program, hardeningAdvisories: ["INTEL-SA-00334"] };
    expect(verdict({ tcbLevels })).toBe("Advisories");
    expect(judge({ tcbLevels }, { identities: [program, hardened] })).toMatchObject({
      identity: hardened,
      advisories: ["INTEL-SA-00334"],
      tcbStatus: "SWHardeningNeeded",
    });
    expect(verdict({ tcbLevels: tcbLevels.toReversed() }, { identities: [hardened] })).toBe("Advisories");
  });

  test("reports the advisory instead of the measurement if an identity matches the measurement", () => {
    const other = { ...program, mrEnclave: LAB_SIGNER };
    const tcbLevels = [{ status: "ConfigurationNeeded", ids: ["INTEL-SA-1"] }];
    expect(() => judge({ tcbLevels }, { identities: [other, program] })).toThrow(
      "identity: found a platform that is ConfigurationNeeded (INTEL-SA-1), expected at worst UpToDate",
    );
  });
});

test("a collateral signer below an intermediate is rejected, even if the root's revocation list covers both", () => {
  const { Fn } = p256.Point;
  const createIssuer = (secret: bigint) => ({
    name: distinguishedName("root"),
    key: signingKeyOf(Fn.toBytes(secret)),
  });
  const issue = (issuer: Issuer, { name, key }: Issuer) =>
    certificate(issuer, {
      serial: Uint8Array.of(1),
      subject: name,
      publicKey: key.publicKey,
      notBefore: LAB_TIME,
      notAfter: LAB_TIME,
      pathLength: 1,
    });
  const secret = 7n;
  const authority = createIssuer(secret);
  const rootCaCrl = revocationList(authority, { thisUpdate: LAB_TIME, nextUpdate: LAB_TIME, revoked: [] });
  // An ECDSA signature (r, s) of hash z under the secret d is also valid under -d - 2z/r.
  const { signed, signature } = parseRevocationList(rootCaCrl);
  const { r } = p256.Signature.fromBytes(signature, "der");
  const intermediate = createIssuer(Fn.create(-secret - 2n * bigEndian(sha256(signed)) * Fn.inv(r)));
  const tcbInfoIssuerChain = [issue(intermediate, createIssuer(8n)), issue(authority, intermediate)];
  const { quote, collateral } = labEvidence().evidence;
  const root = { der: issue(authority, authority), kind: "development" } as const;
  const verify = () =>
    verifyDcapQuote(quote, { ...collateral, rootCaCrl, tcbInfoIssuerChain }, { identities: [program], root });
  expect(runCheck(verify)).toBe("CertificatePurpose");
});
