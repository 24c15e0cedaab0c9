/** Reads the workspace's packages from their manifests. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { packagesOf } from "../checks/layers.ts";

/** The package.json fields that these scripts use. */
export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly description?: string;
  readonly license: string;
  readonly private?: boolean;
  readonly type: "module";
  readonly sideEffects?: boolean;
  readonly engines: { readonly node: string };
  /** The oldest supported browsers. Only the root manifest has this field. */
  readonly browserslist?: readonly string[];
  /** A workspace's entry points, which refer to TypeScript sources, as its commands do. */
  readonly exports?: Readonly<Record<string, string>>;
  /** The private specifiers, such as `#verified-blocks`, each with a module for each condition. */
  readonly imports?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly bin?: Readonly<Record<string, string>>;
  /** The combined package's directories of code, and glob patterns for its other files. Only the root manifest has this field. */
  readonly files?: readonly string[];
  /** The file overrides for the React Native bundler. */
  readonly "react-native"?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  /** The packages that only some entry points need. All of them are optional, so npm installs none of them. */
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional: true }>>;
}

export interface WorkspacePackage {
  /** The package name without its scope. */
  readonly name: string;
  /** The directory relative to the repository root, with forward slashes. */
  readonly folder: string;
  readonly manifest: Manifest;
}

export const SCOPE = "@mobilecoin-ts/";

export function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
}

/**
 * Returns the packages that the combined package contains, sorted by name. Apps without a command are excluded, because
 * they are built as static pages.
 */
export function readWorkspace(root: string): WorkspacePackage[] {
  return packagesOf(root)
    .map(({ name, folder }) => ({ name, folder, manifest: readManifest(join(root, folder)) }))
    .filter(({ folder, manifest }) => !folder.startsWith("apps/") || manifest.bin !== undefined)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the oldest supported engines as esbuild targets, such as `node26` and `chrome119`. */
export function oldestEngines(manifest: Manifest): string[] {
  return [`node${manifest.engines.node.replace(">=", "")}`, ...oldestBrowsers(manifest)];
}

/** Returns the oldest supported browsers as esbuild targets. Unlike `oldestEngines`, it omits Node.js. */
export function oldestBrowsers({ browserslist = [] }: Manifest): string[] {
  return browserslist.map((browser) => browser.replace(" ", ""));
}

/**
 * Returns whether an entry point is only for the workspace's own packages. Pass its subpath, such as `./internal` or
 * `./internal/files`, or its import specifier.
 */
export function isInternalEntry(entry: string): boolean {
  return /^(?:\.|@[^/]+\/[^/]+)\/internal(?:\/|$)/.test(entry);
}

/** Maps a package's entry points, such as `.`, `./store` and `./gen/ledger_pb`, to package-relative source paths. */
export function entriesOf(root: string, { folder, manifest }: WorkspacePackage): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(manifest.exports ?? {}).flatMap(([entry, source]) => {
      const [start = "", end] = source.slice("./".length).split("*");
      if (end === undefined) return [[entry, start] as const];
      return globSync(`${start}*${end}`, { cwd: join(root, folder) })
        .map((path) => path.replaceAll("\\", "/"))
        .sort()
        .map(
          (path) => [entry.replace("*", path.slice(start.length, path.length - end.length)), path] as const,
        );
    }),
  );
}
