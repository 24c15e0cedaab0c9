/**
 * Checks the binary layouts against Intel's specifications, with a distinct value in every field. The offsets are
 * literal, and no input comes from our encoders, because a mistake that an encoder shares with its decoder survives a
 * round trip.
 */
import { createHash } from "node:crypto";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { p256 } from "@noble/curves/nist.js";
import { describe, expect, test } from "vitest";
import { parseQuote } from "./quote.ts";
import { encodeReportBody, isDebug, parseReportBody, type ReportBody } from "./report-body.ts";
import { parseSigStruct, type SigStruct } from "./sigstruct.ts";
import { reportDataHash } from "./verified-evidence.ts";

/** Returns bytes that count up from `first`, so that a shifted or reversed field has another value. */
const countFrom = (first: number, length: number) => Uint8Array.from({ length }, (_, i) => first + i);

const hash = (...parts: Uint8Array[]) =>
  new Uint8Array(createHash("sha256").update(Buffer.concat(parts)).digest());

/** Returns a structure with each field at its offset, and zeros elsewhere. A string is the field's bytes in hex. */
function layOut(length: number, fields: Readonly<Record<number, Uint8Array | string>>): Uint8Array {
  const bytes = new Uint8Array(length);
  for (const [offset, value] of Object.entries(fields)) {
    bytes.set(typeof value === "string" ? hexToBytes(value) : value, Number(offset));
  }
  return bytes;
}

const body: ReportBody = {
  cpuSvn: countFrom(0x10, 16),
  miscSelect: 0x24232221,
  isvExtProdId: countFrom(0x30, 16),
  attributesFlags: 0x4847464544434241n,
  xfrm: 0x5857565554535251n,
  mrEnclave: countFrom(0x60, 32),
  mrSigner: countFrom(0x80, 32),
  configId: countFrom(0xa0, 64),
  isvProdId: 0xe2e1,
  isvSvn: 0xe4e3,
  configSvn: 0xe6e5,
  isvFamilyId: countFrom(0xf0, 16),
  reportData: countFrom(0x01, 64),
};

// Intel 64 and IA-32 Architectures Software Developer's Manual, volume 3D, "Layout of REPORT".
const bodyBytes = layOut(384, {
  0: body.cpuSvn,
  16: "21222324", // MISCSELECT
  32: body.isvExtProdId,
  48: "4142434445464748", // ATTRIBUTES.FLAGS
  56: "5152535455565758", // ATTRIBUTES.XFRM
  64: body.mrEnclave,
  128: body.mrSigner,
  192: body.configId,
  256: "e1e2", // ISVPRODID
  258: "e3e4", // ISVSVN
  260: "e5e6", // CONFIGSVN
  304: body.isvFamilyId,
  320: body.reportData,
});

describe("a report body", () => {
  test("is parsed from Intel's offsets", () => {
    expect(parseReportBody(bodyBytes)).toEqual(body);
  });

  test("is encoded at Intel's offsets", () => {
    expect(encodeReportBody(body)).toEqual(bodyBytes);
  });

  test("describes a debug enclave only if bit 1 of its attributes is set", () => {
    const bits = Array.from({ length: 128 }, (_, bit) => bit);
    const setAttribute = (bit: number) => new Uint8Array(384).with(48 + (bit >> 3), 1 << (bit & 7));
    expect(bits.filter((bit) => isDebug(parseReportBody(setAttribute(bit))))).toEqual([1]);
  });
});

// Intel SGX ECDSA Quote Library API, appendix A, "Quote Format".
test("a quote is parsed from Intel's offsets", () => {
  const qeReportBytes = bodyBytes.with(256, 0x71).with(258, 0x73);
  const fields = {
    qeVendorId: countFrom(0x20, 16),
    userData: countFrom(0x30, 20),
    signature: countFrom(0x50, 64),
    attestationKey: p256.Point.BASE.toBytes(false).slice(1),
    qeReportSignature: countFrom(0x90, 64),
    authData: countFrom(0xd0, 258),
    certificationData: countFrom(0xe0, 259),
  };
  const bytes = layOut(1540, {
    0: "0300", // Version
    2: "1112", // Attestation Key Type
    8: "1314", // QE SVN
    10: "1516", // PCE SVN
    12: fields.qeVendorId,
    28: fields.userData,
    48: bodyBytes,
    432: "1718191a", // Quote Signature Data Len
    436: fields.signature,
    500: fields.attestationKey,
    564: qeReportBytes,
    948: fields.qeReportSignature,
    1012: "0201", // QE Authentication Data: Size
    1014: fields.authData,
    1272: "0500", // Certification Data Type
    1274: "03010000", // QE Certification Data: Size
    1278: fields.certificationData,
  });

  expect(parseQuote(bytes)).toEqual({
    ...fields,
    version: 3,
    attestationKeyType: 0x1211,
    qeSvn: 0x1413,
    pceSvn: 0x1615,
    reportBody: body,
    signedBytes: bytes.slice(0, 432),
    signatureDataLength: 0x1a191817,
    qeReportBytes,
    qeReportBody: { ...body, isvProdId: 0xe271, isvSvn: 0xe473 },
    certificationDataType: 5,
    trailingBytes: 3,
  });
});

// Software Developer's Manual, volume 3D, "Layout of Enclave Signature Structure (SIGSTRUCT)".
test("a SIGSTRUCT is parsed from Intel's offsets", () => {
  const header = hexToBytes("06000000e10000000000010000000000");
  const modulus = countFrom(0x10, 384);
  const signature = countFrom(0x20, 384);
  const mrEnclave = countFrom(0x80, 32);
  const bytes = layOut(1808, {
    0: header,
    16: "86800000", // VENDOR
    20: "30112420", // DATE
    24: "01010000600000006000000001000000", // HEADER2
    40: "01020304", // SWDEFINED
    128: modulus,
    512: "05060708", // EXPONENT
    516: signature,
    900: "31323334", // MISCSELECT
    904: "35363738", // MISCMASK
    928: "4142434445464748", // ATTRIBUTES.FLAGS
    936: "5152535455565758", // ATTRIBUTES.XFRM
    944: countFrom(0x60, 16), // ATTRIBUTEMASK
    960: mrEnclave,
    1024: "a1a2", // ISVPRODID
    1026: "a3a4", // ISVSVN
    1040: countFrom(0xb0, 384), // Q1
    1424: countFrom(0xc0, 384), // Q2
  });

  expect(parseSigStruct(bytes)).toEqual({
    header,
    vendor: hexToBytes("86800000"),
    date: "20241130",
    modulus,
    exponent: 0x08070605,
    signature,
    mrSigner: hash(modulus),
    miscSelect: 0x34333231,
    attributesFlags: 0x4847464544434241n,
    xfrm: 0x5857565554535251n,
    mrEnclave,
    isvProdId: 0xa2a1,
    isvSvn: 0xa4a3,
    signedBytes: Uint8Array.of(...bytes.slice(0, 128), ...bytes.slice(900, 1028)),
  } satisfies SigStruct);
});

// MobileCoin defines this layout (05 section 2.8).
test.each([
  ["a custom identity", countFrom(0x40, 32)],
  ["an all-zero custom identity", new Uint8Array(32)],
  ["no custom identity", new Uint8Array(0)],
])(
  "report data with %s hashes the nonce, the key and the identity in that order",
  (_name, customIdentity) => {
    const nonce = countFrom(0x10, 16);
    const key = countFrom(0x20, 32);
    expect(reportDataHash({ nonce, key, customIdentity })).toEqual(hash(nonce, key, customIdentity));
  },
);
