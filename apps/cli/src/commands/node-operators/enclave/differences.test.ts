import { parseSigStruct, simulatedSigStruct } from "@mobilecoin-ts/attestation";
import { expect, test } from "vitest";
import { compareBundles, compareSgxLocks, compareSigStruct } from "./differences.ts";

const bundle = { securityVersion: 1, sha256: "aa", packages: { curve: "01", wire: "02" } };

test("names the changed package in a bundle", () => {
  expect(compareBundles(bundle, { ...bundle, sha256: "bb", packages: { curve: "01", wire: "03" } })).toEqual([
    { input: "wire", expected: "02", actual: "03" },
    { input: "bundle", expected: "aa", actual: "bb" },
  ]);
});

test("compares a published bundle by its hash", () => {
  expect(compareBundles(bundle, { ...bundle, packages: {} })).toEqual([]);
  expect(compareBundles(bundle, { ...bundle, packages: {}, sha256: "bb" })).toMatchObject([
    { input: "bundle" },
  ]);
});

test("names added and removed files and changed settings", () => {
  const lock = {
    format: 1,
    program: "consensus",
    mrEnclave: "aa",
    files: { "/a": "01" },
    settings: { "sgx.debug": "false" },
  } as const;
  expect(
    compareSgxLocks(lock, {
      ...lock,
      mrEnclave: "bb",
      files: { "/b": "01" },
      settings: { "sgx.debug": "true" },
    }),
  ).toEqual([
    { input: "/a", expected: "01", actual: null },
    { input: "/b", expected: null, actual: "01" },
    { input: "sgx.debug", expected: "false", actual: "true" },
    { input: "MRENCLAVE", expected: "aa", actual: "bb" },
  ]);
});

test("names signed values that contradict the manifest although MRENCLAVE matches", () => {
  const signed = parseSigStruct(
    simulatedSigStruct({ mrEnclave: new Uint8Array(32), productId: 3, securityVersion: 10 }),
  );
  const settings = { "sgx.isvprodid": "3", "sgx.isvsvn": "10", "sgx.debug": "false" };
  const lock = { format: 1, program: "fog-view", mrEnclave: "00".repeat(32), files: {}, settings } as const;
  expect(compareSigStruct(signed, lock)).toEqual([]);
  expect(compareSigStruct({ ...signed, isvProdId: 4, isvSvn: 99, attributesFlags: 0x6n }, lock)).toEqual([
    { input: "signed product ID", expected: "4", actual: "3" },
    { input: "signed security version", expected: "99", actual: "10" },
    { input: "signed debug flag", expected: "true", actual: "false" },
  ]);
});
