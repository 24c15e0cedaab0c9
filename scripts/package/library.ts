/** Bundles the entry points that apps import. Both packages use it, and their bundles run on every supported platform. */
import { posix } from "node:path";
import type { OutputChunk } from "rolldown";
import { type BundleOptions, bundleModules, collectChunks, OWN, readModule } from "./bundle.ts";
import { VERSION_CHECK_FILE, versionCheck } from "./node-version.ts";
import { BUILT_FOLDER, type PackageFiles, pathTo } from "./published.ts";
import { readManifest } from "./workspace.ts";

/** This module is published unbundled, because Rolldown renames `require`, and Metro finds only literal calls. */
const NATIVE_PEERS = "sdk/react-native/peers.react-native.js";

export interface LibraryOptions
  extends Pick<BundleOptions, "isBundled" | "hasModuleComments" | "foldsChunks" | "plugins" | "output"> {
  /** The entry points' built modules, by output path. */
  readonly entries: ReadonlyMap<string, string>;
  /** The output paths of the entry points that check the Node.js version first. */
  readonly versionChecked: readonly string[];
}

export interface Library {
  /** All scripts, and the license notices of the bundled libraries. */
  readonly files: ReadonlyMap<string, string>;
  readonly chunks: readonly OutputChunk[];
}

/** Returns the bundled entry points, and the modules that the manifest's conditions select. */
export async function bundleLibrary(
  root: string,
  built: PackageFiles,
  { entries, versionChecked, ...options }: LibraryOptions,
): Promise<Library> {
  const manifest = readManifest(root);
  const toBuiltPath = (path: string) => posix.relative(BUILT_FOLDER, path);
  // Metro replaces whole files, so these modules keep their paths, and are imported only through them.
  const replaceable = Object.entries(manifest["react-native"] ?? {})
    .flat()
    .map(toBuiltPath);
  // The app's runtime or bundler chooses among these modules, so they keep their paths too.
  const conditional = Object.values(manifest.imports ?? {})
    .flatMap((targets) => Object.values(targets))
    .map(toBuiltPath);
  const inputs = [...entries, ...[...replaceable, ...conditional].map((path) => [path, path] as const)];

  const chunks = await bundleModules(root, built, {
    ...options,
    inputs: Object.fromEntries(inputs.map(([output, path]) => [output, OWN + path])),
    chunkDirectory: "chunks",
    platform: "neutral",
    separate: replaceable,
    output: {
      ...options.output,
      intro: ({ name }) =>
        versionChecked.includes(name) ? `import "${pathTo(VERSION_CHECK_FILE, name)}";` : "",
    },
  });
  const files = collectChunks(root, chunks, "licenses.txt")
    .set(VERSION_CHECK_FILE, versionCheck(manifest.engines.node.replace(">=", "")))
    .set(NATIVE_PEERS, readModule(built, NATIVE_PEERS));
  return { files, chunks };
}
