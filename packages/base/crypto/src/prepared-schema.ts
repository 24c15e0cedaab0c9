import { concat, lowBytes, utf8 } from "./bytes.ts";
import { CryptoError } from "./error.ts";
import { encodeLabel } from "./label.ts";
import { joined, none, type Part, recordWriter, type Write, within } from "./schema-parts.ts";
import type { Digestible, FieldRule, Mode, Prepare, VariantCase } from "./schema-types.ts";
import { prepareMessage } from "./strobe.ts";
import { strobeOf, Transcript } from "./transcript.ts";

/* The schemas for composite values, used by digestible.ts. */

const SEQ = utf8("seq");
const LEN = utf8("len");
const AGG = utf8("agg");
const AGG_END = utf8("agg-end");
const NAME = utf8("name");
const VAR = utf8("var");
const WHICH = utf8("which");

/**
 * The maximum number of cached contexts. Contexts are normally a few literals; the limit bounds memory if a caller
 * passes data.
 */
const MAX_CACHED_CONTEXTS = 64;

export function schema<T>(prepare: Prepare<T>): Digestible<T> {
  const entry = (mode: Mode): Digestible<T>["full"] => {
    const writers = new Map<string | Uint8Array, Write<T>>();
    return (transcript, context, value) => {
      let write = writers.get(context);
      if (write === undefined) {
        write = joined(prepare(encodeLabel(context), mode));
        if (typeof context === "string" && writers.size < MAX_CACHED_CONTEXTS) writers.set(context, write);
      }
      write(strobeOf(transcript), value);
    };
  };
  return { full: entry("full"), mayOmit: entry("mayOmit"), prepare };
}

function partsOf<T>(schema: Digestible<T>, context: Uint8Array, mode: Mode): readonly Part<T>[] {
  if (schema.prepare !== undefined) return schema.prepare(context, mode);
  return [(strobe, value) => schema[mode](new Transcript(strobe), context, value)];
}

function writerOf<T>(schema: Digestible<T>, context: Uint8Array, mode: Mode): Write<T> {
  return joined(partsOf(schema, context, mode));
}

export function from<Outer, Inner>(
  pick: (value: Outer) => Inner,
  inner: Digestible<Inner>,
): Digestible<Outer> {
  return schema((context, mode) => {
    const write = writerOf(inner, context, mode);
    return [(strobe, value) => write(strobe, pick(value))];
  });
}

export function list<T>(element: Digestible<T>): Digestible<readonly T[]> {
  return schema((context, mode) => {
    const writeHead = listHeadWriter(context, mode);
    const write = writerOf(element, new Uint8Array(0), "full");
    return [
      (strobe, values) => {
        writeHead(strobe, values.length);
        for (const value of values) write(strobe, value);
      },
    ];
  });
}

export function packedList<T>(element: Digestible<T>): Digestible<Uint8Array> {
  return schema((context, mode) => {
    const writeHead = listHeadWriter(context, mode);
    const { recordLength, write } = recordWriter(partsOf(element, new Uint8Array(0), "full"));
    return [
      (strobe, records) => {
        writeHead(strobe, records.length / recordLength);
        write(strobe, records);
      },
    ];
  });
}

/** Returns a function that writes the messages that precede a list of the specified length. */
function listHeadWriter(context: Uint8Array, mode: Mode): Write<number> {
  const empty = mode === "full" ? none(context) : new Uint8Array(0);
  const head = concat(prepareMessage(context, SEQ), prepareMessage(LEN, new Uint8Array(8)));
  return (strobe, length) => {
    if (length === 0) strobe.appendPrepared(empty, [], []);
    else strobe.appendPrepared(head, [head.length - 8], [BigInt(length)]);
  };
}

/** A part of an aggregate. */
export type Child<T> = () => readonly Part<T>[];

/** Returns a child that hashes the value itself. */
export function child<T>(context: string, schema: Digestible<T>, mode: Mode): Child<T> {
  return () => partsOf(schema, utf8(context), mode);
}

/** Selects which of an aggregate's opening and closing messages are written. */
type Brackets = "both" | "opening" | "closing";

/** Returns the schema for an aggregate. The aggregate is never omitted, even if all of its fields are. */
export function aggregate<T>(
  name: string,
  children: readonly Child<T>[],
  brackets: Brackets = "both",
): Digestible<T> {
  const label = prepareMessage(NAME, utf8(name));
  return schema<T>((context) => [
    ...(brackets === "closing" ? [] : [concat(prepareMessage(context, AGG), label)]),
    ...children.flatMap((parts) => parts()),
    ...(brackets === "opening" ? [] : [concat(prepareMessage(context, AGG_END), label)]),
  ]);
}

export function property<T>(
  context: string,
  schema: Digestible<T[keyof T]>,
  { neverOmit, omitWhen }: FieldRule,
  key: string,
): Child<T> {
  if (neverOmit && omitWhen !== undefined) {
    throw new TypeError(`${context}: neverOmit and omitWhen are mutually exclusive`);
  }
  const property = key as keyof T & string;
  const field = child(context, schema, neverOmit ? "full" : "mayOmit");
  const parts: Child<T> = () => within<T, typeof property>(property, field());
  if (omitWhen === undefined) return parts;
  return () => {
    const write = joined(parts());
    return [
      (strobe, value) => {
        const found: unknown = value[property];
        if (found !== omitWhen) write(strobe, value);
      },
    ];
  };
}

export function option<T>(inner: Digestible<T>): Digestible<T | undefined> {
  return schema((context, mode) => {
    const present = writerOf(inner, context, mode);
    const absent = mode === "full" ? none(context) : new Uint8Array(0);
    return [
      (strobe, value) => {
        if (value === undefined) strobe.appendPrepared(absent, [], []);
        else present(strobe, value);
      },
    ];
  });
}

export function variants<T>(
  name: string,
  which: (value: T) => number,
  cases: readonly VariantCase<T>[],
): Digestible<T> {
  const label = prepareMessage(NAME, utf8(name));
  return schema((context) => {
    const writers = cases.map(([variantName, payload], position) => {
      const variant = utf8(variantName);
      const before = concat(
        prepareMessage(context, VAR),
        label,
        prepareMessage(WHICH, lowBytes(position, 4)),
      );
      return joined<T>([
        before,
        ...(payload === undefined ? [none(variant)] : partsOf(payload, variant, "full")),
      ]);
    });
    return [
      (strobe, value) => {
        const position = which(value);
        const write = writers[position];
        if (write === undefined) {
          throw new CryptoError("IntegerOutOfRange", `${name} has no variant ${position}`);
        }
        write(strobe, value);
      },
    ];
  });
}

export function transparent<T>(choose: (value: T) => Digestible<T>): Digestible<T> {
  return schema((context, mode) => {
    // The chosen schema may refer back to this one, so prepare it lazily.
    const writers = new WeakMap<Digestible<T>, Write<T>>();
    return [
      (strobe, value) => {
        const chosen = choose(value);
        let write = writers.get(chosen);
        if (write === undefined) {
          write = writerOf(chosen, context, mode);
          writers.set(chosen, write);
        }
        write(strobe, value);
      },
    ];
  });
}
