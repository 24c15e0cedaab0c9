/** Builds the self-contained client package from the built modules. It includes the code and the types of its libraries. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { MinifyOptions, Plugin } from "rolldown";
import { readModule } from "./bundle.ts";
import { bundleLibrary } from "./library.ts";
import { createRootExport, selectCommonFields } from "./manifests.ts";
import { pruneDeclarations } from "./prune-declarations.ts";
import { BUILT_FOLDER, builtPath, type PackageFiles, pathTo, relinkImports } from "./published.ts";
import { addSourceMaps } from "./source-maps.ts";
import { entriesOf, type Manifest, readManifest, type WorkspacePackage } from "./workspace.ts";

/** The client package's name, without its scope. */
export const CLIENT = "client";

/** The entry point that replaces the root in Node.js. */
const NODE_ENTRY = "./internal/node";

/** Matches the libraries that the block verifier's packages import for their servers. No code in the client may use them. */
const SERVER_LIBRARY = /^(?:lmdb|pino|prom-client)(?:\/|$)/;

const S3_CLIENT = "@aws-sdk/client-s3";

const KEPT_NAMES = { function: true, class: true };

/**
 * Shortens expressions, local names and `#private` names. Stack traces keep the names of functions, classes and public methods.
 * Line breaks stay, because Node.js prints the whole source line of an uncaught error.
 */
const MINIFY: MinifyOptions = {
  compress: { keepNames: KEPT_NAMES },
  mangle: { toplevel: false, keepNames: KEPT_NAMES },
  codegen: { removeWhitespace: false },
};

const TYPES_DIRECTORY = "types";
const LIBRARY_PREFIX = "libraries/";

/** Matches the lines of an `@example` tag and its code block in a doc comment. */
const EXAMPLE = /^ *\* @example\n *\* ```ts\n[\s\S]*?^ *\* ```\n/gm;

/** Matches a doc comment that starts a line, and its line break. */
const DOC_COMMENT = /^ *\/\*\*[\s\S]*?\*\/\n?/gm;
const NOTICE = /copyright|@license/i;

/** Returns the client package. Throws if it is not among `packages`. */
export function findClient(packages: readonly WorkspacePackage[]): WorkspacePackage {
  const client = packages.find(({ name }) => name === CLIENT);
  if (client === undefined) throw new Error(`the workspace has no package named ${CLIENT}`);
  return client;
}

/** Returns the client package's built files and manifest. */
export async function buildClientPackage(
  root: string,
  client: WorkspacePackage,
  built: PackageFiles,
): Promise<{ readonly files: PackageFiles; readonly manifest: object }> {
  const rootManifest = readManifest(root);
  const entries = [...entriesOf(root, client).values()].map(builtPath);
  const scripts = await bundleScripts(root, rootManifest, entries, built);
  const files = new Map([...scripts.files, ...collectDeclarations(root, rootManifest, entries, built)]);
  return { files, manifest: createClientManifest(client, rootManifest, [...scripts.peers].sort()) };
}

/** Returns the client package's manifest. It has no dependencies except for the optional `peers`. */
export function createClientManifest(
  client: WorkspacePackage,
  rootManifest: Manifest,
  peers: readonly string[],
): object {
  const {
    ".": main,
    [NODE_ENTRY]: node,
    ...exports
  } = Object.fromEntries(
    Object.entries(client.manifest.exports ?? {}).map(([entry, source]) => [
      entry,
      `./${BUILT_FOLDER}/${builtPath(source)}`,
    ]),
  );
  if (main === undefined || node === undefined)
    throw new Error(`the client package must export "." and "${NODE_ENTRY}"`);
  return {
    ...selectCommonFields(client.manifest, rootManifest),
    exports: {
      ".": createRootExport(main, node),
      ...exports,
      "./package.json": "./package.json",
    },
    peerDependencies: Object.fromEntries(peers.map((name) => [name, rootManifest.peerDependencies?.[name]])),
    peerDependenciesMeta: Object.fromEntries(peers.map((name) => [name, { optional: true }])),
  };
}

interface Scripts {
  readonly files: PackageFiles;
  /** The peer dependencies that the files import. */
  readonly peers: ReadonlySet<string>;
}

async function bundleScripts(
  root: string,
  manifest: Manifest,
  entries: readonly string[],
  built: PackageFiles,
): Promise<Scripts> {
  const knownPeers = Object.keys(manifest.peerDependencies ?? {});
  const peers = new Set<string>();
  const { files, chunks } = await bundleLibrary(root, built, {
    entries: new Map(entries.map((path) => [path, `${CLIENT}/${path}`])),
    versionChecked: entries,
    isBundled(specifier) {
      const peer = knownPeers.find((name) => isInPackage(specifier, name));
      if (peer !== undefined) peers.add(peer);
      return peer === undefined && !SERVER_LIBRARY.test(specifier);
    },
    // A comment with each module's path would add to the code that a program loads.
    hasModuleComments: false,
    plugins: [omitS3Client()],
    output: { minify: MINIFY, sourcemap: "hidden" },
  });
  const imported = chunks.flatMap(({ imports, dynamicImports }) => [...imports, ...dynamicImports]);
  const library = imported.find((specifier) => SERVER_LIBRARY.test(specifier));
  if (library !== undefined)
    throw new Error(`the client package has no dependencies, but its code needs ${library}`);
  return { files: addSourceMaps(files, chunks), peers };
}

/** Returns a plugin that replaces the large AWS SDK, which is loaded only for some `s3:` archives, with an error. */
function omitS3Client(): Plugin {
  const message =
    "this S3 archive needs the AWS SDK; list the archive's HTTPS URL, or import openWallet from mobilecoin-ts";
  return {
    name: "omit-s3-client",
    resolveId: (specifier) => (specifier === S3_CLIENT ? { id: "s3-client", moduleSideEffects: true } : null),
    load: (id) => (id === "s3-client" ? `throw new Error(${JSON.stringify(message)});\nexport {};` : null),
  };
}

/**
 * Returns the declarations that the entry points refer to, directly or indirectly. This includes the declarations of
 * bundled libraries, because installing those libraries only for their types would double the package's size.
 */
function collectDeclarations(
  root: string,
  manifest: Manifest,
  entries: readonly string[],
  built: PackageFiles,
): PackageFiles {
  const toDeclaration = (path: string) => path.replace(/\.js$/, ".d.ts");
  const files = new Map(
    entries.map((path) => [
      toDeclaration(path),
      `export * from "${pathTo(`${TYPES_DIRECTORY}/${CLIENT}/${path}`, path)}";\n`,
    ]),
  );
  const libraries = Object.keys(manifest.dependencies ?? {});
  const locate = (specifier: string, importer: string): string | undefined => {
    if (specifier.startsWith(".")) return posix.join(posix.dirname(importer), specifier);
    if (!libraries.some((name) => isInPackage(specifier, name))) return undefined;
    return import.meta.resolve(specifier).replace(/^.*\/node_modules\//, LIBRARY_PREFIX);
  };
  const reached = new Set(entries.map((path) => `${CLIENT}/${path}`));
  for (const module of reached) {
    const path = toDeclaration(module);
    const text = path.startsWith(LIBRARY_PREFIX)
      ? omitDocComments(readFileSync(join(root, "node_modules", path.slice(LIBRARY_PREFIX.length)), "utf8"))
      : readModule(built, path);
    const linked = relinkImports(text.replace(/ from '([^']+)';$/gm, ' from "$1";'), (specifier) => {
      const target = locate(specifier, path);
      if (target === undefined) return specifier;
      reached.add(target);
      return pathTo(target, path);
    });
    files.set(`${TYPES_DIRECTORY}/${path}`, omitFullPackageExamples(linked));
  }
  return pruneDeclarations(files, entries.map(toDeclaration));
}

/** Returns a library's declarations without their documentation, because the client package exports none of their names. */
export function omitDocComments(declarations: string): string {
  return declarations.replace(DOC_COMMENT, (comment) => (NOTICE.test(comment) ? comment : ""));
}

/**
 * Returns a declaration file without the examples that import from the full package. They describe names that the client
 * package does not export, and whose declarations it includes only because they share a module with one that it needs.
 */
export function omitFullPackageExamples(declarations: string): string {
  return declarations.replace(EXAMPLE, (example) =>
    example.includes(' from "mobilecoin-ts/') ? "" : example,
  );
}

function isInPackage(specifier: string, name: string): boolean {
  return specifier === name || specifier.startsWith(`${name}/`);
}
