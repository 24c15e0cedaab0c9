import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { stringify } from "smol-toml";
import { type Document, refuseValue, UNREADABLE } from "./document.ts";

/** Serializes a table as TOML, with a trailing newline. Throws on null, which TOML cannot represent. */
export function formatToml(document: ReadonlyMap<string, Document>): string {
  return stringify(Object.fromEntries([...document].map(([name, value]) => [name, plain(value)])));
}

function plain(document: Document): unknown {
  if (document === UNREADABLE || document === null)
    throw refuseValue("contains a value that TOML cannot represent");
  if (document instanceof Map) {
    return Object.fromEntries(
      [...(document as ReadonlyMap<string, Document>)].map(([name, value]) => [name, plain(value)]),
    );
  }
  if (isBytes(document)) return [...document];
  if (Array.isArray(document)) return document.map(plain);
  return document;
}
