/** Setting a field's whole text in one step hides faults in focus, selection and validation between keys. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));

const SOURCES = ["bench/**/*.ts", "test/{integration,simulations,testkit}/**/*.ts", "scripts/apps/**/*.ts"];
const USES_BROWSER =
  /playwright-core|puppeteer-core|\/(?:screen|running-apps|wallet-page|gallery|chromium|pages)\.ts"|\.getBy[A-Z]/;
const ARRAY_FILL = /Array(?:<[^>]*>)?\([^()]*\)\.fill\(/g;
const SETS_TEXT = /\.(?:fill|insertText)\(/;

function setsText(line: string): boolean {
  return SETS_TEXT.test(line.replace(ARRAY_FILL, ""));
}

test.for([
  ['await page.getByLabel("Name").fill("Ann");', true],
  ["  .fill(text);", true],
  ["await page.keyboard.insertText(text);", true],
  ["await field.fill(toHex(new Uint8Array(16).fill(9)));", true],
  ["const seed = new Uint8Array(16).fill(9);", false],
  ["fund(Array<bigint>(26).fill(1n));", false],
] as const)("classifies %s", ([line, expected]) => {
  expect(setsText(line)).toBe(expected);
});

test("browser tests type key by key, or paste", () => {
  const found = globSync(SOURCES, { cwd: root }).flatMap((path) => {
    const code = readFileSync(join(root, path), "utf8");
    if (!USES_BROWSER.test(code)) return [];
    return code.split("\n").flatMap((line, index) => (setsText(line) ? [`${path}:${index + 1}`] : []));
  });
  expect(found, "use typeInto or pasteInto from test/testkit/browser/typing.ts").toEqual([]);
});
