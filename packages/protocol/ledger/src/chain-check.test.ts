import { utf8 } from "@mobilecoin-ts/crypto";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { ChainCheck, type ComparedNode } from "./chain-check.ts";

beforeEach(() => {
  vi.useFakeTimers();
  return () => void vi.useRealTimers();
});

/** Compares chains that have one letter per block. A node can also be `down` or `hung`. Tests may change `chains`. */
function compare(chains: { local: string; nodes: string[] }) {
  const findBlock = (chain: string, index: bigint) => ({ id: utf8(chain.slice(0, Number(index) + 1)) });
  const nodes = chains.nodes.map((_, i): ComparedNode => {
    const read = async () => {
      if (chains.nodes[i] === "down") throw new Error("connection refused");
      return chains.nodes[i] === "hung" ? new Promise<never>(() => {}) : chains.nodes[i]!;
    };
    return {
      name: `node${i}`,
      fetchBlocks: (from) => read().then((chain) => (from < chain.length ? [findBlock(chain, from)] : [])),
      lastBlockInfo: async () => ({ index: BigInt((await read()).length - 1) }),
    };
  });
  const check = new ChainCheck(
    { blockCount: () => BigInt(chains.local.length), block: (index) => findBlock(chains.local, index) },
    nodes,
  );
  onTestFinished(() => check.close());
  return async () => {
    const [verdict] = await Promise.all([check.check(), vi.advanceTimersByTimeAsync(20_000)]);
    return verdict.kind === "mismatch" && verdict.isAhead ? "ahead" : verdict.kind;
  };
}

test.each([
  ["abc", ["abc"], "same"],
  ["ab", ["abcd"], "same"],
  ["abc", ["xyz"], "mismatch"],
  ["abc", ["abx"], "mismatch"],
  ["abcd", ["ax"], "mismatch"],
  ["abcd", ["a"], "ahead"],
  ["abc", ["xyz", "abc", "abc"], "same"],
  ["abc", ["xyz", "abc"], "same"],
  ["abc", ["abc", "xyz", "xyz"], "mismatch"],
  ["abc", ["a", "hung", "abc"], "same"],
  ["abc", ["down", "hung", "xyz"], "mismatch"],
  ["abc", ["down", "hung"], "unknown"],
  ["", ["abc"], "unknown"],
])("the ledger '%s' and the nodes %j: %s", async (local, nodes, expected) => {
  expect(await compare({ local, nodes })()).toBe(expected);
});

test.each([
  [["xyz", "down", "down"], "same"],
  [["down", "down", "hung"], "same"],
  [["a", "a", "a"], "same"],
  [["abx", "abx", "down"], "mismatch"],
])("a confirmed ledger grows while the nodes become %j: %s", async (nodes, expected) => {
  const chains = { local: "ab", nodes: ["ab", "ab", "ab"] };
  const check = compare(chains);
  expect(await check()).toBe("same");
  Object.assign(chains, { local: "abc", nodes });
  expect(await check()).toBe(expected);
});

test("a mismatch is found when the network returns, and outlasts the next outage", async () => {
  const chains = { local: "ab", nodes: ["down"] };
  const check = compare(chains);
  const verdicts = [];
  for (const node of ["down", "ax", "down", "ab"]) {
    chains.nodes = [node];
    verdicts.push(await check());
  }
  expect(verdicts).toEqual(["unknown", "mismatch", "mismatch", "same"]);
});

test("a node that is always one block behind confirms the ledger", async () => {
  const chains = { local: "ab", nodes: ["a"] };
  const check = compare(chains);
  expect(await check()).toBe("ahead");
  Object.assign(chains, { local: "abc", nodes: ["ab"] });
  expect(await check()).toBe("same");
});

test("a confirmed ledger that is catching up is compared periodically, and again when it has caught up", async () => {
  let blockCount = 1n;
  const block = { id: utf8("a") };
  const fetchBlocks = vi.fn(async (_from: bigint) => [block]);
  const check = new ChainCheck(
    { blockCount: () => blockCount, block: () => block, isCatchingUp: () => blockCount < 25n },
    [{ name: "node", fetchBlocks, lastBlockInfo: async () => ({ index: 24n }) }],
  );
  for (; blockCount <= 25n; blockCount++) {
    expect(await check.check()).toEqual({ kind: "same" });
    await vi.advanceTimersByTimeAsync(1_000);
  }
  expect(fetchBlocks.mock.calls.map(([from]) => from)).toEqual([0n, 10n, 20n, 24n]);
});
