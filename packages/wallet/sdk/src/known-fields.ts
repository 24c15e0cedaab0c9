/**
 * Checks the objects that callers pass, so that no field is ignored. JavaScript has no type checks, and TypeScript accepts
 * extra fields in a variable. Pages and hooks load this module, so it must not import cryptography.
 */

export function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** Returns a field of any value, or undefined if the field is null. */
export function readField(record: unknown, name: string): unknown {
  return isObject(record) ? (Reflect.get(record, name) ?? undefined) : undefined;
}

/** Returns the type of a value that cannot hold fields, or undefined for an ordinary object. */
export function describeNonRecord(value: unknown): string | undefined {
  if (!isObject(value)) return value === null || value === undefined ? String(value) : `a ${typeof value}`;
  if (typeof readField(value, "then") === "function") return "a promise, which needs `await`";
  if (Symbol.iterator in value) return "a list or a map";
  if (typeof readField(value, "aborted") === "boolean") return "an AbortSignal, which belongs in `signal`";
  const type = Object.prototype.toString.call(value).slice("[object ".length, -1);
  return /^(Date|URL|RegExp|Error|ArrayBuffer|Number|Boolean|BigInt)$/.test(type)
    ? `an instance of ${type}`
    : undefined;
}

/**
 * Returns the names of an object's fields that are not in `known`. A field is an enumerable property or a getter, own or
 * inherited, whose value is not undefined. An ORM's columns are often inherited getters.
 */
export function listUnknownFields(record: object, known: readonly string[]): readonly string[] {
  const names = new Set<string>();
  // The loop ends at the `Object.prototype` of any realm.
  for (let owner = record; owner !== null; owner = Object.getPrototypeOf(owner)) {
    if (owner !== record && Object.hasOwn(owner, "isPrototypeOf")) break;
    for (const [name, { enumerable, get }] of Object.entries(Object.getOwnPropertyDescriptors(owner)))
      if (enumerable || get !== undefined) names.add(name);
  }
  return [...names].filter((name) => !known.includes(name) && Reflect.get(record, name) !== undefined);
}

const MAX_QUOTED_LENGTH = 50;
const MAX_QUOTED_NAMES = 5;

/**
 * Returns the reason why a value is not an object with only the `known` fields, or undefined if it is one. The reason
 * contains no field's value.
 *
 * @param label The value's name in the message, such as `the options`.
 * @param internal Further accepted names, which the message does not list.
 */
export function findFieldProblem(
  value: unknown,
  label: string,
  known: readonly string[],
  internal: readonly string[] = [],
): string | undefined {
  const accepted = `{ ${known.join(", ")} }`;
  const type = describeNonRecord(value);
  if (!isObject(value) || type !== undefined)
    return `expected ${label} to be an object such as ${accepted}, got ${type}`;
  const unknown = listUnknownFields(value, [...known, ...internal]);
  if (unknown.length === 0) return undefined;
  const names = unknown.slice(0, MAX_QUOTED_NAMES).map((name) => `\`${name.slice(0, MAX_QUOTED_LENGTH)}\``);
  return `unknown field${names.length > 1 ? "s" : ""} ${names.join(", ")} in ${label}; pass only ${accepted}`;
}

/**
 * Checks an optional object argument, with the parameters of `findFieldProblem`.
 *
 * @param call The name of the function that received the value.
 * @throws TypeError unless the value is undefined or an object with only the accepted fields.
 */
export function requireKnownFields(call: string, ...check: Parameters<typeof findFieldProblem>): void {
  const problem = check[0] === undefined ? undefined : findFieldProblem(...check);
  if (problem !== undefined) throw new TypeError(`${call}: ${problem}`);
}

/** Returns the first defined argument after a call's last parameter, unless `map` has added the arguments. */
export function findExtraArgument(extra: readonly unknown[]): unknown {
  const isMapped = typeof extra.at(-2) === "number" && Array.isArray(extra.at(-1));
  return isMapped ? undefined : extra.find((argument) => argument !== undefined);
}

/**
 * Rejects the arguments that follow a call's last parameter, unless the call is the callback of `map` or `Array.from`.
 *
 * @param usage The call with its parameters, such as `fileStore(directory)`.
 * @throws TypeError if one of the arguments is defined.
 */
export function rejectExtraArguments(usage: string, extra: readonly unknown[], remedy = "remove it"): void {
  const isGenerated = extra.length === 2 && extra[0] === undefined && typeof extra[1] === "number";
  if (!isGenerated && findExtraArgument(extra) !== undefined)
    throw new TypeError(`${usage} received an extra argument, which would have no effect; ${remedy}`);
}
