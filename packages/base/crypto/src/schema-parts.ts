import { concat, u64le } from "./bytes.ts";
import { MAX_PIECE, prepareMessage, type Strobe128 } from "./strobe.ts";

/*
 * Most of the bytes hashed for a value are field and type names. These constant bytes are assembled into a template in advance,
 * with slots for the numbers, keys and hashes, so that they can be copied in one operation.
 */

/** Part of a hashed value: constant messages, a slot for a primitive, or a function that writes dynamic content. */
export type Part<T> = Uint8Array | Slot | Write<T>;

export type Write<T> = (strobe: Strobe128, value: T) => void;

export type Content = Uint8Array | bigint;

/** A slot for the content of a primitive's last message. */
interface Slot {
  /** The primitive's messages, with the last one's content left empty. */
  readonly head: Uint8Array;
  /**
   * The primitive's messages with the content zero-filled to its typical length, or undefined if it has no typical
   * length.
   */
  readonly filled: Uint8Array | undefined;
  /** Whether the primitive is omitted if it is empty. */
  readonly isOmissible: boolean;
  /** The path of nested properties that leads to the primitive. */
  readonly path: readonly string[];
  /** Returns the content of the primitive at `path`. */
  readonly encode: (primitive: never) => Content;
}

function read({ path, encode }: Slot, value: unknown): Content {
  let found = value;
  for (let i = 0; i < path.length; i++) found = (found as Readonly<Record<string, unknown>>)[path[i]!];
  // The schema types guarantee that the property has the type that `encode` expects.
  return encode(found as never);
}

/** Returns a prepared message with no content. */
export function none(context: Uint8Array): Uint8Array {
  return prepareMessage(context, new Uint8Array(0));
}

/** Returns a function that writes the parts, combining as many of them as possible into each copy operation. */
export function joined<T>(parts: readonly Part<T>[]): Write<T> {
  const writers: Write<T>[] = [];
  let piece: (Uint8Array | Slot)[] = [];
  let length = 0;
  const endPiece = () => {
    if (piece.length > 0) writers.push(templateWriter(piece));
    piece = [];
    length = 0;
  };
  for (const part of parts) {
    if (typeof part === "function") {
      endPiece();
      writers.push(part);
    } else if (part instanceof Uint8Array || part.filled !== undefined) {
      const added = part instanceof Uint8Array ? part.length : part.filled!.length;
      if (length + added > MAX_PIECE) endPiece();
      piece.push(part);
      length += added;
    } else {
      endPiece();
      writers.push((strobe, value) => writeSlot(strobe, part, read(part, value)));
    }
  }
  endPiece();
  if (writers.length === 1) return writers[0]!;
  return (strobe, value) => {
    for (const write of writers) write(strobe, value);
  };
}

/** The constant messages of consecutive parts, with the offset and length of each slot's content. */
interface Template {
  readonly messages: Uint8Array;
  readonly slots: readonly Slot[];
  readonly offsets: readonly number[];
  readonly lengths: readonly number[];
}

function buildTemplate(piece: readonly (Uint8Array | Slot)[]): Template {
  const messages = concat(...piece.map((part) => (part instanceof Uint8Array ? part : part.filled!)));
  const slots: Slot[] = [];
  const offsets: number[] = [];
  const lengths: number[] = [];
  let length = 0;
  for (const part of piece) {
    if (part instanceof Uint8Array) {
      length += part.length;
      continue;
    }
    slots.push(part);
    offsets.push(length + part.head.length);
    lengths.push(part.filled!.length - part.head.length);
    length += part.filled!.length;
  }
  return { messages, slots, offsets, lengths };
}

/**
 * Returns the length of a record, which is the concatenated contents of the parts' slots, and a function that writes
 * the parts once for each record in an array. Throws a TypeError unless all slots have a fixed number of 4-byte words.
 */
export function recordWriter<T>(parts: readonly Part<T>[]): {
  readonly recordLength: number;
  readonly write: Write<Uint8Array>;
} {
  const piece = parts
    .filter((part) => typeof part !== "function")
    .filter((part) => part instanceof Uint8Array || part.filled !== undefined);
  const { messages, offsets, lengths } = buildTemplate(piece);
  if (piece.length < parts.length || lengths.some((length) => length % 4 !== 0)) {
    throw new TypeError(
      "the fields of a packed record must have fixed lengths that are multiples of 4 bytes",
    );
  }
  const words = offsets.flatMap((offset, i) =>
    Array.from({ length: lengths[i]! / 4 }, (_, j) => offset + 4 * j),
  );
  return {
    recordLength: 4 * words.length,
    write: (strobe, records) => strobe.appendRecords(messages, words, records),
  };
}

function templateWriter<T>(piece: readonly (Uint8Array | Slot)[]): Write<T> {
  const { messages, slots, offsets, lengths } = buildTemplate(piece);
  return (strobe, value) => {
    // Read all values before writing any of them, because reading a value may compute another hash.
    const contents = new Array<Content>(slots.length);
    let fits = true;
    for (let i = 0; i < slots.length; i++) {
      const content = read(slots[i]!, value);
      if (typeof content !== "bigint" && content.length !== lengths[i]) fits = false;
      contents[i] = content;
    }
    if (fits) {
      strobe.appendPrepared(messages, offsets, contents);
      return;
    }
    let next = 0;
    for (const part of piece) {
      if (part instanceof Uint8Array) strobe.appendPrepared(part, [], []);
      else writeSlot(strobe, part, contents[next++]!);
    }
  };
}

function writeSlot(
  strobe: Strobe128,
  { head, isOmissible }: Pick<Slot, "head" | "isOmissible">,
  content: Content,
): void {
  const bytes = typeof content === "bigint" ? u64le(BigInt.asUintN(64, content)) : content;
  if (bytes.length > 0 || !isOmissible) strobe.appendBytes(head, bytes);
}

/** Adapts a value's parts so that they read it from property `key` of an outer value. */
export function within<Outer, Key extends keyof Outer & string>(
  key: Key,
  parts: readonly Part<Outer[Key]>[],
): readonly Part<Outer>[] {
  return parts.map((part): Part<Outer> => {
    if (part instanceof Uint8Array) return part;
    if (typeof part === "function") return (strobe, value) => part(strobe, value[key]);
    const { head, filled, isOmissible, path, encode } = part;
    // List the properties explicitly, so that all slots share one hidden class in the engine.
    return { head, filled, isOmissible, path: [key, ...path], encode };
  });
}
