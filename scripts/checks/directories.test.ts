import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { checkDirectories, forbiddenReferencesIn } from "./directories.ts";

const checkImport = (from: string, to: string): string[] =>
  forbiddenReferencesIn({
    path: `${from}/a.ts`,
    source: `import { b } from "${posix.relative(from, to) || "."}/b.ts";`,
  });

test.each([
  ["bench", "bench"],
  ["bench", "test/testkit"],
  ["test/integration", "deploy"],
  ["test/simulations", "test/conformance"],
  ["test/testkit", "scripts"],
  ["test/testkit", "packages"],
  ["scripts", "deploy"],
  ["packages", "scripts/kernel"],
])("lets %s import %s", (from, to) => {
  expect(checkImport(from, to)).toEqual([]);
});

test.each([
  ["bench", "test/integration"],
  ["test/integration", "test/simulations"],
  ["test/simulations", "bench"],
  ["test/testkit", "test/simulations"],
  ["scripts", "test/testkit"],
  ["scripts", "test/proofs"],
  ["deploy", "scripts"],
  ["test/conformance", "test/testkit"],
  ["packages", "test/testkit"],
  ["packages", "scripts"],
  ["apps", "test/testkit"],
  ["examples", "test/testkit"],
])("rejects an import by %s from %s", (from, to) => {
  expect(checkImport(from, to)).toEqual([
    `${from}/a.ts refers to ${to}/b.ts, but ${from} may not depend on ${to}`,
  ]);
});

const importCli = (path: string): string[] =>
  forbiddenReferencesIn({
    path,
    source: `import type { B } from "./${posix.relative(posix.dirname(path), "apps/cli/src/b.ts")}";`,
  });

test.each([
  "apps/cli/src/commands/a.ts",
  "test/testkit/a.ts",
  "bench/a.ts",
  "scripts/checks/a.ts",
  "scripts/generate/a.ts",
  "scripts/lock-enclaves.ts",
  "scripts/package/a.slow.test.ts",
])("lets %s import the CLI's sources", (path) => {
  expect(importCli(path)).toEqual([]);
});

test.each([
  "deploy/monitoring/a.ts",
  "packages/operations/src/a.ts",
  "apps/wallet/src/a.ts",
  "entries/a.ts",
  "examples/a.ts",
  "scripts/package/a.ts",
])("rejects an import of the CLI's sources by %s", (path) => {
  expect(importCli(path)).toEqual([
    expect.stringContaining(`${path} imports apps/cli/src/b.ts, but only tests`),
  ]);
});

test("lets any file start the CLI as a process", () => {
  const source = 'fork(new URL("../apps/cli/src/main.ts", import.meta.url))';
  expect(forbiddenReferencesIn({ path: "scripts/a.ts", source })).toEqual([]);
});

const WORKER = "../test/simulations/worker.ts";

test.each([
  `await import("${WORKER}")`,
  `await import(\`${WORKER}\`)`,
  `import.meta.resolve("${WORKER}")`,
  `join(import.meta.dirname, "..", "${WORKER.slice(3)}")`,
  `import {\n  a, // It's "a".\n} from "${WORKER}";`,
  `new Worker(new URL("${WORKER}", import.meta.url))`,
  `new URL(\n  \`${WORKER}\`,\n  import.meta.url,\n)`,
  `fork(join(import.meta.dirname, "${WORKER}"))`,
])("rejects the reference in %j", (source) => {
  expect(forbiddenReferencesIn({ path: "bench/a.ts", source })).toHaveLength(1);
});

test.each(["a.ts", "a.tsx", "a.mjs"])("checks files like %s", (name) => {
  using root = mkdtempDisposableSync(join(tmpdir(), "directories-"));
  mkdirSync(join(root.path, "apps"));
  writeFileSync(join(root.path, "apps", name), 'import "../test/testkit/b.ts";');
  expect(checkDirectories(root.path)).toEqual([
    expect.stringContaining(`apps/${name} refers to test/testkit/b.ts`),
  ]);
});
