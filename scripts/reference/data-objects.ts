/** Decides which objects in a type a table expands, and which it only names. */
import ts from "typescript";
import { checker, EXPORTED_NAMES, isPublic, locate } from "./program.ts";

/** The symbols that have their own section. A table links to them instead of expanding them. */
export const EXPORTED = new Set(EXPORTED_NAMES.map(({ symbol }) => symbol));

/** The variants of exported unions. An alias of a field's type, such as `Invoice["amount"]`, does not own that type. */
const VARIANTS_OF_EXPORTS = new Set(
  [...EXPORTED]
    .filter(({ flags }) => flags & ts.SymbolFlags.TypeAlias)
    .map((symbol) => checker.getDeclaredTypeOfSymbol(symbol))
    .flatMap((type) => (type.isUnion() ? type.types : []))
    .filter(
      ({ symbol }) => symbol?.declarations?.every((node) => !ts.isPropertySignature(node.parent)) ?? true,
    ),
);

export function isMethod({ flags }: ts.Symbol): boolean {
  return (flags & ts.SymbolFlags.Method) !== 0;
}

export function splitUnion(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** Returns the data objects in a type, and the path through arrays and records that leads to them. */
export function findObjects(
  type: ts.Type,
  includesExported: boolean,
): { readonly objects: readonly ts.Type[]; readonly path: string } {
  const isLinked = (part: ts.Type) => !includesExported && EXPORTED.has(part.aliasSymbol ?? part.symbol);
  const present = checker.getNonNullableType(type);
  if (isLinked(type) || isLinked(present)) return { objects: [], path: "" };

  const found = splitUnion(present).map((part) => {
    if (isLinked(part) || (!includesExported && VARIANTS_OF_EXPORTS.has(part)))
      return { objects: [], path: "" };
    const isContainer =
      checker.isArrayType(part) || /^(Promise|Async(Iterable|Generator))$/.test(part.symbol?.name ?? "");
    const element = isContainer ? checker.getTypeArguments(part as ts.TypeReference)[0] : undefined;
    const inner = element ?? (part.flags & ts.TypeFlags.Object ? part.getStringIndexType() : undefined);
    if (inner === undefined || (element === undefined && part.getProperties().length > 0))
      return { objects: isDataObject(part) ? [part] : [], path: "" };
    const { objects, path } = findObjects(inner, includesExported);
    return {
      objects,
      path: `${element === undefined ? ".*" : checker.isArrayType(part) ? "[]" : ""}${path}`,
    };
  });
  return {
    objects: [...new Set(found.flatMap(({ objects }) => objects))],
    path: found.find(({ objects }) => objects.length > 0)?.path ?? "",
  };
}

/** Returns whether a type has only fields. Private types of the protocol, such as a transaction, count as opaque. */
function isDataObject(type: ts.Type): boolean {
  if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) || type.isClass()) return false;
  const properties = type.getProperties();
  if (properties.length === 0 || properties.some(isMethod) || !properties.some(isPublic)) return false;
  const named = type.aliasSymbol ?? (type.isClassOrInterface() ? type.symbol : undefined);
  return (
    named === undefined ||
    EXPORTED.has(named) ||
    !/^packages\/(?!wallet\/)/.test(locate(named.declarations?.[0]))
  );
}
