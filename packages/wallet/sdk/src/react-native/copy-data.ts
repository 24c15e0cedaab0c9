import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { fieldsOf } from "../worker/fields-of.ts";

/**
 * Returns a deep copy of `value` in which every object is plain, with all of its members enumerable. Members include
 * inherited ones and a gift's hidden code. Functions and abort signals are shared.
 *
 * Arguments reach an engine after a delay, and again after each restart, so the caller could change them in between.
 */
export function copyData<T>(value: T): T;
export function copyData(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof AbortSignal || value instanceof Error) return value;
  if (isBytes(value)) return new Uint8Array(value);
  if (ArrayBuffer.isView(value) || value instanceof Date) return value;
  if (Array.isArray(value)) return value.map(copyData);
  if (value instanceof Map) return new Map(copyData([...value]));
  const own = Object.getOwnPropertyNames(value).map((name) => [name, Reflect.get(value, name)]);
  const members = Object.entries({ ...fieldsOf(value), ...Object.fromEntries(own) });
  return Object.fromEntries(members.map(([name, member]) => [name, copyData(member)]));
}
