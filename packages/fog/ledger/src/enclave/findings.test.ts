import { concat, u64le } from "@mobilecoin-ts/crypto";
import { checkKeyImagesResponseCodec, KEY_IMAGE_CODES, NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import { encodeResults, notSpent, takeOver } from "./findings.ts";

const { spent, notSpent: unspent, error } = KEY_IMAGE_CODES;

const finding = (block: bigint, time: bigint, code: number): Uint8Array =>
  concat(u64le(block), u64le(time), Uint8Array.of(code));
const missing = finding(NO_TIMESTAMP, NO_TIMESTAMP, unspent);

/** Decodes findings as a client would see them. */
function read(findings: Uint8Array) {
  const keyImages = Array.from({ length: findings.length / 17 }, (_, i) => new Uint8Array(32).fill(i));
  const { results } = checkKeyImagesResponseCodec.decode(encodeResults(keyImages, findings));
  expect(results.map(({ keyImage }) => keyImage)).toEqual(keyImages);
  expect(results.every(({ timestampResultCode }) => timestampResultCode === 1)).toBe(true);
  return results.map(({ spentAt, timestamp, code }) => [spentAt, timestamp, code]);
}

test("reports a key image that no store has as unspent, in a result of the same length", () => {
  const findings = notSpent(2);
  takeOver(findings, concat(missing, finding(7n, 1600000000n, spent)));
  expect(read(findings)).toEqual([
    [1n, NO_TIMESTAMP, unspent],
    [7n, 1600000000n, spent],
  ]);
  const keyImage = new Uint8Array(32);
  expect(encodeResults([keyImage], notSpent(1))).toHaveLength(66);
  expect(encodeResults([keyImage], finding(7n, 1600000000n, spent))).toHaveLength(66);
});

test("encodes results identically to the codec", () => {
  const results = [
    { keyImage: new Uint8Array(32).fill(9), spentAt: 3n, timestamp: 4n, timestampResultCode: 1, code: spent },
  ];
  const encoded = checkKeyImagesResponseCodec.encode({
    ...checkKeyImagesResponseCodec.defaultValue(),
    results,
  });
  expect(encodeResults([results[0]!.keyImage], finding(3n, 4n, spent))).toEqual(encoded);
});

test.each([
  ["spent", [missing, finding(5n, 6n, spent)], spent],
  ["spent, regardless of store order", [finding(5n, 6n, spent), missing], spent],
  ["spent rather than an error", [finding(0n, 0n, error), finding(5n, 6n, spent)], spent],
  ["spent, even if an error follows", [finding(5n, 6n, spent), finding(0n, 0n, error)], spent],
  ["an error rather than not spent", [missing, finding(0n, 0n, error), missing], error],
])("merging findings from several stores yields %s", (_, stores, code) => {
  const findings = notSpent(1);
  for (const found of stores) takeOver(findings, found);
  expect(read(findings)[0]?.[2]).toBe(code);
  if (code === spent) expect(read(findings)).toEqual([[5n, 6n, spent]]);
});
