/**
 * JavaScript callers have no type checks, and the reference's methods ignore unknown parameters. The client therefore
 * checks each argument itself, before it sends a request.
 */
import {
  findFieldProblem,
  isObject,
  nearestNames,
  readField,
  TYPES,
  type ValueType,
} from "@mobilecoin-ts/sdk/internal/values";

/** The SDK's types, and those that the service's client checks differently. */
const FIELD_TYPES = {
  string: TYPES.string,
  boolean: TYPES.boolean,
  function: TYPES.function,
  // The client calls this method, which some polyfills lack.
  signal: { ...TYPES.signal, accepts: (value) => typeof readField(value, "throwIfAborted") === "function" },
  integer: {
    expected: "a bigint, a decimal string or a whole number below 2^53",
    accepts: (value) => typeof value === "bigint" || typeof value === "string" || Number.isSafeInteger(value),
  },
  number: { expected: "a number of at least 0", accepts: (value) => typeof value === "number" && value >= 0 },
  array: { expected: "an array", accepts: Array.isArray },
  object: { expected: "an object", accepts: isObject },
  /** A field that its reader checks. */
  any: { expected: "", accepts: () => true },
} satisfies Record<string, ValueType>;

/** The type of each field of an argument. */
export interface Fields {
  readonly [name: string]: keyof typeof FIELD_TYPES | Fields;
}

/** An object that a caller may pass whole, such as a response. Its other fields describe it, and are not parameters. */
export interface WholeObject {
  /** The fields by which it is recognized. A stored object may lack the fields that a later release added. */
  readonly markers: readonly string[];
  readonly fields: readonly string[];
  /** Whether the service returns it, so that a later service can add fields. */
  readonly isResponse: boolean;
}

/** Returns the error for an invalid argument. An earlier call may have paid the same withdrawal. */
export function createArgumentError(message: string, options?: ErrorOptions): TypeError {
  return Object.assign(new TypeError(message, options), { outcome: "unknown" });
}

/** The names that would restrict a call. No method may ignore them, even if it lacks such a parameter. */
const RESTRICTIONS = ["dry_run", "max_fee_value", "signal"];

function selectMatching(value: unknown, accepts: readonly WholeObject[]): readonly WholeObject[] {
  return accepts.filter(({ markers }) => markers.every((name) => readField(value, name) !== undefined));
}

/**
 * Returns the fields that a later service may have added to a whole object. A caller can also have added a field, so a name
 * counts only if it has the service's spelling, and does not resemble a parameter.
 */
function listLaterFields(value: unknown, fields: Fields, accepts: readonly WholeObject[]): readonly string[] {
  const matching = selectMatching(value, accepts);
  if (!isObject(value) || !matching.some(({ isResponse }) => isResponse)) return [];
  const described = matching.flatMap((whole) => whole.fields);
  const parameters = [...Object.keys(fields), ...RESTRICTIONS];
  return Object.keys(value).filter(
    (name) =>
      !described.includes(name) &&
      /^[a-z][a-z\d_]*$/.test(name) &&
      nearestNames(name, parameters).length === 0,
  );
}

/** Returns the reason why a value does not have only `fields` of the right types, or undefined if it has. Null is absent. */
export function findProblem(
  value: unknown,
  label: string,
  fields: Fields,
  accepts: readonly WholeObject[] = [],
): string | undefined {
  const described = selectMatching(value, accepts)
    .flatMap((whole) => whole.fields)
    .concat(listLaterFields(value, fields, accepts));
  let problem = findFieldProblem(value, label, Object.keys(fields), described);
  for (const [name, type] of Object.entries(fields)) {
    const field = readField(value, name);
    if (field === undefined) continue;
    if (typeof type === "object") problem ??= findProblem(field, name, type);
    else if (!FIELD_TYPES[type].accepts(field))
      problem ??= `expected ${name} to be ${FIELD_TYPES[type].expected}, got a ${typeof field}`;
  }
  return problem;
}

/**
 * Checks an argument, and returns a plain copy that also has its inherited fields, but none that a later service has added.
 *
 * @throws TypeError if it is not an object, or has an unknown field or a field of the wrong type.
 */
export function readArgument<T extends object>(
  value: T,
  label: string,
  fields: Fields,
  accepts: readonly WholeObject[] = [],
): T {
  const problem = findProblem(value, label, fields, accepts);
  if (problem !== undefined) throw createArgumentError(problem);
  const copy = { ...value };
  for (const name of Object.keys(fields)) if (name in value) Reflect.set(copy, name, readField(value, name));
  for (const name of listLaterFields(value, fields, accepts)) Reflect.deleteProperty(copy, name);
  return copy;
}

/** Returns `fields` without `names`. */
export function omit(fields: Fields, ...names: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
}
