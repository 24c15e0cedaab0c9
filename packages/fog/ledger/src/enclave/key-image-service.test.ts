import { concat } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { KeyImageService } from "./key-image-service.ts";

const NO_AAD = new Uint8Array(0);
const ZEROS = new Uint8Array(32);
const KEY_IMAGE = new Uint8Array(32).fill(9);

/** Encodes a short value as field 1, which is the field of a request's entries, an entry's key image, and its bytes. */
const wrap = (bytes: Uint8Array = new Uint8Array(0)) => concat(Uint8Array.of(0x0a, bytes.length), bytes);
const encodeEntry = (keyImage: Uint8Array) => wrap(wrap(wrap(keyImage)));
const repeat = (entry: Uint8Array, count: number) =>
  Buffer.concat(Array.from({ length: count }, () => entry));

describe.for([undefined, 10n])("with %s oblivious outputs", (obliviousCount) => {
  const service = new KeyImageService(undefined, { obliviousCount });
  const read = (...entries: Uint8Array[]) => service.readQuery(NO_AAD, concat(...entries));

  test.for([
    ["an empty key image", wrap(wrap())],
    ["no key image", wrap()],
  ] as const)("an entry with %s queries 32 zero bytes", ([, entry]) => {
    expect(read(entry)).toEqual([ZEROS]);
    expect(read(entry, encodeEntry(KEY_IMAGE), entry)).toEqual([ZEROS, KEY_IMAGE, ZEROS]);
  });

  test.for([0, 1, 31, 33])("a key image of %d encoded bytes is rejected", (length) => {
    expect(() => read(encodeEntry(new Uint8Array(length)))).toThrow(`expected 32 bytes, got ${length}`);
  });

  test.for([0, 100])(
    "a query with %d key images has at most 16 lookups that its size does not show",
    (count) => {
      const entries = repeat(encodeEntry(KEY_IMAGE), count);
      expect(read(entries, repeat(wrap(), 16))).toHaveLength(count + 16);
      expect(() => read(entries, repeat(wrap(), 17))).toThrow("more than 16 entries have no key image");
    },
  );
});
