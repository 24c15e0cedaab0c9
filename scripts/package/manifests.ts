/**
 * The manifests of the published packages. The combined package uses the root manifest, because npm reads that file
 * directly for installs from git. Its entry points, commands and dependencies are derived from the workspace.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ENTRIES_DIRECTORY, listPublicEntries, NODE_ROOT_MODULE } from "./public-entries.ts";
import { BUILT_FOLDER, builtPath } from "./published.ts";
import { type Manifest, readManifest, readWorkspace, SCOPE, type WorkspacePackage } from "./workspace.ts";

/**
 * The directory of command launchers. In the repository, a launcher runs the source files. In the combined package, it
 * runs the built files.
 */
export const COMMANDS_FOLDER = "bin";

/** The Node.js types package, which the published declarations reference. */
const NODE_TYPES = "@types/node";

type Entries = Readonly<Record<string, string>>;
type Peers = "peerDependencies" | "peerDependenciesMeta";
type Parts = Required<
  Pick<Manifest, "bin" | "imports" | "react-native" | "dependencies" | "devDependencies" | Peers>
> & { readonly exports: Readonly<Record<string, string | Entries>> };

/**
 * Returns the manifest fields that the combined package needs: the public entry points, and the commands, React Native
 * overrides and dependencies of all packages.
 *
 * @throws Error if two packages require different versions of a dependency.
 */
export function combinedManifestFields(root: string): Parts {
  const packages = readWorkspace(root);
  const { dependencies, devDependencies } = readManifest(root);
  const tools = { ...devDependencies, ...dependencies };
  const wanted = new Map<string, string>();
  const want = (name: string, range: string): void => {
    const other = wanted.get(name) ?? range;
    if (other !== range)
      throw new Error(`packages require both ${name} ${other} and ${range}: use the same range everywhere`);
    wanted.set(name, range);
  };
  for (const { manifest } of packages) {
    for (const [name, range] of Object.entries(manifest.dependencies ?? {})) {
      if (!name.startsWith(SCOPE)) want(name, range);
    }
  }
  want(NODE_TYPES, tools[NODE_TYPES] ?? "*");
  const peers = inOrder(packages.flatMap(({ manifest }) => Object.entries(manifest.peerDependencies ?? {})));
  const commands = packages.flatMap(({ manifest }) => Object.keys(manifest.bin ?? {}));
  const entries = [...listPublicEntries(root, packages).keys()];
  const locateEntry = (entry: string): string => `./${BUILT_FOLDER}/${ENTRIES_DIRECTORY}/${entry}.js`;
  const client = createRootExport(locateEntry("client"), `./${BUILT_FOLDER}/${NODE_ROOT_MODULE}`);
  return {
    bin: Object.fromEntries(commands.map((command) => [command, `${COMMANDS_FOLDER}/${command}.mjs`])),
    exports: {
      ".": client,
      ...Object.fromEntries(entries.map((entry) => [`./${entry}`, locateEntry(entry)])),
      "./client": client,
      "./package.json": "./package.json",
    },
    imports: Object.fromEntries(packages.flatMap(listPrivateImports)),
    "react-native": Object.fromEntries(packages.flatMap(listReplacements)),
    dependencies: inOrder(wanted),
    devDependencies: inOrder(Object.entries(tools).filter(([name]) => !wanted.has(name))),
    peerDependencies: peers,
    peerDependenciesMeta: Object.fromEntries(Object.keys(peers).map((name) => [name, { optional: true }])),
  };
}

/** Returns the conditions of a root entry point. Only Node.js gets the module that loads the wallet on first use. */
export function createRootExport(main: string, node: string): Entries {
  return { types: main.replace(/\.js$/, ".d.ts"), workerd: main, node, default: main };
}

/** Returns a package's React Native overrides, as pairs of paths in the combined package. */
function listReplacements({ name, manifest }: WorkspacePackage): [string, string][] {
  return Object.entries(manifest["react-native"] ?? {}).map(([source, replacement]) => [
    locateBuilt(name, source),
    locateBuilt(name, replacement),
  ]);
}

/** Returns a package's private specifiers, with their modules' paths in the combined package. */
function listPrivateImports({ name, manifest }: WorkspacePackage): [string, Entries][] {
  return Object.entries(manifest.imports ?? {}).map(([specifier, targets]) => [
    specifier,
    Object.fromEntries(
      Object.entries(targets).map(([condition, source]) => [condition, locateBuilt(name, source)]),
    ),
  ]);
}

function locateBuilt(name: string, source: string): string {
  return `./${BUILT_FOLDER}/${name}/${builtPath(source)}`;
}

const inOrder = (entries: Iterable<readonly [string, string]>): Entries =>
  Object.fromEntries([...entries].sort(([a], [b]) => (a < b ? -1 : 1)));

/** Updates the root manifest and its entry in the lockfile. Returns whether anything changed. */
export function updateRootManifest(root: string): boolean {
  const manifest = readManifest(root);
  const parts = combinedManifestFields(root);
  const updated = { ...manifest, ...parts };
  if (JSON.stringify(updated) === JSON.stringify(manifest)) return false;
  writeJson(join(root, "package.json"), updated);
  const lockfile = join(root, "package-lock.json");
  const lock = JSON.parse(readFileSync(lockfile, "utf8"));
  const { name, version, license, workspaces } = lock.packages[""];
  const { exports: _exports, imports: _imports, "react-native": _overrides, ...listed } = parts;
  lock.packages[""] = { name, version, license, workspaces, ...listed, engines: manifest.engines };
  writeJson(lockfile, lock);
  return true;
}

/** Returns the combined package's manifest without the repository-only fields. */
export function packedRootManifest(root: Manifest): object {
  return {
    ...selectCommonFields(root, root),
    bin: root.bin,
    exports: root.exports,
    dependencies: root.dependencies,
    peerDependencies: root.peerDependencies,
    peerDependenciesMeta: root.peerDependenciesMeta,
  };
}

/** Returns the fields that both published manifests have. `own` is the package's manifest in the repository. */
export function selectCommonFields(own: Manifest, root: Manifest): object {
  const { name, version, description, license, type, sideEffects } = own;
  return {
    name,
    version,
    description,
    license,
    type,
    engines: root.engines,
    sideEffects,
    imports: root.imports,
    "react-native": root["react-native"],
    // Yarn must extract the package. Enclaves start without its loader, so they cannot read their bundles from a ZIP file.
    preferUnplugged: true,
  };
}

export function writeJson(path: string, value: unknown): void {
  writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`);
}
