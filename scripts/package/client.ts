/**
 * Builds the self-contained client package from the combined package's files. Its code is bundled, because Node.js
 * loads a few large modules much faster than hundreds of small ones. Entry points share chunks, so each class exists once.
 */
import { isBuiltin } from "node:module";
import { join, posix, relative } from "node:path";
import { rolldown } from "rolldown";
import { licencesOf } from "../apps/licences.ts";
import { packedManifest } from "./manifests.ts";
import { VERSION_CHECK_FILE } from "./node-version.ts";
import {
  BUILT_FOLDER,
  builtPath,
  listImports,
  namesNodeTypes,
  type PackageFiles,
  pathTo,
} from "./published.ts";
import { entriesOf, type Manifest, readManifest, type WorkspacePackage } from "./workspace.ts";

/** The client package's name, without its scope. */
export const CLIENT = "client";

/** Modules that get a separate file, so that an app's bundler can omit the wallet if the app does not open one. */
const SEPARATE_MODULES = ["sdk/wallet/open-wallet.js"];

const TYPES_DIRECTORY = "types";

interface CombinedPackage {
  readonly files: PackageFiles;
  /** The directory in which the package is staged. */
  readonly directory: string;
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
  const types = collectDeclarations(entries, combined.files);
  const files = new Map([...scripts.files, ...types.files]);
  const imported = [...scripts.imports, ...types.imports];
  const selectImported = <Value>(packages: Readonly<Record<string, Value>> = {}) =>
    Object.fromEntries(
      Object.entries(packages).filter(([name]) => imported.some((specifier) => isInPackage(specifier, name))),
    );
  const manifest = {
    ...client.manifest,
    dependencies: selectImported(rootManifest.dependencies),
    peerDependencies: selectImported(rootManifest.peerDependencies),
    peerDependenciesMeta: selectImported(rootManifest.peerDependenciesMeta),
  };
  return {
    files,
    manifest: {
      ...packedManifest({ ...client, manifest }, rootManifest, { namesNodeTypes: namesNodeTypes(files) }),
      "react-native": rootManifest["react-native"],
    },
  };
}

interface Output {
  readonly files: PackageFiles;
  /** The specifiers that the files import from other packages. */
  readonly imports: ReadonlySet<string>;
}

async function bundleScripts(
  root: string,
  manifest: Manifest,
  entries: readonly string[],
  combined: CombinedPackage,
): Promise<Output> {
  const built = join(combined.directory, BUILT_FOLDER);
  // Metro replaces whole files, so these modules keep their paths, and are imported only through them.
  const replaceable = Object.entries(manifest["react-native"] ?? {})
    .flat()
    .map((path) => posix.relative(BUILT_FOLDER, path));
  const peers = Object.keys(manifest.peerDependencies ?? {});
  const imports = new Set<string>();
  await using bundle = await rolldown({
    cwd: built,
    input: Object.fromEntries([
      ...entries.map((path) => [path, join(built, CLIENT, path)]),
      ...[...replaceable, ...SEPARATE_MODULES].map((path) => [path, join(built, path)]),
    ]),
    platform: "neutral",
    preserveEntrySignatures: "strict",
    treeshake: { moduleSideEffects: false },
    external(specifier, importer, isResolved) {
      if (isResolved) return Boolean(importer) && replaceable.some((path) => join(built, path) === specifier);
      const isPeer = peers.some((name) => isInPackage(specifier, name));
      if (isPeer) imports.add(specifier);
      return isPeer || isBuiltin(specifier);
    },
  });
  const { output } = await bundle.generate({
    entryFileNames: "[name]",
    chunkFileNames: "chunks/[name]-[hash].js",
    comments: { jsdoc: false },
    minifyInternalExports: false,
    // Metro detects an optional dependency by a literal `require` call inside a `try` block.
    polyfillRequire: false,
    intro: ({ name }) => (entries.includes(name) ? `import "${pathTo(VERSION_CHECK_FILE, name)}";` : ""),
  });
  const chunks = output.filter((file) => file.type === "chunk");
  const sources = chunks.flatMap(({ moduleIds }) =>
    moduleIds.map((id) => relative(root, id).replaceAll("\\", "/")),
  );
  const files = new Map(chunks.map(({ fileName, code }) => [fileName, code]))
    .set(VERSION_CHECK_FILE, readModule(combined.files, `${CLIENT}/${VERSION_CHECK_FILE}`))
    .set("licenses.txt", licencesOf(root, sources));
  return { files, imports };
}

/** Returns the declarations that the entry points refer to, directly or indirectly. */
function collectDeclarations(entries: readonly string[], combined: PackageFiles): Output {
  const toDeclaration = (path: string) => path.replace(/\.js$/, ".d.ts");
  const files = new Map(
    entries.map((path) => [
      toDeclaration(path),
      `export * from "${pathTo(`${TYPES_DIRECTORY}/${CLIENT}/${path}`, path)}";\n`,
    ]),
  );
  const imports = new Set<string>();
  const reached = new Set(entries.map((path) => `${CLIENT}/${path}`));
  for (const path of reached) {
    const text = readModule(combined, toDeclaration(path));
    files.set(`${TYPES_DIRECTORY}/${toDeclaration(path)}`, text);
    for (const specifier of listImports(text)) {
      if (specifier.startsWith(".")) reached.add(posix.join(posix.dirname(path), specifier));
      else imports.add(specifier);
    }
  }
  return { files, imports };
}

function readModule(files: PackageFiles, path: string): string {
  const text = files.get(path);
  if (typeof text !== "string") throw new Error(`the client package needs ${path}, which was not built`);
  return text;
}

function isInPackage(specifier: string, name: string): boolean {
  return specifier === name || specifier.startsWith(`${name}/`);
}
