/**
 * Bundles built modules. Node.js loads a few large modules much faster than hundreds of small ones. The entry points of one
 * bundle share chunks, so each class and each module's state exists once.
 */
import { isBuiltin } from "node:module";
import { join, posix, relative } from "node:path";
import { type OutputChunk, type OutputOptions, type Plugin, rolldown } from "rolldown";
import { licencesOf } from "../apps/licences.ts";
import { BUILT_FOLDER, type PackageFiles } from "./published.ts";
import { readManifest } from "./workspace.ts";

/** The prefix of the module ids of the package's own files, which are in memory. */
export const OWN = "mobilecoin-ts/lib/";

/** Matches the path by which a module finds an enclave, a thread, a process or a data file. */
const ADDRESS = /(?<=\bnew URL\(")\.[^"\n]+(?=", import\.meta\.url\))/g;

/** Marks a path in the package whose relative form depends on the chunk that contains it. */
const PLACEHOLDER = "mobilecoin-ts-file:";

export interface BundleOptions {
  /** The entry points' module ids, by output path. */
  readonly inputs: Readonly<Record<string, string>>;
  readonly chunkDirectory: string;
  /** A `node` bundle resolves conditional imports. A `neutral` one leaves them to the app's runtime or bundler. */
  readonly platform: "node" | "neutral";
  /** Returns whether to bundle a library that an own module imports, at its version in the lockfile. */
  readonly isBundled: (specifier: string) => boolean;
  /** The own modules that are always imported by their paths. */
  readonly separate?: readonly string[];
  /** If true, the default, a comment names each source module. */
  readonly hasModuleComments?: boolean;
  /** If true, the default, modules join the chunks that already load them. Rolldown warns if unused re-exports prevent that. */
  readonly foldsChunks?: boolean;
  readonly plugins?: readonly Plugin[];
  readonly output?: OutputOptions;
}

/** Bundles modules of `files`, and returns the chunks. Each dynamically imported module starts a chunk. */
export async function bundleModules(
  root: string,
  files: PackageFiles,
  options: BundleOptions,
): Promise<OutputChunk[]> {
  const {
    inputs,
    chunkDirectory,
    platform,
    hasModuleComments = true,
    foldsChunks = true,
    plugins = [],
  } = options;
  await using bundle = await rolldown({
    cwd: root,
    input: inputs,
    platform,
    resolve: { mainFields: ["module", "main"] },
    // A chunk that imported shared code from an entry would wait forever for the entry's top-level `await`.
    preserveEntrySignatures: "strict",
    // Only libraries that servers use, such as Zod, initialize themselves in modules whose exports are unused.
    treeshake: { moduleSideEffects: platform === "node" ? "no-external" : false },
    experimental: {
      attachDebugInfo: hasModuleComments ? "simple" : "none",
      chunkOptimization: { avoidRedundantChunkLoads: foldsChunks },
    },
    // Entry points keep their `"use client"` directive, and no other module needs one.
    checks: { moduleLevelDirective: false, bundlerTimings: false },
    plugins: [...plugins, createPackagePlugin(root, files, options), dropBareChunkImports()],
  });
  const { output } = await bundle.generate({
    entryFileNames: "[name]",
    // The compile cache has an entry for each path, so hashed names would make it grow with every upgrade.
    chunkFileNames: `${chunkDirectory}/[name].js`,
    comments: { jsdoc: false },
    minifyInternalExports: false,
    ...options.output,
  });
  return output.filter((file) => file.type === "chunk");
}

/** Returns the chunks as files, with the license notices of their libraries at `noticesPath`. */
export function collectChunks(
  root: string,
  chunks: readonly OutputChunk[],
  noticesPath: string,
): Map<string, string> {
  const sources = chunks
    .flatMap(({ moduleIds }) => moduleIds)
    .filter((id) => id.includes("node_modules"))
    .map((id) => relative(root, id).replaceAll("\\", "/"));
  return new Map(chunks.map(({ fileName, code }) => [fileName, code])).set(
    noticesPath,
    licencesOf(root, sources),
  );
}

/** Returns the paths of the files that a built module refers to by URL. */
export function listAddressedFiles(path: string, text: string): string[] {
  return (text.match(ADDRESS) ?? []).map((address) => resolvePath(path, address));
}

/** Returns a built module or declaration file. Throws if it was not built. */
export function readModule(files: PackageFiles, path: string): string {
  const text = files.get(path);
  if (typeof text !== "string") throw new Error(`cannot bundle ${path}: it is not a built module`);
  return text;
}

function resolvePath(importer: string, specifier: string): string {
  return posix.join(posix.dirname(importer), specifier);
}

/**
 * Returns a plugin that loads the package's own modules from `files`, and selects the libraries to bundle. A relative URL
 * keeps its target, and stays a literal, because that is how an app's bundler finds a worker's script.
 */
function createPackagePlugin(root: string, files: PackageFiles, options: BundleOptions): Plugin {
  const { platform, isBundled, separate = [] } = options;
  const { imports = {} } = readManifest(root);
  const external = (id: string) => ({ id, external: true, moduleSideEffects: false });
  const resolveOwn = (path: string) =>
    separate.includes(path) ? external(PLACEHOLDER + path) : { id: OWN + path, moduleSideEffects: false };
  return {
    name: "package-files",
    resolveId(specifier, importer) {
      if (importer === undefined) return specifier;
      if (isBuiltin(specifier)) return external(specifier);
      if (!importer.startsWith(OWN)) return null;
      if (specifier.startsWith(".")) return resolveOwn(resolvePath(importer.slice(OWN.length), specifier));
      const target = imports[specifier]?.node;
      if (target !== undefined)
        return platform === "node" ? resolveOwn(posix.relative(BUILT_FOLDER, target)) : external(specifier);
      return isBundled(specifier) ? this.resolve(specifier, join(root, "package.json")) : external(specifier);
    },
    load(id) {
      if (!id.startsWith(OWN)) return null;
      const path = id.slice(OWN.length);
      const code = readModule(files, path).replace(
        ADDRESS,
        (address) => PLACEHOLDER + resolvePath(path, address),
      );
      if (!options.output?.sourcemap) return code;
      return { code, map: files.has(`${path}.map`) ? readModule(files, `${path}.map`) : { mappings: "" } };
    },
    renderChunk(code, { fileName }) {
      const toBuiltFolder = "../".repeat(fileName.split("/").length - 1) || "./";
      // No line moves, so the source map stays valid.
      return { code: code.replaceAll(PLACEHOLDER, toBuiltFolder), map: null };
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
        if (file.type !== "chunk") continue;
        // The empty line keeps the source map valid.
        file.code = file.code.replace(/^import "(\.[^"]+)";$/gm, (statement, specifier: string) =>
          resolvePath(file.fileName, specifier) in bundle ? "" : statement,
        );
      }
    },
  };
}
