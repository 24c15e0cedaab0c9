/** The guide's code is the example's, which `npm run simulate -- react-native` type-checks and runs. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../../.vitepress/pages.ts";

const example = join(root, "examples/expo-wallet");
const readSources = (pattern: string) =>
  globSync(pattern, { cwd: example }).map((file) => readFileSync(join(example, file), "utf8"));
const unindent = (code: string) => code.replaceAll(/^ +/gm, "");

const guide = readFileSync(join(root, "docs/sdk/chat.md"), "utf8");
const blocks = [...guide.matchAll(/^```[jt]sx?\n(?:\/\/ payments\/.*\n)?([\s\S]*?)^```/gm)].map(
  ([, code = ""]) => code,
);
const paymentFiles = readSources("src/payments/*");

test("the chat guide contains each of the example's payment files in full", () => {
  expect(paymentFiles).not.toEqual([]);
  for (const file of paymentFiles)
    expect(blocks, "the guide is out of date; run: npm run generate").toContain(file);
});

test("all code in the chat guide appears in the example", () => {
  const sources = unindent(readSources("{backend.mjs,src/**/*.{ts,tsx}}").join(""));
  const passages = blocks.flatMap((block) => unindent(block).split("\n\n"));
  expect(passages.filter((passage) => !sources.includes(passage))).toEqual([]);
});
