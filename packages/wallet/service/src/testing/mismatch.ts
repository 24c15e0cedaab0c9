import type { Fact } from "./full-service-formats.ts";

const PATTERNS: Readonly<Record<string, RegExp>> = {
  text: /^/,
  decimal: /^[0-9]+$/,
  hex: /^([0-9a-f]{2})*$/,
  hex32: /^[0-9a-f]{64}$/,
  key32: /^0a20[0-9a-f]{64}$/,
  wrapped: /^0a([0-9a-f]{2})+$/,
  address: /^[1-9A-HJ-NP-Za-km-z]{100,}$/,
};

/**
 * Returns a description of the first difference between a value and its expected format, or undefined if it matches.
 */
export function mismatch(value: unknown, fact: Fact, path = "result"): string | undefined {
  if (typeof fact === "string") return isOf(value, fact) ? undefined : `${path} is not of type ${fact}`;
  if ("either" in fact) {
    const found = fact.either.map((one) => mismatch(value, one, path));
    return found.includes(undefined) ? undefined : found.at(-1);
  }
  if ("listOf" in fact) {
    if (!Array.isArray(value)) return `${path} is not an array`;
    return firstOf(value.map((item, i) => mismatch(item, fact.listOf, `${path}[${i}]`)));
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) return `${path} is not an object`;
  const entries = Object.entries(value);
  if ("mapOf" in fact) {
    return firstOf(entries.map(([name, member]) => mismatch(member, fact.mapOf, `${path}.${name}`)));
  }
  const unknown = entries.find(([name]) => !(name in fact.members));
  if (unknown !== undefined) return `${path}.${unknown[0]} is an unexpected field`;
  const found = new Map<string, unknown>(entries);
  return firstOf(
    Object.entries(fact.members).map(([name, member]) =>
      mismatch(found.get(name), member, `${path}.${name}`),
    ),
  );
}

const firstOf = (found: readonly (string | undefined)[]) => found.find((one) => one !== undefined);

function isOf(value: unknown, kind: string): boolean {
  if (kind === "absent") return value === undefined;
  if (kind === "null") return value === null;
  if (kind === "bool") return typeof value === "boolean";
  if (kind === "integer") return Number.isInteger(value);
  return typeof value === "string" && PATTERNS[kind]?.test(value) === true;
}
