import { bytesToHex, u64le } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { MAX_OUTPUT_CAPACITY, OUTPUT_KEY_SIZE } from "../calls/index.ts";
import { locate, writeKey } from "./output-keys.ts";

const INDEXES = [0, ...Array.from({ length: 26 }, (_, bit) => 2 ** bit), MAX_OUTPUT_CAPACITY - 1];

test("reads every bit of an index, up to the largest capacity", () => {
  const read = (index: number) => locate(u64le(BigInt(index)), MAX_OUTPUT_CAPACITY);
  expect(INDEXES.map(read)).toEqual(INDEXES.map((index) => ({ exists: -1, index })));
  expect(read(MAX_OUTPUT_CAPACITY)).toEqual({ exists: 0, index: 0 });
});

test("gives every tier and position a distinct key, which is not all zeros", () => {
  const keys = [0, 1, 2, 3, 4, 5].flatMap((tier) =>
    INDEXES.map((position) => {
      const key = new Uint8Array(OUTPUT_KEY_SIZE);
      writeKey(key, 0, tier, position);
      return bytesToHex(key);
    }),
  );
  expect(new Set([...keys, "00".repeat(OUTPUT_KEY_SIZE)]).size).toBe(keys.length + 1);
});
