import { isBuiltin } from "node:module";
import { join, posix } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { listAddressedFiles, OWN } from "./bundle.ts";
import { bundleEntryPoints } from "./combined.ts";
import type { Library } from "./library.ts";
import type { PackageFiles } from "./published.ts";
import { compileSources, findReachable, listStaticImports, memoize } from "./testing/built-modules.ts";
import { readWorkspace } from "./workspace.ts";

const root = join(import.meta.dirname, "../..");

let sources: PackageFiles;
let library: Library;

beforeAll(async () => {
  sources = await compileSources(root);
  library = await bundleEntryPoints(root, sources, readWorkspace(root));
});

/** Returns a function that lists a file's static imports, with the relative ones as paths. */
function linkFiles(read: (path: string) => string | Uint8Array | undefined): (path: string) => string[] {
  return memoize((path) =>
    listStaticImports(String(read(path) ?? "")).map((name) =>
      name.startsWith(".") ? posix.join(posix.dirname(path), name) : name,
    ),
  );
}
const listSourceImports = linkFiles((path) => sources.get(path));
const listBundleImports = linkFiles((path) => library.files.get(path));

test("each module is in one chunk, so its classes and state exist once", () => {
  const ids = library.chunks.flatMap(({ moduleIds }) => moduleIds);
  expect(ids).toContain(`${OWN}sdk/error.js`);
  expect(ids.length).toBe(new Set(ids).size);
});

// A built-in module would break a browser's bundle, and a missing peer would break any import.
test("no entry or dynamic import loads a built-in module or dependency that its sources do not", () => {
  const extras = library.chunks.flatMap(({ fileName, facadeModuleId }) => {
    if (!facadeModuleId?.startsWith(OWN)) return [];
    const allowed = findReachable([facadeModuleId.slice(OWN.length)], listSourceImports);
    // Connect's Node.js adapter is bundled, and imports its own built-in modules.
    const hasAdapter = allowed.includes("@connectrpc/connect-node");
    return findReachable([fileName], listBundleImports)
      .filter((name) => !library.files.has(name) && !allowed.includes(name))
      .filter((name) => !(hasAdapter && isBuiltin(name)))
      .map((name) => `${fileName} loads ${name}`);
  });
  expect(extras).toEqual([]);
});

test.each([
  ["Node.js and browsers", (path: string) => path],
  ["React Native", (path: string) => path.replace(/\.js$/, ".react-native.js")],
])(
  "files have no import cycles in %s, so each module is initialized after its dependencies",
  (_, replace) => {
    const listImports = (path: string) =>
      listBundleImports(library.files.has(replace(path)) ? replace(path) : path);
    const isCyclic = (path: string) => findReachable(listImports(path), listImports).includes(path);
    expect([...library.files.keys()].filter(isCyclic)).toEqual([]);
  },
);

test("a worker's URL stays a literal, and leads to its bundled script", () => {
  const addressed = library.chunks.flatMap(({ fileName, code }) => listAddressedFiles(fileName, code));
  for (const script of ["sdk/scan/web-thread.js", "sdk/files/node-thread.js"]) {
    expect(addressed).toContain(script);
    expect(library.files.has(script)).toBe(true);
  }
});

test("the React entry point keeps its directive first", () => {
  expect(library.files.get("entries/client/react.js")).toMatch(/^"use client";\n/);
});

test.each([
  ["client/node.js", true],
  ["entries/sdk.js", true],
  ["entries/attestation/files.js", true],
  ["entries/crypto.js", false],
])("whether %s checks the Node.js version first is %s", (path, isChecked) => {
  expect(listBundleImports(path)[0] === "node-version.js").toBe(isChecked);
});
