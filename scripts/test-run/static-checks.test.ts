import { expect, test } from "vitest";
import { createChangedChecks, STATIC_CHECKS } from "./static-checks.ts";
import { createDirectory } from "./testing/repository.ts";

const FILES = {
  "biome.json": '{ "files": { "includes": ["**/*.ts"] } }\n',
  "src/good.ts": "export const value = 1;\n",
  "src/bad name.ts": "export const value =   1;\n",
  "notes.md": "",
};

async function lint(modified: string[]): Promise<string | undefined> {
  return await createChangedChecks(createDirectory(FILES).root, modified)["lint and format"]?.();
}

test("checks the types of the whole project, whichever files have changed", () => {
  expect(createChangedChecks(".", [])).toHaveProperty(["type check"], STATIC_CHECKS["type check"]);
});

test("lints only the changed files that the linter handles", async () => {
  expect(await lint(["notes.md"])).toBe("");
  expect(await lint([])).toBe("");
  expect(await lint(["src/good.ts", "notes.md"])).toBe("");
  expect(await lint(["src/bad name.ts"])).toContain("bad name.ts");
});

test("lints every file if biome.json has changed", async () => {
  expect(await lint(["biome.json"])).toContain("bad name.ts");
});
