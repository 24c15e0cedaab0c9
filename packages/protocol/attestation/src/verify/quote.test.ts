import { concat, utf8 } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { der } from "../simulation/der-writer.ts";
import { labEvidence, sgxExtension } from "../testing/evidence-lab.ts";
import { editDer, runCheck } from "../testing/x509-lab.ts";
import { pckChainOf, platformTcbOf, SGX_EXTENSION } from "./pck-certificates.ts";
import { parseQuote } from "./quote.ts";
import { encodeReportBody, parseReportBody } from "./report-body.ts";

const bytes = labEvidence().evidence.quote;
const pad = (length: number) => concat(bytes, new Uint8Array(length - bytes.length));
/** A quote without authentication or certification data. Byte 1014 is the certification data type. */
const shortest = bytes.slice(0, 1020).fill(0, 1012).with(1014, 1);

test.each([
  ["no bytes", "InputLength", new Uint8Array(0)],
  ["the minimum length", "accepted", shortest],
  ["the maximum length", "accepted", pad(2 ** 20)],
  ["more than the maximum length", "InputLength", pad(2 ** 20 + 1)],
  ["truncated authentication data", "InputLength", shortest.with(1012, 1)],
  ["truncated certification data", "InputLength", shortest.with(1016, 1)],
  ["certification data type 0", "CertificationDataType", shortest.with(1014, 0)],
  ["certification data type 7", "accepted", shortest.with(1014, 7)],
  ["a zero signature", "Ecdsa", bytes.slice().fill(0, 436, 500)],
  ["a key that is not on the curve", "Ecdsa", bytes.slice().fill(1, 500, 564)],
  ["a zero quoting enclave signature", "Ecdsa", bytes.slice().fill(0, 948, 1012)],
])("parsing a quote with %s: %s", (_name, expected, quote) => {
  expect(runCheck(() => parseQuote(quote))).toBe(expected);
});

test("a report body has exactly 384 bytes", () => {
  expect(runCheck(() => parseReportBody(new Uint8Array(385)))).toBe("InputLength");
});

describe("a quote's certificates", () => {
  const checkPem = (edit: (first: string) => string) => {
    const quote = parseQuote(bytes);
    const [first = ""] = new TextDecoder().decode(quote.certificationData).split(/(?=-----BEGIN)/);
    return runCheck(() => pckChainOf({ ...quote, certificationData: utf8(edit(first)) }, true));
  };
  const readPlatform = (extension: Uint8Array | undefined) =>
    platformTcbOf({
      ...pckChainOf(parseQuote(bytes), true)[0]!,
      extensions: new Map(extension && [[SGX_EXTENSION, extension]]),
    });
  const changeType = (...path: number[]) =>
    editDer(sgxExtension(), path, ([oid, value]) => [oid!, value!.with(0, 0x0c)]);

  test("number at most ten, and cannot start with a NUL", () => {
    expect(checkPem((pem) => pem.repeat(10))).toBe("accepted");
    expect(checkPem((pem) => pem.repeat(11))).toBe("Der");
    expect(checkPem((pem) => `\0${pem}`)).toBe("NotCanonical");
  });

  test.each([
    ["no SGX extension", "MissingSgxExtension", undefined],
    ["no TCB", "MissingSgxExtension", sgxExtension({ leaveOut: "2" })],
    ["a TCB of the wrong type", "Der", changeType(0)],
    ["a component version of the wrong type", "Der", changeType(0, 1, 0)],
    ["an FMSPC of the wrong type", "Der", changeType(2)],
    [
      "two values for one identifier",
      "Der",
      editDer(sgxExtension(), [2], (pair) => [...pair, der.integer(0)]),
    ],
  ])("are rejected with %s", (_name, code, extension) => {
    expect(runCheck(() => readPlatform(extension))).toBe(code);
  });

  test("list the 16 component versions in the order of their identifiers, and then the PCE version", () => {
    const versions = Array.from({ length: 17 }, (_, i) => 101 + i);
    const members = versions.map((svn, i) =>
      der.sequence(der.oid(`1.2.840.113741.1.13.1.2.${i + 1}`), der.integer(svn)),
    );
    expect(readPlatform(editDer(sgxExtension(), [0, 1], () => members))).toMatchObject({
      componentSvns: versions.slice(0, 16),
      pceSvn: 117,
    });
  });

  test("may have a repeated value or a PCE id of the wrong type, which are ignored", () => {
    const repeated = der.sequence(der.oid(`${SGX_EXTENSION}.4`), der.octets(new Uint8Array(6)));
    const platform = readPlatform(editDer(changeType(1), [], (pairs) => [...pairs, repeated]));
    expect(platform).toMatchObject({ fmspc: new Uint8Array(6).fill(0xf0), pceId: undefined });
  });
});

test("every field of a report body round-trips, and must have the correct length", () => {
  const body = parseReportBody(Uint8Array.from({ length: 384 }, (_, i) => i));
  expect(parseReportBody(encodeReportBody(body))).toEqual(body);
  expect(runCheck(() => encodeReportBody({ mrEnclave: new Uint8Array(31) }))).toBe("InputLength");
});
