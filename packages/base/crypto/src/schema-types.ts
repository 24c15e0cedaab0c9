import type { Part } from "./schema-parts.ts";
import type { Transcript } from "./transcript.ts";

/**
 * A schema that defines how values of type T are written to a transcript, including names, order and omission rules (01
 * section 2.4).
 *
 * `full` always writes a node. `mayOmit` may write nothing if the value is empty.
 */
export interface Digestible<T> {
  readonly full: (transcript: Transcript, context: string | Uint8Array, value: T) => void;
  readonly mayOmit: (transcript: Transcript, context: string | Uint8Array, value: T) => void;
  /** Prepares this schema for nesting inside another. Every schema built with `d` has it. */
  readonly prepare?: Prepare<T>;
}

/** Overrides for a field's default behavior, which is to be omitted when empty. */
export interface FieldRule {
  /** Writes the field even if it is empty. */
  readonly neverOmit?: true;
  /** A non-empty value for which the field is omitted. */
  readonly omitWhen?: string | number | bigint | boolean;
}

/** An enum variant, as `[name]`, or `[name, schema]` if it has a payload. */
export type VariantCase<T> = readonly [name: string, payload?: Digestible<T>];

export type Mode = "full" | "mayOmit";

/** Returns the parts that a schema writes for a value under a context, in order. */
export type Prepare<T> = (context: Uint8Array, mode: Mode) => readonly Part<T>[];
