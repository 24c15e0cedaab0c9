/** Prints types briefly enough for a table's cell. */
import ts from "typescript";
import { EXPORTED, findObjects, splitUnion } from "./data-objects.ts";
import { checker, EXPORTED_NAMES } from "./program.ts";

/** Matches a declared type that means nothing to a reader until the checker has resolved it. */
const COMPUTED =
  /\w\[["\w]|\btypeof (?!(globalThis\.)?fetch)|\b(Params|Result|Pick|Omit|Parameters|ReturnType|Extract|Exclude|NonNullable)</;

/** Matches the private types to which an app can assign any `bigint`. */
export const BRANDED_BIGINTS = /\bBlock(Index|Count)\b/g;

const printer = ts.createPrinter(
  { removeComments: true },
  { substituteNode: (_, node) => omitInternalMembers(node) },
);

function omitInternalMembers(node: ts.Node): ts.Node {
  if (!ts.isTypeLiteralNode(node)) return node;
  const members = node.members.filter(
    (member) => !ts.getJSDocTags(member).some(({ tagName }) => tagName.text === "internal"),
  );
  if (members.length === node.members.length) return node;
  return ts.factory.updateTypeLiteralNode(node, ts.factory.createNodeArray(members));
}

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
  const print = (part: ts.Type) => checker.typeToString(part, undefined, flags);
  const text = isReadable ? declared : print(type);
  return (text.startsWith("keyof ") && hasPrivateName(text) ? splitUnion(type).map(print).join(" | ") : text)
    .replace(/\s+/g, " ")
    .replace(/import\("[^"]*"\)\.|<ArrayBufferLike>/g, "")
    .replace(/\breadonly (?=\w+\??:)/g, "")
    .replace(BRANDED_BIGINTS, "bigint")
    .replace(/; \}/g, " }");
}

/** Returns whether a type's text has a name that no entry point exports. */
export function hasPrivateName(code: string): boolean {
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
  const present = checker.getNonNullableType(type);
  if (present.isUnion() && present.types.every((part) => part.isIntersection())) parts.push(present);
  for (const { aliasSymbol, symbol } of parts) {
    const named = aliasSymbol ?? symbol;
    if (named === undefined || EXPORTED.has(named)) continue;
    short = short.replace(new RegExp(`\\b${named.name}\\b(<[^<>]*(<[^<>]*>[^<>]*)*>)?`, "g"), "object");
  }
  return short.replace(/\bobject( [|&] object\b(?!\[))+/g, "object").replaceAll("(object)", "object");
}

/** Returns the type of an optional field or parameter, whose question mark already implies `undefined`. */
export function removeUndefined(text: string): string {
  return text.replace(/ \| undefined$/, "").replace(/^\((\([^()]*\) => [^()]*)\)$/, "$1");
}
