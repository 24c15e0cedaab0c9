import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeText } from "./decode-text.ts";
import { DocumentError } from "./error.ts";

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

function utf16(text: string, littleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), littleEndian);
  return new Uint8Array(view.buffer);
}

function errorOf(bytes: Uint8Array, options?: Parameters<typeof decodeText>[1]): DocumentError {
  try {
    decodeText(bytes, options);
  } catch (error) {
    if (error instanceof DocumentError) return error;
    throw error;
  }
  throw new Error("expected decoding to fail");
}

describe("decodeText", () => {
  it("decodes every supported encoding", async () => {
    const text = fc.array(
      fc.string({ unit: fc.constantFrom(...'{}[]":,=#ab01 \r\n\t', "é", "ж", "語", "😀", "\uFFFD") }),
    );
    await fc.assert(
      fc.property(text, (words) => {
        const file = words.join("");
        const marked = `\uFEFF${file}`;
        expect(decodeText(utf8(file))).toBe(file);
        for (const bytes of [utf8(marked), utf16(marked, true), utf16(marked, false)]) {
          expect(decodeText(bytes)).toBe(file);
        }
      }),
    );
  });

  it("decodes an empty file, a lone BOM and a repeated BOM", () => {
    expect(decodeText(new Uint8Array())).toBe("");
    expect(decodeText(utf8("\uFEFF"))).toBe("");
    expect(decodeText(utf8("\uFEFF\uFEFF{}"))).toBe("{}");
    expect(decodeText(utf8("\uFEFF\uFEFF\uFEFFa"))).toBe("a");
    expect(decodeText(utf8("a\uFEFFb"))).toBe("a\uFEFFb");
  });

  it("reports the file and position of a character in a legacy code page", () => {
    const latin1 = Uint8Array.from([...utf8('{\r\n "née": 1,\n "Z'), 0xfc, ...utf8('rich": 2 }')]);
    const error = errorOf(latin1, { name: "tokens.json" });
    expect(error.code).toBe("Malformed");
    expect(error.message).toMatch(/^tokens\.json, line 3, column 4: .*UTF-8/);
    expect(error.place).toEqual({ name: "tokens.json", line: 3, column: 4 });
  });

  it.each([
    ["little-endian UTF-16 without a BOM", utf16("hunter2", true)],
    ["big-endian UTF-16 without a BOM", utf16("hunter2", false)],
    ["accented UTF-16 without a BOM", utf16("hunter2é!", true)],
    ["UTF-32", utf16("\uFEFF\0h\0u\0n\0t\0e\0r\0", true)],
    ["Windows-1252 after a UTF-8 BOM", Uint8Array.of(...utf8("\uFEFFhunter2"), 0x80)],
  ])("rejects %s without quoting it", (_, bytes) => {
    const error = errorOf(bytes);
    expect(error.message).toMatch(/save (it|the file) with UTF-8 encoding$/);
    expect(error.message.replaceAll("\0", "")).not.toContain("hunter");
    expect(error.cause).toBeUndefined();
    expect(error.code).toBe("Malformed");
  });

  it("rejects data that is not text", () => {
    expect(errorOf(Uint8Array.of(0x61, 0, 0, 0x62)).message).toMatch(/column 2: unexpected NUL byte/);
    expect(errorOf(utf8(`{ "a": "\0" }${" ".repeat(50)}`)).place).toEqual({ line: 1, column: 9 });
    // Truncated in the middle of a character, then an unpaired surrogate.
    expect(errorOf(utf16("\uFEFFab", true).subarray(0, 5)).message).toMatch(/column 2: invalid UTF-16LE/);
    expect(errorOf(utf16("\uFEFFab\ud800c", false)).code).toBe("Malformed");
    expect(errorOf(utf8("aé").subarray(0, 2)).place).toEqual({ line: 1, column: 2 });
  });

  it("uses the specified encoding, unless the file has a BOM", () => {
    expect(decodeText(Uint8Array.of(0x80, 0xe9), { encoding: "windows-1252" })).toBe("€é");
    expect(decodeText(utf8("\uFEFF€é"), { encoding: "windows-1252" })).toBe("€é");
    expect(errorOf(Uint8Array.of(0x0a, 0x89), { encoding: "shift_jis" }).place.line).toBe(2);
  });

  it("rejects input that exceeds the size limit", () => {
    expect(decodeText(utf8("abcd"), { maxBytes: 4 })).toBe("abcd");
    expect(errorOf(utf8("abcde"), { maxBytes: 4, name: "phrase.txt" })).toMatchObject({
      code: "LimitExceeded",
      message: expect.stringMatching(/^phrase\.txt: .*4 bytes/),
    });
  });
});
