/**
 * Checks every declaration of a Fog report's field numbers against bytes that are laid out from the specification (07
 * section 2.3 and 05 section 2.5). A round trip cannot detect a wrong number, because our encoder would share it.
 */
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import {
  type AttestationEvidence,
  type DcapEvidence,
  decodeEvidence,
  encodeEvidence,
  type VerificationReport,
} from "@mobilecoin-ts/attestation";
import { utf8 } from "@mobilecoin-ts/crypto";
import { type FogReportList, reportListCodec } from "@mobilecoin-ts/fog";
import { ReportResponseSchema } from "@mobilecoin-ts/wire/gen/report_pb";
import { describe, expect, test } from "vitest";
import { archiveBlockMessage } from "../../packages/protocol/ledger/src/archive-messages.ts";

/** Lays out a length-delimited field (wire type 2) whose number is below 16 and whose length is below 16,384. */
function field(number: number, ...parts: readonly (Uint8Array | string)[]): Uint8Array {
  const content = join(...parts);
  const { length } = content;
  const varint = length < 0x80 ? [length] : [0x80 | (length & 0x7f), length >> 7];
  return Uint8Array.of((number << 3) | 2, ...varint, ...content);
}

function join(...parts: readonly (Uint8Array | string)[]): Uint8Array {
  return Uint8Array.from(parts.flatMap((part) => [...(typeof part === "string" ? utf8(part) : part)]));
}

// Every field has a different value, so that swapping two numbers also fails.
const IAS_BYTES = join(field(1, field(1, "RSA")), field(2, "signer"), field(2, "Intel"), field(3, "body"));
const ias = {
  signature: utf8("RSA"),
  chain: [utf8("signer"), utf8("Intel")],
  httpBody: "body",
} satisfies VerificationReport;

const DCAP_BYTES = join(
  field(1, field(1, "quote")),
  field(
    2,
    field(1, "PCK issuer"),
    field(2, "root CRL"),
    field(3, "PCK CRL"),
    field(4, "TCB issuer"),
    field(5, "TCB info"),
    field(6, "QE issuer"),
    field(7, "QE identity"),
  ),
  field(3, field(1, "nonce"), field(2, "key"), field(3, "ingress key")),
);
const dcap = {
  quote: utf8("quote"),
  collateral: {
    pckCrlIssuerChain: [utf8("PCK issuer")],
    rootCaCrl: utf8("root CRL"),
    pckCrl: utf8("PCK CRL"),
    tcbInfoIssuerChain: [utf8("TCB issuer")],
    tcbInfo: "TCB info",
    qeIdentityIssuerChain: [utf8("QE issuer")],
    qeIdentity: "QE identity",
  },
  reportData: { nonce: utf8("nonce"), key: utf8("key"), customIdentity: utf8("ingress key") },
} satisfies DcapEvidence;

/** `pubkey_expiry` is field 3 with wire type 1: eight little-endian bytes. */
const EXPIRY_BYTES = Uint8Array.of((3 << 3) | 1, 0x01, 0x02, 0x03, 0x04, 0x05, 0x06, 0x07, 0x88);
const EXPIRY = 0x8807_0605_0403_0201n;

function layOutResponse(...reportFields: readonly Uint8Array[]): Uint8Array {
  return join(
    field(1, field(1, "east"), ...reportFields),
    field(2, "leaf"),
    field(2, "root"),
    field(3, "Ed25519"),
  );
}

const signed = { chain: [utf8("leaf"), utf8("root")], signature: utf8("Ed25519") };

describe.each([
  {
    name: "IAS",
    evidence: { case: "verificationReport", value: ias } satisfies AttestationEvidence,
    generated: {
      case: "verificationReport",
      value: { sig: { contents: ias.signature }, chain: ias.chain, httpBody: ias.httpBody },
    } as const,
    inReport: field(2, IAS_BYTES),
    inHandshake: IAS_BYTES,
    inBlockMetadata: field(3, IAS_BYTES),
  },
  {
    name: "DCAP",
    evidence: { case: "dcapEvidence", value: dcap } satisfies AttestationEvidence,
    generated: { case: "dcapEvidence", value: { ...dcap, quote: { data: dcap.quote } } } as const,
    inReport: field(4, DCAP_BYTES),
    inHandshake: field(4, DCAP_BYTES),
    inBlockMetadata: field(5, DCAP_BYTES),
  },
])("a Fog report with $name evidence", ({ evidence, generated, inReport, inHandshake, inBlockMetadata }) => {
  // Protobuf allows the fields in any order.
  const layouts = [layOutResponse(inReport, EXPIRY_BYTES), layOutResponse(EXPIRY_BYTES, inReport)];

  test("the report codec uses the specified field numbers and types", () => {
    const list: FogReportList = {
      reports: [{ fogReportId: "east", evidence, publicKeyExpiry: EXPIRY }],
      ...signed,
    };
    for (const bytes of layouts) expect(reportListCodec.decode(bytes)).toEqual(list);
    expect(layouts).toContainEqual(reportListCodec.encode(list));
  });

  test("the generated gRPC schema uses the specified field numbers and types", () => {
    const response = create(ReportResponseSchema, {
      reports: [{ fogReportId: "east", attestationEvidence: generated, pubkeyExpiry: EXPIRY }],
      ...signed,
    });
    for (const bytes of layouts) expect(fromBinary(ReportResponseSchema, bytes)).toEqual(response);
    expect(layouts).toContainEqual(toBinary(ReportResponseSchema, response));
  });

  test("its evidence has the same layout in a handshake", () => {
    expect(decodeEvidence(inHandshake)).toEqual(evidence);
    expect(encodeEvidence(evidence)).toEqual(inHandshake);
  });

  test("its evidence has the same layout in an archive block", () => {
    // The path is ArchiveBlock.v1, ArchiveBlockV1.metadata, BlockMetadata.contents.
    const bytes = field(1, field(4, field(1, inBlockMetadata)));
    const { block } = archiveBlockMessage.decode(bytes, { form: "wire" });
    expect(block.value?.metadata?.contents?.attestationEvidence).toMatchObject(generated);
  });
});
