import { expect, test } from "vitest";
import { createChangedChecks } from "./static-checks.ts";
import { createDirectory } from "./testing/repository.ts";

const FILES = {
  "biome.json": '{ "files": { "includes": ["**/*.ts"] } }\n',
  "tsconfig.json": JSON.stringify({
    compilerOptions: {
      strict: true,
      noEmit: true,
      allowImportingTsExtensions: true,
      lib: ["ES5"],
      types: [],
    },
    include: ["src"],
  }),
  "src/globals.d.ts": "declare const limit: number;\n",
  "src/good.ts": "export const value = limit;\n",
  "src/bad name.ts": `// ${"é".repeat(80)}\nexport const value: string =   limit;\nexport const next = 1;\n`,
  "src/importer.ts": 'export { value } from "./gone.ts";\n',
  "outside.ts": "export const value: string = 1;\n",
  "notes.md": "",
};

async function check(name: string, modified: string[], deleted: string[] = []): Promise<string | undefined> {
  return await createChangedChecks(createDirectory(FILES).root, { modified, deleted })[name]?.();
}

test("checks the types of only the changed files that are in the project", async () => {
  expect(await check("type check", ["src/good.ts", "src/bad name.ts", "outside.ts"])).toBe(
    "src/bad name.ts:2: error TS2322: Type 'number' is not assignable to type 'string'.",
  );
});

test("checks the types of a deleted file's importers", async () => {
  expect(await check("type check", [], ["src/gone.ts"])).toMatch(/^src\/importer\.ts:1: error TS2307[^\n]+$/);
});

test("lints only the changed files that the linter handles", async () => {
  expect(await check("lint and format", ["notes.md"])).toBe("");
  expect(await check("lint and format", [], ["src/gone.ts"])).toBe("");
  expect(await check("lint and format", ["src/good.ts", "notes.md"])).toBe("");
  expect(await check("lint and format", ["src/bad name.ts"])).toContain("bad name.ts");
});

test.each([
  ["type check", "tsconfig.json"],
  ["lint and format", "biome.json"],
])("runs the whole %s if %s has changed", async (name, configuration) => {
  expect(await check(name, [configuration])).toContain("bad name.ts");
});
