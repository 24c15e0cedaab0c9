import { sign } from "node:crypto";
import { concat, utf8 } from "@mobilecoin-ts/crypto";
import { base64 } from "@scure/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LAB_PROGRAM, LAB_TIME, labEvidence } from "../testing/evidence-lab.ts";
import { getRsaKeys } from "../testing/rsa-keys.ts";
import { AUTHORITY, createParty, issueCertificate, runCheck } from "../testing/x509-lab.ts";
import { verifyDcapQuote } from "./dcap.ts";
import { verifyIasReport } from "./ias.ts";
import { encodeReportBody } from "./report-body.ts";

/** The bit to flip in the first byte. It varies with the seed, so that every bit is eventually covered. */
const FIRST_BIT = (fc.readConfigureGlobal().seed ?? 0) & 7;

const identities = [
  { kind: "mrEnclave", mrEnclave: LAB_PROGRAM, configAdvisories: [], hardeningAdvisories: [] },
] as const;

/**
 * Checks that `verify` accepts the bytes and rejects their single-bit corruptions, and returns the error codes. Every
 * bit is flipped in the `bitwise` bytes, which are parsed as numbers. In the others, one bit is flipped, rotating from
 * byte to byte.
 */
function checkFlips(
  bytes: Uint8Array,
  verify: (corrupted: Uint8Array) => unknown,
  bitwise: readonly number[] = [],
): string[] {
  verify(bytes);
  const codes = new Set<string>();
  for (const [offset, byte] of bytes.entries()) {
    for (const bit of bitwise.includes(offset) ? [0, 1, 2, 3, 4, 5, 6, 7] : [(FIRST_BIT + offset) % 8]) {
      const code = runCheck(() => verify(bytes.with(offset, byte ^ (1 << bit))));
      expect(code, `byte ${offset}, bit ${bit}`).not.toBe("accepted");
      codes.add(code);
    }
  }
  return [...codes];
}

test("a quote with a flipped bit in any byte is rejected", () => {
  const { evidence, root } = labEvidence({ certificationText: (pem) => `${pem}\0` });
  const { quote, collateral } = evidence;
  const certification = 1014 + new DataView(quote.buffer).getUint16(1012, true);
  // The version, the key type, the three lengths and the certification data type (05 section 2.9).
  const numbers = [0, 1, 2, 3, 432, 433, 434, 435, 1012, 1013].concat(
    Array.from({ length: 6 }, (_, i) => certification + i),
  );
  const verify = (bytes: Uint8Array) =>
    verifyDcapQuote(bytes, collateral, { identities, root, time: LAB_TIME });
  expect(checkFlips(quote, verify, numbers)).toEqual(
    expect.arrayContaining(["SignatureVerification", "NotCanonical", "QeReportData"]),
  );
});

test("an IAS report with a flipped bit in any byte of its body or signature is rejected", () => {
  const root = createParty("root");
  const signer = createParty("signer", getRsaKeys());
  const rootDer = issueCertificate(root, root, AUTHORITY);
  const chain = [issueCertificate(root, signer), rootDer];
  const quote = concat(new Uint8Array(48), encodeReportBody({ mrEnclave: LAB_PROGRAM }));
  const body = utf8(
    JSON.stringify({
      id: "1",
      timestamp: "2021-01-01T00:00:00",
      version: 4,
      isvEnclaveQuoteStatus: "OK",
      isvEnclaveQuoteBody: base64.encode(quote),
    }),
  );
  const valid = new Uint8Array(sign("sha256", body, signer.privateKey));
  // Invalid UTF-8 decodes to a different string.
  const verify = (text: Uint8Array, signature: Uint8Array) =>
    verifyIasReport({ httpBody: new TextDecoder().decode(text), signature, chain }, { identities, rootDer });

  expect(checkFlips(body, (text) => verify(text, valid))).toEqual(["BadSignature"]);
  expect(checkFlips(valid, (signature) => verify(body, signature))).toEqual(["BadSignature"]);
});
