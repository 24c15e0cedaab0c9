import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { importsOf } from "../../../scripts/checks/layers.ts";

/**
 * Returns the test kit files that a file or directory imports, directly or through other test kit files. All paths are
 * relative to `root`.
 */
export function findTestkitImports(root: string, path: string): string[] {
  const found = new Set<string>();
  const visit = (file: string): void => {
    for (const specifier of importsOf(readFileSync(join(root, file), "utf8"))) {
      const target = posix.join(posix.dirname(file), specifier);
      if (!specifier.startsWith(".") || !target.startsWith("test/testkit/") || found.has(target)) continue;
      found.add(target);
      visit(target);
    }
  };
  const files = path.endsWith(".ts") ? [path] : globSync(`${path}/**/*.ts`, { cwd: root });
  for (const file of files) visit(file.replaceAll("\\", "/"));
  return [...found];
}
