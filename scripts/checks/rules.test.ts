import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

// docs/internals/rules.md links each rule to its code and its test. Both must mention the rule's error code.

const root = new URL("../../", import.meta.url);
const read = (path: string) => readFileSync(fileURLToPath(new URL(path, root)), "utf8");

interface Row {
  readonly rule: string;
  readonly codes: readonly string[];
  readonly source: string;
  readonly test: string;
}

const rows: Row[] = [
  ...read("docs/internals/rules.md").matchAll(
    /^\| (.+?) \| (`.+?`) \| \[.+?\]\(\.\.\/\.\.\/(.+?)\) \| \[.+?\]\(\.\.\/\.\.\/(.+?)\) \|$/gm,
  ),
].map(([, rule = "", codes = "", source = "", test = ""]) => ({
  rule,
  codes: [...codes.matchAll(/`(\w+)`/g)].map((match) => match[1] ?? ""),
  source,
  test,
}));

/** Returns an area's codes from an error code file. */
function codesOf(area: string): string[] {
  const text = read("packages/protocol/transaction/src/tx/error-codes.ts");
  const start = text.indexOf(`  ${area}:`);
  return [...text.slice(start, text.indexOf(";", start)).matchAll(/"(\w+)"/g)].map((match) => match[1] ?? "");
}

describe("the rules page", () => {
  test.each(rows)("$rule", ({ codes, source, test: tests }) => {
    for (const code of codes) {
      expect(read(source)).toContain(`"${code}"`);
      expect(read(tests)).toMatch(new RegExp(`\\b${code}\\b`));
    }
  });

  test.each(["validation", "inputRule", "feeMap", "mint"])("lists every %s rule", (area) => {
    const listed = new Set(rows.flatMap(({ codes }) => codes));
    expect(codesOf(area).length).toBeGreaterThan(2);
    expect(codesOf(area).filter((code) => !listed.has(code))).toEqual([]);
  });
});
