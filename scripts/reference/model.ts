/** Collects every export and call, with the page and anchor at which each is documented exactly once. */
import ts from "typescript";
import { readSignatures, type Signature } from "./calls.ts";
import { isMethod } from "./data-objects.ts";
import { type Docstring, readDocstring } from "./docstrings.ts";
import { expandType, type Field, listFields } from "./fields.ts";
import { formatAnchor } from "./markdown.ts";
import type { EntryPoint, PagePath } from "./pages.ts";
import { checker, EXPORTED_NAMES, type ExportedName, isPublic, locate } from "./program.ts";
import { findExportPage, findServicePage, findWalletMethodPage } from "./tasks.ts";
import { BRANDED_BIGINTS, formatType } from "./type-text.ts";

export interface Section {
  /** The name in the heading, such as `Invoice`, `openWallet` or `wallet.pay`. */
  readonly name: string;
  readonly page: PagePath;
  readonly anchor: string;
}

export interface Call extends Section {
  /** The function itself, or the type that has this method. */
  readonly owner: Export;
  /** The method's path in its owner, such as `pay` or `invoices.create`. */
  readonly member: string;
  readonly signatures: readonly Signature[];
  readonly location: string;
}

export interface Export extends Section {
  readonly kind: "function" | "variable" | "class" | "interface" | "typealias";
  /** The entry points that export it, starting with those of the client package. */
  readonly entries: readonly EntryPoint[];
  readonly isInClient: boolean;
  readonly isImportable: boolean;
  readonly docstring: Docstring;
  /** The declaration of a constant, or of a type that a table cannot show. */
  readonly source: string | undefined;
  readonly fields: Field[];
  /** A function's call, or a type's methods. Interfaces that inherit a method share its section. */
  readonly calls: Call[];
}

/** The variable names in methods' headings, where they differ from the type's name. */
const RECEIVERS: Readonly<Record<string, string>> = {
  OpenWallet: "wallet",
  PageWallet: "wallet",
  ServiceClient: "service",
};

/** Matches the source of a type that mirrors another across a worker's boundary. Only its own members are listed. */
const MIRROR = /\b(FromWorker<|PageWallet &)/;

const callsByDeclaration = new Map<ts.Declaration | undefined, Call>();

/** All exports, starting with those of the client package. */
export const EXPORTS: readonly Export[] = Array.from(
  Map.groupBy(EXPORTED_NAMES, ({ name, symbol }) => `${name} ${locate(symbol.declarations?.[0])}`).values(),
).flatMap((uses) => {
  const [first] = uses;
  if (first === undefined || !isPublic(first.symbol)) return [];
  return readExport(first, uses);
});

export const CALLS: readonly Call[] = [...new Set(EXPORTS.flatMap(({ calls }) => calls))];

/** Returns the export that a name refers to in the documentation of an entry point. */
export function findExport(name: string, entry: EntryPoint | undefined): Export | undefined {
  const named = EXPORTS.filter((one) => one.name === name);
  // The hooks take a worker's wallet, and return its types.
  if (entry?.name === "client/react")
    return named.findLast(({ isInClient, page }) => isInClient && !page.startsWith("service/"));
  const own = named.find(({ entries }) => entry !== undefined && entries.includes(entry));
  // The service's types share names such as `Balance` with unrelated types of the wallet.
  const isService = entry?.name === "client/service";
  return own ?? named.find(({ kind, page }) => kind === "class" || page.startsWith("service/") === isService);
}

function readExport({ name, symbol }: ExportedName, uses: readonly ExportedName[]): Export {
  const entries = uses.map(({ entry }) => entry);
  const value = checker.getTypeOfSymbol(symbol);
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const kind = findKind(
    symbol,
    uses.every(({ isTypeOnly }) => isTypeOnly),
  );
  const alias = symbol.declarations?.find(ts.isTypeAliasDeclaration);
  const isMirror = alias !== undefined && MIRROR.test(alias.getText());
  const aliasFields = alias === undefined || isMirror ? [] : expandType(type, true);
  // The source of an intersection does not show the fields of a union that it only names.
  const namesItsUnion =
    alias !== undefined &&
    ts.isIntersectionTypeNode(alias.type) &&
    !alias.type.types.some(ts.isParenthesizedTypeNode);
  const hasVariants = type.isUnion() && !namesItsUnion;
  const isTable =
    aliasFields.length > 0 && !alias?.typeParameters && !hasVariants && !checker.isArrayType(type);

  let source = isTable
    ? undefined
    : alias
        ?.getText()
        .replace(/^export /, "")
        .replace(BRANDED_BIGINTS, "bigint");
  // A mirror's own methods have sections, which show their docstrings.
  if (isMirror) source = source?.replace(/ *\/\*\*[\s\S]*?\*\/\n/g, "");
  if (kind === "variable")
    source = `const ${name}: ${formatType(value, symbol.declarations?.find(ts.isVariableDeclaration)?.type)}`;
  const owner: Export = {
    name,
    kind,
    page: findExportPage(name, entries),
    anchor: `${kind}-${name.toLowerCase()}`,
    entries,
    isInClient: entries.some(({ title }) => title.startsWith("@")),
    isImportable: uses.some((use) => use.isImportable),
    docstring: readDocstring(symbol),
    source,
    // A union's named variants have their own sections.
    fields: type.isUnion() && type.types.every((part) => part.isClassOrInterface()) ? [] : [...aliasFields],
    calls: [],
  };

  if (kind === "function") {
    const signatures = readSignatures(value.getCallSignatures(), symbol);
    const location = locate(symbol.declarations?.[0]);
    owner.calls.push({
      name,
      page: owner.page,
      anchor: owner.anchor,
      owner,
      member: "",
      signatures,
      location,
    });
  }
  if (kind === "class") addStatics(owner, value);
  if (kind === "class" || kind === "interface") addMembers(owner, type.getProperties(), isMethod);
  if (isMirror) {
    const isOwn = ({ declarations }: ts.Symbol) =>
      ts.findAncestor(declarations?.[0], (node) => node === alias);
    addMembers(owner, type.getProperties().filter(isOwn), (member) => listOverloads(member).length > 0);
  }
  return owner;
}

function findKind(symbol: ts.Symbol, isTypeOnly: boolean): Export["kind"] {
  if (symbol.flags & ts.SymbolFlags.Class) return isTypeOnly ? "interface" : "class";
  if (symbol.flags & ts.SymbolFlags.Interface) return "interface";
  if (symbol.flags & ts.SymbolFlags.TypeAlias) return "typealias";
  return listOverloads(symbol).length > 0 ? "function" : "variable";
}

function listOverloads(symbol: ts.Symbol): readonly ts.Signature[] {
  return checker.getNonNullableType(checker.getTypeOfSymbol(symbol)).getCallSignatures();
}

/** Adds a class's static methods, and its constructor if an app may call it. */
function addStatics(owner: Export, value: ts.Type): void {
  for (const method of value.getProperties().filter(isPublic).filter(isMethod)) {
    if (!method.name.startsWith("__@hasInstance")) addMethod(owner, owner.name, method);
  }
  const constructors = value
    .getConstructSignatures()
    .filter(
      (signature) =>
        signature.declaration !== undefined &&
        !(
          ts.getCombinedModifierFlags(signature.declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier
        ) &&
        !signature.getJsDocTags().some(({ name }) => name === "internal"),
    );
  if (constructors.length === 0) return;
  const name = `new ${owner.name}`;
  const location = locate(constructors[0]?.declaration);
  const signatures = readSignatures(constructors);
  owner.calls.push({
    name,
    page: owner.page,
    anchor: formatAnchor(name),
    owner,
    member: "constructor",
    signatures,
    location,
  });
}

function addMembers(
  owner: Export,
  members: readonly ts.Symbol[],
  isCall: (member: ts.Symbol) => boolean,
): void {
  const receiver = RECEIVERS[owner.name] ?? owner.name.replace(/^./, (letter) => letter.toLowerCase());
  for (const member of members.filter(isPublic)) {
    if (isCall(member)) addMethod(owner, receiver, member);
    else if (owner.name !== "ServiceClient") owner.fields.push(...listFields([member]));
    else
      for (const method of checker.getTypeOfSymbol(member).getProperties())
        addMethod(owner, member.name, method, `${member.name}.`);
  }
}

function addMethod(owner: Export, receiver: string, method: ts.Symbol, prefix = ""): void {
  const declaration = method.declarations?.[0];
  const member = checker.symbolToString(method);
  const name = `${receiver}${member.startsWith("[") ? "" : "."}${member}`;
  let page = owner.page;
  if (owner.name === "OpenWallet") page = findWalletMethodPage(member);
  if (owner.name === "ServiceClient") page = findServicePage(receiver);
  const inherited = owner.kind === "class" ? undefined : callsByDeclaration.get(declaration);
  const call = inherited ?? {
    name,
    page,
    anchor: formatAnchor(name),
    owner,
    member: prefix + member,
    signatures: readSignatures(listOverloads(method), method),
    location: locate(declaration),
  };
  callsByDeclaration.set(declaration, call);
  owner.calls.push(call);
}
