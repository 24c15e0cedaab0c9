import { expect, test } from "vitest";
import { type ConsensusValue, consensusValueKey } from "../../messages/index.ts";
import { mintConfigTx } from "../testing/test-mints.ts";
import { txContext } from "../testing/tx-context.ts";
import { PendingValues } from "./pending-values.ts";

const [a, b, c] = [1, 2, 3].map(
  (fill): ConsensusValue => ({ kind: "txHash", hash: new Uint8Array(32).fill(fill) }),
) as [ConsensusValue, ConsensusValue, ConsensusValue];

/** Returns pending values for which everything is valid unless it is listed as invalid. */
function pending(invalid = new Set<string>()): PendingValues {
  return new PendingValues((value) => !invalid.has(consensusValueKey(value)));
}

test("stores valid values once, in arrival order", () => {
  const values = pending(new Set([consensusValueKey(c)]));
  expect([b, a, { ...b }, c].map((value) => values.add(value))).toEqual([true, true, false, false]);
  expect(values.size).toBe(2);
  expect(values.proposal(() => 0)).toEqual([b, a]);
});

test("proposes up to 1,000 transactions and 40 MiB", () => {
  const values = pending();
  for (let i = 0; i < 1001; i++) values.add({ kind: "txHash", hash: txContext(i).txHash });
  expect(values.proposal(() => 37_000)).toHaveLength(1000);
  expect(values.proposal(() => 2 ** 20)).toHaveLength(40);
});

test("returns as many values as fit in a message, and at least one", () => {
  const values = pending();
  const small = mintConfigTx(1);
  const configs = new Array(5000).fill(small.prefix.configs[0]);
  const long: ConsensusValue = { kind: "mintConfigTx", tx: mintConfigTx(2, { configs }) };
  for (const value of [a, b, long, c]) values.add(value);
  expect(values.proposal(() => 0)).toEqual([a, b]);
  values.remove([a, b]);
  expect(values.proposal(() => 0)).toEqual([long]);
});

test("returns the submission times of removed values that were submitted locally", () => {
  const values = pending();
  values.add(a, 7);
  values.add(b);
  expect(values.remove([{ ...a }, b, c])).toEqual([7]);
  expect(values.size).toBe(0);
});

test("drops values that have become invalid", () => {
  const invalid = new Set<string>();
  const values = pending(invalid);
  for (const value of [a, b, c]) values.add(value);
  invalid.add(consensusValueKey(b));
  values.dropInvalid();
  expect(values.proposal(() => 0)).toEqual([a, c]);
});
