import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  type Conditions,
  computeMaxPayment,
  MAX_ROUND_MERGES,
  MAX_VALUE,
  type PoolOutput,
  planMerges,
  planMove,
  planRound,
  planSplits,
  planSweep,
} from "./output-planner.ts";

const sum = (values: readonly bigint[]) => values.reduce((total, value) => total + value, 0n);
const descending = (values: readonly bigint[]) => values.toSorted((a, b) => Number(b - a));
const countSlots = (txOutCount: bigint) => Math.min(16, Number(txOutCount / 11n));

/** Pays an amount as a wallet does, by planning again after each merge. Returns undefined if there is no plan. */
function follow(values: readonly bigint[], amount: bigint, { fee, txOutCount }: Conditions) {
  let held = descending(values);
  const { merges } = planMerges(held, amount + fee, { fee, txOutCount }) ?? {};
  if (merges === undefined) return undefined;
  for (let left = merges; left > 0; left--, txOutCount += 2n) {
    const plan = planMerges(held, amount + fee, { fee, txOutCount })!;
    expect(plan.merges).toBe(left);
    expect(plan.inputs).toBeLessThanOrEqual(countSlots(txOutCount));
    expect(plan.mergeAmount).toBe(sum(held.slice(0, plan.inputs)) - fee);
    held = descending([plan.mergeAmount, ...held.slice(plan.inputs)]);
  }
  expect(sum(held.slice(0, countSlots(txOutCount)))).toBeGreaterThanOrEqual(amount + fee);
  return { merges, left: sum(held) - amount - fee };
}

describe("merging", () => {
  const value = fc.oneof(fc.bigInt({ min: 0n, max: 9n }), fc.bigInt({ min: 0n, max: 500n }));
  const values = fc.array(value, { maxLength: 70, size: "max" });
  const conditions = fc.record({
    fee: fc.bigInt({ min: 1n, max: 40n }),
    txOutCount: fc.bigInt({ min: 5n, max: 200n }),
  });

  test("the maximum is payable by following the plan, and one unit more is not", async () => {
    await fc.assert(
      fc.property(values, conditions, (values, conditions) => {
        const { amount, merges } = planSweep(values, conditions);
        if (amount > 0n) expect(follow(values, amount, conditions)?.merges).toBe(merges);
        expect(follow(values, amount + 1n, conditions)).toBeUndefined();
        const atOnce = computeMaxPayment(values, conditions);
        if (atOnce > 0n) expect(follow(values, atOnce, conditions)?.merges).toBe(0);
        expect(follow(values, atOnce + 1n, conditions)?.merges).not.toBe(0);
      }),
      { numRuns: 300 },
    );
  });

  test("a sweep pays the most that leaves its reserve", async () => {
    await fc.assert(
      fc.property(values, conditions, fc.bigInt({ min: 1n, max: 3000n }), (values, conditions, reserve) => {
        const { amount, merges } = planSweep(values, conditions, reserve);
        if (amount > 0n) {
          const result = follow(values, amount, conditions);
          expect(result?.merges).toBe(merges);
          expect(result?.left).toBeGreaterThanOrEqual(reserve);
        }
        expect(follow(values, amount + 1n, conditions)?.left ?? 0n).toBeLessThan(reserve);
      }),
      { numRuns: 300 },
    );
  });

  test("each merge of a round shortens the plan, whichever others land", async () => {
    const goal = fc.record({
      share: fc.bigInt({ min: 1n, max: 100n }),
      maxInputs: fc.integer({ min: 1, max: 20 }),
    });
    const sizes = fc.oneof(
      conditions,
      fc.record({ fee: fc.bigInt({ min: 1n, max: 400n }), txOutCount: fc.constant(999n) }),
    );
    const many = fc.array(value, { maxLength: 200, size: "max" });
    await fc.assert(
      fc.property(many, sizes, goal, fc.nat(0xffff), (values, conditions, { share, maxInputs }, landing) => {
        const { fee, txOutCount } = conditions;
        const largest = descending(values.filter((value) => value > 0n));
        const target = (sum(largest) * share) / 100n;
        const plan = planMerges(largest, target, conditions, { maxInputs });
        if (plan === undefined || plan.merges === 0) return;
        const rest = [...largest];
        const groups = planRound(largest, target, conditions, plan, maxInputs).map((size) =>
          rest.splice(0, size),
        );
        expect(groups.length).toBeLessThanOrEqual(plan.merges);
        expect(groups.slice(1).filter(({ length }) => length < 2 || length > countSlots(txOutCount))).toEqual(
          [],
        );
        if (groups.length > 1) expect(sum(groups.map((group) => sum(group) - fee))).toBeLessThan(target);

        const landed = groups.filter((_, i) => (landing >> i) & 1);
        const held = [
          ...rest,
          ...groups.flatMap((group) => (landed.includes(group) ? [sum(group) - fee] : group)),
        ];
        const after = { fee, txOutCount: txOutCount + 2n * BigInt(landed.length) };
        expect(planMerges(held, target, after, { maxInputs })?.merges).toBeLessThanOrEqual(
          plan.merges - landed.length,
        );
      }),
      { numRuns: 1000 },
    );
  });

  test.each([
    [100, 16, [16, 16, 16, 16, 16, 16]],
    [92, 16, [16, 16, 16, 16, 16, 11]],
    [40, 1, [16, 16]],
    [40, 3, [16, 16]],
    [10_000, 16, Array<number>(MAX_ROUND_MERGES).fill(16)],
  ])("the first round for %d outputs and %d inputs", (count, maxInputs, expected) => {
    const values = Array<bigint>(count).fill(1000n);
    const conditions = { fee: 1n, txOutCount: 20_000n };
    const target = sum(values) - 700n;
    const plan = planMerges(values, target, conditions, { maxInputs })!;
    expect(planRound(values, target, conditions, plan, maxInputs)).toEqual(expected);
  });

  test("a round leaves out a merge that would cost more than it adds", () => {
    const values = [...Array<bigint>(16).fill(1000n), 900n, ...Array<bigint>(30).fill(1n)];
    const conditions = { fee: 15n, txOutCount: 1000n };
    const plan = { merges: 2, inputs: 16, mergeAmount: 15_985n };
    expect(planRound(values, 16_900n, conditions, plan)).toEqual([16]);
  });

  test("counts the outputs that each merge adds to the ledger", () => {
    const values = Array<bigint>(6).fill(100n);
    expect(planSweep(values, { fee: 1n, txOutCount: 41n })).toEqual({ amount: 597n, merges: 2 });
    expect(planSweep(values, { fee: 1n, txOutCount: 42n })).toEqual({ amount: 598n, merges: 1 });
  });

  test("leaves dust, and limits the amount and its fee to 64 bits", () => {
    const conditions = { fee: 15n, txOutCount: 1000n };
    expect(planSweep([1000n, ...Array<bigint>(60).fill(1n)], conditions)).toEqual({
      amount: 1000n,
      merges: 0,
    });
    const huge = Array<bigint>(40).fill(MAX_VALUE / 20n);
    expect(planSweep(huge, conditions)).toEqual({ amount: MAX_VALUE - 15n, merges: 1 });
  });
});

describe("splitting", () => {
  const conditions = { fee: 1n, txOutCount: 1000n };
  const output = (value: bigint, blockIndex = 1n, isMerged = false) => ({
    value,
    blockIndex,
    isMerged,
    isFree: true,
  });
  const plan = (members: readonly PoolOutput[], payable: readonly bigint[] = [], outputs = 24) => {
    const balance = sum(members.map(({ value }) => value));
    return planSplits({ outputs, minValue: 100n, members, balance, payable }, conditions);
  };

  test("splits only outputs that are newer than an unspent merged output", () => {
    const members = [output(5000n, 1n), output(30_000n, 2n, true), output(5000n, 2n)];
    expect(plan(members)).toEqual([]);
    const deposit = output(4000n, 3n);
    expect(plan([...members, deposit]).map(({ input }) => input)).toEqual([deposit]);
  });

  test("makes smaller and fewer pieces to keep an amount payable", () => {
    const members = Array.from({ length: 16 }, () => output(2500n));
    expect(plan(members)).toMatchObject([{ payees: 8, amount: 277n }]);
    expect(plan(members, [39_000n])).toMatchObject([{ payees: 8, amount: 100n }]);
    expect(plan(members, [39_650n])).toMatchObject([{ payees: 3, amount: 100n }]);
    expect(plan(members, [39_999n])).toEqual([]);
    expect(plan(members, [50_000n])).toMatchObject([{ payees: 8, amount: 277n }]);
  });

  test("reaches a fixed point, and never makes a merge necessary", async () => {
    const values = fc.array(fc.bigInt({ min: 100n, max: 20_000n }), { minLength: 1, maxLength: 30 });
    const share = fc.bigInt({ min: 0n, max: 100n });
    await fc.assert(
      fc.property(values, share, fc.integer({ min: 2, max: 64 }), (values, share, outputs) => {
        const payable = (computeMaxPayment(values, conditions) * share) / 100n;
        let members: readonly PoolOutput[] = values.map((value) => output(value));
        for (let splits = plan(members, [payable], outputs); splits.length > 0;) {
          const before = members.length;
          for (const { input, payees, amount } of splits) {
            const pieces = [
              ...Array<bigint>(payees).fill(amount),
              input.value - 1n - amount * BigInt(payees),
            ];
            members = [...members.filter((one) => one !== input), ...pieces.map((piece) => output(piece))];
          }
          const held = members.map(({ value }) => value);
          expect(held.length).toBeGreaterThan(before);
          expect(held.length).toBeLessThanOrEqual(outputs);
          expect(held.filter((value) => value < 100n)).toEqual([]);
          expect(computeMaxPayment(held, conditions)).toBeGreaterThanOrEqual(payable);
          splits = plan(members, [payable], outputs);
        }
      }),
    );
  });
});

test.each<[string, bigint[], bigint[], bigint[]]>([
  ["waits for a full batch", [], [500n, 600n], []],
  ["takes the largest outputs of a full batch", [], [50n, 60n, 70n, 80n], [80n, 70n, 60n]],
  ["takes a single due output", [100n], [], [100n]],
  ["never costs more than a tenth of its value", [33n, 33n, 33n, 33n], [], []],
  ["is not started early by dust", [10n, 10n, 10n], [500n], []],
  ["takes dust along, but no empty output", [500n, 0n], [1n], [500n, 1n]],
  ["fits into one output", [1n << 63n, 1n << 63n], [], [1n << 63n]],
])("a move %s", (_, due, waiting, expected) => {
  const outputs = [...due, ...waiting].map((value, i) => ({ value, isDue: i < due.length }));
  expect(planMove(outputs, { fee: 10n, txOutCount: 33n }).map(({ value }) => value)).toEqual(expected);
});
