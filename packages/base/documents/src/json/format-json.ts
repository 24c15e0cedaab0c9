import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { type Document, refuseValue, UNREADABLE } from "../document.ts";

/** The longest array of numbers to print on one line. Longer arrays get one element per line. */
const MAX_INLINE_ITEMS = 128;

/**
 * Serializes a document as indented JSON with a trailing newline. Integers keep full precision, and byte strings become
 * arrays of numbers.
 */
export function formatJson(document: Document): string {
  return `${write(document, "")}\n`;
}

function write(document: Document, indent: string): string {
  if (typeof document === "bigint") return document.toString();
  if (isBytes(document)) return write([...document], indent);
  const inner = `${indent}  `;
  if (Array.isArray(document)) return writeArray(document, indent, inner);
  if (document instanceof Map) {
    if (document.size === 0) return "{}";
    const lines = [...(document as ReadonlyMap<string, Document>)].map(
      ([name, value]) => `${inner}${JSON.stringify(name)}: ${write(value, inner)}`,
    );
    return `{\n${lines.join(",\n")}\n${indent}}`;
  }
  if (document === UNREADABLE) throw refuseValue("contains a number that is not an integer; remove it");
  return JSON.stringify(document);
}

function writeArray(items: readonly Document[], indent: string, inner: string): string {
  if (items.length === 0) return "[]";
  if (items.length <= MAX_INLINE_ITEMS && items.every((item) => typeof item === "number")) {
    return `[${items.join(", ")}]`;
  }
  return `[\n${items.map((item) => `${inner}${write(item, inner)}`).join(",\n")}\n${indent}]`;
}
