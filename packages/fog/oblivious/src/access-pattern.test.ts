import { describe, expect, test } from "vitest";
import { tracedKernel } from "../../../../scripts/kernel/traced-kernel.ts";
import { kernelCode } from "./generated/kernel.ts";
import { instantiate } from "./kernel.ts";

// The kernel is instrumented to trace its execution (scripts/kernel/traced-kernel.ts). Tree paths are random, but
// everything else must be identical for every key, present or not. Tree addresses are therefore normalized to a level
// and an offset within the node.

const KEY_SIZE = 16;
const VALUE_SIZE = 16;
const ENTRIES = 4;
const NODE_SIZE = 32 + 2 * ENTRIES * (KEY_SIZE + VALUE_SIZE);

function makeMap(buckets: number) {
  let trees: readonly number[] = [];
  /** The leaf of the first path read in the first tree. */
  let leaf: number | undefined;
  const nodes = 2 ** (1 + Math.ceil(Math.log2(Math.ceil(buckets / 2))));
  const kernel = tracedKernel(kernelCode(), {
    imports: { host: { fetchNode: () => undefined, keepNode: () => undefined } },
    place(address) {
      const tree = trees.findIndex((start) => address >= start && address < start + nodes * NODE_SIZE);
      if (tree < 0) return address;
      const offset = address - trees[tree]!;
      const node = Math.floor(offset / NODE_SIZE);
      const level = Math.floor(Math.log2(node));
      if (tree === 0 && node >= nodes / 2) leaf ??= node - nodes / 2;
      return -(tree * 2 ** 24 + level * 2 ** 16 + (offset % NODE_SIZE)) - 1;
    },
  });
  const fill = (seed: number) => {
    const words = new Uint32Array(kernel.memory.buffer, kernel.global("randomPool"), 4096);
    let state = seed;
    for (let i = 0; i < words.length; i++) {
      state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9;
      words[i] = state ^ (state >>> 13);
    }
    kernel.call("randomPoolFilled");
  };
  fill(1);
  kernel.call("makeMap", KEY_SIZE, VALUE_SIZE, ENTRIES, buckets, 32);
  trees = [kernel.call("treeAddress", 0), kernel.call("treeAddress", 1)];
  const put = (key: number) => {
    const entry = new Uint32Array(
      kernel.memory.buffer,
      kernel.call("entryAddress"),
      (KEY_SIZE + VALUE_SIZE) / 4,
    );
    entry.fill(0).set([Math.imul(key, 0x9e3779b1), key]);
  };
  const leafOf = (run: () => void) => {
    leaf = undefined;
    run();
    return leaf ?? -1;
  };
  return { kernel, fill, put, leafOf };
}

describe("the access pattern is the same for every key, present or not", () => {
  const { kernel, fill, put } = makeMap(64);
  for (let key = 1; key <= 60; key++) {
    fill(key);
    put(key);
    kernel.call("write");
  }
  const traceOf = (operation: string, key: number) => {
    fill(1000 + key);
    put(key);
    return kernel.trace(() => kernel.call(operation));
  };

  test.each(["read", "remove"])("%s", (operation) => {
    const expected = traceOf(operation, 1);
    expect(expected.events).toBeGreaterThan(1000);
    for (const key of [2, 30, 60, 61, 1000, 123456]) expect(traceOf(operation, key)).toEqual(expected);
  });

  test("count, if the map has room", () => {
    const expected = traceOf("count", 40);
    for (const key of [40, 41, 200, 201, 40]) expect(traceOf("count", key)).toEqual(expected);
  });

  test("control: the trace detects that a write is not oblivious", () => {
    expect(traceOf("write", 50)).not.toEqual(traceOf("write", 5000));
  });
});

test("paths are uniformly distributed regardless of the key", () => {
  const { kernel, fill, put, leafOf } = makeMap(16);
  fill(7);
  put(5);
  kernel.call("write");
  const leaves = new Array<number>(8).fill(0);
  const asked = 800;
  for (let i = 0; i < asked; i++) {
    fill(i + 1);
    put(5);
    leaves[leafOf(() => kernel.call("read"))]! += 1;
  }
  const expected = asked / leaves.length;
  const chiSquare = leaves.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
  // With 7 degrees of freedom, chi-squared exceeds 24 about once in a thousand runs.
  expect(chiSquare).toBeLessThan(24);
});

test("the stash stays small when the tree is full", () => {
  const kernel = instantiate({ fetchNode: () => undefined, keepNode: () => undefined });
  const fill = () => {
    if (kernel.randomWordsLeft() > 1500) return;
    crypto.getRandomValues(new Uint32Array(kernel.memory.buffer, kernel.randomPool.value, 4096));
    kernel.randomPoolFilled();
  };
  fill();
  kernel.makeMap(8, 8, 2, 512, 32);
  const entry = new Uint32Array(kernel.memory.buffer, kernel.entryAddress(), 4);
  let most = 0;
  for (let i = 0; i < 60_000; i++) {
    fill();
    entry.set([1 + (Math.imul(i, 0x9e3779b1) >>> 21), 7]);
    // Fill every bucket, then read all of them repeatedly.
    if (i < 1400) kernel.write();
    else kernel.read();
    most = Math.max(most, kernel.stashedBlocks());
  }
  // The stash has 24 slots.
  expect(most).toBeLessThan(12);
});
