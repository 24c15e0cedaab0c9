/** Expands an object type into the rows of a table, including inherited fields and those of unnamed nested objects. */
import ts from "typescript";
import { describe, readDocstring, readVariantComment } from "./docstrings.ts";
import { checker, EXPORTED_NAMES, isPublic, locate } from "./program.ts";

export interface Field {
  /** The path from the object, such as `amount.value` or `outputs[].index`. */
  readonly name: string;
  readonly type: string;
  readonly isOptional: boolean;
  readonly description: string;
  readonly location: string;
}

/** The symbols that have their own section. A table links to them instead of expanding them. */
const EXPORTED = new Set(EXPORTED_NAMES.map(({ symbol }) => symbol));

/** Matches a declared type that means nothing to a reader until the checker has resolved it. */
const COMPUTED =
  /\w\[["\w]|\btypeof (?!(globalThis\.)?fetch)|\b(Params|Result|Pick|Omit|Parameters|ReturnType|Extract|Exclude|NonNullable)</;

/** Matches the private types to which an app can assign any `bigint`. */
const BRANDED_BIGINTS = /\bBlock(Index|Count)\b/g;

const printer = ts.createPrinter({ removeComments: true });

/** Returns the text of a type, as it is declared if that is readable. */
export function formatType(type: ts.Type, node?: ts.TypeNode): string {
  const declared = node && printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile());
  // A private name for primitives, such as a union of strings, has no section to link to.
  const isPrivate = hasPrivateName(declared ?? type.aliasSymbol?.name ?? "");
  const isInlined =
    isPrivate && splitUnion(type).every(({ flags }) => !(flags & ts.TypeFlags.StructuredType));
  const flags =
    ts.TypeFormatFlags.NoTruncation |
    (isInlined ? ts.TypeFormatFlags.InTypeAlias : ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope);
  const isReadable = declared !== undefined && !COMPUTED.test(declared) && !isInlined;
  return (isReadable ? declared : checker.typeToString(type, undefined, flags))
    .replace(/\s+/g, " ")
    .replace(/import\("[^"]*"\)\.|<ArrayBufferLike>/g, "")
    .replace(/\breadonly (?=\w+\??:)/g, "")
    .replace(BRANDED_BIGINTS, "bigint")
    .replace(/; \}/g, " }");
}

function hasPrivateName(code: string): boolean {
  const names = code.match(/(?<!")\b[A-Z]\w+/g) ?? [];
  return names.some((name) => !EXPORTED_NAMES.some((exported) => exported.name === name));
}

/** Returns a type's text with `object` in place of each object whose fields have their own rows. */
export function abbreviate(text: string, type: ts.Type): string {
  let short = text;
  while (/\{[^{}]*\}/.test(short)) {
    short = short.replace(/\{([^{}]*)\}/g, (_, body: string) => {
      const [, value] = /^ (?:readonly )?\[\w+: string\]: ([^;]*) $/.exec(body) ?? [];
      return value === undefined ? "object" : `Record<string, ${value}>`;
    });
  }
  const parts = findObjects(type, false).objects.flatMap((object) =>
    object.isIntersection() ? [object, ...object.types] : object,
  );
  for (const { aliasSymbol, symbol } of parts) {
    const named = aliasSymbol ?? symbol;
    if (named === undefined || EXPORTED.has(named)) continue;
    short = short.replace(new RegExp(`\\b${named.name}\\b(<[^<>]*(<[^<>]*>[^<>]*)*>)?`, "g"), "object");
  }
  return short.replace(/\bobject( [|&] object\b(?!\[))+/g, "object").replaceAll("(object)", "object");
}

export function isMethod({ flags }: ts.Symbol): boolean {
  return (flags & ts.SymbolFlags.Method) !== 0;
}

/** Returns the rows for these properties of one object. */
export function listFields(
  properties: readonly ts.Symbol[],
  parents: readonly ts.Type[] = [],
): readonly Field[] {
  return properties.flatMap((property) => {
    const declarations = property.declarations ?? [];
    const [declaration] = declarations;
    const hasNode =
      declaration !== undefined &&
      (ts.isPropertySignature(declaration) ||
        ts.isPropertyDeclaration(declaration) ||
        ts.isGetAccessor(declaration));
    const type = checker.getTypeOfSymbol(property);
    const isOptional = (property.flags & ts.SymbolFlags.Optional) !== 0;
    const text = formatType(type, hasNode && declarations.length === 1 ? declaration.type : undefined);
    const { path } = findObjects(type, false);
    // The checker loses the names of the types that a worker mirrors, but the declaration has them.
    const isLinked = !text.includes("{") && !hasPrivateName(text);
    const nested = isLinked ? [] : expandType(type, false, parents);
    const shown = nested.length > 0 ? abbreviate(text, type) : text;
    return [
      {
        name: property.name,
        type: isOptional ? shown.replace(/ \| undefined$/, "") : shown,
        isOptional,
        description: describe(readDocstring(property)),
        location: locate(declaration),
      },
      ...nested.map((field) => ({ ...field, name: `${property.name}${path}.${field.name}` })),
    ];
  });
}

/**
 * Returns the rows for the data objects in a type, or none if it has none. The fields of a union's variants are merged.
 * An exported type is expanded only if `includesExported` is true.
 */
export function expandType(
  type: ts.Type,
  includesExported: boolean,
  parents: readonly ts.Type[] = [],
): readonly Field[] {
  const objects = findObjects(type, includesExported).objects.filter((object) => !parents.includes(object));
  const variants = objects.map((object) => {
    const fields = listFields(object.getProperties().filter(isPublic), [...parents, object]);
    const tag = fields.find(
      ({ type: text, isOptional }) => !isOptional && /^("[^"]*"( \| )?)+$|^(true|false)$/.test(text),
    );
    return { fields, tag, comment: readVariantComment(object) };
  });
  if (variants.length <= 1) return variants[0]?.fields ?? [];

  const uses = variants.flatMap((variant) => variant.fields.map((field) => ({ ...variant, field })));
  return [...Map.groupBy(uses, ({ field }) => field.name).values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const isTag = group.every(({ field, tag }) => field === tag);
    const isInAll = group.length === variants.length;
    const texts = group.map(({ field, comment }) => field.description || (isTag || !isInAll ? comment : ""));
    const isUniform = isInAll && new Set(texts.filter(Boolean)).size === 1 && !isTag;
    const sentences = group.flatMap(({ tag }, index) => {
      const label = tag === undefined || isUniform ? "" : `With \`${tag.name}: ${tag.type}\`: `;
      return texts[index] ? [label + texts[index]] : [];
    });
    return {
      ...first.field,
      type: [...new Set(group.map(({ field }) => field.type))].join(" | "),
      isOptional: !isInAll || group.some(({ field }) => field.isOptional),
      description: [...new Set(sentences)].join(" ") || (isTag ? "Identifies the variant." : ""),
    };
  });
}

function splitUnion(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** Returns the data objects in a type, and the path through arrays and records that leads to them. */
function findObjects(
  type: ts.Type,
  includesExported: boolean,
): { readonly objects: readonly ts.Type[]; readonly path: string } {
  const isLinked = (part: ts.Type) => !includesExported && EXPORTED.has(part.aliasSymbol ?? part.symbol);
  const present = checker.getNonNullableType(type);
  if (isLinked(type) || isLinked(present)) return { objects: [], path: "" };

  const found = splitUnion(present).map((part) => {
    if (isLinked(part) || (!includesExported && isVariantOfExport(part))) return { objects: [], path: "" };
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

const VARIANTS_OF_EXPORTS = new Set(
  [...EXPORTED]
    .filter(({ flags }) => flags & ts.SymbolFlags.TypeAlias)
    .map((symbol) => checker.getDeclaredTypeOfSymbol(symbol))
    .flatMap((type) => (type.isUnion() ? type.types : []))
    .filter(
      ({ symbol }) => symbol?.declarations?.every((node) => !ts.isPropertySignature(node.parent)) ?? true,
    ),
);

function isVariantOfExport(type: ts.Type): boolean {
  return VARIANTS_OF_EXPORTS.has(type);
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
