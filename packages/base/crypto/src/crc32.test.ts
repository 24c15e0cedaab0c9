import { expect, test } from "vitest";
import { utf8 } from "./bytes.ts";
import { crc32 } from "./crc32.ts";

test("matches the CRC-32/ISO-HDLC check value", () => {
  expect(crc32(utf8("123456789"))).toBe(0xcbf43926);
  expect(crc32(new Uint8Array(0))).toBe(0);
});
