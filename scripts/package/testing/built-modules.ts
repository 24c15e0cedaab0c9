/** Builds the workspace's modules for the bundlers' tests, and follows their imports. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { transform } from "esbuild";
import { ENTRIES_DIRECTORY } from "../public-entries.ts";
import { builtPath, linkBuiltFiles, type PackageFiles } from "../published.ts";
import { readWorkspace } from "../workspace.ts";

/** Returns the built modules. It skips the slow steps of a build: declarations, enclaves and browser bundles. */
export async function compileSources(root: string): Promise<PackageFiles> {
  const packages = readWorkspace(root);
  const paths = packages.flatMap(({ name, folder }) =>
    globSync("src/**/*.ts", { cwd: join(root, folder), exclude: ["**/*.test.ts", "**/kernel/**"] }).map(
      (path) => [`${name}/${builtPath(path.replaceAll("\\", "/"))}`, join(folder, path)] as const,
    ),
  );
  const options = {
    loader: "ts",
    target: "node26",
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  } as const;
  const entries = globSync(`${ENTRIES_DIRECTORY}/**/*.ts`, { cwd: root }).map(
    (path) => [builtPath(path.replaceAll("\\", "/")), path] as const,
  );
  const modules = await Promise.all(
    [...paths, ...entries].map(async ([path, source]) => {
      const { code } = await transform(readFileSync(join(root, source), "utf8"), options);
      return [path, code] as const;
    }),
  );
  return linkBuiltFiles(root, { modules: new Map(modules), verbatim: new Map() }, packages);
}

export function listStaticImports(code: string): string[] {
  return [...code.matchAll(/^(?:import |(?:import|export) [^;"]*? from )"([^"]+)"/gm)].map(
    ([, name = ""]) => name,
  );
}

export function findReachable(starts: readonly string[], listNext: (name: string) => string[]): string[] {
  const found = new Set(starts);
  for (const name of found) for (const next of listNext(name)) found.add(next);
  return [...found];
}

export function memoize(list: (name: string) => string[]): (name: string) => string[] {
  const results = new Map<string, string[]>();
  return (name) => {
    const result = results.get(name) ?? list(name);
    results.set(name, result);
    return result;
  };
}
