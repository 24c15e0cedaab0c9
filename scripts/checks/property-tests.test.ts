/** `fc.assert` is asynchronous, so a test that drops its promise passes without checking its property. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));

const SOURCES = [
  "{apps/*,packages/devnet,packages/operations,packages/*/*}/src/**/*.ts",
  "{scripts,test}/**/*.ts",
];
const USES_FAST_CHECK = /^import .* from "fast-check";$/m;
const DROPS_PROMISE = /(?<!(?:await|return|=>)\s+)\bfc\.assert\(/;

test.for([
  ["  fc.assert(property);", true],
  ["  void fc.assert(property);", true],
  ["  await fc.assert(property);", false],
  ["  return fc.assert(property);", false],
  ['test("holds", () =>\n  fc.assert(property));', false],
] as const)("classifies %j", ([code, expected]) => {
  expect(DROPS_PROMISE.test(code)).toBe(expected);
});

test("every property is awaited or returned", () => {
  const found = globSync(SOURCES, { cwd: root, exclude: ["**/node_modules"] }).filter((path) => {
    const code = readFileSync(join(root, path), "utf8");
    return USES_FAST_CHECK.test(code) && DROPS_PROMISE.test(code);
  });
  expect(found, "await fc.assert").toEqual([]);
});
