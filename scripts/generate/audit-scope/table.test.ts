import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type Area, SCOPE } from "./areas.ts";
import { AUDIT_PAGE, buildAuditPage, ROUNDING } from "./table.ts";

const root = join(import.meta.dirname, "../../..");
const page = readFileSync(join(root, AUDIT_PAGE), "utf8");

const COUNT = /(?<=\| )[\d,]+(?= \|)/g;
const readCounts = (text: string) =>
  Array.from(text.matchAll(COUNT), ([count]) => Number(count.replaceAll(",", "")));

// A count may be one step off, so that a commit does not fail just because it crosses a rounding boundary.
test("the table is current, and its line counts are nearly current", () => {
  const advice = `${AUDIT_PAGE} is out of date; run: npm run generate -- audit-scope`;
  const current = buildAuditPage(root, SCOPE);
  expect(page.replace(COUNT, ""), advice).toBe(current.replace(COUNT, ""));

  const shown = readCounts(page);
  expect(shown).toHaveLength(SCOPE.areas.length);
  for (const [row, count] of readCounts(current).entries())
    expect(Math.abs(count - shown[row]!), advice).toBeLessThanOrEqual(ROUNDING);
});

/** Creates a repository whose files have the specified numbers of lines, and returns its root. */
function createRepository(files: Readonly<Record<string, number>>): string {
  const directory = mkdtempSync(join(tmpdir(), "audit-scope-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(dirname(join(directory, AUDIT_PAGE)), { recursive: true });
  writeFileSync(join(directory, AUDIT_PAGE), page);
  for (const [file, lines] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, file)), { recursive: true });
    writeFileSync(join(directory, file), "\n".repeat(lines));
  }
  return directory;
}

const createArea = (directory: string, checks = {}): Area => ({
  name: "A",
  risk: "b",
  directories: [directory],
  checks,
});

test("a file counts once, for its innermost directory, unless it is a test, generated or omitted", () => {
  const repository = createRepository({
    "apps/a/src/keys/key.ts": 1600,
    "apps/a/src/keys-page.tsx": 3400,
    "apps/a/src/page.test.tsx": 1000,
    "apps/a/src/testing/fixture.ts": 1000,
    "apps/a/src/generated/kernel.ts": 1000,
    "apps/a/src/locales/de.ts": 1000,
  });
  const areas = [createArea("apps/a/src/keys"), createArea("apps/a")];
  const text = buildAuditPage(repository, { areas, omitted: { "apps/a/src/locales": "" } });
  expect(readCounts(text)).toEqual([2000, 3000]);
  expect(text).toContain("(../../apps/a) (rest)");
});

test.each([
  [[createArea("apps/a"), createArea("apps/b")], "cannot find apps/b"],
  [[createArea("apps/a", { Proof: "proof.md#claims" })], "cannot find proof.md"],
  [[], "apps/a/src/main.ts is not classified"],
])("a wrong or incomplete scope is rejected (%#)", (areas, message) => {
  const repository = createRepository({ "apps/a/src/main.ts": 1 });
  expect(() => buildAuditPage(repository, { areas, omitted: {} })).toThrow(message);
});
