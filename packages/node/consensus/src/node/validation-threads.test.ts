import { expect, test } from "vitest";
import { usefulValidationThreads } from "./validation-threads.ts";

test.each([
  [1, 1, 0],
  [1, 2, 2],
  [3, 2, 0],
  [1, 4, 4],
  [5, 16, 3],
  [1, 8, 8],
  [1, 9, 8],
  [1, 64, 8],
  [3, 64, 8],
])("%i nodes on %i cores use %i threads each", (nodes, processors, threads) => {
  expect(usefulValidationThreads(nodes, processors)).toBe(threads);
});
