import { sign } from "node:crypto";
import { describe, expect, test } from "vitest";
import { getRsaKeys } from "../testing/rsa-keys.ts";
import { type Advisories, allowedAdvisories, areAdvisoriesAllowed, TCB_STATUSES } from "./advisories.ts";
import { iasAdvisories, parseIasReportBody, verifyIasReport } from "./ias.ts";
import { isSigStructSigned, parseSigStruct, SIGSTRUCT_LENGTH } from "./sigstruct.ts";
import { formatTrustedIdentities, parseTrustedIdentities } from "./trusted-identities-file.ts";

const rejected = (code: string) => expect.objectContaining({ code });

describe("the advisory rule", () => {
  const actual = (status: Advisories["status"], ...ids: string[]): Advisories => ({ status, ids });

  test("derives the status from which lists are empty", () => {
    const of = (config: string[], hardening: string[]) => allowedAdvisories(config, hardening).status;
    expect([of([], []), of([], ["a"]), of(["a"], []), of(["a"], ["b"])]).toEqual([
      "UpToDate",
      "SWHardeningNeeded",
      "ConfigurationNeeded",
      "ConfigurationAndSWHardeningNeeded",
    ]);
  });

  test("never allows an out-of-date or revoked platform, regardless of the lists", () => {
    const all = allowedAdvisories(["a"], ["b"]);
    const allowed = TCB_STATUSES.filter((status) => areAdvisoriesAllowed(actual(status), all));
    expect(allowed).toEqual(TCB_STATUSES.slice(3));
  });

  test("requires every advisory id to be allowed, even on an up-to-date platform", () => {
    const hardening = allowedAdvisories([], ["a"]);
    expect(areAdvisoriesAllowed(actual("SWHardeningNeeded", "a"), hardening)).toBe(true);
    expect(areAdvisoriesAllowed(actual("SWHardeningNeeded", "a", "b"), hardening)).toBe(false);
    expect(areAdvisoriesAllowed(actual("UpToDate", "A"), hardening)).toBe(false);
    expect(areAdvisoriesAllowed(actual("ConfigurationNeeded", "a"), hardening)).toBe(false);
  });
});

describe("trusted identities", () => {
  const hex = "ab".repeat(32);

  test.each([{ MRENCLAVE: hex }, { MRSIGNER: hex, product_id: 65535, minimum_svn: 2 }])(
    "allow only the listed advisories, and round-trip (%#)",
    (identity) => {
      const advisories = { mitigated_config_advisories: ["x"], mitigated_hardening_advisories: ["y"] };
      const parsed = parseTrustedIdentities(
        JSON.stringify({ v1: { a: identity }, v2: { a: { ...identity, ...advisories } } }),
      );
      expect(parsed.forEnclave("a")).toMatchObject([
        { configAdvisories: [], hardeningAdvisories: [] },
        { configAdvisories: ["x"], hardeningAdvisories: ["y"] },
      ]);
      expect(parseTrustedIdentities(formatTrustedIdentities(parsed))).toEqual(parsed);
    },
  );

  test("are collected from all releases for an enclave", () => {
    const one = { MRENCLAVE: hex };
    const two = { MRSIGNER: hex, product_id: 1, minimum_svn: 2, mitigated_config_advisories: ["x"] };
    const identities = parseTrustedIdentities(
      JSON.stringify({ v1: { consensus: one }, v2: { consensus: two } }),
    );
    expect(identities.forEnclave("consensus").map(({ kind }) => kind)).toEqual(["mrEnclave", "mrSigner"]);
    expect(() => identities.forEnclave("fog-view")).toThrow(rejected("NoIdentitiesFound"));
  });

  test.each([
    "[]",
    '{"v1": []}',
    '{"v1": {"a": 1}}',
    `{"v1": {"a": {"MRENCLAVE": "${hex}", "product_id": 1}}}`,
    `{"v1": {"a": {"MRENCLAVE": "${hex}", "MRENCLAVE": "${hex}"}}}`,
    `{"v1": {"a": {"MRSIGNER": "${hex}", "product_id": 65536, "minimum_svn": 0}}}`,
    `{"v1": {}, "v1": {}}`,
    '{"v1": {"a": {"MRENCLAVE": "x"}}',
  ])("are not parsed from %s", (json) => {
    expect(() => parseTrustedIdentities(json)).toThrow(rejected("InvalidIdentities"));
  });
});

describe("IAS reports", () => {
  const body = (changes: object) =>
    JSON.stringify({
      id: "1",
      timestamp: "2021-01-01T00:00:00",
      version: 4,
      isvEnclaveQuoteStatus: "OK",
      isvEnclaveQuoteBody: btoa("\0".repeat(432)),
      ...changes,
    });

  test.each<[string, object]>([
    ["no id", { id: undefined }],
    ["a string as the version", { version: "4" }],
    ["an unknown status", { isvEnclaveQuoteStatus: "FINE" }],
    ["a hardening status without an advisory URL", { isvEnclaveQuoteStatus: "SW_HARDENING_NEEDED" }],
    ["a revoked group without platform info", { isvEnclaveQuoteStatus: "GROUP_REVOKED" }],
    ["platform info that is not hex", { platformInfoBlob: "xyz" }],
    ["a quote that is not base64", { isvEnclaveQuoteBody: "!" }],
    ["a short quote", { isvEnclaveQuoteBody: btoa("\0".repeat(431)) }],
    ["advisories that are not a list", { advisoryIDs: "a" }],
  ])("fail to parse with %s", (_name, changes) => {
    expect(() => parseIasReportBody(body(changes))).toThrow(rejected("Parse"));
  });

  test("are rejected if their status is never acceptable", () => {
    for (const isvEnclaveQuoteStatus of ["SIGNATURE_INVALID", "KEY_REVOKED", "SIGRL_VERSION_MISMATCH"]) {
      const read = parseIasReportBody(body({ isvEnclaveQuoteStatus }));
      expect(() => iasAdvisories(read)).toThrow(rejected("QuoteStatus"));
    }
    expect(iasAdvisories(parseIasReportBody(body({})))).toEqual({ status: "UpToDate", ids: [] });
  });

  test("are rejected without a signature that chains to the root, regardless of their contents", () => {
    const report = { signature: new Uint8Array(256), httpBody: body({}) };
    const judge = (chain: Uint8Array[]) => () => verifyIasReport({ ...report, chain }, { identities: [] });
    expect(judge([])).toThrow(rejected("NoChain"));
    expect(judge([new Uint8Array(4)])).toThrow(rejected("BadSignature"));
  });
});

describe("SIGSTRUCT", () => {
  const sample = new Uint8Array(SIGSTRUCT_LENGTH);
  sample.set(Buffer.from("06000000e10000000000010000000000", "hex"), 0);
  sample.set(Buffer.from("28012020", "hex"), 20);
  sample.set(Buffer.from("01010000600000006000000001000000", "hex"), 24);
  const patched = (offset: number, value: number) => sample.with(offset, value);

  test.each([3, 65537])("counts as signed only with exponent 3 (exponent %i)", (exponent) => {
    const { privateKey } = getRsaKeys(2048, exponent);
    const read = parseSigStruct(sample);
    const modulus = Buffer.from(privateKey.export({ format: "jwk" }).n!, "base64url").reverse();
    const signature = sign("sha256", read.signedBytes, privateKey).reverse();
    expect(isSigStructSigned({ ...read, modulus, exponent, signature })).toBe(exponent === 3);
  });

  test("parses even if its signature is invalid", () => {
    const read = parseSigStruct(sample);
    expect(read.date).toBe("20200128");
    const numbered = parseSigStruct(patched(1024, 2).with(1026, 3).with(900, 4).with(928, 5).with(936, 6));
    const { isvProdId, isvSvn, miscSelect, attributesFlags, xfrm } = numbered;
    expect([isvProdId, isvSvn, miscSelect, attributesFlags, xfrm]).toEqual([2, 3, 4, 5n, 6n]);
    expect(isSigStructSigned(read)).toBe(false);
    expect(parseSigStruct(patched(16, 0x86).with(17, 0x80)).vendor).toEqual(Uint8Array.of(0x86, 0x80, 0, 0));
  });

  test.each<[string, Uint8Array, string]>([
    ["the wrong length", sample.subarray(1), "InputLength"],
    ["the wrong header", patched(0, 7), "BadHeader1"],
    ["the wrong second header", patched(24, 7), "BadHeader2"],
    ["an unknown vendor", patched(16, 1), "UnknownVendor"],
    ["an invalid day", patched(20, 0x32), "BadDate"],
    ["February 30", patched(20, 0x30).with(21, 2), "BadDate"],
    ["a nonzero first reserved field", patched(44, 1), "NonZeroReserved"],
    ["a nonzero second reserved field", patched(908, 1), "NonZeroReserved"],
    ["a nonzero third reserved field", patched(992, 1), "NonZeroReserved"],
    ["invalid digits", patched(20, 0x0a), "BadDate"],
    ["a nonzero reserved byte", patched(1030, 1), "NonZeroReserved"],
  ])("fails to parse with %s", (_name, bytes, code) => {
    expect(() => parseSigStruct(bytes)).toThrow(rejected(code));
  });
});
