import { utf8 } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { DerReader } from "./der.ts";
import { readFlag, readTime } from "./x509-fields.ts";

const element = (tag: number, content: Uint8Array) =>
  new DerReader(Uint8Array.of(tag, content.length, ...content), "test");
const time = (tag: number, text: string) => readTime(element(tag, utf8(text)).next(), "test").toISOString();
const rejected = expect.objectContaining({ code: "Der" });

test("two-digit years range from 1950 to 2049", () => {
  expect(time(0x17, "491231235959Z")).toBe("2049-12-31T23:59:59.000Z");
  expect(time(0x17, "500101000000Z")).toBe("1950-01-01T00:00:00.000Z");
  expect(time(0x18, "20500101000000Z")).toBe("2050-01-01T00:00:00.000Z");
});

test.each([
  [0x18, "491231235959Z"],
  [0x17, "20491231235959Z"],
  [0x17, "4912312359Z"],
  [0x17, "491331235959Z"],
  [0x17, "491231235959+0100"],
  [0x17, "491231235959Z0"],
  [0x0c, "20491231235959Z"],
  [0x0c, "491231235959Z"],
])("rejects a time with tag %i and text %s", (tag, text) => {
  expect(() => time(tag, text)).toThrow(rejected);
});

test("an omitted flag is false", () => {
  expect(readFlag(element(0x02, Uint8Array.of(1)), "test")).toBe(false);
  expect(readFlag(element(0x01, Uint8Array.of(0xff)), "test")).toBe(true);
  expect(() => readFlag(element(0x01, Uint8Array.of(1, 1)), "test")).toThrow(rejected);
});
