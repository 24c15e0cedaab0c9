import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkImportCycles } from "./import-cycles.ts";

test("finds a cycle that includes a type-only import", () => {
  using root = mkdtempDisposableSync(join(tmpdir(), "import-cycles-"));
  const write = (name: string, source: string) => writeFileSync(join(root.path, "apps", name), source);
  mkdirSync(join(root.path, "apps"));
  write("a.ts", 'import { b } from "./b.ts";');
  write("b.ts", "export const b = 1;");
  expect(checkImportCycles(root.path)).toEqual([]);

  write("b.ts", 'import type { A } from "./a.ts";');
  expect(checkImportCycles(root.path)).toEqual([expect.stringContaining("apps/a.ts imports apps/b.ts")]);
});
