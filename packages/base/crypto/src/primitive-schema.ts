import { concat, lowBytes, requireUnsigned, utf8 } from "./bytes.ts";
import { CryptoError } from "./error.ts";
import { schema } from "./prepared-schema.ts";
import { type Content, none } from "./schema-parts.ts";
import type { Digestible, Prepare } from "./schema-types.ts";
import { prepareMessage } from "./strobe.ts";

const PRIM = utf8("prim");

/**
 * Prepares a primitive type for hashing.
 *
 * @param encode Returns the content, as bytes or a 64-bit integer.
 * @param usualLength The typical content length. A value of this length is written together with its neighbors in a
 * single copy.
 */
function primitive<T>(
  type: string,
  encode: (value: T) => Content,
  usualLength: number | undefined,
  mayBeOmitted: boolean,
): Prepare<T> {
  const label = utf8(type);
  return (context, mode) => {
    const before = prepareMessage(context, PRIM);
    return [
      {
        head: concat(before, none(label)),
        filled:
          usualLength === undefined
            ? undefined
            : concat(before, prepareMessage(label, new Uint8Array(usualLength))),
        isOmissible: mayBeOmitted && mode === "mayOmit",
        path: [],
        encode,
      },
    ];
  };
}

/** Returns the schema for a primitive of any length. */
export function bytes(type: string, usual?: number): Digestible<Uint8Array> {
  return schema(primitive(type, (value: Uint8Array) => value, usual, false));
}

/** Returns the schema for a primitive encoded by `encode`, which is omitted from a struct if empty. */
export function omissible<T>(type: string, encode: (value: T) => Uint8Array, usual?: number): Digestible<T> {
  return schema(primitive(type, encode, usual, true));
}

/** Returns the schema for a 64-bit primitive. `checked` returns its argument, or throws if it is out of range. */
export function long(type: string, checked: (value: bigint) => bigint): Digestible<bigint> {
  return schema(primitive(type, checked, 8, false));
}

export function bool(): Digestible<boolean> {
  return schema(primitive("bool", (value: boolean) => Uint8Array.of(value ? 1 : 0), 1, false));
}

export function unsigned(width: 2 | 4, max: number): Digestible<number> {
  const encode = (value: number) => {
    requireUnsigned(value, max);
    return lowBytes(value, width);
  };
  return schema(primitive("uint", encode, width, false));
}

export function signed(width: 1 | 2 | 4): Digestible<number> {
  const limit = 2 ** (8 * width - 1);
  const encode = (value: number) => {
    if (!Number.isInteger(value) || value < -limit || value >= limit) {
      throw new CryptoError("IntegerOutOfRange", `expected an integer between ${-limit} and ${limit - 1}`);
    }
    return lowBytes(value, width);
  };
  return schema(primitive("int", encode, width, false));
}
