/** Reads docstrings, which are the only source of the reference's text. */
import ts from "typescript";
import { checker } from "./program.ts";

export interface Docstring {
  /** The text before the first tag. */
  readonly text: string;
  readonly tags: readonly { readonly name: string; readonly text: string }[];
}

export function readDocstring(subject: ts.Symbol | ts.Signature): Docstring {
  return {
    text: joinParts(subject.getDocumentationComment(checker)),
    tags: subject.getJsDocTags(checker).map(({ name, text }) => ({ name, text: joinParts(text) })),
  };
}

/** Returns the text of each tag with this name. */
export function findTags({ tags }: Docstring, name: string): readonly string[] {
  return tags.filter((tag) => tag.name === name).map(({ text }) => text);
}

/** Returns a docstring's text, preceded by its deprecation notice. */
export function describe(docstring: Docstring): string {
  const notices = findTags(docstring, "deprecated").map((text) => `**Deprecated.** ${text}`);
  return [...notices, docstring.text].join(" ").trim();
}

/** Splits a text after its first sentence. */
export function splitFirstSentence(text: string): readonly [first: string, rest: string] {
  const end = /(?<!\be\.g|\bi\.e)\.(?=\s+[^\sa-z])|\n\n/.exec(text);
  return end === null ? [text, ""] : [text.slice(0, end.index + 1).trim(), text.slice(end.index + 1).trim()];
}

/** Returns the comment before a member of a union, which the compiler attaches to no symbol. */
export function readVariantComment(variant: ts.Type): string {
  let node: ts.Node | undefined = (variant.isIntersection() ? variant.types.at(-1) : variant)?.getSymbol()
    ?.declarations?.[0];
  while (node?.parent && (ts.isIntersectionTypeNode(node.parent) || ts.isParenthesizedTypeNode(node.parent)))
    node = node.parent;
  if (node?.parent === undefined || !ts.isUnionTypeNode(node.parent)) return "";
  const { end } = node;
  const start = node.parent.types.findLast((other) => other.end < end)?.end ?? node.parent.pos;
  const [, comment = ""] =
    /\/\*\*([\s\S]*?)\*\//.exec(node.getSourceFile().text.slice(start, node.getStart())) ?? [];
  return comment.replace(/^\s*\* ?/gm, "").trim();
}

/** Returns a comment's text, in which each `{@link}` is replaced by its label or, if it has none, by its target as code. */
function joinParts(parts: readonly ts.SymbolDisplayPart[] = []): string {
  // The compiler drops the separator between a resolved target and its label.
  return parts
    .map(({ kind, text }) => (kind === "linkName" ? `${text} ` : text))
    .join("")
    .replace(
      /\{@link ([^\s|}]+)[\s|]*([^}]*)\}/g,
      (_, target: string, label: string) => label.trim() || `\`${target}\``,
    )
    .trim();
}
