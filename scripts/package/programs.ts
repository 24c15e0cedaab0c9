/**
 * Bundles the combined package's programs: the CLI and the devnet's processes. They share no chunk with the entry points that
 * apps import, and no thread loads both.
 *
 * The code is not minified, so stack traces keep their function names, and a comment names each source module.
 */
import { join, posix } from "node:path";
import type { OutputChunk } from "rolldown";
import { bundleModules, collectChunks, OWN } from "./bundle.ts";
import { type PackageFiles, pathTo } from "./published.ts";

export const PROGRAMS = [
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

/** Returns the programs' bundles and their license notices, and a launcher at each program's path. */
export async function bundlePrograms(
  root: string,
  files: PackageFiles,
  programs: readonly string[] = PROGRAMS,
): Promise<PackageFiles> {
  const chunks = await createChunks(root, files, programs);
  const bundled = collectChunks(root, chunks, `${BUNDLE_DIRECTORY}/licenses.txt`);
  for (const path of programs) bundled.set(path, createLauncher(path));
  return bundled;
}

/** Bundles the programs, and returns their chunks. */
export function createChunks(
  root: string,
  files: PackageFiles,
  programs: readonly string[] = PROGRAMS,
): Promise<OutputChunk[]> {
  return bundleModules(root, files, {
    inputs: Object.fromEntries([
      ...programs.map((path) => [`${BUNDLE_DIRECTORY}/${posix.basename(path)}`, OWN + path]),
      [`${BUNDLE_DIRECTORY}/compile-cache.js`, join(import.meta.dirname, "compile-cache.ts")],
    ]),
    chunkDirectory: BUNDLE_DIRECTORY,
    platform: "node",
    isBundled: (specifier) => BUNDLED_LIBRARY.test(specifier),
    output: { codeSplitting: { groups: SHARED_CHUNKS }, keepNames: true },
  });
}

/** Returns the module that starts a program. The import is dynamic, because the cache must be enabled before compilation. */
function createLauncher(path: string): string {
  const directory = pathTo(BUNDLE_DIRECTORY, path);
  return `import { enablePrivateCompileCache } from "${directory}/compile-cache.js";
enablePrivateCompileCache();
await import("${directory}/${posix.basename(path)}");
`;
}
