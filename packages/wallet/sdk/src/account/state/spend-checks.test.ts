import { expect, test } from "vitest";
import { SpendChecks } from "./spend-checks.ts";

function createCheck(id: number, next: bigint, end: bigint) {
  const key = new Uint8Array(32).fill(id);
  return { txOutPublicKey: key, keyImage: key, next, end };
}

const createBlock = (index: bigint) => ({
  index,
  firstTxOutIndex: 0n,
  signedAt: undefined,
  outputs: [],
  keyImages: [],
});

test("the range covers every check, and no check loses its progress", () => {
  const checks = new SpendChecks();
  const added = [createCheck(1, 4n, 6n), createCheck(2, 2n, 9n), createCheck(3, 5n, 7n)];
  for (const check of added) checks.add(check);
  expect(checks.needsPass).toBe(false);
  checks.startPass(2n);
  expect(checks.list()).toEqual(added);
  expect(checks.findRange()).toEqual({ from: 2n, to: 9n });
});

test("a pass that skips a block does not finish a check", () => {
  const checks = new SpendChecks();
  checks.add(createCheck(1, 2n, 5n));
  checks.startPass(2n);
  expect(() => checks.advance(createBlock(4n))).toThrow("expected block 2, got block 4");
  checks.advance(createBlock(2n));
  checks.startPass(4n);
  expect(checks.advance(createBlock(4n))).toEqual([]);
  expect(checks.findRange()).toEqual({ from: 3n, to: 5n });
});
