import { bytesToHex } from "@mobilecoin-ts/crypto";
import { z } from "zod";
import { printableAddress as formatAddress } from "../../../model/shapes.ts";
import { type Json, jsonName } from "./json.ts";
import { documentedAs } from "./json-schema.ts";

/**
 * A serializer and the zod schema of its output. The schema determines the serializer's type and is published in the
 * OpenRPC document. Only tests validate responses against the schema. In production, validation would slow down large
 * responses, and could return an error for a payment that was already submitted.
 */
export interface Result<T> {
  readonly schema: z.ZodType;
  /** Whether this member is omitted from the enclosing object if its value is undefined. */
  readonly omitsUndefined?: boolean;
  readonly write: (value: T) => Json;
}

/** Serializers by camelCase name. Callers receive snake_case: `account_id` for `accountId`. */
export type Results = Readonly<Record<string, Result<never>>>;

/** The serializer of a member that the enclosing value does not need to have. */
type Optional<T> = Result<T> & { readonly isOptional: true };

type Input<Field> = Field extends Result<infer T> ? T : never;

export type WrittenBy<Fields extends Results> = { readonly [Name in keyof Fields]?: Input<Fields[Name]> } & {
  readonly [Name in keyof Fields as Fields[Name] extends Optional<never> ? never : Name]: Input<Fields[Name]>;
};

/** Pairs a schema with a serializer whose return type must match it. */
export function serialized<T, Output extends Json>(
  schema: z.ZodType<Output>,
  write: (value: T) => NoInfer<Output>,
): Result<T> {
  return { schema, write };
}

/** Returns the serializer of a value that is already JSON. */
export function plain<T extends Json>(schema: z.ZodType<T>): Result<T> {
  return { schema, write: (value) => value };
}

export const text = plain(z.string());
export const bool = plain(z.boolean());

/** A JSON integer with all its digits. */
export const integer = plain(documentedAs(z.union([z.bigint(), z.number()]), z.bigint()));

export const decimalSchema = z.string().regex(/^[0-9]+$/);

/** Serializes a 64-bit integer as a string, because clients that parse numbers as floats would round it. */
export const decimal = serialized(decimalSchema, (value: bigint | number) => value.toString());

export const hexSchema = z.string().regex(/^([0-9a-f]{2})*$/);

export const hex = serialized(hexSchema, (bytes: Uint8Array) => bytesToHex(bytes));

/**
 * Serializes bytes as a hex-encoded protobuf message with a single field: `0a`, the length, then the bytes.
 * full-service stores keys in this format.
 */
export const wrappedHex = serialized(
  z.string().regex(/^0a([0-9a-f]{2})+$/),
  (bytes: Uint8Array) => `0a${bytes.length.toString(16).padStart(2, "0")}${bytesToHex(bytes)}`,
);

export const address = serialized(z.string().describe("A public address, in Base58."), formatAddress);

export { formatAddress };

/** Makes a result nullable, so that undefined is serialized as null. */
export function nullable<T>({ schema, write }: Result<T>): Result<T | undefined> {
  // JSON Schema nests the inner schema in `anyOf`, where readers would not find its description.
  const { description } = schema;
  return {
    schema: description === undefined ? schema.nullable() : schema.nullable().describe(description),
    write: (value) => (value === undefined ? null : write(value)),
  };
}

/** Returns a serializer whose member is omitted from the enclosing object if the value is undefined. */
export function omitIfUndefined<T>(inner: Result<T>): Optional<T | undefined> {
  return { ...nullable(inner), schema: inner.schema.optional(), omitsUndefined: true, isOptional: true };
}

/** Returns the serializer of a member that always has the same value. */
export function constant<T>({ schema, write }: Result<T>, value: T): Optional<unknown> {
  return {
    schema: schema.describe(`Always \`${JSON.stringify(write(value))}\`, for full-service clients.`),
    write: () => write(value),
    isOptional: true,
  };
}

/** Adds a description to a serializer's published schema. */
export function described<Inner extends Result<never>>(inner: Inner, description: string): Inner {
  return { ...inner, schema: inner.schema.describe(description) };
}

export function listOf<T>({ schema, write }: Result<T>): Result<readonly T[]> {
  return { schema: z.array(schema), write: (values) => values.map(write) };
}

/** Returns the serializer for an object that is keyed by name, id or token id. */
export function mapOf<T>({ schema, write }: Result<T>): Result<Iterable<readonly [string | bigint, T]>> {
  return {
    schema: z.record(z.string(), schema),
    write: (entries) =>
      Object.fromEntries(Array.from(entries, ([name, value]) => [name.toString(), write(value)])),
  };
}

export function object<Fields extends Results>(fields: Fields): Result<WrittenBy<Fields>> {
  const entries = Object.entries(fields).map(([name, field]) => [name, jsonName(name), field] as const);
  return {
    schema: z.object(Object.fromEntries(entries.map(([, key, { schema }]) => [key, schema]))),
    write(value) {
      const members: Record<string, Json> = {};
      for (const [name, key, { write, omitsUndefined }] of entries) {
        // The cast is safe because each member goes to the serializer of the same name.
        const member = value[name] as never;
        if (member !== undefined || omitsUndefined !== true) members[key] = write(member);
      }
      return members;
    },
  };
}

/** Returns the serializer for an object that is published as a named component of the OpenRPC document. */
export function named<Fields extends Results>(title: string, fields: Fields): Result<WrittenBy<Fields>> {
  const { schema, write } = object(fields);
  return { schema: schema.meta({ title }), write };
}

/** Returns a `named` serializer for a value from which `view` extracts the members. Unlisted members are not written. */
export function model<Fields extends Results, T>(
  title: string,
  fields: Fields,
  view: (value: T) => WrittenBy<Fields>,
): Result<T> {
  const { schema, write } = named(title, fields);
  return { schema, write: (value) => write(view(value)) };
}
