import type { Field } from "../field.ts";

/** Declares a property that is not encoded and has the same value in every decoded record. */
export function constantField<T>(value: T): Field<T> {
  return {
    tags: [],
    isOneof: false,
    initial: () => value,
    write: () => {},
    read: (_r, _t, _w, current) => current,
  };
}
