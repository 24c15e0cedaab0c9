/** Applies the rule of `findRejectedParameter` to every part of a JSON request. */
import type { IncomingMessage } from "node:http";
import { PARAMETER_GROUP } from "@mobilecoin-ts/sdk/internal/values";
import type { z } from "zod";
import * as names from "./parameter-names.ts";
import { jsonSchemaOf } from "./values/json-schema.ts";

export type Members = readonly (readonly [name: string, value: unknown])[];

/** The JSON Schema keywords that describe nested values. */
interface Layout {
  readonly properties?: Readonly<Record<string, Layout>>;
  readonly items?: Layout;
  readonly prefixItems?: readonly Layout[];
  readonly anyOf?: readonly Layout[];
}

/** The largest number of members in an object of parameters. No call has more than a few dozen. */
const MAX_PARAMETERS = 1_000;

interface RequestRule extends Omit<names.ParameterRule, "known"> {
  /** The names that look like restrictions, but that existing clients send and expect to be ignored. */
  readonly ignored?: readonly string[];
  /** Returns further names that would restrict this call, such as the fields of the items that it lists. */
  readonly listFilters?: (() => readonly string[]) | undefined;
}

/** Returns whether an unknown parameter restricts a call, or undefined to apply the rule for all calls. */
export type RestrictionTest = (name: string, value: unknown) => boolean | undefined;

/** Returns a function that returns a message about the first name that a request must not have, or undefined. */
export function createRequestCheck(
  { call, isStrict, ignored = [], listFilters }: RequestRule,
  schema: z.ZodType,
): (body: unknown, outside: Members, restricts?: RestrictionTest) => string | undefined {
  let root: Layout | undefined;
  let known: readonly string[] = [];
  let filters: ReadonlySet<string> | undefined;

  function* listFiltering(members: Members): Generator<string | undefined> {
    filters ??= new Set(listFilters?.().map(names.normalize));
    for (const [name, value] of members) {
      // A filter can name a nested field, as in `amount[value]`, and can select the value false.
      if (
        value !== null &&
        !ignored.includes(name) &&
        filters.has(names.normalize(name.replace(/[.[].*/, "")))
      )
        yield names.findRejectedParameter({ call, known, isStrict: true }, [name]);
    }
  }

  function* listMisplaced(members: Members, place: string): Generator<string | undefined> {
    yield checkCount(call, members.length);
    for (const [name, value] of members) {
      if (names.isUnset(name, value)) continue;
      if (known.includes(name))
        yield `${call} does not read ${name} ${place}; send it with the other parameters`;
      yield names.findRejectedParameter({ call, known, isStrict: false }, [name]);
      if (PARAMETER_GROUP.test(name)) yield* listMisplaced([...(membersOf(value) ?? [])], `inside ${name}`);
    }
  }

  function* listRejected(
    value: unknown,
    layout: Layout | undefined,
    path: string[],
    restricts?: RestrictionTest,
  ): Generator<string | undefined> {
    if (typeof value !== "object" || layout === undefined) return;
    const { properties, items, prefixItems, anyOf = [] } = layout;
    for (const option of anyOf) yield* listRejected(value, option, path);
    if (Array.isArray(value))
      for (const [i, item] of value.entries()) yield* listRejected(item, prefixItems?.[i] ?? items, path);
    if (properties === undefined) return;
    const rule = { call: [call, ...path].join("."), known: Object.keys(properties), isStrict };
    // Deeper objects are protocol data that the caller passes back, in which a name such as `fee` restricts nothing.
    const isData = (name: string) =>
      path.length > 1 && !rule.known.map(names.normalize).includes(names.normalize(name));
    const members = membersOf(value) ?? new Map<string, unknown>();
    yield checkCount(call, members.size);
    for (const [name, member] of members) {
      if (rule.known.includes(name)) yield* listRejected(member, properties[name], [...path, name]);
      else if (isStrict || !(names.isUnset(name, member) || ignored.includes(name) || isData(name))) {
        const isRestricting = restricts?.(name, member);
        if (isRestricting === false) continue;
        yield names.findRejectedParameter(rule, [name]);
        yield* listMisplaced([[name, member]], `inside ${path.join(".")}`);
        if (isRestricting) yield names.findRejectedParameter({ ...rule, isStrict: true }, [name]);
      }
    }
  }

  return (body, outside, restricts) => {
    root ??= jsonSchemaOf(schema);
    known = Object.keys(root.properties ?? {});
    for (const problem of listRejected(body, root, [], restricts)) if (problem) return problem;
    for (const problem of listMisplaced(outside, "in the URL, headers or envelope"))
      if (problem) return problem;
    for (const problem of listFiltering([...(membersOf(body) ?? []), ...outside]))
      if (problem) return problem;
    return undefined;
  };
}

function checkCount(call: string, count: number): string | undefined {
  return count > MAX_PARAMETERS
    ? `${call} expects at most ${MAX_PARAMETERS} parameters, got ${count}`
    : undefined;
}

/** Returns a request's query, and those of its headers that are meant to restrict the call. */
export function listOutsideBody({ headers, url = "" }: IncomingMessage): Members {
  const query = new URLSearchParams(url.replace(/^[^?]*/, ""));
  return [...query, ...Object.entries(headers).filter(([name]) => names.isRestrictingHeader(name))];
}

/** Returns whether a member at any depth may have been meant as an idempotency key. */
export function mentionsIdempotencyKey(members: Members): boolean {
  return members.some(([name, value]) => {
    if (value === null) return false;
    if (names.resemblesIdempotencyKey(name)) return true;
    return (
      typeof value === "object" && mentionsIdempotencyKey([...(membersOf(value) ?? Object.entries(value))])
    );
  });
}

/** Returns the members of a parsed JSON object, or undefined for any other value. */
export function membersOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (value instanceof Map) return value;
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  return isObject ? new Map(Object.entries(value)) : undefined;
}
