import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { isBundle, linkProgram, stripComments } from "./compile-program.ts";

/** A package that contributes code to a bundle. */
export interface BundledPackage {
  readonly name: string;
  /** The absolute paths of its bundled files. */
  readonly sources: readonly string[];
  /** The hex SHA-256 hash of the package's part of the bundle. It helps locate a difference between two bundles. */
  readonly sha256: string;
}

/** Returns the packages in a program's bundle, sorted by name. The list is empty if the program is already a bundle. */
export async function listBundledPackages(entry: string): Promise<BundledPackage[]> {
  if (isBundle(entry)) return [];
  const { text, paths } = await linkProgram(entry);
  const headers = new Map(paths.map((path) => [`// ${path}`, resolve(dirname(entry), path)]));
  const packages = new Map<string, { sources: string[]; lines: string[] }>();
  let lines: string[] = [];
  for (const line of text.split("\n")) {
    const source = headers.get(line);
    if (source !== undefined) {
      const name = findPackageName(dirname(source));
      const owner = packages.get(name) ?? { sources: [], lines: [] };
      packages.set(name, owner);
      owner.sources.push(source);
      lines = owner.lines;
    }
    lines.push(line);
  }
  const sorted = [...packages].sort(([a], [b]) => (a < b ? -1 : 1));
  return Promise.all(
    sorted.map(async ([name, { sources, lines }]) => {
      const code = await stripComments(lines.join("\n"));
      return { name, sources, sha256: createHash("sha256").update(code).digest("hex") };
    }),
  );
}

function findPackageName(directory: string): string {
  const file = join(directory, "package.json");
  const name: unknown = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")).name : undefined;
  if (typeof name === "string") return name;
  return dirname(directory) === directory ? "unnamed" : findPackageName(dirname(directory));
}
