import { describe, expect, test } from "vitest";
import { kernelCode } from "../../../packages/fog/oblivious/src/generated/kernel.ts";
import type { KernelExports } from "../../../packages/fog/oblivious/src/kernel.ts";
import {
  ALIAS_SIZE,
  BatchRouter,
  type Purpose,
} from "../../../packages/fog/oblivious/src/partitions/batch-router.ts";
import { computeShareSize } from "../../../packages/fog/oblivious/src/partitions/share-size.ts";
import { range, scrambled, seeded } from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { openPartitions } from "../../../packages/fog/oblivious/src/testing/open-partitions.ts";
import { type TracedKernel, tracedKernel } from "../../../scripts/kernel/traced-kernel.ts";
import { LEDGER, type Shape, STORE_SHAPES } from "./map-shapes.ts";

const CODE = kernelCode();

function traceRouting(shape: Shape, purpose: Purpose, seed: number, keys: readonly number[]) {
  const share = computeShareSize(keys.length, 3);
  let kernel: TracedKernel | undefined;
  const random = seeded(seed);
  const router = new BatchRouter(
    { ...shape, partitions: 3, maxShare: share },
    {
      random,
      instantiate(imports) {
        kernel = tracedKernel(CODE, { imports });
        return kernel.exports as object as KernelExports;
      },
    },
  );
  const results = range(0, 3).map(() => ({
    codes: random(share).map((byte) => byte & 1),
    values: random(share * shape.valueSize),
  }));
  return kernel?.trace(() => {
    router.split(
      purpose,
      { keys: scrambled(keys, shape.keySize), values: scrambled(keys, shape.valueSize) },
      share,
    );
    if (purpose === "read") router.merge(results, keys.length, share);
  });
}

describe.each(STORE_SHAPES)("in %s", (_name, shape) => {
  test.each(["read", "write", "stage"] as const)(
    "routing a %s has one access pattern per batch size",
    (purpose) => {
      const keys = range(1, 45);
      const expected = traceRouting(shape, purpose, 1, keys);
      const others = [keys, range(900, 45), keys.map(() => 7), keys.map(() => 0), keys.map((key) => key % 4)];
      for (const [i, other] of others.entries())
        expect(traceRouting(shape, purpose, i + 2, other)).toEqual(expected);
      expect(traceRouting(shape, purpose, 1, range(1, 44))).not.toEqual(expected);
    },
  );

  test("request sizes depend on neither the hash key nor the queried keys", async () => {
    const observe = async (seed: number, keys: readonly number[]) => {
      const { load, check, requests } = await openPartitions(
        { ...shape, capacity: 300, random: seeded(seed) },
        4,
      );
      await load(range(1, 200));
      await check(keys);
      await load([201]);
      return requests.map(({ length }) => length);
    };
    const expected = await observe(1, range(1, 200));
    expect(await observe(2, range(1, 200).fill(7))).toEqual(expected);
    expect(await observe(3, range(1, 200).fill(0))).toEqual(expected);
  });
});

test("no alias repeats in a bulk load, even if the host repeats a key in another chunk", async () => {
  const { load, requests } = await openPartitions({ ...LEDGER, capacity: 70_000 }, 2);
  await load([...range(1, 33_000), 1, ...range(33_001, 33_000)]);
  const aliases = requests.flatMap((request) => {
    const view = new DataView(request.buffer, request.byteOffset + 1);
    const count = (request.length - 1) / (ALIAS_SIZE + LEDGER.valueSize);
    return range(0, count).map((i) => view.getBigUint64(i * ALIAS_SIZE));
  });
  expect(aliases).toHaveLength(4 * computeShareSize(32_768, 2));
  expect(new Set(aliases).size).toBe(aliases.length);
});
