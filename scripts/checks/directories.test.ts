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
