/** Lists the names that the published packages export. */
import { globSync } from "node:fs";
import { join, posix } from "node:path";
import { BUILT_FOLDER, ENTRIES_DIRECTORY } from "../package/published.ts";
import { entriesOf, isInternalEntry, readWorkspace } from "../package/workspace.ts";
import { findLostExports } from "./type-comparison.ts";
import type { TypeProgram } from "./type-program.ts";

/** The path of the checked-in list, relative to the root. */
export const PUBLIC_NAMES_FILE = "integration/public-names.txt";

/** Returns the absolute source path of each public entry point, by its path in the combined package, such as `sdk/files`. */
export function listPublicEntries(root: string): ReadonlyMap<string, string> {
  return new Map(
    readWorkspace(root).flatMap((own) =>
      [...entriesOf(root, own)]
        .filter(([entry]) => !isInternalEntry(entry))
        .map(([entry, source]) => [posix.join(own.name, entry), join(root, own.folder, source)] as const),
    ),
  );
}

/** Returns one sorted line per exported name, such as `sdk: openWallet` or `sdk: type Payment`. */
export function listPublicNames(program: TypeProgram, entries: ReadonlyMap<string, string>): string[] {
  return [...entries.keys()]
    .sort()
    .flatMap((entry) =>
      [...program.listExports(entries.get(entry)!)]
        .map(([name, { isValue }]) => `${entry}: ${isValue ? "" : "type "}${name}`)
        .sort(),
    );
}

/** Returns the declaration file of each entry point in a directory that holds a release's extracted declarations. */
export function listDeclaredEntries(directory: string): ReadonlyMap<string, string> {
  const cwd = join(directory, BUILT_FOLDER, ENTRIES_DIRECTORY);
  return new Map(
    globSync("**/*.d.ts", { cwd }).map((file) => [
      file.replaceAll("\\", "/").replace(/\.d\.ts$/, ""),
      join(cwd, file),
    ]),
  );
}

/** Returns a message for each name that a released entry point exports and the current one does not. */
export function findLostNames(
  program: TypeProgram,
  released: ReadonlyMap<string, string>,
  current: ReadonlyMap<string, string>,
): string[] {
  return [...released].flatMap(([entry, file]) => {
    const source = current.get(entry);
    const exports = source === undefined ? new Map<string, never>() : program.listExports(source);
    return findLostExports(program.listExports(file), exports).map((loss) => `${entry}: ${loss}`);
  });
}
