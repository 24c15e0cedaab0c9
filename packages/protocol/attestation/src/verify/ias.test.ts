import { sign } from "node:crypto";
import { bytesToHex, concat, utf8 } from "@mobilecoin-ts/crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import { base64 } from "@scure/base";
import { expect, test } from "vitest";
import { type EvidenceVerifierOptions, evidenceVerifier } from "../session/evidence-verifier.ts";
import { getRsaKeys } from "../testing/rsa-keys.ts";
import { AUTHORITY, createParty, issueCertificate, runCheck } from "../testing/x509-lab.ts";
import {
  type IasVerificationOptions,
  iasAdvisories,
  parseEpidQuote,
  parseIasReportBody,
  verifyIasReport,
} from "./ias.ts";
import { encodeReportBody, type ReportBody } from "./report-body.ts";
import { INTEL_IAS_ROOT, INTEL_SGX_ROOT } from "./roots.ts";

const [root, signer] = [createParty("root"), createParty("signer", getRsaKeys())];
const rootDer = issueCertificate(root, root, AUTHORITY);
const signerDer = issueCertificate(root, signer);
const [mrEnclave, key, customIdentity] = [
  new Uint8Array(32).fill(1),
  new Uint8Array(32).fill(2),
  new Uint8Array(32).fill(3),
];
const identities = [{ kind: "mrEnclave", mrEnclave, configAdvisories: [], hardeningAdvisories: [] }] as const;

function writeBody(fields: object, body: Partial<ReportBody> = {}): string {
  const reportBody = encodeReportBody({ mrEnclave, reportData: concat(key, customIdentity), ...body });
  return JSON.stringify({
    id: "1",
    timestamp: "2021-01-01T00:00:00",
    version: 4,
    isvEnclaveQuoteStatus: "OK",
    isvEnclaveQuoteBody: base64.encode(concat(new Uint8Array(48), reportBody)),
    ...fields,
  });
}

function signReport(httpBody: string) {
  const signature = new Uint8Array(sign("sha256", utf8(httpBody), signer.privateKey));
  return { httpBody, signature, chain: [signerDer, rootDer] };
}

const valid = signReport(writeBody({}));
const debug = signReport(writeBody({}, { attributesFlags: 2n }));
const check = (changes: Partial<typeof valid>, options: Partial<IasVerificationOptions> = {}) =>
  runCheck(() => verifyIasReport({ ...valid, ...changes }, { identities, rootDer, ...options }));
const checkFields = (fields: object) => runCheck(() => parseIasReportBody(writeBody(fields)));

test("Intel's roots have their documented fingerprints", () => {
  expect(bytesToHex(sha256(INTEL_SGX_ROOT.der))).toMatch(/^44a0196b.*fab674d3$/);
  expect(bytesToHex(sha256(INTEL_IAS_ROOT.der))).toMatch(/^7b42e41e.*e40735d$/);
  expect([INTEL_SGX_ROOT.kind, INTEL_IAS_ROOT.kind]).toEqual(["intel", "intel"]);
});

test("a valid report returns its report data and the kind of root", () => {
  expect(verifyIasReport(valid, { identities, rootDer })).toMatchObject({
    reportData: { key, customIdentity },
    tcbStatus: "UpToDate",
    trust: "development",
  });
});

test("a report must be unaltered and describe a trusted production enclave", () => {
  expect(check({ httpBody: writeBody({ id: "2" }) })).toBe("BadSignature");
  expect(check(signReport(writeBody({}, { mrEnclave: key })))).toBe("Identity");
  expect(check(signReport(writeBody({ advisoryIDs: ["INTEL-SA-1"] })))).toBe("Advisories");
  expect([check(debug), check(debug, { allowDebug: true })]).toEqual(["DebugEnclave", "accepted"]);
});

test("a report is rejected with an altered signature, or if no identity is trusted", () => {
  expect(check({ signature: valid.signature.with(100, valid.signature[100]! ^ 1) })).toBe("BadSignature");
  expect(check({}, { identities: [] })).toBe("NoIdentities");
});

test("a report that needs hardening is accepted only if all of its advisories are mitigated", () => {
  const advisoryIDs = ["INTEL-SA-1", "INTEL-SA-2"];
  const report = signReport(
    writeBody({ isvEnclaveQuoteStatus: "SW_HARDENING_NEEDED", advisoryURL: "url", advisoryIDs }),
  );
  const mitigate = (hardeningAdvisories: string[]) => ({
    identities: [{ ...identities[0], hardeningAdvisories }],
    rootDer,
  });
  expect(verifyIasReport(report, mitigate(advisoryIDs))).toMatchObject({
    tcbStatus: "SWHardeningNeeded",
    advisories: advisoryIDs,
  });
  expect(check(report, mitigate(["INTEL-SA-1"]))).toBe("Advisories");
  expect(check(report, mitigate([]))).toBe("Advisories");
});

test("each member of a report's body is parsed into its own field", () => {
  const members = { nonce: "nonce", epidPseudonym: "pseudonym", platformInfoBlob: "0a" };
  expect(parseIasReportBody(writeBody({ ...members, advisoryURL: "url" }))).toMatchObject({
    ...members,
    id: "1",
    timestamp: "2021-01-01T00:00:00",
    version: "4",
    advisoryUrl: "url",
    quote: { signatureLength: undefined },
  });
});

test("a chain may omit the root only outside of strict mode", () => {
  expect(check({ chain: [signerDer] })).toBe("BadSignature");
  expect(check({ chain: [signerDer] }, { strict: false })).toBe("accepted");
  expect(check({}, { rootDer: INTEL_IAS_ROOT.der, strict: false })).toBe("BadSignature");
});

test("a chain may be unordered and contain invalid certificates, but only the first 16 are read", () => {
  const pad = (count: number) => check({ chain: [rootDer, ...Array(count).fill(key), signerDer] });
  expect([pad(14), pad(15)]).toEqual(["accepted", "BadSignature"]);
});

test("a path has at most five certificates, and every issuer is an authority", () => {
  const checkPath = (length: number, ...extensions: Uint8Array[]) => {
    const parties = [signer, ...Array.from({ length: length - 2 }, (_, i) => createParty(`CA ${i}`))];
    return check({
      chain: [
        rootDer,
        ...parties.map((party, i) => issueCertificate(parties[i + 1] ?? root, party, ...extensions)),
      ],
    });
  };
  expect([checkPath(5, AUTHORITY), checkPath(6, AUTHORITY), checkPath(3)]).toEqual([
    "accepted",
    "BadSignature",
    "BadSignature",
  ]);
});

test("a path ends at the root's key, and uses each key once", () => {
  const other = createParty("other");
  const crossSigned = [issueCertificate(other, root, AUTHORITY), issueCertificate(other, other, AUTHORITY)];
  expect(check({ chain: [signerDer, ...crossSigned] })).toBe("accepted");
  const renamed = { ...other, name: signer.name };
  const repeated = [issueCertificate(renamed, other, AUTHORITY), issueCertificate(root, renamed, AUTHORITY)];
  expect(check({ chain: [issueCertificate(other, signer), ...repeated, rootDer] })).toBe("BadSignature");
});

test.each<[string, string | undefined, string[]]>([
  ["OK", "UpToDate", []],
  ["SW_HARDENING_NEEDED", "SWHardeningNeeded", ["advisoryURL"]],
  ["CONFIGURATION_NEEDED", "ConfigurationNeeded", ["advisoryURL", "platformInfoBlob"]],
  [
    "CONFIGURATION_AND_SW_HARDENING_NEEDED",
    "ConfigurationAndSWHardeningNeeded",
    ["advisoryURL", "platformInfoBlob"],
  ],
  ["GROUP_OUT_OF_DATE", undefined, ["advisoryURL", "platformInfoBlob"]],
  ["GROUP_REVOKED", undefined, ["platformInfoBlob"]],
  ["SIGNATURE_REVOKED", undefined, []],
])("quote status %s has TCB status %s and requires %j", (isvEnclaveQuoteStatus, status, required) => {
  const details = { advisoryURL: "url", platformInfoBlob: "00aF" };
  const fields = { isvEnclaveQuoteStatus, ...details };
  const body = parseIasReportBody(writeBody(fields));
  if (status === undefined) expect(runCheck(() => iasAdvisories(body))).toBe("QuoteStatus");
  else expect(iasAdvisories(body).status).toBe(status);
  expect(
    Object.keys(details).filter((name) => checkFields({ ...fields, [name]: undefined }) === "Parse"),
  ).toEqual(required);
});

test.each([
  ["nonce", 1],
  ["epidPseudonym", 1],
  ["platformInfoBlob", "abc"],
  ["isvEnclaveQuoteBody", base64.encode(new Uint8Array(433))],
])("a report with an invalid %s is rejected", (name, value) => {
  expect(checkFields({ [name]: value })).toBe("Parse");
});

test("an EPID quote has little-endian fields and an optional signature length", () => {
  const bytes = Uint8Array.from({ length: 436 }, (_, i) => i);
  expect(parseEpidQuote(bytes)).toMatchObject({
    version: 0x0100,
    signType: 0x0302,
    gid: bytes.slice(4, 8),
    qeSvn: 0x0908,
    pceSvn: 0x0b0a,
    xeid: 0x0f0e0d0c,
    basename: bytes.slice(16, 48),
    signatureLength: 0xb3b2b1b0,
    reportBody: { miscSelect: 0x43424140, xfrm: 0x6f6e6d6c6b6a6968n, configSvn: 0x3534 },
  });
  expect(runCheck(() => parseEpidQuote(bytes.subarray(0, 8)))).toBe("InputLength");
});

test("a handshake accepts a report only for its key, and under the configured root and debug policy", () => {
  const development = { der: rootDer, kind: "development" } as const;
  const checkHandshake = (options: Partial<EvidenceVerifierOptions>, value = valid, staticKey = key) => {
    const verify = evidenceVerifier({ identities, root: development, time: () => undefined, ...options });
    return runCheck(() => verify({ case: "verificationReport", value }, staticKey));
  };
  expect(checkHandshake({})).toBe("InvalidTrust");
  expect(checkHandshake({ root: INTEL_SGX_ROOT })).toBe("BadSignature");
  expect(checkHandshake({ iasRootDer: rootDer })).toBe("accepted");
  expect(checkHandshake({ iasRootDer: rootDer }, valid, customIdentity)).toBe("BadRemoteIdentity");
  expect(checkHandshake({ iasRootDer: rootDer }, debug)).toBe("DebugEnclave");
  expect(checkHandshake({ iasRootDer: rootDer, allowDebug: true }, debug)).toBe("accepted");
});
