/**
 * Returns a deep copy of the plain objects, arrays and bytes in `value`. Functions and class instances, such as abort
 * signals, are shared.
 *
 * Arguments reach an engine after a delay, and again after each restart, so the caller could change them in between.
 */
export function copyData<T>(value: T): T;
export function copyData(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (Array.isArray(value)) return value.map(copyData);
  if (Object.getPrototypeOf(value) !== Object.prototype) return value;
  const properties = Object.entries(Object.getOwnPropertyDescriptors(value)).map(([name, { enumerable }]) => [
    name,
    { enumerable, value: copyData(Reflect.get(value, name)) },
  ]);
  return Object.defineProperties({}, Object.fromEntries(properties));
}
