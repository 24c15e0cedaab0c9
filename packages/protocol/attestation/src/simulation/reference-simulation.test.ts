import { X509Certificate } from "node:crypto";
import { bytesToHex, concat, utf8 } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { sha256 } from "@noble/hashes/sha2.js";
import { describe, expect, test } from "vitest";
import { AttestationError } from "../error.ts";
import type { DcapEvidence } from "../evidence.ts";
import { developmentAuthority, NOW } from "../testing/attested-endpoints.ts";
import { type DcapVerificationOptions, verifyDcapEvidence } from "../verify/dcap.ts";
import { encodeReportBody } from "../verify/report-body.ts";
import { type AttestationRoot, INTEL_SGX_ROOT } from "../verify/roots.ts";
import { reportDataHash } from "../verify/verified-evidence.ts";
import { distinguishedName, extension, newSigningKey, rawPublicKey, signRaw } from "./certificates.ts";
import { der } from "./der-writer.ts";
import { simulatedMeasurement, simulatedReportBody } from "./measurement.ts";
import { referenceSimulationAuthority } from "./reference-simulation.ts";
import { SimulatedQuotingEnclave } from "./simulated-quoting-enclave.ts";

const authority = referenceSimulationAuthority({ now: NOW });
const contents = {
  nonce: new Uint8Array(16).fill(1),
  key: new Uint8Array(32).fill(2),
  customIdentity: new Uint8Array(32).fill(3),
};
const reportData = concat(reportDataHash(contents), new Uint8Array(32));
const program = simulatedMeasurement(new Uint8Array(32).fill(7), 1);

function verdict(evidence: DcapEvidence, root: AttestationRoot, more: Partial<DcapVerificationOptions> = {}) {
  const { mrEnclave } = program;
  const identity = { kind: "mrEnclave", mrEnclave, configAdvisories: [], hardeningAdvisories: [] } as const;
  try {
    return verifyDcapEvidence(evidence, { identities: [identity], root, time: NOW, ...more }).trust;
  } catch (error) {
    if (error instanceof AttestationError) return error.code;
    throw error;
  }
}

const pem = (certificate: Uint8Array) => new X509Certificate(certificate).toString();

/**
 * Builds evidence like the reference's simulation, which uses one certificate for every purpose and leaves many fields
 * empty.
 */
async function evidenceOfReference(): Promise<DcapEvidence> {
  const [platform, attestation] = [newSigningKey(systemRandom), newSigningKey(systemRandom)];
  const sgx = "1.2.840.113741.1.13.1";
  const member = (suffix: string, value: Uint8Array) => der.sequence(der.oid(`${sgx}.${suffix}`), value);
  const versions = Array.from({ length: 17 }, (_, i) => member(`2.${i + 1}`, der.integer(0)));
  const leaf = authority.issue({
    serial: Uint8Array.of(2),
    subject: distinguishedName("Simulation Intel SGX Attestation Report Signer"),
    publicKey: platform.publicKey,
    notBefore: new Date(NOW.getTime() - 3_600_000),
    notAfter: new Date(NOW.getTime() + 29 * 24 * 3_600_000),
    extensions: [
      extension(
        sgx,
        der.sequence(
          member("1", der.octets(utf8("1234562890123456"))),
          member("2", der.sequence(...versions, member("2.18", der.octets(utf8("0000000000000000"))))),
          member("3", der.octets(utf8("12"))),
          member("4", der.octets(Uint8Array.of(0x01, 0x23, 0x45, 0x67, 0x89, 0xab))),
          member("4", der.enumerated(0)),
        ),
      ),
    ],
  });
  const chain = [leaf, authority.root.der];
  const stated = (name: string, value: object) => {
    const text = JSON.stringify({
      ...value,
      issueDate: "2026-11-21T07:00:00Z",
      nextUpdate: "2026-12-21T07:00:00Z",
      tcbEvaluationDataNumber: 12,
    });
    return `{"${name}":${text},"signature":"${bytesToHex(signRaw(platform, utf8(text)))}"}`;
  };
  const level = { tcbDate: "2021-11-10T00:00:00Z", tcbStatus: "UpToDate" };
  const svns = Array.from({ length: 16 }, () => ({ svn: 0 }));
  const mrSigner = "1234567890ABCDEFFEDCBA09876543211234567890ABCDEFFEDCBA0987654321";
  // This comes from an unrelated issuer, just as the reference reuses Intel's.
  const list = (await developmentAuthority).revoke({ thisUpdate: NOW, nextUpdate: NOW, revoked: [] });

  // A debug enclave, like every enclave in the reference's simulation.
  const body = simulatedReportBody({
    ...program,
    productId: 1,
    securityVersion: 10,
    reportData,
    debug: true,
  });
  const signed = concat(Uint8Array.of(3, 0, 2, 0), new Uint8Array(44), body);
  const key = rawPublicKey(attestation);
  const qeReport = encodeReportBody({
    mrSigner: Uint8Array.from(Buffer.from(mrSigner, "hex")),
    reportData: concat(sha256(key), new Uint8Array(32)),
  });
  const text = utf8(`${chain.map(pem).join("")}\0`);
  const length = new Uint8Array(Uint32Array.of(text.length).buffer);
  return {
    quote: concat(
      signed,
      new Uint8Array(4),
      signRaw(attestation, signed),
      key,
      qeReport,
      signRaw(platform, qeReport),
      Uint8Array.of(0, 0, 5, 0),
      length,
      text,
    ),
    collateral: {
      pckCrlIssuerChain: chain,
      rootCaCrl: list,
      pckCrl: list,
      tcbInfoIssuerChain: chain,
      tcbInfo: stated("tcbInfo", {
        id: "SGX",
        version: 3,
        fmspc: "0123456789AB",
        pceId: "0000",
        tcbType: 0,
        tcbLevels: [{ tcb: { sgxtcbcomponents: svns, pcesvn: 0 }, ...level }],
      }),
      qeIdentityIssuerChain: chain,
      qeIdentity: stated("enclaveIdentity", {
        id: "QE",
        version: 2,
        miscselect: "00000000",
        miscselectMask: "FFFFFFFF",
        attributes: "0".repeat(32),
        attributesMask: "F".repeat(32),
        mrsigner: mrSigner,
        isvprodid: 0,
        tcbLevels: [{ tcb: { isvsvn: 0 }, ...level }],
      }),
    },
    reportData: contents,
  };
}

/** Builds the evidence that this project's simulated enclaves present under a root. */
async function ownEvidence(under = authority): Promise<DcapEvidence> {
  const enclave = new SimulatedQuotingEnclave({ authority: under, now: () => NOW });
  const body = simulatedReportBody({ ...program, productId: 1, securityVersion: 10, reportData });
  return { ...(await enclave.quote(body)), reportData: contents };
}

describe("the reference's simulation root", () => {
  test("has the key and name that are built into the reference", () => {
    // The first 32 bytes of HC-128 with an all-zero seed, computed with the reference's crates.
    expect(bytesToHex(authority.secrets().privateKey)).toBe(
      "82001573a003fd3b7fd72ffb0eaf63aac62f12deb629dca72785a66268ec758b",
    );
    const { subject, issuer, ca } = new X509Certificate(authority.root.der);
    expect(subject.split("\n")).toEqual([
      "C=US",
      "ST=CA",
      "L=Santa Clara",
      "O=Intel Corporation",
      "CN=Simulation Intel SGX Attestation Report Signing CA",
    ]);
    expect([issuer, ca]).toEqual([subject, true]);
    const seeded = referenceSimulationAuthority({ now: NOW, seed: new Uint8Array(32).fill(1) });
    expect(seeded.secrets().privateKey).not.toEqual(authority.secrets().privateKey);
  });

  test("signs platform certificates directly, and the resulting evidence passes strict verification", async () => {
    const evidence = await ownEvidence();
    const begin = "-----BEGIN";
    const [, leaf, root, ...more] = new TextDecoder().decode(evidence.quote).split(begin);
    expect(more).toEqual([]);
    const { publicKey } = new X509Certificate(`${begin}${root}`);
    expect(new X509Certificate(`${begin}${leaf}`).verify(publicKey)).toBe(true);
    expect(verdict(evidence, authority.root)).toBe("development");
    expect(verdict(evidence, authority.root, { strict: true })).toBe("development");
    // Each build of the reference has a different certificate for the same key.
    const ofBuild = referenceSimulationAuthority({ now: new Date(NOW.getTime() - 1e9) });
    expect(verdict(evidence, ofBuild.root)).toBe("development");
  });

  test("validates the reference's enclaves only for verifiers that trust it", async () => {
    const evidence = await evidenceOfReference();
    expect(verdict(evidence, authority.root)).toBe("development");
    expect(verdict(evidence, authority.root, { time: new Date("2027-01-01") })).toBe("TcbInfoExpired");
    const others = [INTEL_SGX_ROOT, (await developmentAuthority).root];
    for (const root of others) {
      expect(verdict(evidence, root, { strict: false, allowDebug: true })).toBe("SignatureVerification");
      expect(verdict(await ownEvidence(), root)).toBe("SignatureVerification");
    }
    expect(verdict(await ownEvidence(await developmentAuthority), authority.root)).toBe(
      "SignatureVerification",
    );
  });
});
