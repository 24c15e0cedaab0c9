import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { findTestkitImports } from "./testkit-imports.ts";

test.each(["bench/fog", "bench/fog/main.ts"])("finds the direct and indirect imports of %s", (path) => {
  using root = mkdtempDisposableSync(join(tmpdir(), "testkit-imports-"));
  const files = {
    "bench/fog/main.ts": ["../../test/testkit/a/direct.ts", "../../packages/missing.ts"],
    "test/testkit/a/direct.ts": ["node:fs", "../b/indirect.ts"],
    "test/testkit/a/unused.ts": [],
    "test/testkit/b/indirect.ts": ["../a/direct.ts"],
  };
  for (const [file, imports] of Object.entries(files)) {
    mkdirSync(dirname(join(root.path, file)), { recursive: true });
    writeFileSync(join(root.path, file), imports.map((specifier) => `import "${specifier}";`).join("\n"));
  }
  expect(findTestkitImports(root.path, path)).toEqual([
    "test/testkit/a/direct.ts",
    "test/testkit/b/indirect.ts",
  ]);
});
