/** Reads the exports of modules, and the declarations that their signatures refer to, with the TypeScript compiler. */
import { join } from "node:path";
import ts from "typescript";

export interface ModuleExport {
  readonly name: string;
  /** The declared symbol, which is the same in every module that re-exports it. */
  readonly symbol: ts.Symbol;
  /** Whether it is exported with `export type`, so that an app cannot construct it. */
  readonly isTypeOnly: boolean;
}

/** Loads the modules with these absolute paths, with the checkout's compiler options. */
export function loadProgram(root: string, files: readonly string[]): ts.Program {
  const read = (name: string) => ts.readConfigFile(join(root, name), ts.sys.readFile).config.compilerOptions;
  // This version of TypeScript does not know the libraries that only servers use.
  const { lib } = read("tsconfig.portable.json");
  const { options } = ts.convertCompilerOptionsFromJson({ ...read("tsconfig.json"), lib }, root);
  return ts.createProgram(files, options);
}

/** Returns the exports of one of a program's modules. Throws if the file is not a loaded module. */
export function listModuleExports(program: ts.Program, path: string): ModuleExport[] {
  const checker = program.getTypeChecker();
  const file = program.getSourceFile(path);
  const module = file && checker.getSymbolAtLocation(file);
  if (module === undefined) throw new Error(`${path} is not a module`);
  return checker.getExportsOfModule(module).map((exported) => {
    let symbol = exported;
    let isTypeOnly = false;
    while (symbol.flags & ts.SymbolFlags.Alias) {
      isTypeOnly ||= symbol.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration) ?? false;
      symbol = checker.getImmediateAliasedSymbol(symbol) ?? checker.getAliasedSymbol(symbol);
    }
    return { name: exported.name, symbol, isTypeOnly };
  });
}

/** Returns whether an export exists at run time. */
export function isValue({ symbol, isTypeOnly }: ModuleExport): boolean {
  return !isTypeOnly && (symbol.flags & ts.SymbolFlags.Value) !== 0;
}

/**
 * Returns this repository's types and classes that the declarations of `symbols` refer to, directly or indirectly.
 * Function bodies, private members and `@internal` members are ignored.
 */
export function listSignatureTypes(program: ts.Program, symbols: Iterable<ts.Symbol>): Set<ts.Symbol> {
  const checker = program.getTypeChecker();
  const reached = new Set(symbols);
  const types = new Set<ts.Symbol>();

  const reach = (found: ts.Symbol | undefined): void => {
    const symbol = found && found.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(found) : found;
    const file = symbol?.declarations?.[0]?.getSourceFile();
    if (symbol === undefined || file === undefined || file.fileName.includes("/node_modules/")) return;
    reached.add(symbol);
    if (symbol.flags & ts.SymbolFlags.Type) types.add(symbol);
  };

  const visit = (node: ts.Node): void => {
    if (ts.isBlock(node) || isHiddenMember(node)) return;
    const name = findTypeName(node);
    if (name !== undefined) reach(checker.getSymbolAtLocation(name));
    const inferred = findInferredType(checker, node);
    if (inferred !== undefined) visitInferred(inferred);

    const implementation = ts.isArrowFunction(node) ? node.body : "initializer" in node && node.initializer;
    ts.forEachChild(node, (child) => {
      if (child !== implementation) visit(child);
    });
  };

  // The compiler's synthetic nodes have no position to look up. Their identifiers carry the symbol instead.
  const visitInferred = (node: ts.Node & { readonly symbol?: ts.Symbol }): void => {
    const { symbol } = node;
    if (ts.isIdentifier(node) && (symbol?.flags ?? 0) & (ts.SymbolFlags.Type | ts.SymbolFlags.Alias))
      reach(symbol);
    ts.forEachChild(node, visitInferred);
  };

  for (const symbol of reached) symbol.declarations?.forEach(visit);
  return types;
}

function isHiddenMember(node: ts.Node): boolean {
  if (!ts.isClassElement(node) && !ts.isTypeElement(node)) return false;
  if (node.name !== undefined && ts.isPrivateIdentifier(node.name)) return true;
  if (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) return true;
  return ts.getJSDocTags(node).some(({ tagName }) => tagName.text === "internal");
}

/** Returns the name to which a type reference, a `typeof` query or a heritage clause refers. */
function findTypeName(node: ts.Node): ts.Node | undefined {
  if (ts.isTypeReferenceNode(node)) return node.typeName;
  if (ts.isTypeQueryNode(node)) return node.exprName;
  if (ts.isImportTypeNode(node)) return node.qualifier;
  return ts.isExpressionWithTypeArguments(node) ? node.expression : undefined;
}

/** Returns the type of a declaration that has no annotation, as a declaration file would write it. */
function findInferredType(checker: ts.TypeChecker, node: ts.Node): ts.TypeNode | undefined {
  const isVariable = ts.isVariableDeclaration(node) || ts.isPropertyDeclaration(node) || ts.isParameter(node);
  const isFunction = ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node) || ts.isGetAccessor(node);
  if (!(isVariable || isFunction) || node.type !== undefined) return undefined;
  return checker.typeToTypeNode(checker.getTypeAtLocation(node), undefined, ts.NodeBuilderFlags.NoTruncation);
}
