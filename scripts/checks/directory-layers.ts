/** Enforces the direction of imports inside the wallet service, including type imports. See the package's README. */
import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { cyclesIn, importsOf, type SourceFile } from "./layers.ts";

const SOURCES = "packages/wallet/service/src";

/** A directory may import only from itself and from earlier rows. */
const LAYERS: readonly (readonly string[])[] = [
  ["model/"],
  ["storage/"],
  ["engine/"],
  ["guard/"],
  ["api/shared/"],
  ["api/rest/", "api/json-rpc/", "api/mobilecoind/", "api/checkout/"],
  ["operations/"],
  ["index.ts"],
];

/** Tests may assemble a whole service. */
const TEST_CODE = /\.test\.ts$|(^|\/)testing\//;

/** Returns a message for each forbidden import in a file, whose path is relative to the service's source directory. */
export function checkServiceFile(file: SourceFile): string[] {
  const { path } = file;
  if (TEST_CODE.test(path)) return [];
  const own = LAYERS.flat().find((directory) => path.startsWith(directory));
  if (own === undefined)
    return [`${SOURCES}/${path} is in no layer: expected one of ${LAYERS.flat().join(", ")}`];
  const rank = LAYERS.findIndex((row) => row.includes(own));
  const allowed = [...LAYERS.slice(0, rank).flat(), own];
  return listTargets(file)
    .filter((target) => !allowed.some((directory) => target.startsWith(directory)))
    .map((target) => `${SOURCES}/${path} imports ${target}, but may import only from ${allowed.join(", ")}`);
}

/** Returns a message for each import cycle between directories that have the same parent. */
export function findDirectoryCycles(files: readonly SourceFile[]): string[] {
  const imports = new Map<string, Set<string>>();
  for (const file of files.filter(({ path }) => !TEST_CODE.test(path))) {
    const from = file.path.split("/").slice(0, -1);
    for (const target of listTargets(file)) {
      const to = target.split("/").slice(0, -1);
      const depth = from.findIndex((name, i) => name !== to[i]);
      if (to[depth] === undefined) continue;
      const importer = from.slice(0, depth + 1).join("/");
      imports.set(
        importer,
        (imports.get(importer) ?? new Set<string>()).add(to.slice(0, depth + 1).join("/")),
      );
    }
  }
  return cyclesIn(imports).map((message) => `in ${SOURCES}, ${message}`);
}

function listTargets({ path, source }: SourceFile): string[] {
  return importsOf(source)
    .filter((specifier) => specifier.startsWith("."))
    .map((specifier) => posix.join(posix.dirname(path), specifier));
}

/** Returns every violation in the service. */
export function checkServiceLayers(root: string): string[] {
  const cwd = join(root, SOURCES);
  const files = globSync("**/*.ts", { cwd }).map((path) => ({
    path: path.replaceAll("\\", "/"),
    source: readFileSync(join(cwd, path), "utf8"),
  }));
  return [...files.flatMap(checkServiceFile), ...findDirectoryCycles(files)];
}
