import { expect, test } from "vitest";
import { runCheck } from "../testing/x509-lab.ts";
import { parseSignedJson } from "./signed-json.ts";

const parse = (text: string) => parseSignedJson(text, "tcbInfo", "TCB info");

test("a signed value keeps its exact text, including the whitespace inside it", () => {
  expect(parse('{ "signature": "01ff", "tcbInfo": { "b": 1.0,\n"a": "\\u0041" } }')).toMatchObject({
    rawMember: '{ "b": 1.0,\n"a": "\\u0041" }',
    signature: "01ff",
  });
});

test.each([
  ["two values", '{"tcbInfo":{},"tcbInfo":{},"signature":"01"}'],
  ["two signatures", '{"tcbInfo":{},"signature":"01","signature":"01"}'],
  ["a value under another name", '{"enclaveIdentity":{},"signature":"01"}'],
  ["no signature", '{"tcbInfo":{}}'],
])("a signed document with %s is rejected", (_name, text) => {
  expect(runCheck(() => parse(text))).toBe("Serde");
});
