import { concat, u64le } from "@mobilecoin-ts/crypto";
import { KEY_IMAGE_CODES, NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import { packSpends } from "../testing/pack-spends.ts";
import { KeyImageMap } from "./key-image-map.ts";

const keyImage = (fill: number): Uint8Array => new Uint8Array(32).fill(fill);
const found = (block: bigint, time: bigint) =>
  concat(u64le(block), u64le(time), Uint8Array.of(KEY_IMAGE_CODES.spent));
const block = (keyImages: Uint8Array[], index: bigint, timestamp: bigint) =>
  packSpends([{ index, timestamp, keyImages }]);
const missing = concat(u64le(NO_TIMESTAMP), u64le(NO_TIMESTAMP), Uint8Array.of(KEY_IMAGE_CODES.notSpent));

test("finds spent key images with their block and timestamp, including the all-zero key image", () => {
  const map = new KeyImageMap({ capacity: 100 });
  map.add(block([keyImage(0), keyImage(1)], 3n, 1600000000n));
  map.add(block([keyImage(2)], 4n, NO_TIMESTAMP));
  map.add(block([keyImage(2)], 4n, NO_TIMESTAMP));
  expect(map.find([keyImage(2), keyImage(7), keyImage(0), keyImage(1)])).toEqual(
    concat(found(4n, NO_TIMESTAMP), missing, found(3n, 1600000000n), found(3n, 1600000000n)),
  );
  expect(map.find([])).toHaveLength(0);
});

test("reports an error instead of unspent for the invalid point that maps to the all-zero key", async () => {
  const map = new KeyImageMap({ capacity: 10 });
  expect((await map.find([keyImage(0).with(0, 0xff)]))[16]).toBe(KEY_IMAGE_CODES.error);
});

test("throws when the map is full", () => {
  const map = new KeyImageMap({ capacity: 10 });
  const many = Array.from({ length: 200 }, (_, i) => keyImage(i + 1));
  expect(() => map.add(block(many, 1n, 1n))).toThrow(expect.objectContaining({ code: "Full" }));
});
