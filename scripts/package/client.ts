/**
 * Builds the self-contained client package from the combined package's files. Its code is bundled, because Node.js
 * loads a few large modules much faster than hundreds of small ones. Entry points share chunks, so each class exists once.
 */
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join, posix, relative } from "node:path";
import { type Plugin, rolldown } from "rolldown";
import { licencesOf } from "../apps/licences.ts";
import { selectCommonFields } from "./manifests.ts";
import { VERSION_CHECK_FILE } from "./node-version.ts";
import { BUILT_FOLDER, builtPath, type PackageFiles, pathTo, relinkImports } from "./published.ts";
import { entriesOf, type Manifest, readManifest, type WorkspacePackage } from "./workspace.ts";

/** The client package's name, without its scope. */
export const CLIENT = "client";

/** The entry point that replaces the root in Node.js. */
const NODE_ENTRY = "./internal/node";

/** This module is published unbundled, because Rolldown renames `require`, and Metro finds only literal calls. */
const NATIVE_PEERS = "sdk/react-native/peers.react-native.js";

/** Matches the libraries that the block verifier's packages import for their servers. No code in the client may use them. */
const SERVER_LIBRARY = /^(?:lmdb|pino|prom-client)(?:\/|$)/;

const S3_CLIENT = "@aws-sdk/client-s3";

const TYPES_DIRECTORY = "types";
const LIBRARY_PREFIX = "libraries/";

/** Matches the lines of an `@example` tag and its code block in a doc comment. */
const EXAMPLE = /^ *\* @example\n *\* ```ts\n[\s\S]*?^ *\* ```\n/gm;

interface CombinedPackage {
  readonly files: PackageFiles;
  /** The directory in which the package is staged. */
  readonly directory: string;
}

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
  combined: CombinedPackage,
): Promise<{ readonly files: PackageFiles; readonly manifest: object }> {
  const rootManifest = readManifest(root);
  const entries = [...entriesOf(root, client).values()].map(builtPath);
  const scripts = await bundleScripts(root, rootManifest, entries, combined);
  const files = new Map([
    ...scripts.files,
    ...collectDeclarations(root, rootManifest, entries, combined.files),
  ]);
  return { files, manifest: createClientManifest(client, rootManifest, [...scripts.peers].sort()) };
}

/** Returns the client package's manifest. It has no dependencies except for the optional `peers`. */
export function createClientManifest(
  client: WorkspacePackage,
  rootManifest: Manifest,
  peers: readonly string[],
): object {
  const { [NODE_ENTRY]: node, ...exports } = Object.fromEntries(
    Object.entries(client.manifest.exports ?? {}).map(([entry, source]) => [
      entry,
      `./${BUILT_FOLDER}/${builtPath(source)}`,
    ]),
  );
  return {
    ...selectCommonFields(client.manifest, rootManifest),
    exports: {
      ...exports,
      ".": { types: "./lib/index.d.ts", workerd: exports["."], node, default: exports["."] },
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
  combined: CombinedPackage,
): Promise<Scripts> {
  const built = join(combined.directory, BUILT_FOLDER);
  // Metro replaces whole files, so these modules keep their paths, and are imported only through them.
  const replaceable = Object.entries(manifest["react-native"] ?? {})
    .flat()
    .map((path) => posix.relative(BUILT_FOLDER, path));
  // The app's runtime or bundler chooses among these modules, so they keep their paths too.
  const conditional = Object.values(manifest.imports ?? {})
    .flatMap((targets) => Object.values(targets))
    .map((path) => posix.relative(BUILT_FOLDER, path));
  const knownPeers = Object.keys(manifest.peerDependencies ?? {});
  const peers = new Set<string>();
  await using bundle = await rolldown({
    cwd: built,
    input: Object.fromEntries([
      ...entries.map((path) => [path, join(built, CLIENT, path)]),
      ...[...replaceable, ...conditional].map((path) => [path, join(built, path)]),
    ]),
    platform: "neutral",
    // hash-wasm has no `exports` field.
    resolve: { mainFields: ["module"] },
    preserveEntrySignatures: "strict",
    treeshake: { moduleSideEffects: false },
    // A comment with each module's path would add to the code that a program loads.
    experimental: { attachDebugInfo: "none" },
    // Entry points keep their `"use client"` directive, and no other module needs one.
    checks: { moduleLevelDirective: false, pluginTimings: false },
    plugins: [omitS3Client()],
    external(specifier, importer, isResolved) {
      if (specifier.startsWith("#") || SERVER_LIBRARY.test(specifier)) return true;
      if (isResolved) return Boolean(importer) && replaceable.some((path) => join(built, path) === specifier);
      const peer = knownPeers.find((name) => isInPackage(specifier, name));
      if (peer !== undefined) peers.add(peer);
      return peer !== undefined || isBuiltin(specifier);
    },
  });
  const { output } = await bundle.generate({
    entryFileNames: "[name]",
    chunkFileNames: "chunks/[name]-[hash].js",
    comments: { jsdoc: false },
    minifyInternalExports: false,
    intro: ({ name }) => (entries.includes(name) ? `import "${pathTo(VERSION_CHECK_FILE, name)}";` : ""),
  });
  const chunks = output.filter((file) => file.type === "chunk");
  const libraries = chunks.flatMap(({ imports, dynamicImports }) => [...imports, ...dynamicImports]);
  const library = libraries.find((specifier) => SERVER_LIBRARY.test(specifier));
  if (library !== undefined)
    throw new Error(`the client package has no dependencies, but its code needs ${library}`);
  const sources = chunks.flatMap(({ moduleIds }) =>
    moduleIds.map((id) => relative(root, id).replaceAll("\\", "/")),
  );
  const files = new Map(chunks.map(({ fileName, code }) => [fileName, code]))
    .set(VERSION_CHECK_FILE, readModule(combined.files, `${CLIENT}/${VERSION_CHECK_FILE}`))
    .set(NATIVE_PEERS, readModule(combined.files, NATIVE_PEERS))
    .set("licenses.txt", licencesOf(root, sources));
  return { files, peers };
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
  combined: PackageFiles,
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
      ? readFileSync(join(root, "node_modules", path.slice(LIBRARY_PREFIX.length)), "utf8")
      : readModule(combined, path);
    const linked = relinkImports(text.replace(/ from '([^']+)';$/gm, ' from "$1";'), (specifier) => {
      const target = locate(specifier, path);
      if (target === undefined) return specifier;
      reached.add(target);
      return pathTo(target, path);
    });
    files.set(`${TYPES_DIRECTORY}/${path}`, omitFullPackageExamples(linked));
  }
  return files;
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

function readModule(files: PackageFiles, path: string): string {
  const text = files.get(path);
  if (typeof text !== "string") throw new Error(`the client package needs ${path}, which was not built`);
  return text;
}

function isInPackage(specifier: string, name: string): boolean {
  return specifier === name || specifier.startsWith(`${name}/`);
}
