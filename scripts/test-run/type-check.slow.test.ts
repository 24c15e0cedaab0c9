import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createDirectory } from "./testing/repository.ts";
import { checkTypes } from "./type-check.ts";

const STATE = ".state/types.tsbuildinfo";
const OPTIONS = { strict: true, noEmit: true, allowImportingTsExtensions: true, lib: ["ES5"], types: [] };

const FILES = {
  "tsconfig.json": JSON.stringify({ compilerOptions: OPTIONS, include: ["src"] }),
  "tsconfig.portable.json": JSON.stringify({ compilerOptions: OPTIONS, files: ["src/source.ts"] }),
  "node_modules/library/index.d.ts": "export declare const size: number;\n",
  "src/globals.d.ts": "declare const limit: number;\n",
  "src/augments.ts":
    'import type { Id } from "./id.ts";\ndeclare global { const id: Id; const age: number; }\n',
  "src/id.ts": "export type Id = number;\n",
  "src/source.ts": "export const value = 111;\n",
  "src/middle.ts": 'import { value } from "./source.ts";\nexport const all = [value];\n',
  "src/index.ts": 'export * from "./middle.ts";\n',
  "src/distant.ts": `import { size } from "library";
import { all } from "./index.ts";
export const numbers: number[] = [all[0], size, limit, id, age];
`,
};

/** Returns a project whose stored state records that it has no errors. */
async function createCheckedProject(): Promise<string> {
  const { root } = createDirectory(FILES);
  expect(await checkTypes(root)).toBe("");
  expect(existsSync(join(root, STATE))).toBe(true);
  return root;
}

test.each<[keyof typeof FILES, string, string]>([
  ["src/source.ts", "111", '"a"'],
  ["src/globals.d.ts", "number", "string"],
  ["src/augments.ts", "number", "string"],
  ["src/id.ts", "number", "string"],
  ["node_modules/library/index.d.ts", "number", "string"],
  ["tsconfig.json", '"strict"', '"noUncheckedIndexedAccess":true,"strict"'],
])("reports a file that a change to %s breaks, until it is fixed", async (path, from, to) => {
  const root = await createCheckedProject();
  writeFileSync(join(root, path), FILES[path].replace(from, to));
  expect(await checkTypes(root)).toMatch(/^src\/distant\.ts.*TS2322/);
  expect(await checkTypes(root)).toMatch(/^src\/distant\.ts.*TS2322/);

  writeFileSync(join(root, path), FILES[path]);
  expect(await checkTypes(root)).toBe("");
});

test.each([
  ["src/source.ts", /^src\/middle\.ts.*TS2307/],
  ["src/globals.d.ts", /^src\/distant\.ts.*TS2304/],
])("reports a file that needs the deleted %s, also if the state is damaged", async (path, error) => {
  const root = await createCheckedProject();
  rmSync(join(root, path));
  expect(await checkTypes(root)).toMatch(error);

  writeFileSync(join(root, STATE), '{"version":');
  expect(await checkTypes(root)).toMatch(error);
});

/** Returns a project with the repository's configuration and dependencies, in which each of the files has `source`. */
function createConfiguredProject(paths: readonly string[], source: string): string {
  const repository = join(import.meta.dirname, "../..");
  const configs = ["tsconfig.json", "tsconfig.portable.json"];
  const { root } = createDirectory({
    "package.json": '{ "type": "module" }',
    ...Object.fromEntries(configs.map((name) => [name, readFileSync(join(repository, name), "utf8")])),
    ...Object.fromEntries(paths.map((path) => [path, source])),
  });
  symlinkSync(join(repository, "node_modules"), join(root, "node_modules"), "junction");
  return root;
}

test("only code that browsers load is held to their built-ins", async () => {
  const portable = [
    "apps/wallet/src/new.tsx",
    "packages/base/crypto/src/new.ts",
    "packages/protocol/ledger/src/blocks/new.ts",
    "packages/wallet/client/src/react/new.ts",
    "packages/wallet/sdk/src/new.ts",
  ];
  const forNode = [
    "apps/cli/src/new.ts",
    "packages/base/crypto/src/new.test.ts",
    "packages/fog/view/src/new.ts",
    "packages/wallet/sdk/src/files/new.ts",
    "packages/wallet/service/src/new.ts",
  ];
  const uses = [
    "new Uint8Array(1).toHex();",
    "new Map<string, number>().getOrInsert('a', 1);",
    "Temporal.Now.instant();",
    "RegExp.escape('a');",
    "[1].values().toArray();",
  ];
  const errors = await checkTypes(createConfiguredProject([...portable, ...forNode], uses.join("\n")));
  expect(errors.match(/^\S+\(\d+(?=,)/gm)).toEqual(
    portable.flatMap((path) => uses.map((_, index) => `${path}(${index + 1}`)),
  );
  expect(errors).toContain("tsconfig.portable.json");
});

test("no code can use Math.sumPrecise, the part of ES2026 that Node.js 26 lacks", async () => {
  const root = createConfiguredProject(["apps/cli/src/new.ts"], "Math.sumPrecise([1]);");
  expect(await checkTypes(root)).toMatch(/^apps\/cli\/src\/new\.ts.*sumPrecise/);
});
