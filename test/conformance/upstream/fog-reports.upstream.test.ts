import { X509Certificate } from "node:crypto";
import { AccountKey } from "@mobilecoin-ts/account";
import { INTEL_SGX_ROOT, type TrustedIdentity } from "@mobilecoin-ts/attestation";
import {
  FogError,
  type FogReportList,
  ReportResolver,
  reportListCodec,
  unverifiedIngressKey,
  verifyReportChain,
} from "@mobilecoin-ts/fog";
import { mainnet, testnet } from "@mobilecoin-ts/sdk";
import { WireError } from "@mobilecoin-ts/wire";
import { describe, expect, test } from "vitest";
import { flipBit, listOffsets } from "./bit-flips.ts";
import { type RecordedIasReport, testIasReport } from "./recorded-ias-report.ts";
import { readEnclaveIdentity, readSignerIdentity, SwiftFixture } from "./swift-fixtures.ts";

interface Recording extends Omit<RecordedIasReport, "report"> {
  /** The report server's response. */
  readonly bytes: Uint8Array;
  readonly expiry: bigint;
}

const INGEST_PRODUCT_ID = 4;
const REPORT_URL = "fog://fog.example.com";

function readPublicKeyInfo(certificate: Uint8Array): Uint8Array {
  return new Uint8Array(new X509Certificate(certificate).publicKey.export({ type: "spki", format: "der" }));
}

/** Returns a function that resolves a response as a sender does, for a recipient who endorses `authoritySpki`. */
function createSender({ date, isDebug }: Recording, authoritySpki: Uint8Array, identity: TrustedIdentity) {
  const fog = { reportUrl: REPORT_URL, reportId: "", authoritySpki };
  const address = AccountKey.fromRootEntropy(new Uint8Array(32), fog).subaddress(0n);
  const resolver = new ReportResolver({
    identities: [identity],
    root: INTEL_SGX_ROOT,
    allowDebug: isDebug,
    time: () => new Date(date),
  });
  return (list: FogReportList) => {
    resolver.add(REPORT_URL, list);
    return resolver.resolve(address);
  };
}

/** Declares the tests for one response in the current suite. */
function testResponse(recording: Recording): void {
  const { bytes, expiry, date, signer } = recording;
  const list = reportListCodec.decode(bytes);
  const evidence = list.reports[0]?.evidence;
  if (evidence?.case !== "verificationReport") throw new Error("expected a report with IAS evidence");
  const root = list.chain.at(-1)!;
  const resolve = createSender(recording, readPublicKeyInfo(root), signer);

  test("the response has one report and three certificates, and encodes to the same length and value", () => {
    expect(list.reports).toMatchObject([{ fogReportId: "", publicKeyExpiry: expiry }]);
    expect(list.chain).toHaveLength(3);
    // The field order may differ from the server's.
    const encoded = reportListCodec.encode(list);
    expect(encoded).toHaveLength(bytes.length);
    expect(reportListCodec.decode(encoded)).toEqual(list);
  });

  test("the chain yields the leaf and root keys that OpenSSL reads", () => {
    expect(verifyReportChain(list.chain, new Date(date))).toEqual({
      leafPublicKey: readPublicKeyInfo(list.chain[0]!).slice(-32),
      authoritySpki: readPublicKeyInfo(root),
    });
  });

  test("a sender obtains the attested ingress key and its expiry", () => {
    const key = resolve(list);
    expect(key.expiry).toBe(expiry);
    expect(key.ingressPublicKey.encode()).toEqual(unverifiedIngressKey(evidence));
  });

  test("a sender rejects an extended expiry and a chain without its intermediate or root", () => {
    const rejection = expect.objectContaining({ code: "Authority" });
    const reports = list.reports.map((report) => ({ ...report, publicKeyExpiry: expiry + 1n }));
    expect(() => resolve({ ...list, reports })).toThrow(rejection);
    expect(() => resolve({ ...list, chain: list.chain.toSpliced(1, 1) })).toThrow(rejection);
    expect(() => resolve({ ...list, chain: list.chain.slice(0, 2) })).toThrow(rejection);
  });

  test("a sender rejects sampled bit flips in the report, the signed certificates and the signature", () => {
    // An address endorses only the root's key, so the rest of that certificate is not authenticated.
    const rootOffset = Buffer.from(bytes).indexOf(root);
    const offsets = [
      ...listOffsets(0, rootOffset, 251),
      ...listOffsets(rootOffset + root.length, bytes.length, 17),
    ];
    const accepted = offsets.filter((offset) => {
      try {
        resolve(reportListCodec.decode(flipBit(bytes, offset)));
        return true;
      } catch (error) {
        if (error instanceof FogError || error instanceof WireError) return false;
        throw error;
      }
    });
    expect(offsets.length).toBeGreaterThan(25);
    expect(accepted).toEqual([]);
  });

  testIasReport({ ...recording, report: evidence.value });
}

describe("Two live Fog reports of 2021 from debug enclaves verify, and damaged copies are rejected", () => {
  const enclave = {
    signer: readSignerIdentity("debug", INGEST_PRODUCT_ID),
    securityVersion: 1,
    isDebug: true,
  };

  describe("2021-03-03", () => {
    const fixture = new SwiftFixture("FogResolver", "Default");
    const bytes = fixture.base64("reportResponseB64");
    testResponse({ ...enclave, date: "2021-03-03", bytes, expiry: fixture.integer("reportPubkeyExpiry") });
  });

  describe("2021-09-21", () => {
    const bytes = new SwiftFixture("FogResolver", "TxOutMemo").hex("reportResponseHex");
    // This fixture does not state its expiry block. The server's signature confirms the value.
    testResponse({ ...enclave, date: "2021-09-21", bytes, expiry: 2640n });
  });
});

describe("A live Fog report of 2024-01-11 from a production enclave verifies under the test network preset's authority", () => {
  const fixture = new SwiftFixture("FogResolver", "TestNet");
  const recording: Recording = {
    bytes: fixture.base64("reportResponseB64"),
    expiry: fixture.integer("reportPubkeyExpiry"),
    signer: readSignerIdentity("testnet", INGEST_PRODUCT_ID),
    date: "2024-01-11",
    securityVersion: 7,
    isDebug: false,
  };
  const list = reportListCodec.decode(recording.bytes);
  const ingest = readEnclaveIdentity("FogReport");

  testResponse(recording);

  test("a test network address resolves with the measurement that the Swift SDK expects", () => {
    expect(createSender(recording, testnet.fog!.authoritySpki, ingest)(list).expiry).toBe(recording.expiry);
  });

  test("a main network address does not endorse this authority", () => {
    const resolve = createSender(recording, mainnet.fog!.authoritySpki, ingest);
    expect(() => resolve(list)).toThrow(expect.objectContaining({ code: "Authority" }));
  });

  test("a sender who expects another enclave rejects the report", () => {
    const resolve = createSender(recording, testnet.fog!.authoritySpki, readEnclaveIdentity("FogView"));
    expect(() => resolve(list)).toThrow(expect.objectContaining({ code: "IngestReport" }));
  });
});
