import type { PublicAddress } from "@mobilecoin-ts/account";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { nearestNames } from "@mobilecoin-ts/documents";
import { z } from "zod";
import { readAddress } from "../../../model/shapes.ts";
import { limitSize } from "../../shared/request-limits.ts";
import { membersOf } from "../../shared/unknown-fields.ts";
import { jsonName } from "../../shared/values/json.ts";
import { documentedAs } from "../../shared/values/json-schema.ts";
import { RpcError } from "../error.ts";
import { variant } from "../full-service-errors.ts";

// Zod schemas for request parameters. Each error message is worded so that the parameter's path can be prepended to it.
// Messages never quote the value, which may be a secret.

/** The schema of a parameter that is parsed into a `T`. */
export type Parameter<T> = z.ZodType<T>;

/** Parameter schemas by camelCase name. Callers use snake_case: `account_id` for `accountId`. */
export type Parameters = Readonly<Record<string, Parameter<unknown>>>;

export type ValuesOf<Fields extends Parameters> = { readonly [Name in keyof Fields]: z.output<Fields[Name]> };

/** The maximum length of a stored name, comment or memo. */
const MAX_TEXT_LENGTH = 10_000;
/** The maximum length of an id or code. A Fog address has about 350 characters. */
const MAX_CODE_LENGTH = 2_000;
const MAX_U64 = 2n ** 64n - 1n;

const string = z.string("is not a string");

export const text = string.max(MAX_TEXT_LENGTH, `has more than ${MAX_TEXT_LENGTH} characters`);
/** An id, a printable code or a recovery phrase. */
export const code = string.max(MAX_CODE_LENGTH, `has more than ${MAX_CODE_LENGTH} characters`);

export const bool = z.boolean("is not true or false");

const DECIMAL = /^[0-9]{1,20}$/;
const NOT_U64 = `is not an integer in the range 0..${MAX_U64}`;

const isInteger = (value: unknown): value is bigint | number =>
  typeof value === "bigint" || Number.isSafeInteger(value);

/** An amount or index as a decimal string. A JSON integer is accepted too. */
export const u64: Parameter<bigint> = z
  .preprocess(
    (value) => (isInteger(value) ? value.toString() : value),
    z.string(NOT_U64).regex(DECIMAL, NOT_U64),
  )
  .transform(BigInt)
  .refine((value) => value <= MAX_U64, NOT_U64);

/** Returns the schema for a JSON integer of at least `min`. A decimal string is also accepted. */
function integerFrom(min: bigint) {
  const message = `is not an integer in the range ${min}..${MAX_U64}`;
  return z.preprocess(
    (value) =>
      isInteger(value) || (typeof value === "string" && DECIMAL.test(value)) ? BigInt(value) : value,
    z.bigint(message).refine((value) => value >= min && value <= MAX_U64, message),
  );
}

/** A subaddress index. full-service uses signed integers, so -2 is the change subaddress. */
export const subaddressIndex: Parameter<bigint> = integerFrom(-(2n ** 63n)).transform((value) =>
  BigInt.asUintN(64, value),
);

/** A limit, offset or other number of items. */
export const count: Parameter<number> = integerFrom(0n)
  .transform((value) => Math.min(Number(value), Number.MAX_SAFE_INTEGER))
  .meta({ minimum: 0 });

/** Returns the schema of a hex string of up to `maxLength` bytes. */
export function bytes(maxLength: number): Parameter<Uint8Array> {
  // Do not validate with the published pattern. It has a repeated group, which overflows the regex engine's stack on
  // megabytes of input.
  return string
    .refine((digits) => digits.length <= 2 * maxLength, `has more than ${maxLength} bytes`)
    .refine((digits) => digits.length % 2 === 0 && /^[0-9a-fA-F]*$/.test(digits), "is not hex")
    .meta({ pattern: "^([0-9a-fA-F]{2})*$" })
    .transform(hexToBytes);
}

/** 32 bytes in hex, optionally with the protobuf prefix `0a20` that some results have. */
export const bytes32: Parameter<Uint8Array> = z
  .preprocess(
    (value) => (typeof value === "string" && value.length === 68 ? value.toLowerCase() : value),
    string.regex(/^(0a20)?[0-9a-fA-F]{64}$/, "is not 32 bytes in hex"),
  )
  .transform((digits) => hexToBytes(digits.slice(-64)));

/**
 * Returns a schema that parses a value with `inner` and then passes it to `convert`. Parsing fails with `message` if
 * `convert` returns undefined.
 */
export function converted<From, To>(
  inner: Parameter<From>,
  convert: (value: From) => To | undefined,
  message: string,
): Parameter<To> {
  return inner.transform((value, context) => {
    const result = convert(value);
    if (result !== undefined) return result;
    context.addIssue(message);
    return z.NEVER;
  });
}

const NOT_AN_ADDRESS = "is not a valid address: it is incomplete or has a wrong character";

export const address: Parameter<PublicAddress> = converted(code, readAddress, NOT_AN_ADDRESS).meta({
  description: "A public address, in Base58.",
});

export function oneOf<const Value extends string>(...values: readonly Value[]): Parameter<Value> {
  return z.enum(values, `is not one of ${values.join(", ")}`);
}

/** Makes a member optional. `object` treats null as absent. */
export function optional<T>(inner: Parameter<T>): Parameter<T | undefined> {
  return inner.optional();
}

export function withDefault<T>(inner: Parameter<T>, fallback: T): Parameter<T> {
  return inner.optional().transform((value) => value ?? fallback);
}

export function listOf<T>(inner: Parameter<T>, maxItems: number): Parameter<readonly T[]> {
  return limitSize(z.array(inner, "is not an array"), maxItems);
}

export function pairOf<A, B>(first: Parameter<A>, second: Parameter<B>): Parameter<readonly [A, B]> {
  return z.tuple([first, second], "is not an array of two values").meta({ minItems: 2 });
}

export const isRequired = (parameter: Parameter<unknown>): boolean => !parameter.safeParse(undefined).success;

/**
 * Returns the schema of an object with snake_case members. Unknown members are ignored, and null counts as absent.
 *
 * @param published Overrides the published schema. Use it if callers pass back an earlier result and the service reads
 * only some of its members.
 */
export function object<Fields extends Parameters>(
  fields: Fields,
  published?: z.ZodType,
): Parameter<ValuesOf<Fields>> {
  const entries = Object.entries(fields).map(([name, schema]) => ({ name, key: jsonName(name), schema }));
  const required = entries.filter(({ schema }) => isRequired(schema)).map(({ key }) => key);
  const shape = z.object(
    Object.fromEntries(entries.map(({ key, schema }) => [key, schema])),
    "is not an object",
  );
  const schema = z
    .preprocess((value, context) => {
      const members = membersOf(value);
      if (members === undefined) return value;
      const missing = required.find((key) => (members.get(key) ?? null) === null);
      if (missing !== undefined) {
        context.addIssue({ code: "custom", path: [missing], message: missingMessage(missing, members) });
      }
      return Object.fromEntries(entries.map(({ key }) => [key, members.get(key) ?? undefined]));
    }, shape.meta({ required }))
    // The cast is safe because each member was parsed by the schema of the same name.
    .transform(
      (parsed) => Object.fromEntries(entries.map(({ name, key }) => [name, parsed[key]])) as ValuesOf<Fields>,
    );
  return published === undefined ? schema : documentedAs(schema, published);
}

function missingMessage(key: string, members: ReadonlyMap<string, unknown>): string {
  const [similar] = members.size > 100 || members.has(key) ? [] : nearestNames(key, members.keys());
  return similar === undefined ? "is missing" : `is missing (is ${similar} a misspelling of it?)`;
}

/**
 * Parses the `params` of a request.
 *
 * @throws RpcError `InvalidRequest`, with a message that identifies the first invalid parameter
 */
export function parseParams<T>(schema: Parameter<T>, params: unknown): T {
  const parsed = schema.safeParse(params);
  if (parsed.success) return parsed.data;
  const { path = [], message = "is invalid" } = parsed.error.issues[0] ?? {};
  throw new RpcError("InvalidRequest", `${z.core.toDotPath(["params", ...path])} ${message}`, {
    // A payee supplies its address, so a client must be able to distinguish this error from its own mistakes.
    data: path[0] === "recipient_public_address" ? { reason: "invalidAddress" } : {},
    fullService:
      message === NOT_AN_ADDRESS ? variant("InvalidPublicAddress", "Invalid Public Address") : undefined,
  });
}
