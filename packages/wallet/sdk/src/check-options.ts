/**
 * Checks the arguments of public calls that spend nothing, so that none is ignored. Spending calls use `checkCall`. Pages and
 * hooks load this module, so it must not import cryptography.
 */
import { describeNonRecord, isObject, readField, requireKnownFields } from "./known-fields.ts";

export interface ValueType {
  /** The accepted forms in words, for an error message. */
  readonly expected: string;
  /** Returns whether a value is valid as a whole. */
  readonly accepts?: (value: unknown) => boolean;
}

/** The basic types of every call's arguments, including those of spending calls. */
export const TYPES = {
  bigint: { expected: "a bigint, such as 7n", accepts: (value) => typeof value === "bigint" },
  boolean: { expected: "true or false", accepts: (value) => typeof value === "boolean" },
  bytes: { expected: "a Uint8Array", accepts: ArrayBuffer.isView },
  date: { expected: "a Date", accepts: (value) => typeof readField(value, "getTime") === "function" },
  function: { expected: "a function", accepts: (value) => typeof value === "function" },
  list: { expected: "a list", accepts: (value) => isObject(value) && Symbol.iterator in value },
  map: {
    expected: "a Map",
    accepts: (value) => typeof readField(value, "entries") === "function" && !Array.isArray(value),
  },
  number: { expected: "a number", accepts: (value) => typeof value === "number" && !Number.isNaN(value) },
  object: { expected: "an object", accepts: (value) => describeNonRecord(value) === undefined },
  signal: {
    expected: "an AbortSignal",
    accepts: (value) => typeof readField(value, "aborted") === "boolean",
  },
  string: { expected: "a string", accepts: (value) => typeof value === "string" },
} satisfies Record<string, ValueType>;

/** An option's type. The call itself checks a `custom` value. An `internal` option is neither checked nor listed in errors. */
type OptionType = keyof typeof TYPES | "custom" | "internal";

/** The type of every option, so that the type checker keeps the accepted names equal to the declared ones. */
export type OptionTypes<Options> = { readonly [Name in keyof Options]-?: OptionType };

/**
 * Returns a copy of a call's options without the undefined and null ones.
 *
 * @throws TypeError if the options are neither undefined nor an object, or if a field is unknown or has the wrong type.
 */
export function checkOptions<Options extends object>(
  call: string,
  options: Options | undefined,
  types: OptionTypes<NoInfer<Options>>,
  label?: string,
): Options;
export function checkOptions(
  call: string,
  options: unknown,
  types: Readonly<Record<string, OptionType>>,
  label = "the options",
): object {
  const names = Object.keys(types);
  const listed = names.filter((name) => types[name] !== "internal");
  requireKnownFields(call, options, label, listed, names);

  const copy: Record<string, unknown> = {};
  for (const [name, type] of Object.entries(types)) {
    const value = readField(options, name);
    if (value === undefined) continue;
    if (type !== "custom" && type !== "internal") requireType(call, name, type, value);
    copy[name] = value;
  }
  return copy;
}

/** @throws TypeError if an argument or an option does not have the given type. */
export function requireType(call: string, name: string, type: keyof typeof TYPES, value: unknown): void {
  const { expected, accepts } = TYPES[type];
  if (!accepts(value)) throw wrongType(call, name, expected, value);
}

/** Returns the error for a value of the wrong type. The message omits the value, which may be a secret. */
export function wrongType(call: string, name: string, expected: string, value: unknown): TypeError {
  const actual = describeNonRecord(value) ?? "an object";
  return new TypeError(`${call}: expected \`${name}\` to be ${expected}, got ${actual}`);
}
