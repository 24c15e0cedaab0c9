import { expect, test } from "vitest";
import { concat, u64le } from "./bytes.ts";
import { Xoshiro256StarStar } from "./test-rng.ts";

test("xoshiro256** returns its standard sequence as little-endian words", () => {
  const words = [11520n, 0n, 1509978240n, 1215971899390074240n];
  expect(new Xoshiro256StarStar([1n, 2n, 3n, 4n]).bytes(32)).toEqual(concat(...words.map(u64le)));
});
