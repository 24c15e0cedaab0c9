import { concat, requireU64, u32le, utf8 } from "./bytes.ts";
import { CryptoError } from "./error.ts";
import {
  aggregate,
  type Child,
  child,
  from,
  list,
  option,
  type Prepare,
  property,
  transparent,
  variants,
} from "./prepared-schema.ts";
import { bool, bytes, long, omissible, signed, unsigned } from "./primitive-schema.ts";
import { within } from "./schema-parts.ts";
import { strobeOf, Transcript } from "./transcript.ts";

/**
 * How values of type T are written to a transcript (01 section 2.4): the schema states names, order and omission
 * rules once.
 *
 * `full` always writes a node; `mayOmit` may write nothing for an empty value.
 */
export interface Digestible<T> {
  readonly full: (transcript: Transcript, context: string | Uint8Array, value: T) => void;
  readonly mayOmit: (transcript: Transcript, context: string | Uint8Array, value: T) => void;
  /** How other schemas write it as a part of theirs; those that `d` makes have it. */
  readonly prepare?: Prepare<T>;
}

/** How one field departs from "written under its own name, omitted when empty". */
export interface FieldRule {
  /** Empty values are written too. */
  readonly neverOmit?: true;
  /** The value that is left out although it is not empty. */
  readonly omitWhen?: string | number | bigint | boolean;
}

type Snake<Name extends string> = Name extends `${infer First}${infer Rest}`
  ? `${First extends Lowercase<First> ? First : `_${Lowercase<First>}`}${Snake<Rest>}`
  : Name;

type FieldOf<T, Key extends keyof T & string> =
  | readonly [name: Snake<Key>, schema: Digestible<T[Key]>, rule?: FieldRule & { readonly key?: Key }]
  | readonly [name: string, schema: Digestible<T[Key]>, rule: FieldRule & { readonly key: Key }];

/** `[context, schema, rule?]`; the property is `rule.key`, or the context in camel case. */
export type StructField<T> = { [Key in keyof T & string]-?: FieldOf<T, Key> }[keyof T & string];

/** `[variant name]` without payload, or `[variant name, schema]` with one. */
export type VariantCase<T> = readonly [name: string, payload?: Digestible<T>];

/** The label of a digest, and its length. */
const DIGEST = concat(utf8("digest32"), u32le(32));

/** Writes `value` under `context`, empty or not. */
export function appendDigestible<T>(
  transcript: Transcript,
  context: string | Uint8Array,
  schema: Digestible<T>,
  value: T,
): void {
  schema.full(transcript, context, value);
}

const DIGESTIBLE = new Transcript("digestible");

/** The canonical 32-byte hash of `value` under a context that separates its uses. */
export function digest32<T>(context: string | Uint8Array, schema: Digestible<T>, value: T): Uint8Array {
  const transcript = DIGESTIBLE.clone();
  schema.full(transcript, context, value);
  const strobe = strobeOf(transcript);
  strobe.metaAd(DIGEST, false);
  return strobe.lastPrf(32);
}

const asItIs = (value: Uint8Array): Uint8Array => value;

/** The schemas of 01 section 2.4. */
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
      throw new CryptoError("IntegerOutOfRange", "integer must be of -2^63..2^63-1");
    }
    return value;
  }),
  bool: bool(),
  /** Byte string; left out of a struct when empty. */
  bytes: omissible("bytes", asItIs),
  /** The same, written fastest at the length that it nearly always has. */
  bytesOf: (usualLength: number): Digestible<Uint8Array> => omissible("bytes", asItIs, usualLength),
  /** Text, hashed as UTF-8; left out of a struct when empty. */
  str: omissible("str", utf8),
  /** Compressed Ristretto point, 32 bytes. */
  ristretto: bytes("ristretto", 32),
  /** Scalar, 32 bytes little-endian. */
  scalar: bytes("scalar", 32),
  /** Compressed Ed25519 point, 32 bytes. The protocol's key type is `ed25519Public`. */
  ed25519: bytes("ed25519", 32),
  /** X25519 public key, 32 bytes. The protocol's key type is `x25519Public`. */
  x25519: bytes("x25519", 32),
  /** Ed25519 signature, 64 bytes. */
  ed25519Signature: bytes("ed25519-sig", 64),

  /** A list of anything but bytes (a list of u8 is `bytes`); left out of a struct when empty. */
  list,

  /** A value or nothing. Present values take no wrapper. */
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
   * The same in two halves, which are written one after the other under one context: a transcript behind the first can be cloned
   * for all values that begin alike.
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

  /** A one-field wrapper that is not transparent: an aggregate with the child "0", written from the bare value. */
  newtype<T>(name: string, inner: Digestible<T>, rule: FieldRule = {}): Digestible<T> {
    return aggregate<T>(name, [child("0", inner, rule.neverOmit ? "full" : "mayOmit")]);
  },

  /**
   * An enum: `which` names the position of a value's variant, `cases` the variants in declaration order.
   * A payload schema takes the whole value; pick from it with `from`. Several payload fields are a `struct` or
   * `tupleStruct` with an empty name.
   */
  variant: variants,

  /** Hashes what the first function finds in the value, in its place: no wrapper, the mode forwarded. */
  from,

  /** A transparent enum: the payload stands for the value. */
  transparent,
};

function fieldOf<T>([context, schema, rule = {}]: StructField<T>): Child<T> {
  // The types above tie each schema to the property it reads; the walk itself is uniform.
  return property<T>(context, schema as Digestible<T[keyof T]>, rule, rule.key ?? camelCase(context));
}

function camelCase(name: string): string {
  return name.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}
