/**
 * Prepares built files for publishing. It rewrites imports and adds compatibility code for older engines and compilers.
 */
import { isBuiltin } from "node:module";
import { posix } from "node:path";
import type { Build } from "./build.ts";
import { DISPOSE_SYMBOLS } from "./dispose-symbols.ts";
import { ENTRIES_DIRECTORY, listPublicEntries } from "./public-entries.ts";
import { entriesOf, SCOPE, type WorkspacePackage } from "./workspace.ts";

/** A package's files, by path relative to its build directory. */
export type PackageFiles = ReadonlyMap<string, string | Uint8Array>;

/** The directory of the built files in a package. */
export const BUILT_FOLDER = "lib";

/** The directory of the workspace's entry points. The manifest does not export it, so users cannot import them. */
const INTERNAL_ENTRIES_DIRECTORY = "internal-entries";

/**
 * Matches double-quoted import specifiers. The compiler emits double quotes in JavaScript, and declaration files keep
 * the quote style of the source files. Examples in documentation comments do not match.
 */
const LINK = /(\bfrom |^import |\bimport\()"(?<!^ *\* .{0,200})([^"\n]+)"/gm;
const PROGRAM = /(\bnew URL\("\.[^"\n]+)\.ts(?=", import\.meta\.url\))/g;

/** Matches a direct use of the dispose symbols, or the helper that esbuild generates for `using`. */
const USES_DISPOSE_SYMBOLS = /\bSymbol\.(?:asyncDispose|dispose)\b|__knownSymbol\("dispose"\)/;
const DISPOSABLE_LIBRARY = '/// <reference lib="esnext.disposable" />\n';
const DISPOSABLE_TYPES = /\b(?:Async)?Disposable(?:Stack)?\b|\bSymbol\.(?:asyncDispose|dispose)\b/;
const NODE_TYPES = '/// <reference types="node" />\n';
/**
 * Matches imports from lmdb. Its ES module type declarations fail to compile under strict settings, but its CommonJS
 * declarations compile.
 */
const LMDB_TYPES = /^import (?:type )?\{([^}]*)\} from "lmdb";$/gm;
const GLOBALS_OF_NODE = /\bNodeJS\.|\bBuffer\b/;

/**
 * Maps a package-relative source path to its built path. For example, `./src/store/index.ts` becomes `store/index.js`.
 */
export function builtPath(source: string): string {
  return posix
    .normalize(source)
    .replace(/^src\//, "")
    .replace(/\.ts$/, ".js");
}

/** Maps a path relative to the root to its path among the built files, with the same extension. Throws if no package has it. */
export function locateBuiltFile(path: string, packages: readonly WorkspacePackage[]): string {
  if (path.startsWith(`${ENTRIES_DIRECTORY}/`)) return path;
  const own = packages.find((candidate) => path.startsWith(`${candidate.folder}/src/`));
  if (own === undefined) throw new Error(`${path} does not belong to a package`);
  return own.name + path.slice(`${own.folder}/src`.length);
}

/** Returns the built files before bundling. In them, packages import each other through their own entry points. */
export function linkBuiltFiles(
  root: string,
  { modules, verbatim }: Build,
  packages: readonly WorkspacePackage[],
): PackageFiles {
  const files = new Map<string, string | Uint8Array>(
    [...modules].map(([path, text]) => {
      if (path.endsWith(".map"))
        return [path, publishedMap(text, modules.get(path.replace(/\.map$/, "")) ?? "")];
      const link = (specifier: string): string =>
        specifier.startsWith(SCOPE) ? pathTo(`${locateEntry(specifier)}.js`, path) : specifier;
      return [path, published(path, text, link)];
    }),
  );
  for (const [path, bytes] of verbatim) files.set(path, bytes);
  const reexport = (path: string, target: string) =>
    files.set(path, `export * from "${pathTo(target, path)}";\n`);
  const publicEntries = listPublicEntries(root, packages);
  for (const own of packages) {
    for (const [entry, source] of entriesOf(root, own)) {
      const subpath = posix.join(own.name, entry);
      const target = `${own.name}/${builtPath(source)}`;
      for (const extension of ["js", "d.ts"])
        reexport(`${locateEntry(SCOPE + subpath)}.${extension}`, target);
      const isPublishedWhole = publicEntries.get(subpath) === posix.join(own.folder, source);
      if (isPublishedWhole) reexport(`${ENTRIES_DIRECTORY}/${subpath}.d.ts`, target);
    }
  }
  return files;
}

/** Returns the path of a workspace's entry point within the combined package's built files, without an extension. */
function locateEntry(specifier: string): string {
  return `${INTERNAL_ENTRIES_DIRECTORY}/${specifier.slice(SCOPE.length)}`;
}

/** Returns the specifiers that a built module or declaration file imports. */
function listImports(text: string): string[] {
  return [...text.matchAll(LINK)].map(([, , specifier = ""]) => specifier);
}

type Relink = (specifier: string) => string;

/** Returns a module with each import specifier replaced by the result of `relink`. Relative `.ts` paths become `.js` first. */
export function relinkImports(text: string, relink: Relink): string {
  return text.replace(
    LINK,
    (_, start: string, specifier: string) =>
      `${start}"${relink(specifier.replace(/^(\..*)\.ts$/, "$1.js"))}"`,
  );
}

function published(path: string, text: string, relink: Relink): string {
  const linked = relinkImports(text, relink);
  return path.endsWith(".d.ts") ? publishedDeclaration(linked) : publishedScript(linked);
}

const DOC_COMMENT = /\/\*\*[\s\S]*?\*\//g;

function publishedDeclaration(text: string): string {
  const needsNode = GLOBALS_OF_NODE.test(text.replace(DOC_COMMENT, "")) || listImports(text).some(isBuiltin);
  const types = `${DISPOSABLE_TYPES.test(text) ? DISPOSABLE_LIBRARY : ""}${needsNode ? NODE_TYPES : ""}`;
  const lmdb = (names: string): string =>
    `import type {${names.replaceAll("type ", "")}} from "lmdb" with { "resolution-mode": "require" };`;
  return types + text.replace(LMDB_TYPES, (_, names: string) => lmdb(names));
}

function publishedScript(text: string): string {
  const script = text.replace(PROGRAM, "$1.js");
  return USES_DISPOSE_SYMBOLS.test(text) ? addPrelude(script, `${DISPOSE_SYMBOLS}\n`) : script;
}

/** Returns the source map of a published script. Only the prelude moves lines, and a semicolon maps an empty line. */
function publishedMap(map: string, script: string): string {
  return USES_DISPOSE_SYMBOLS.test(script) ? map.replace('"mappings": "', "$&;") : map;
}

/** Inserts code at the start of a script, after any shebang or `"use client"` directive, which must stay first. */
function addPrelude(script: string, prelude: string): string {
  return script.replace(/^(?:#!.*\n|"use client";\n)?/, (start) => start + prelude);
}

/** Returns the relative specifier by which the module `from` imports `target`. */
export function pathTo(target: string, from: string): string {
  const path = posix.relative(posix.dirname(from), target);
  return path.startsWith(".") ? path : `./${path}`;
}
