/** Loads the entry points with the TypeScript compiler, whose checker resolves computed types such as `Omit<…>`. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { ENTRY_POINTS, type EntryPoint } from "./pages.ts";

export const root = fileURLToPath(new URL("../..", import.meta.url));

const findSource = ({ source }: EntryPoint) => join(root, "packages", source);
const { config } = ts.readConfigFile(join(root, "tsconfig.json"), ts.sys.readFile);
const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, root);
const program = ts.createProgram(ENTRY_POINTS.map(findSource), options);

export const checker = program.getTypeChecker();

export interface ExportedName {
  readonly entry: EntryPoint;
  readonly name: string;
  readonly symbol: ts.Symbol;
  /** Whether it is exported with `export type`, so that an app cannot construct it. */
  readonly isTypeOnly: boolean;
}

/** The exports of every entry point, starting with those of the client package. */
export const EXPORTED_NAMES: readonly ExportedName[] = ENTRY_POINTS.flatMap(listExports);

function listExports(entry: EntryPoint): readonly ExportedName[] {
  const file = program.getSourceFile(findSource(entry));
  const module = file && checker.getSymbolAtLocation(file);
  if (module === undefined) throw new Error(`${entry.source} is not a module: correct its path in pages.ts`);
  return checker.getExportsOfModule(module).map((exported) => {
    let symbol = exported;
    let isTypeOnly = false;
    while (symbol.flags & ts.SymbolFlags.Alias) {
      isTypeOnly ||= symbol.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration) ?? false;
      symbol = checker.getImmediateAliasedSymbol(symbol) ?? checker.getAliasedSymbol(symbol);
    }
    return { entry, name: exported.name, symbol, isTypeOnly };
  });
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
