import { createHash, X509Certificate } from "node:crypto";
import {
  AttestationError,
  type AttestationErrorCode,
  type Collateral,
  type DcapVerificationOptions,
  INTEL_SGX_ROOT,
  isDebug,
  isSigStructSigned,
  type MrEnclaveIdentity,
  type MrSignerIdentity,
  parseCertificate,
  parseQeIdentity,
  parseQuote,
  parseRevocationList,
  parseSignedJson,
  parseSigStruct,
  parseTcbInfo,
  pckChainOf,
  platformTcbOf,
  qeLevelOf,
  type ReportBody,
  requireSignedJson,
  tcbLevelOf,
  verifyChain,
  verifyDcapQuote,
} from "@mobilecoin-ts/attestation";
import { concat, u64le } from "@mobilecoin-ts/crypto";
import { Quote as IndependentQuote } from "@phala/dcap-qvl";
import { describe, expect, test } from "vitest";
import { flipBit } from "./bit-flips.ts";
import { readUpstream, readUpstreamText } from "./files.ts";

const DIRECTORY = "verifier/data/tests";

const readCertificate = (name: "root_ca" | "processor_ca" | "leaf_cert" | "tcb_signer") =>
  new Uint8Array(new X509Certificate(readUpstream("attestation", `${DIRECTORY}/${name}.pem`)).raw);

const quote = readUpstream("attestation", `${DIRECTORY}/hw_quote.dat`);
const rootCertificate = readCertificate("root_ca");
const signerCertificate = readCertificate("tcb_signer");
const collateral: Collateral = {
  pckCrlIssuerChain: [readCertificate("processor_ca"), rootCertificate],
  rootCaCrl: readUpstream("attestation", `${DIRECTORY}/root_crl.der`),
  pckCrl: readUpstream("attestation", `${DIRECTORY}/processor_crl.der`),
  tcbInfoIssuerChain: [signerCertificate, rootCertificate],
  tcbInfo: readUpstreamText("attestation", `${DIRECTORY}/fmspc_00906ED50000_2023_07_12.json`),
  qeIdentityIssuerChain: [signerCertificate, rootCertificate],
  qeIdentity: readUpstreamText("attestation", `${DIRECTORY}/qe_identity.json`),
};

// The enclave's identity comes from another project's parser.
const independent = IndependentQuote.parse(Buffer.from(quote));
const report = independent.report.asSgx();
if (report === null) throw new Error("hw_quote.dat is not an SGX quote");

const ADVISORIES = ["INTEL-SA-00334", "INTEL-SA-00615"];
const mitigations = { configAdvisories: [], hardeningAdvisories: ADVISORIES };
const program: MrEnclaveIdentity = {
  kind: "mrEnclave",
  mrEnclave: new Uint8Array(report.mrEnclave),
  ...mitigations,
};
const signer: MrSignerIdentity = {
  kind: "mrSigner",
  mrSigner: new Uint8Array(report.mrSigner),
  productId: report.isvProdId,
  minimumSvn: report.isvSvn,
  ...mitigations,
};
const otherProgram = { ...program, mrEnclave: signer.mrSigner };

type Changes = Partial<DcapVerificationOptions> & { quote?: Uint8Array; collateral?: Partial<Collateral> };

function verify({ quote: bytes = quote, collateral: replaced, ...options }: Changes = {}) {
  return verifyDcapQuote(
    bytes,
    { ...collateral, ...replaced },
    {
      identities: [program],
      root: INTEL_SGX_ROOT,
      time: new Date("2023-07-12T20:48:25Z"),
      // The processor authority's revocation list expired on 2023-05-21, before the other collateral was issued.
      crlPolicy: "reference",
      ...options,
    },
  );
}

const rejected = (code: AttestationErrorCode) => expect.objectContaining({ code });

describe("A production SGX quote verifies against Intel's collateral of 2023-07-12, if one expired revocation list is allowed", () => {
  test("the built-in root is Intel's, and the quote's chain ends with it", () => {
    const chain = pckChainOf(parseQuote(quote), true);
    expect(INTEL_SGX_ROOT.der).toEqual(rootCertificate);
    expect(chain.map(({ der }) => der).slice(1)).toEqual(collateral.pckCrlIssuerChain);
  });

  test.each<[string, DcapVerificationOptions["identities"]]>([
    ["its measurement", [program]],
    ["its signer", [signer]],
    ["the second of two identities", [otherProgram, program]],
    ["an additional mitigation", [{ ...program, hardeningAdvisories: [...ADVISORIES, "INTEL-SA-00657"] }]],
  ])("it is accepted with %s", (_name, identities) => {
    for (const strict of [true, false]) {
      expect(verify({ identities, strict })).toMatchObject({
        identity: identities.at(-1),
        trust: "intel",
        tcbStatus: "SWHardeningNeeded",
        advisories: ADVISORIES,
      });
    }
  });

  test("its header and report body match those of an independent parser", () => {
    const { reportBody, ...parsed } = parseQuote(quote);
    const { header } = independent;
    expect(parsed).toMatchObject({
      version: header.version,
      attestationKeyType: header.attestationKeyType,
      qeSvn: header.qeSvn,
      pceSvn: header.pceSvn,
      qeVendorId: new Uint8Array(header.qeVendorId),
      userData: new Uint8Array(header.userData),
    });
    expect(reportBody).toMatchObject({
      cpuSvn: new Uint8Array(report.cpuSvn),
      miscSelect: report.miscSelect,
      mrEnclave: program.mrEnclave,
      mrSigner: signer.mrSigner,
      isvProdId: report.isvProdId,
      isvSvn: report.isvSvn,
      reportData: new Uint8Array(report.reportData),
    } satisfies Partial<ReportBody>);
    expect(concat(u64le(reportBody.attributesFlags), u64le(reportBody.xfrm))).toEqual(
      new Uint8Array(report.attributes),
    );
    expect(isDebug(reportBody)).toBe(false);
  });

  test("its platform has exactly the versions of the first of 17 levels, and its quoting enclave is up to date", () => {
    const parsed = parseQuote(quote);
    const platform = platformTcbOf(pckChainOf(parsed, true)[0]!);
    const info = parseTcbInfo(parseSignedJson(collateral.tcbInfo, "tcbInfo", "TCB info").node);
    expect(info.tcbLevels).toHaveLength(17);
    expect(tcbLevelOf(info, platform)).toBe(info.tcbLevels[0]);
    expect(info.tcbLevels[0]).toMatchObject({
      componentSvns: platform.componentSvns,
      pceSvn: platform.pceSvn,
    });

    const identity = parseQeIdentity(parseSignedJson(collateral.qeIdentity, "enclaveIdentity", "QE").node);
    expect(identity.tcbLevels).toHaveLength(6);
    expect(qeLevelOf(identity, parsed.qeReportBody.isvSvn)?.status).toBe("UpToDate");
  });

  test("another platform's certificate chains to the root, and its platform is out of date", () => {
    const leaf = parseCertificate(readCertificate("leaf_cert"));
    const { path, crls } = verifyChain({
      step: "PCK chain",
      chain: [leaf, ...collateral.pckCrlIssuerChain.map((der) => parseCertificate(der))],
      anchor: parseCertificate(INTEL_SGX_ROOT.der),
      crls: [collateral.rootCaCrl, collateral.pckCrl].map((der) => parseRevocationList(der)),
      strict: true,
    });
    expect([path.length, crls.length]).toEqual([2, 2]);

    const info = parseTcbInfo(parseSignedJson(collateral.tcbInfo, "tcbInfo", "TCB info").node);
    expect(tcbLevelOf(info, platformTcbOf(leaf)).status).toBe("OutOfDate");
  });
});

describe("That quote is rejected with a flipped bit, an untrusted identity, or expired or altered collateral", () => {
  const exampleTcbInfo = readUpstreamText("attestation", `${DIRECTORY}/example_tcb.json`);
  const exampleQeIdentity = readUpstreamText("attestation", `${DIRECTORY}/example_qe_identity.json`);
  const upgrade = (text: string) => text.replace('"OutOfDate"', '"UpToDate"');

  test.each<[string, Changes, AttestationErrorCode]>([
    ["no identity", { identities: [] }, "NoIdentities"],
    ["another measurement", { identities: [otherProgram] }, "Identity"],
    ["another signer", { identities: [{ ...signer, mrSigner: program.mrEnclave }] }, "Identity"],
    ["another product id", { identities: [{ ...signer, productId: report.isvProdId + 1 }] }, "Identity"],
    ["a higher minimum version", { identities: [{ ...signer, minimumSvn: report.isvSvn + 1 }] }, "Identity"],
    [
      "an unmitigated advisory",
      { identities: [{ ...program, hardeningAdvisories: ADVISORIES.slice(0, 1) }] },
      "Advisories",
    ],
    ["a time before the QE identity", { time: new Date("2023-07-12T20:48:24Z") }, "QeIdentityNotYetValid"],
    ["expired TCB info", { time: new Date("2023-08-11T19:56:44Z") }, "TcbInfoExpired"],
    ["revocation list dates enforced", { crlPolicy: "enforceDates" }, "CrlExpired"],
    ["another platform's TCB info", { collateral: { tcbInfo: exampleTcbInfo } }, "FmspcMismatch"],
    ["altered TCB info", { collateral: { tcbInfo: upgrade(collateral.tcbInfo) } }, "SignatureVerification"],
    [
      "an altered QE identity",
      { collateral: { qeIdentity: upgrade(collateral.qeIdentity) } },
      "SignatureVerification",
    ],
    ["an altered header", { quote: flipBit(quote, 8) }, "SignatureVerification"],
    ["an altered reserved field in its report", { quote: flipBit(quote, 208) }, "SignatureVerification"],
  ])("it is rejected with %s", (_name, changes, code) => {
    expect(() => verify(changes)).toThrow(rejected(code));
    expect(() => verify({ ...changes, strict: false })).toThrow(rejected(code));
  });

  test("the examples in Intel's documentation parse, but their reformatted text has no valid signature", () => {
    const tcbInfo = parseSignedJson(exampleTcbInfo, "tcbInfo", "example");
    const qeIdentity = parseSignedJson(exampleQeIdentity, "enclaveIdentity", "example");
    expect(parseTcbInfo(tcbInfo.node).tcbLevels).toHaveLength(2);
    expect(parseQeIdentity(qeIdentity.node).id).toBe("QE");
    for (const statement of [tcbInfo, qeIdentity]) {
      expect(() => requireSignedJson(statement, parseCertificate(signerCertificate), "example")).toThrow(
        rejected("SignatureVerification"),
      );
    }
  });

  // The attestation package flips a bit in every byte of a generated quote. An odd stride reaches all eight bits.
  test("a flipped bit in every 11th byte, and in the final NUL, is rejected", () => {
    const offsets = [...quote.keys()].filter((offset) => offset % 11 === 0 || offset === quote.length - 1);
    expect(offsets).toHaveLength(420);
    for (const offset of offsets) {
      const corrupted = flipBit(quote, offset);
      expect(() => verify({ quote: corrupted }), `byte ${offset}`).toThrow(AttestationError);
    }
  });
});

describe("An enclave signature (SIGSTRUCT) from the reference's tests verifies, and fails if a signed byte changes", () => {
  const bytes = readUpstream("mobilecoin", "sgx/css/src/valid.css");

  function isAccepted(candidate: Uint8Array): boolean {
    try {
      return isSigStructSigned(parseSigStruct(candidate));
    } catch (error) {
      if (error instanceof AttestationError) return false;
      throw error;
    }
  }

  test("it has a valid signature, a date, a measurement and a signer", () => {
    expect(isAccepted(bytes)).toBe(true);
    expect(parseSigStruct(bytes)).toMatchObject({
      date: "20200128",
      mrEnclave: bytes.slice(960, 992),
      mrSigner: new Uint8Array(createHash("sha256").update(bytes.slice(128, 512)).digest()),
    });
  });

  // The remaining bytes are Q1 and Q2, which only help the CPU to verify the signature.
  test("a flipped bit in any of the first 1,040 bytes is rejected", () => {
    const offsets = Array.from({ length: 1040 }, (_, offset) => offset);
    expect(offsets.filter((offset) => isAccepted(flipBit(bytes, offset)))).toEqual([]);
  });
});
