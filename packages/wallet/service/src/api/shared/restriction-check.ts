/** Checks a request to one of the reference's methods, which ignore an unknown name unless it could restrict the call. */
import type { z } from "zod";
import {
  findIntended,
  isRestriction,
  isUnset,
  normalize,
  PARAMETER_GROUP,
  resemblesIdempotencyKey,
} from "./restricting-names.ts";
import {
  describeMisplaced,
  describeUnknown,
  indexNames,
  listObjects,
  type Members,
  membersOf,
} from "./unknown-fields.ts";
import { jsonSchemaOf, listOwnFields } from "./values/json-schema.ts";

/** The largest number of members in an object of parameters. No call has more than a few dozen. */
const MAX_PARAMETERS = 1_000;

interface RequestRule {
  /** The name of the method. */
  readonly call: string;
  /** The names that look like restrictions, but that existing clients send and expect to be ignored. */
  readonly ignored?: readonly string[];
  /** Returns further names that would restrict this call, such as the fields of the items that it lists. */
  readonly listFilters?: (() => readonly string[]) | undefined;
}

/** Returns whether an unknown parameter restricts a call, or undefined to apply the rule for all calls. */
export type RestrictionTest = (name: string, value: unknown) => boolean | undefined;

type Problems = Generator<string | undefined>;

/** Returns a function that returns a message about the first name that a request must not have, or undefined. */
export function createRestrictionCheck(
  { call, ignored = [], listFilters }: RequestRule,
  schema: z.ZodType,
): (body: unknown, outside: Members, restricts?: RestrictionTest) => string | undefined {
  let root: object | undefined;
  let known: readonly string[] = [];
  let spellings = indexNames(known);
  let filters: ReadonlySet<string> | undefined;

  function* listFiltering(members: Members): Problems {
    filters ??= new Set(listFilters?.().map(normalize));
    for (const [name, value] of members) {
      if (value === null || known.includes(name) || ignored.includes(name)) continue;
      // A filter can name a nested field, as in `amount[value]`, and can select the value false.
      if (filters.has(normalize(name.replace(/[.[].*/, "")))) yield describeUnknown(call, known, name);
    }
  }

  function* listMisplaced(members: Members, place?: string): Problems {
    yield checkCount(call, members.length);
    for (const [name, value] of members) {
      if (isUnset(name, value)) continue;
      if (known.includes(name)) yield describeMisplaced(call, name, place);
      if (mayRestrict(name, spellings)) yield describeUnknown(call, known, name);
      if (PARAMETER_GROUP.test(name)) yield* listMisplaced([...(membersOf(value) ?? [])], `inside ${name}`);
    }
  }

  function* listRejected(body: unknown, restricts: RestrictionTest | undefined): Problems {
    for (const { path, known: fields, members } of listObjects(body, root)) {
      yield checkCount(call, members.size);
      const unknown = [...members].filter(
        ([name, value]) => !fields.includes(name) && !isUnset(name, value) && !ignored.includes(name),
      );
      if (unknown.length === 0) continue;

      const place = [call, ...path].join(".");
      const fieldSpellings = indexNames(fields);
      for (const [name, value] of unknown) {
        // Deeper objects are protocol data that the caller passes back, in which a name such as `fee` restricts nothing.
        if (path.length > 1 && !fieldSpellings.has(normalize(name))) continue;
        const isRestricting = path.length === 0 ? restricts?.(name, value) : undefined;
        if (isRestricting === false) continue;
        if (mayRestrict(name, fieldSpellings)) yield describeUnknown(place, fields, name);
        yield* listMisplaced([[name, value]], `inside ${path.join(".")}`);
        if (isRestricting) yield describeUnknown(place, fields, name);
      }
    }
  }

  return (body, outside, restricts) => {
    if (root === undefined) {
      root = jsonSchemaOf(schema);
      known = listOwnFields(schema);
      spellings = indexNames(known);
    }
    for (const problem of listRejected(body, restricts)) if (problem) return problem;
    for (const problem of listMisplaced(outside)) if (problem) return problem;
    for (const problem of listFiltering([...(membersOf(body) ?? []), ...outside]))
      if (problem) return problem;
    return undefined;
  };
}

function mayRestrict(name: string, spellings: ReadonlyMap<string, string>): boolean {
  return findIntended(normalize(name), spellings) !== undefined || isRestriction(name);
}

function checkCount(call: string, count: number): string | undefined {
  return count > MAX_PARAMETERS
    ? `${call} expects at most ${MAX_PARAMETERS} parameters, got ${count}`
    : undefined;
}

/** Returns whether a member at any depth may have been meant as an idempotency key. */
export function mentionsIdempotencyKey(members: Members): boolean {
  return members.some(([name, value]) => {
    if (value === null) return false;
    if (resemblesIdempotencyKey(name)) return true;
    return (
      typeof value === "object" && mentionsIdempotencyKey([...(membersOf(value) ?? Object.entries(value))])
    );
  });
}
