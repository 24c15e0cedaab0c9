import { expect, test } from "vitest";
import { analyzeQuorumOverlap } from "./quorum-overlap.ts";
import { usualThreshold } from "./quorum-set.ts";

const analyze = (members: string, threshold: number) =>
  analyzeQuorumOverlap({ local: "a", members: [...members], threshold });

test.for([
  ["", 0, 1, 0, 0],
  ["b", 1, 2, 0, 1],
  ["bc", 1, 2, 1, 0],
  ["bcd", 2, 3, 1, 1],
  ["bcde", 2, 3, 2, 0],
  ["bcdefg", 4, 5, 2, 2],
  ["a", 1, 1, 0, 0],
  ["abc", 2, 2, 1, 0],
  ["abcd", 3, 3, 1, 1],
] as const)("members %j with threshold %i overlap", ([members, threshold, ...expected]) => {
  const [quorumSize, maxStopped, maxDishonest] = expected;
  expect(analyze(members, threshold)).toEqual({ kind: "overlapping", quorumSize, maxStopped, maxDishonest });
});

test.for([
  ["b", 0, "a", "b", 1],
  ["bcd", 1, "ab", "cd", 2],
  ["bcdef", 1, "ab", "cd", 3],
  ["abc", 1, "a", "b", 2],
  ["abcd", 2, "ab", "cd", 3],
  ["bcdd", 2, "ad", "bc", 3],
] as const)("members %j with threshold %i can split", ([members, threshold, first, second, minThreshold]) => {
  const quorums = [[...first], [...second]];
  expect(analyze(members, threshold)).toEqual({ kind: "disjoint", quorums, minThreshold });
});

test("the usual threshold never allows disjoint quorums", () => {
  for (let others = 0; others <= 25; others++)
    expect(analyze("bcdefghijklmnopqrstuvwxyz".slice(0, others), usualThreshold(others)).kind).toBe(
      "overlapping",
    );
});
