/** A value to serialize as JSON. A `bigint` keeps full precision, and undefined members are omitted. */
export type Json =
  null | boolean | number | bigint | string | readonly Json[] | { readonly [name: string]: Json | undefined };

/** The consecutive pieces of a serialized JSON value. */
export type JsonText = AsyncIterable<string>;

export function isJsonText(value: Json | JsonText): value is JsonText {
  return typeof value === "object" && value !== null && Symbol.asyncIterator in value;
}

/** Serializes a value as one line of JSON. */
export function formatJsonLine(value: Json): string {
  if (typeof value === "bigint") return value.toString();
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (isList(value)) return `[${value.map(formatJsonLine).join(",")}]`;
  const members: string[] = [];
  for (const [name, member] of Object.entries(value)) {
    if (member !== undefined) members.push(`${JSON.stringify(name)}:${formatJsonLine(member)}`);
  }
  return `{${members.join(",")}}`;
}

function isList(value: object): value is readonly Json[] {
  return Array.isArray(value);
}

/** Converts a camelCase name to its JSON form: `txoIdHex` becomes `txo_id_hex`. */
export function jsonName(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}
