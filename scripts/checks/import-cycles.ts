import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { cyclesIn, importsOf } from "./layers.ts";

const SOURCES = "{apps,bench,deploy,packages,scripts,test}/**/*.{ts,tsx}";

/** Returns a message for each import cycle among source files. Type-only and dynamic imports are included. */
export function checkImportCycles(root: string): string[] {
  const paths = globSync(SOURCES, { cwd: root, exclude: ["**/node_modules", "**/generated"] });
  const imports = paths.map((file) => {
    const path = file.replaceAll("\\", "/");
    const targets = importsOf(readFileSync(join(root, path), "utf8"))
      .filter((specifier) => specifier.startsWith("."))
      .map((specifier) => posix.join(posix.dirname(path), specifier));
    return [path, new Set(targets)] as const;
  });
  return cyclesIn(new Map(imports));
}
