import fc from "fast-check";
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
  it("decodes every supported encoding", () => {
    const text = fc.array(
      fc.string({ unit: fc.constantFrom(...'{}[]":,=#ab01 \r\n\t', "é", "ж", "語", "😀") }),
    );
    fc.assert(
      fc.property(text, (words) => {
        const content = words.join("");
        // Files are mostly ASCII, which is how UTF-16 is detected without a BOM.
        const file = `{"name": "${content}"}${" ".repeat(2 * content.length)}`;
        for (const mark of ["", "\uFEFF"]) {
          expect(decodeText(utf8(mark + file))).toBe(file);
          expect(decodeText(utf16(mark + file, true))).toBe(file);
          expect(decodeText(utf16(mark + file, false))).toBe(file);
        }
      }),
    );
  });

  it("decodes an empty file, a lone BOM and a repeated BOM", () => {
    expect(decodeText(new Uint8Array())).toBe("");
    expect(decodeText(utf8("\uFEFF"))).toBe("");
    expect(decodeText(utf8("\uFEFF\uFEFF{}"))).toBe("{}");
  });

  it("reports the file and position of a character in a legacy code page", () => {
    const latin1 = Uint8Array.from([...utf8('{\r\n "née": 1,\n "Z'), 0xfc, ...utf8('rich": 2 }')]);
    const error = errorOf(latin1, { name: "tokens.json" });
    expect(error.code).toBe("Malformed");
    expect(error.message).toMatch(/^tokens\.json, line 3, column 4: .*UTF-8/);
    expect(error.place).toEqual({ name: "tokens.json", line: 3, column: 4 });
  });

  it("rejects data that is not text", () => {
    expect(errorOf(Uint8Array.of(0x61, 0, 0, 0x62)).message).toMatch(/column 2: unexpected NUL byte/);
    expect(errorOf(utf8(`{ "a": "\0" }${" ".repeat(50)}`)).place).toEqual({ line: 1, column: 9 });
    // Truncated in the middle of a character, then an unpaired surrogate.
    expect(errorOf(utf16("\uFEFFab", true).subarray(0, 5)).message).toMatch(/corrupt or truncated/);
    expect(errorOf(utf16("\uFEFFab\ud800c", false)).code).toBe("Malformed");
    expect(errorOf(utf8("aé").subarray(0, 2)).place).toEqual({ line: 1, column: 2 });
  });

  it("rejects input that exceeds the size limit", () => {
    expect(decodeText(utf8("abcd"), { maxBytes: 4 })).toBe("abcd");
    expect(errorOf(utf8("abcde"), { maxBytes: 4, name: "phrase.txt" })).toMatchObject({
      code: "LimitExceeded",
      message: expect.stringMatching(/^phrase\.txt: .*4 bytes/),
    });
  });
});
