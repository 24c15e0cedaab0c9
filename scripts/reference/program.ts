/** Loads the entry points with the TypeScript compiler, whose checker resolves computed types such as `Omit<…>`. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { ENTRY_POINTS, type EntryPoint } from "./pages.ts";
import { listModuleExports, loadProgram, type ModuleExport } from "./symbols.ts";

export const root = fileURLToPath(new URL("../..", import.meta.url));

const findSource = ({ source }: EntryPoint) => join(root, source);
const program = loadProgram(root, ENTRY_POINTS.map(findSource));

export const checker = program.getTypeChecker();

export interface ExportedName extends ModuleExport {
  readonly entry: EntryPoint;
  /** False for a type that has a section only because exports refer to it. */
  readonly isImportable: boolean;
}

/** The unexported types that exports refer to by name: the entry point's name, the type's source, and its name. */
const REFERENCED_TYPES = [
  ["client", "base/runtime/src/coded-error.ts", "ErrorData"],
  ["client", "base/curve/src/random.ts", "RandomBytes"],
  ["client", "wallet/sdk/src/payments/journal/state.ts", "VoidReason"],
  ["client/service", "base/runtime/src/coded-error.ts", "ErrorData"],
  ["client/service", "wallet/client/src/service/api-types.ts", "Amount"],
  ["client/service", "wallet/client/src/service/api-types.ts", "Coverage"],
  ["client/service", "wallet/client/src/service/responses.ts", "JsonObject"],
  ["client/service", "wallet/client/src/service/client-types.ts", "FeedEvents"],
  ["client/service", "wallet/client/src/service/verify-webhook.ts", "Message"],
  ["client/service", "wallet/client/src/service/webhook-request.ts", "NodeRequest"],
] as const;

/** The exports of every entry point, starting with those of the client package. */
export const EXPORTED_NAMES: readonly ExportedName[] = ENTRY_POINTS.flatMap((entry) => [
  ...listExports(entry),
  ...listReferencedTypes(entry),
]);

function listReferencedTypes(entry: EntryPoint): readonly ExportedName[] {
  return REFERENCED_TYPES.filter(([owner]) => owner === entry.name).map(([, source, name]) => {
    const declaration = program
      .getSourceFile(join(root, "packages", source))
      ?.statements.filter((node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node))
      .find((node) => node.name.text === name);
    const symbol = declaration && checker.getSymbolAtLocation(declaration.name);
    if (symbol === undefined) throw new Error(`${source} does not declare ${name}: correct program.ts`);
    return { entry, name, symbol, isTypeOnly: true, isImportable: false };
  });
}

function listExports(entry: EntryPoint): readonly ExportedName[] {
  return listModuleExports(program, findSource(entry)).map((exported) => ({
    ...exported,
    entry,
    isImportable: true,
  }));
}

/** Returns whether a symbol is declared in this repository, and is neither private nor marked `@internal`. */
export function isPublic(symbol: ts.Symbol): boolean {
  const [declaration] = symbol.declarations ?? [];
  if (declaration === undefined || declaration.getSourceFile().fileName.includes("/node_modules/"))
    return false;
  if (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier)
    return false;
  return (
    !symbol.name.startsWith("#") && !symbol.getJsDocTags(checker).some(({ name }) => name === "internal")
  );
}

/** Returns a declaration's file and line, for error messages. */
export function locate(declaration: ts.Node | undefined): string {
  if (declaration === undefined) return "";
  const file = declaration.getSourceFile();
  const { line } = file.getLineAndCharacterOfPosition(declaration.getStart());
  return `${file.fileName.replace(/.*\/(?=packages\/)/, "")}:${line + 1}`;
}
