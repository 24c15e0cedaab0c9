/** Finds the names in a request that its schema does not have. The service's own routes and methods reject all of them. */
import type { IncomingMessage } from "node:http";
import { nearestNames } from "@mobilecoin-ts/documents";
import type { z } from "zod";
import { findIntended, isRestrictingHeader, normalize } from "./restricting-names.ts";
import { jsonSchemaOf } from "./values/json-schema.ts";

export type Members = readonly (readonly [name: string, value: unknown])[];

/** The JSON Schema keywords that describe nested values. */
interface Layout {
  readonly properties?: Readonly<Record<string, Layout>>;
  readonly items?: Layout;
  readonly prefixItems?: readonly Layout[];
  readonly anyOf?: readonly Layout[];
}

/** An object in a request, with the names that its schema has. */
interface RequestObject {
  /** The names that lead to the object. It is empty for the parameters themselves. */
  readonly path: readonly string[];
  readonly known: readonly string[];
  readonly members: ReadonlyMap<string, unknown>;
}

/** The names that are safe to show. Any other name could be a misplaced secret, such as a key in hex or a recovery phrase. */
const PRINTABLE_NAME = /^(?![0-9a-f]{16})[\w.[\]-]{1,40}$/i;

/**
 * Returns a function that returns a message about a request's first unknown name, or undefined if it has none. Its second
 * argument is the rest of the request, which must be empty.
 */
export function createFieldCheck(
  call: string,
  schema: z.ZodType,
): (parameters: unknown, outside: Members) => string | undefined {
  let root: Layout | undefined;
  return (parameters, outside) => {
    root ??= jsonSchemaOf(schema);
    for (const { path, known, members } of listObjects(parameters, root)) {
      const name = [...members.keys()].find((one) => !known.includes(one));
      if (name !== undefined) return describeUnknown([call, ...path].join("."), known, name);
    }
    const [name] = outside[0] ?? [];
    if (name === undefined) return undefined;
    const known = Object.keys(root.properties ?? {});
    return known.includes(name) ? describeMisplaced(call, name) : describeUnknown(call, known, name);
  };
}

/** Yields a value's objects at any depth, except maps and those that the layout does not describe. */
export function* listObjects(
  value: unknown,
  layout: Layout | undefined,
  path: readonly string[] = [],
): Generator<RequestObject> {
  if (typeof value !== "object" || layout === undefined) return;
  const { properties, items, prefixItems, anyOf = [] } = layout;
  for (const option of anyOf) yield* listObjects(value, option, path);
  if (Array.isArray(value))
    for (const [i, item] of value.entries()) yield* listObjects(item, prefixItems?.[i] ?? items, path);

  const members = membersOf(value);
  if (properties === undefined || members === undefined) return;
  const known = Object.keys(properties);
  yield { path, known, members };
  for (const name of known) yield* listObjects(members.get(name), properties[name], [...path, name]);
}

/** Returns the message for an unknown parameter, which suggests one of the `known` names. */
export function describeUnknown(call: string, known: readonly string[], name: string): string {
  const shown = formatParameterName(name);
  const suggestion = findIntended(normalize(name), indexNames(known)) ?? nearestNames(shown, known, 1)[0];
  const fix =
    suggestion === undefined
      ? `its parameters are: ${known.join(", ") || "none"}`
      : `did you mean ${suggestion}?`;
  return `${call} does not support the parameter ${shown}; ${fix}`;
}

/** Returns the message for a parameter that is in the wrong part of a request. */
export function describeMisplaced(
  call: string,
  name: string,
  place = "in the URL, headers or envelope",
): string {
  return `${call} does not read ${name} ${place}; send it with the other parameters`;
}

/** Returns names by their normalized form. */
export function indexNames(names: readonly string[]): ReadonlyMap<string, string> {
  return new Map(names.map((name) => [normalize(name), name]));
}

/** Returns a caller's parameter name for a log or an error, or a placeholder if it could be a secret. */
export function formatParameterName(name: string): string {
  return PRINTABLE_NAME.test(name) ? name : "(name withheld)";
}

/** Returns a request's query, and those of its headers that are meant to restrict the call. */
export function listOutsideBody({ headers, url = "" }: IncomingMessage): Members {
  const query = new URLSearchParams(url.replace(/^[^?]*/, ""));
  return [...query, ...Object.entries(headers).filter(([name]) => isRestrictingHeader(name))];
}

/** Returns the members of a parsed JSON object, or undefined for any other value. */
export function membersOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (value instanceof Map) return value;
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  return isObject ? new Map(Object.entries(value)) : undefined;
}
