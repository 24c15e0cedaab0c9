/** Lists the names that the published packages export. */
import { join, posix } from "node:path";
import { entriesOf, isInternalEntry, readWorkspace } from "../package/workspace.ts";
import { openTypeProgram } from "./type-program.ts";

/** The path of the checked-in list, relative to the root. */
export const PUBLIC_NAMES_FILE = "integration/public-names.txt";

/** Returns the absolute source path of each public entry point, by its path in the combined package, such as `sdk/files`. */
function listPublicEntries(root: string): ReadonlyMap<string, string> {
  return new Map(
    readWorkspace(root).flatMap((own) =>
      [...entriesOf(root, own)]
        .filter(([entry]) => !isInternalEntry(entry))
        .map(([entry, source]) => [posix.join(own.name, entry), join(root, own.folder, source)] as const),
    ),
  );
}

/** Returns one sorted line per exported name, such as `sdk: openWallet` or `sdk: type Payment`. */
export function listPublicNames(root: string): string[] {
  const entries = listPublicEntries(root);
  using program = openTypeProgram(root, [...entries.values()]);
  return [...entries.keys()]
    .sort()
    .flatMap((entry) =>
      [...program.listExports(entries.get(entry)!)]
        .map(([name, { isValue }]) => `${entry}: ${isValue ? "" : "type "}${name}`)
        .sort(),
    );
}
