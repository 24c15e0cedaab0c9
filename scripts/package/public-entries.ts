/** Lists the entry points that users can import. See docs/internals/releasing.md. */
import { globSync } from "node:fs";
import { posix } from "node:path";
import { entriesOf, isInternalEntry, type WorkspacePackage } from "./workspace.ts";

/** The directory of the modules that list the public names, both in the repository and among the built files. */
export const ENTRIES_DIRECTORY = "entries";

/** The built module that replaces the root entry point in Node.js, where it loads the wallet on first use. */
export const NODE_ROOT_MODULE = "client/node.js";

/** Returns whether an entry point, such as `wire/gen/admin_pb`, is a generated protobuf module. */
export function isGeneratedEntry(entry: string): boolean {
  return entry.startsWith("wire/gen/");
}

/**
 * Returns each public entry point's source path relative to the root, by its subpath in the combined package, such as
 * `sdk/files`. The client package's entry points and the generated protobuf modules are published whole.
 */
export function listPublicEntries(
  root: string,
  packages: readonly WorkspacePackage[],
): ReadonlyMap<string, string> {
  const listed = globSync(`${ENTRIES_DIRECTORY}/**/*.ts`, { cwd: root })
    .map((path) => path.replaceAll("\\", "/"))
    .map((path) => [posix.relative(ENTRIES_DIRECTORY, path).replace(/\.ts$/, ""), path] as const);
  const whole = packages.flatMap((own) =>
    [...entriesOf(root, own)]
      .filter(([entry]) => !isInternalEntry(entry))
      .map(([entry, source]) => [posix.join(own.name, entry), posix.join(own.folder, source)] as const)
      .filter(([entry]) => own.name === "client" || isGeneratedEntry(entry)),
  );
  return new Map([...listed, ...whole].sort(([a], [b]) => (a < b ? -1 : 1)));
}
