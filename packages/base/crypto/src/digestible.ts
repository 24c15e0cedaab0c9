import { concat, requireU64, u32le, utf8 } from "./bytes.ts";
import { CryptoError } from "./error.ts";
import {
  aggregate,
  type Child,
  child,
  from,
  list,
  option,
  packedList,
  property,
  transparent,
  variants,
} from "./prepared-schema.ts";
import { bool, bytes, long, omissible, signed, unsigned } from "./primitive-schema.ts";
import { within } from "./schema-parts.ts";
import type { Digestible, FieldRule } from "./schema-types.ts";
import { captureMessages } from "./strobe.ts";
import { strobeOf, Transcript } from "./transcript.ts";

type Snake<Name extends string> = Name extends `${infer First}${infer Rest}`
  ? `${First extends Lowercase<First> ? First : `_${Lowercase<First>}`}${Snake<Rest>}`
  : Name;

type FieldOf<T, Key extends keyof T & string> =
  | readonly [name: Snake<Key>, schema: Digestible<T[Key]>, rule?: FieldRule & { readonly key?: Key }]
  | readonly [name: string, schema: Digestible<T[Key]>, rule: FieldRule & { readonly key: Key }];

/**
 * A field, as `[context, schema, rule?]`. It reads the property `rule.key`, which defaults to the context in camel
 * case.
 */
export type StructField<T> = { [Key in keyof T & string]-?: FieldOf<T, Key> }[keyof T & string];

/** The label and length of the digest challenge. */
const DIGEST = concat(utf8("digest32"), u32le(32));

/** Appends `value` to the transcript under `context`, even if it is empty. */
export function appendDigestible<T>(
  transcript: Transcript,
  context: string | Uint8Array,
  schema: Digestible<T>,
  value: T,
): void {
  schema.full(transcript, context, value);
}

const DIGESTIBLE = new Transcript("digestible");

/** Returns the canonical 32-byte hash of `value`. `context` provides domain separation. */
export function digest32<T>(context: string | Uint8Array, schema: Digestible<T>, value: T): Uint8Array {
  const transcript = DIGESTIBLE.clone();
  schema.full(transcript, context, value);
  return finishDigest(transcript);
}

/**
 * Returns the bytes that `digest32` hashes for a small value. Each primitive's content appears in them unchanged, so a caller
 * can overwrite it to get the template of another value with the same lengths.
 *
 * @throws TypeError if the value needs more than about 10 kB
 */
export function createDigestTemplate<T>(context: string, schema: Digestible<T>, value: T): Uint8Array {
  return captureMessages((strobe) => schema.full(new Transcript(strobe), context, value));
}

const NO_SLOTS: readonly never[] = [];

/** Returns the `digest32` of the value that a template from `createDigestTemplate` holds. */
export function digestTemplate(template: Uint8Array): Uint8Array {
  const transcript = DIGESTIBLE.clone();
  strobeOf(transcript).appendPrepared(template, NO_SLOTS, NO_SLOTS);
  return finishDigest(transcript);
}

function finishDigest(transcript: Transcript): Uint8Array {
  const strobe = strobeOf(transcript);
  strobe.metaAd(DIGEST, false);
  return strobe.lastPrf(32);
}

const identity = (value: Uint8Array): Uint8Array => value;

/** The schema constructors for the types in 01 section 2.4. */
export const d = {
  u16: unsigned(2, 0xffff),
  u32: unsigned(4, 0xffff_ffff),
  u64: long("uint", (value) => {
    requireU64(value);
    return value;
  }),
  i8: signed(1),
  i16: signed(2),
  i32: signed(4),
  i64: long("int", (value) => {
    if (BigInt.asIntN(64, value) !== value) {
      throw new CryptoError("IntegerOutOfRange", "expected an integer between -2^63 and 2^63-1");
    }
    return value;
  }),
  bool: bool(),
  /** A byte string. Omitted from a struct if empty. */
  bytes: omissible("bytes", identity),
  /** A byte string that hashes like `bytes` but is faster when its length is `usualLength`. */
  bytesOf: (usualLength: number): Digestible<Uint8Array> => omissible("bytes", identity, usualLength),
  /** A string, hashed as UTF-8. Omitted from a struct if empty. */
  str: omissible("str", utf8),
  /** A 32-byte compressed Ristretto point. */
  ristretto: bytes("ristretto", 32),
  /** A 32-byte little-endian scalar. */
  scalar: bytes("scalar", 32),
  /** A 32-byte compressed Ed25519 point. For a public key, use `ed25519PublicDigestible`. */
  ed25519: bytes("ed25519", 32),
  /** A 32-byte X25519 point. For a public key, use `x25519PublicDigestible`. */
  x25519: bytes("x25519", 32),
  /** A 64-byte Ed25519 signature. */
  ed25519Signature: bytes("ed25519-sig", 64),

  /** A list of any type except u8. For a list of u8, use `bytes`. Omitted from a struct if empty. */
  list,

  /**
   * Hashes like `list(element)`, but reads the elements from consecutive records in one array. A record holds an
   * element's primitives in hashing order, with integers in little-endian order. All primitives must have fixed lengths.
   */
  packedList,

  /** An optional value. A present value is hashed without a wrapper. */
  option,

  pair<A, B>(first: Digestible<A>, second: Digestible<B>): Digestible<readonly [A, B]> {
    return aggregate<readonly [A, B]>("Tuple", [
      () => within("0", child("0", first, "full")()),
      () => within("1", child("1", second, "full")()),
    ]);
  },

  /** A struct with named fields, in declaration order. The name is empty inside an enum variant. */
  struct<T>(name: string, fields: readonly StructField<T>[]): Digestible<T> {
    return aggregate(name, fields.map(fieldOf<T>));
  },

  /**
   * A struct split into two schemas, to be written in order under the same context. After writing the first half, you
   * can clone the transcript for all values that share those fields.
   */
  structInHalves<T>(
    name: string,
    first: readonly StructField<T>[],
    second: readonly StructField<T>[],
  ): readonly [Digestible<T>, Digestible<T>] {
    return [
      aggregate(name, first.map(fieldOf<T>), "opening"),
      aggregate(name, second.map(fieldOf<T>), "closing"),
    ];
  },

  /** A struct with numbered fields. */
  tupleStruct<const T extends readonly unknown[]>(
    name: string,
    schemas: { readonly [Index in keyof T]: Digestible<T[Index]> },
  ): Digestible<T> {
    return aggregate(
      name,
      schemas.map((schema, index) =>
        property<T>(String(index), schema as Digestible<T[keyof T]>, {}, String(index)),
      ),
    );
  },

  /** A non-transparent single-field wrapper. The value is hashed as an aggregate with one child named "0". */
  newtype<T>(name: string, inner: Digestible<T>, rule: FieldRule = {}): Digestible<T> {
    return aggregate<T>(name, [child("0", inner, rule.neverOmit ? "full" : "mayOmit")]);
  },

  /**
   * An enum. `which` returns the index of a value's variant, and `cases` lists the variants in declaration order. A
   * payload schema receives the whole value, so use `from` to select the payload. For several payload fields, use a
   * `struct` or `tupleStruct` with an empty name.
   */
  variant: variants,

  /** Hashes the result of `pick` in place of the value. Adds no wrapper and forwards the mode. */
  from,

  /** A transparent enum, which is hashed as its payload alone. */
  transparent,
};

function fieldOf<T>([context, schema, rule = {}]: StructField<T>): Child<T> {
  // The types above match each schema to its property, so the traversal can treat all fields alike.
  return property<T>(context, schema as Digestible<T[keyof T]>, rule, rule.key ?? camelCase(context));
}

function camelCase(name: string): string {
  return name.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}
