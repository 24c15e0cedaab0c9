import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { at, type Document, refuseValue } from "./document.ts";
import { DocumentError } from "./error.ts";
import { nearestNames } from "./nearest.ts";

/** A schema that defines how a value is both read from and written to a document. */
export interface Shape<T> {
  /** Reads a value, which is `undefined` if the field is missing. @throws DocumentError `InvalidField` */
  readonly read: (value: Document | undefined) => T;
  readonly write: (value: T) => Document;
}

/** The maximum size of a map that is checked for misspelled keys. Larger maps are not written by hand. */
const MAX_COMPARED_NAMES = 100;

const U32_MAX = 0xffff_ffffn;
const U64_MAX = 0xffff_ffff_ffff_ffffn;

/** Creates the error for a value that is missing or has the wrong type. */
function wrongType(wanted: string, value: Document | undefined): DocumentError {
  return refuseValue(value === undefined ? "is missing" : `must be ${wanted}${describeActualType(value)}`);
}

function describeActualType(value: Document): string {
  if (value === null) return ", not null";
  if (isBytes(value)) return ", not a byte string";
  if (Array.isArray(value)) return ", not an array";
  if (value instanceof Map) return ", not a map";
  switch (typeof value) {
    case "string":
      return ", not a string";
    case "boolean":
      return `, not ${value}`;
    case "symbol":
      // A float or a date.
      return "";
    default:
      return ", not a number";
  }
}

function unsigned(value: Document | undefined, max: bigint): bigint {
  if (typeof value === "string" && /^[0-9]+$/.test(value)) {
    throw refuseValue("must be an integer, not a string: remove the quotation marks");
  }
  if (typeof value !== "number" && typeof value !== "bigint") throw wrongType("an integer", value);
  const integer = BigInt(value);
  if (integer < 0n || integer > max) throw refuseValue(`must be between 0 and ${max}`);
  return integer;
}

/** An integer from 0 to 2^64-1. */
export const u64: Shape<bigint> = {
  read: (value) => unsigned(value, U64_MAX),
  write: (value) => value,
};

/** An integer from 0 to 2^32-1. */
export const u32: Shape<number> = {
  read: (value) => Number(unsigned(value, U32_MAX)),
  write: (value) => value,
};

export const text: Shape<string> = {
  read(value) {
    if (typeof value !== "string") throw wrongType("a string", value);
    return value;
  },
  write: (value) => value,
};

export const bool: Shape<boolean> = {
  read(value) {
    if (typeof value !== "boolean") throw wrongType("true or false", value);
    return value;
  },
  write: (value) => value,
};

/**
 * Returns a schema for bytes stored as an array of integers, optionally of a fixed length. Byte strings are rejected.
 */
export function byteArray(length?: number): Shape<Uint8Array> {
  return {
    read(value) {
      if (!Array.isArray(value)) throw wrongType("an array of bytes", value);
      return bytesOf(value, length);
    },
    write: (value) => [...value],
  };
}

/** Returns a schema for fixed-length bytes. It writes an array of integers, and reads an array or a byte string. */
export function byteArrayOrString(length: number): Shape<Uint8Array> {
  return { read: (value) => fixedBytes(value, length), write: (value) => [...value] };
}

/**
 * Returns a schema for fixed-length bytes. It writes a byte string, and reads a byte string or an array of integers.
 */
export function byteString(length: number): Shape<Uint8Array> {
  return { read: (value) => fixedBytes(value, length), write: (value) => value };
}

/** Returns a schema for fixed-length bytes stored as a hex string. */
export function hexBytes(length: number): Shape<Uint8Array> {
  return {
    read(value) {
      const digits = text.read(value);
      if (digits.length !== 2 * length || !/^[0-9a-fA-F]*$/.test(digits)) {
        throw refuseValue(`must be ${length} bytes in hex`);
      }
      return Uint8Array.from({ length }, (_, i) => Number.parseInt(digits.slice(2 * i, 2 * i + 2), 16));
    },
    write: (value) => Array.from(value, (byte) => byte.toString(16).padStart(2, "0")).join(""),
  };
}

function fixedBytes(value: Document | undefined, length: number): Uint8Array {
  if (Array.isArray(value)) return bytesOf(value, length);
  if (!isBytes(value)) throw refuseValue("must be a byte string or an array of bytes");
  if (value.length !== length) throw refuseValue(`must be ${length} bytes long, got ${value.length}`);
  return value;
}

function bytesOf(items: readonly Document[], length: number | undefined): Uint8Array {
  if (length !== undefined && items.length !== length) {
    throw refuseValue(`must be ${length} bytes long, got ${items.length}`);
  }
  const bytes = new Uint8Array(items.length);
  for (let i = 0; i < items.length; i++) {
    const item = items[i];
    if (typeof item !== "number" || item < 0 || item > 255) throwInvalidByte(i);
    else bytes[i] = item;
  }
  return bytes;
}

function throwInvalidByte(index: number): never {
  return at(index, () => {
    throw refuseValue("must be a byte (0 to 255)");
  });
}

export function list<T>(element: Shape<T>): Shape<readonly T[]> {
  return {
    read(value) {
      if (!Array.isArray(value)) throw wrongType("an array", value);
      return value.map((item, i) => at(i, () => element.read(item)));
    },
    write: (values) => values.map(element.write),
  };
}

/** Returns a schema for a value that may be missing or null. */
export function optional<T>(inner: Shape<T>): Shape<T | undefined> {
  return {
    read: (value) => (value === undefined || value === null ? undefined : inner.read(value)),
    write: (value) => (value === undefined ? null : inner.write(value)),
  };
}

/** Returns a schema that uses the result of `fallback` if the value is missing. */
export function withDefault<T>(inner: Shape<T>, fallback: () => T): Shape<T> {
  return { read: (value) => (value === undefined ? fallback() : inner.read(value)), write: inner.write };
}

/**
 * Returns a schema that converts values to and from `inner`. `toOuter` may reject a value by throwing `refuseValue`.
 */
export function mapped<Inner, Outer>(
  inner: Shape<Inner>,
  toOuter: (value: Inner) => Outer,
  toInner: (value: Outer) => Inner,
): Shape<Outer> {
  return { read: (value) => toOuter(inner.read(value)), write: (value) => inner.write(toInner(value)) };
}

/** The key and schema for each property of T, in the order in which they are written. */
export type ShapeFields<T> = { readonly [Key in keyof T]-?: readonly [name: string, shape: Shape<T[Key]>] };

/** Returns a schema for a map with fixed keys. Unknown keys are ignored. */
export function struct<T extends object>(fields: ShapeFields<T>): Shape<T> {
  const entries = Object.entries(fields) as [
    keyof T & string,
    readonly [string, Shape<T[keyof T & string]>],
  ][];
  return {
    read(value) {
      const map = mapOf(value);
      const result: Partial<T> = {};
      for (const [key, [name, shape]] of entries) result[key] = at(name, () => readMember(map, name, shape));
      // Every property of T has an entry.
      return result as T;
    },
    write: (value) => new Map(entries.map(([key, [name, shape]]) => [name, shape.write(value[key])])),
  };
}

function readMember<T>(map: ReadonlyMap<string, Document>, name: string, shape: Shape<T>): T {
  const value = map.get(name);
  if (value !== undefined) return shape.read(value);
  try {
    return shape.read(undefined);
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    const [similar] = map.size > MAX_COMPARED_NAMES ? [] : nearestNames(name, map.keys());
    throw refuseValue(
      similar === undefined ? "is missing" : `is missing; is ${similar} a misspelling of it?`,
    );
  }
}

/** Returns a schema for a value wrapped in a single-entry map: `{name: value}`. */
export function wrapped<T>(name: string, inner: Shape<T>): Shape<T> {
  return mapped(
    struct<{ readonly value: T }>({ value: [name, inner] }),
    ({ value }) => value,
    (value) => ({ value }),
  );
}

/** Returns a schema for a map with arbitrary keys whose values all match `inner`. */
export function record<T>(inner: Shape<T>): Shape<ReadonlyMap<string, T>> {
  return {
    read: (value) =>
      new Map([...mapOf(value)].map(([name, item]) => [name, at(name, () => inner.read(item))])),
    write: (value) => new Map([...value].map(([name, item]) => [name, inner.write(item)])),
  };
}

/** One variant of a union, stored as `{name: payload}`. */
export interface Variant<T> {
  readonly name: string;
  readonly read: (payload: Document) => T;
  /** Returns the payload if the value belongs to this variant, or undefined otherwise. */
  readonly write: (value: T) => Document | undefined;
}

/** Returns a schema for a union stored as a single-entry map whose key identifies the variant. */
export function externallyTagged<T>(variants: readonly Variant<T>[]): Shape<T> {
  return {
    read(value) {
      const map = mapOf(value);
      const [entry] = map;
      if (entry === undefined || map.size !== 1)
        throw refuseValue(`must have exactly one entry, got ${map.size}`);
      const [name, payload] = entry;
      const variant = variants.find((candidate) => candidate.name === name);
      if (variant === undefined) throw refuseValue("specifies an unknown variant");
      return at(name, () => variant.read(payload));
    },
    write(value) {
      for (const { name, write } of variants) {
        const payload = write(value);
        if (payload !== undefined) return new Map([[name, payload]]);
      }
      throw new TypeError("the value does not match any variant");
    },
  };
}

export function mapOf(value: Document | undefined): ReadonlyMap<string, Document> {
  if (!(value instanceof Map)) throw wrongType("a map", value);
  return value;
}
