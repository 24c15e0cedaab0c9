/** Builds the combined package, in which bundles replace the built modules. */
import { listAddressedFiles } from "./bundle.ts";
import { bundleLibrary, type Library } from "./library.ts";
import { bundlePrograms, PROGRAMS } from "./programs.ts";
import { ENTRIES_DIRECTORY, listPublicEntries, NODE_ROOT_MODULE } from "./public-entries.ts";
import { locateBuiltFile, type PackageFiles } from "./published.ts";
import type { WorkspacePackage } from "./workspace.ts";

/**
 * Matches the libraries that a wallet loads. Only libraries with the same code on every platform can be bundled, and only if
 * an app's own copy accepts their values.
 */
const BUNDLED_LIBRARY = /^(?:@bufbuild|@connectrpc|@noble|@scure|smol-toml)(?:\/|$)/;

/** Returns the combined package's files: the bundles, and the unchanged declarations, enclaves and data files. */
export async function buildCombinedPackage(
  root: string,
  built: PackageFiles,
  packages: readonly WorkspacePackage[],
): Promise<PackageFiles> {
  const library = await bundleEntryPoints(root, built, packages);
  const unchanged = [...built].filter(([path]) => !isScript(built, path) && !path.endsWith(".js.map"));
  return new Map([...unchanged, ...library.files, ...(await bundlePrograms(root, built))]);
}

/** Bundles the public entry points together with the scripts of worker threads, which keep their paths. */
export function bundleEntryPoints(
  root: string,
  built: PackageFiles,
  packages: readonly WorkspacePackage[],
): Promise<Library> {
  const threads = [...built]
    .flatMap(([path, text]) => (isScript(built, path) ? listAddressedFiles(path, String(text)) : []))
    .filter((path) => isScript(built, path) && !PROGRAMS.includes(path));
  const entries = new Map([NODE_ROOT_MODULE, ...threads].map((path) => [path, path]));
  const versionChecked = [NODE_ROOT_MODULE];
  for (const [entry, source] of listPublicEntries(root, packages)) {
    const output = `${ENTRIES_DIRECTORY}/${entry}.js`;
    entries.set(output, locateBuiltFile(source, packages).replace(/\.ts$/, ".js"));
    if (!isPortable(entry, packages)) versionChecked.push(output);
  }
  return bundleLibrary(root, built, {
    entries,
    versionChecked,
    foldsChunks: false,
    isBundled: (specifier) => BUNDLED_LIBRARY.test(specifier),
  });
}

/** Returns whether a file is a compiled module. The files that must be published unchanged are bytes instead of text. */
function isScript(built: PackageFiles, path: string): boolean {
  return path.endsWith(".js") && typeof built.get(path) === "string";
}

/** Returns whether an entry point, such as `crypto`, belongs to the base and protocol libraries and does not use files. */
function isPortable(entry: string, packages: readonly WorkspacePackage[]): boolean {
  const [name, subpath] = entry.split("/");
  if (subpath === "files") return false;
  return packages.some((own) => own.name === name && /^packages\/(?:base|protocol)\//.test(own.folder));
}
