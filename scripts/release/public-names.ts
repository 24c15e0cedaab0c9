/** Lists the names that the published packages export, and compares them with the user documentation. */
import { join } from "node:path";
import { isGeneratedEntry, listPublicEntries } from "../package/public-entries.ts";
import { readWorkspace } from "../package/workspace.ts";
import {
  isValue,
  listModuleExports,
  listSignatureTypes,
  loadProgram,
  type ModuleExport,
} from "../reference/symbols.ts";
import { listImports, listShownNames } from "./user-docs.ts";

/** The path of the checked-in list, relative to the root. */
export const PUBLIC_NAMES_FILE = "test/integration/public-names.txt";

interface PublicName extends ModuleExport {
  /** The entry point's subpath in the combined package, such as `sdk/files`. */
  readonly entry: string;
}

interface PublicApi {
  readonly program: ReturnType<typeof loadProgram>;
  readonly names: readonly PublicName[];
}

/** Loads every public entry point, and returns the names that each one exports. */
export function readPublicApi(root: string): PublicApi {
  const entries = listPublicEntries(root, readWorkspace(root));
  const program = loadProgram(
    root,
    Array.from(entries.values(), (source) => join(root, source)),
  );
  const names = [...entries].flatMap(([entry, source]) =>
    listModuleExports(program, join(root, source)).map((exported) => ({ ...exported, entry })),
  );
  return { program, names };
}

/** Returns one line per exported name, such as `sdk: openWallet` or `sdk: type Payment`, sorted within each entry point. */
export function listPublicNames({ names }: PublicApi): string[] {
  return [...Map.groupBy(names, ({ entry }) => entry).values()].flatMap((group) =>
    group.map(formatName).sort(),
  );
}

/** Returns the public names that are not generated, not shown in `documents`, and not in the signature of a shown name. */
export function findUndocumentedNames(
  { program, names }: PublicApi,
  documents: ReadonlyMap<string, string>,
): string[] {
  const shown = listShownNames(documents);
  const written = names.filter(({ entry }) => !isGeneratedEntry(entry));
  const documented = written.filter(({ name }) => shown.has(name)).map(({ symbol }) => symbol);
  const needed = listSignatureTypes(program, documented);
  return written.filter(({ name, symbol }) => !shown.has(name) && !needed.has(symbol)).map(formatName);
}

/** Returns a message for each import in `documents` that neither published package can resolve. */
export function findInternalImports({ names }: PublicApi, documents: ReadonlyMap<string, string>): string[] {
  const importable = new Set(
    names.flatMap(({ entry, name }) => listSpecifiers(entry).map((specifier) => `${specifier} ${name}`)),
  );
  return listImports(documents)
    .filter(({ specifier, name }) => !importable.has(`${specifier} ${name}`))
    .map(({ path, specifier, name }) => `${path} imports ${name} from ${specifier}`);
}

function listSpecifiers(entry: string): string[] {
  const specifiers = [`mobilecoin-ts/${entry}`];
  if (entry === "client") specifiers.push("mobilecoin-ts");
  if (entry.split("/")[0] === "client") specifiers.push(`@mobilecoin-ts/${entry}`);
  return specifiers;
}

function formatName(exported: PublicName): string {
  return `${exported.entry}: ${isValue(exported) ? "" : "type "}${exported.name}`;
}
