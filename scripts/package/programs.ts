/**
 * Bundles the combined package's programs: the CLI and the devnet's processes. Node.js loads a few large modules much
 * faster than a thousand small ones. Library entry points never import a bundle, so each class exists once in a process.
 *
 * The code is not minified, so stack traces keep their function names, and a comment names each source module.
 */
import { isBuiltin } from "node:module";
import { join, posix, relative } from "node:path";
import { transform } from "esbuild";
import { type OutputChunk, type Plugin, rolldown } from "rolldown";
import { licencesOf } from "../apps/licences.ts";
import { addPrelude, BUILT_FOLDER, type PackageFiles, pathTo } from "./published.ts";
import { readManifest } from "./workspace.ts";

const PROGRAMS = [
  "cli/main.js",
  "devnet/kit/network-process.js",
  "devnet/ledger/mine-process.js",
  "devnet/nodes/node-process.js",
];

const BUNDLE_DIRECTORY = "programs";

/**
 * Matches the dependencies to bundle, at the versions in the lockfile. The others stay external, because they are rarely
 * loaded or need their own files, such as native binaries, WebAssembly and thread scripts. A library that is imported for its
 * side effects cannot be bundled.
 */
const BUNDLED_LIBRARY =
  /^(?:@bufbuild|@connectrpc|@exodus|@noble|@scure|commander|kysely|smol-toml|zod)(?:\/|$)/;

/**
 * The code that most commands need, which would otherwise be split into many tiny chunks. Each chunk also takes the
 * dependencies of its modules, unless an earlier chunk has them.
 */
export const SHARED_CHUNKS = [
  { name: "runtime", test: /^mobilecoin-ts\/lib\/runtime\// },
  { name: "protocol", test: /^mobilecoin-ts\/lib\/(?:account|crypto|curve|ledger|transaction)\// },
];

/** The prefix of the module ids of the package's own files, which are in memory. */
export const OWN = "mobilecoin-ts/lib/";

/**
 * Returns the package's files with the bundles and their license notices added. Each program's file is replaced by a
 * launcher for its bundle. Enclaves and data files are unchanged.
 */
export async function bundlePrograms(
  root: string,
  files: PackageFiles,
  programs: readonly string[] = PROGRAMS,
): Promise<PackageFiles> {
  const chunks = await createChunks(root, files, programs);
  const bundled = new Map(files);
  for (const { fileName, code } of chunks) bundled.set(`${BUNDLE_DIRECTORY}/${fileName}`, code);
  for (const path of programs) bundled.set(path, createLauncher(path));

  const sources = chunks
    .flatMap(({ moduleIds }) => moduleIds)
    .filter((id) => id.includes("node_modules"))
    .map((id) => relative(root, id).replaceAll("\\", "/"));
  return bundled.set(`${BUNDLE_DIRECTORY}/licenses.txt`, licencesOf(root, sources));
}

/** Bundles the programs, and returns their chunks. Each dynamically imported module starts a chunk. */
export async function createChunks(
  root: string,
  files: PackageFiles,
  programs: readonly string[] = PROGRAMS,
): Promise<OutputChunk[]> {
  await using bundle = await rolldown({
    cwd: root,
    input: [...programs.map((path) => OWN + path), join(import.meta.dirname, "compile-cache.ts")],
    platform: "node",
    resolve: { mainFields: ["module", "main"] },
    // A chunk that imported shared code from an entry would wait forever for the entry's top-level `await`.
    preserveEntrySignatures: "strict",
    treeshake: { moduleSideEffects: "no-external" },
    checks: { pluginTimings: false },
    plugins: [createPackagePlugin(root, files), dropBareChunkImports()],
  });
  const { output } = await bundle.generate({
    // The compile cache has an entry for each path, so hashed names would make it grow with every upgrade.
    chunkFileNames: "[name].js",
    codeSplitting: { groups: SHARED_CHUNKS },
    keepNames: true,
    comments: { jsdoc: false },
    minifyInternalExports: false,
  });
  return output.filter((file) => file.type === "chunk");
}

/** Returns the module that starts a program. The import is dynamic, because the cache must be enabled before compilation. */
function createLauncher(path: string): string {
  const directory = pathTo(BUNDLE_DIRECTORY, path);
  return `import { enablePrivateCompileCache } from "${directory}/compile-cache.js";
enablePrivateCompileCache();
await import("${directory}/${posix.basename(path)}");
`;
}

/** Returns a plugin that loads the package's own modules from `files`, and selects the dependencies to bundle. */
function createPackagePlugin(root: string, files: PackageFiles): Plugin {
  const { imports } = readManifest(root);
  return {
    name: "package-files",
    resolveId(specifier, importer) {
      if (importer === undefined) return specifier;
      if (!importer.startsWith(OWN) && !isBuiltin(specifier)) return null;
      if (specifier.startsWith("."))
        return { id: posix.join(posix.dirname(importer), specifier), moduleSideEffects: false };
      const target = imports?.[specifier]?.node;
      if (target !== undefined)
        return { id: OWN + posix.relative(BUILT_FOLDER, target), moduleSideEffects: false };
      if (BUNDLED_LIBRARY.test(specifier)) return this.resolve(specifier, join(root, "package.json"));
      return { id: specifier, external: true, moduleSideEffects: false };
    },
    load(id) {
      if (!id.startsWith(OWN)) return null;
      const path = id.slice(OWN.length);
      const text = files.get(path);
      if (typeof text !== "string") throw new Error(`cannot bundle ${path}: it is not a built module`);
      return text.includes("import.meta.url") ? preserveModuleUrl(text, path) : text;
    },
  };
}

/**
 * Returns a plugin that removes bare imports of chunks. Bundled modules are imported only for their exports.
 *
 * For a dynamic import of a package's index, Rolldown imports the chunk of every module that the index re-exports, even if
 * the program uses nothing from it. Such a module shares a chunk with its real users, so one server would load another.
 */
function dropBareChunkImports(): Plugin {
  return {
    name: "drop-bare-chunk-imports",
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === "chunk") file.code = file.code.replace(/^import "\.\/[^"]+";\n/gm, "");
      }
    },
  };
}

/** Makes `import.meta.url` refer to a module's original location, from which it finds enclaves, threads and data files. */
async function preserveModuleUrl(text: string, path: string): Promise<string> {
  const { code } = await transform(text, { define: { "import.meta.url": "$moduleUrl" }, charset: "utf8" });
  return addPrelude(code, `const $moduleUrl = new URL("../${path}", import.meta.url).href;\n`);
}
