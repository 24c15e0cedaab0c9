import { blake2b } from "@noble/hashes/blake2.js";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import * as portable from "./blake2b-kernel.react-native.ts";
import * as kernel from "./blake2b-kernel.ts";
import { bytesToHex, concat, utf8 } from "./bytes.ts";

describe.each([
  ["with WebAssembly", kernel],
  ["for React Native", portable],
])("BLAKE2b %s", (_name, { blake2bOfParts, blake2bRoot }) => {
  test("matches the test vector in RFC 7693, appendix A", () => {
    expect(bytesToHex(blake2bOfParts(64, [utf8("abc")]))).toBe(
      "ba80a53f981c4d0d6a2797b69f12f6e94c212f14685ac4b74b12bb6fdbffa2d17d87c5392aab792dc252d5de4533cc9518d38aa8dbf1925ab92386edd4009923",
    );
  });

  test("matches the library at every length near a block boundary", () => {
    const bytes = Uint8Array.from({ length: 400 }, (_, i) => 7 * i);
    for (let length = 0; length <= bytes.length; length++) {
      const message = bytes.subarray(0, length);
      expect(blake2bOfParts(64, [message])).toEqual(blake2b(message, { dkLen: 64 }));
      expect(blake2bOfParts(32, [message])).toEqual(blake2b(message, { dkLen: 32 }));
    }
  });

  test("does not depend on how the message is split", async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 300 })), (parts) => {
        expect(blake2bOfParts(32, parts)).toEqual(blake2bOfParts(32, [concat(...parts)]));
      }),
    );
  });

  test("computes the same Merkle root as hashing node by node", async () => {
    const hash = fc.uint8Array({ minLength: 32, maxLength: 32 });
    const levels = fc.array(fc.record({ sibling: hash, isLeft: fc.boolean() }));
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 64 }), hash, levels, (tag, leaf, path) => {
        const expected = path.reduce(
          (node, { sibling, isLeft }) =>
            blake2b(concat(tag, ...(isLeft ? [sibling, node] : [node, sibling])), { dkLen: 32 }),
          leaf,
        );
        const siblings = path.map(({ sibling }) => sibling);
        const areLeft = path.map(({ isLeft }) => isLeft);
        expect(
          blake2bRoot(tag, Uint8Array.from([leaf, ...siblings].flatMap((hash) => [...hash, 0])), 33, areLeft),
        ).toEqual(expected);
      }),
    );
  });
});
