import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { packedManifest, packedRootManifest, writeJson } from "./manifests.ts";
import { BUILT_FOLDER, combinedPackageFiles, type PackageFiles, scopedPackageFiles } from "./published.ts";
import { isInternalEntry, readManifest, SCOPE, type WorkspacePackage } from "./workspace.ts";

const rootManifest = readManifest(join(import.meta.dirname, "../.."));

function createPackage(name: string, exports: Readonly<Record<string, string>>): WorkspacePackage {
  const { version, license, type, engines } = rootManifest;
  const manifest = { name: SCOPE + name, version, license, type, engines, exports };
  return { name, folder: `packages/base/${name}`, manifest };
}

const packages = [
  createPackage("low", {
    ".": "./src/index.ts",
    "./internal": "./src/internal.ts",
    "./internal/files": "./src/files/internal.ts",
  }),
  createPackage("high", { ".": "./src/index.ts" }),
];
const build = {
  modules: new Map([
    ["low/index.js", "export const one = 1;\n"],
    ["low/internal.js", "export const two = 2;\n"],
    ["low/files/internal.js", "export const three = 3;\n"],
    [
      "high/index.js",
      `import { two } from "${SCOPE}low/internal";\nimport { three } from "${SCOPE}low/internal/files";\nexport const sum = two + three;\n`,
    ],
  ]),
  verbatim: new Map(),
};

const app = mkdtempSync(join(tmpdir(), "internal-entries-"));
afterAll(() => rmSync(app, { recursive: true }));

function install(name: string, files: PackageFiles, manifest: object): void {
  for (const [path, content] of files) {
    const file = join(app, "node_modules", name, BUILT_FOLDER, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
  writeJson(join(app, "node_modules", name, "package.json"), manifest);
}

install("mobilecoin-ts", combinedPackageFiles("/", build, packages), packedRootManifest(rootManifest));
for (const own of packages) {
  const manifest = packedManifest(own, rootManifest, { namesNodeTypes: false });
  install(own.manifest.name, scopedPackageFiles(build, own), manifest);
}

/** Imports a module in the app, and returns its exports as JSON, or the error's code. */
function importInApp(specifier: string): string {
  const script = `import("${specifier}").then(JSON.stringify, ({ code }) => code).then(console.log)`;
  return spawnSync(process.execPath, ["-e", script], { cwd: app, encoding: "utf8" }).stdout.trim();
}

test.each(["mobilecoin-ts/high", `${SCOPE}high`])(
  "%s uses another package's internal entry points",
  (name) => {
    expect(importInApp(name)).toBe('{"sum":5}');
  },
);

test.each([
  ["low/internal", "ERR_MODULE_NOT_FOUND"],
  ["low/internal/files", "ERR_MODULE_NOT_FOUND"],
  ["lib/low/internal.js", "ERR_MODULE_NOT_FOUND"],
  ["../internal-entries/low/internal", "ERR_INVALID_MODULE_SPECIFIER"],
])("an app cannot import mobilecoin-ts/%s", (path, code) => {
  expect(importInApp(`mobilecoin-ts/${path}`)).toBe(code);
});

test.each([".", "./internals", "./files/internal", `${SCOPE}internal`])(
  "%s is a public entry point",
  (entry) => {
    expect(isInternalEntry(entry)).toBe(false);
  },
);
