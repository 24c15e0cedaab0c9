import { concat, u64le } from "./bytes.ts";
import { MAX_PIECE, prepareMessage, type Strobe128 } from "./strobe.ts";

/*
 * What is written of a value: most of it is names. Whatever is the same for all values is put together beforehand, with room for
 * the numbers, keys and hashes between, and copied in one piece.
 */

/** Messages that are the same for all values, a value that has room among them, or what is written when it is met. */
export type Part<T> = Uint8Array | Room | Write<T>;

export type Write<T> = (strobe: Strobe128, value: T) => void;

export type Content = Uint8Array | bigint;

/** The content of a primitive's last message. */
interface Room {
  /** Its messages, the last without content. */
  readonly head: Uint8Array;
  /** The same with zeros for a content of the usual length; undefined where there is none. */
  readonly filled: Uint8Array | undefined;
  /** Whether nothing is written of an empty one. */
  readonly isOmissible: boolean;
  /** The properties that lead to the primitive, one within the other. */
  readonly path: readonly string[];
  /** The content of the primitive that is found there. */
  readonly encode: (primitive: never) => Content;
}

function read({ path, encode }: Room, value: unknown): Content {
  let found = value;
  for (let i = 0; i < path.length; i++) found = (found as Readonly<Record<string, unknown>>)[path[i]!];
  // The types of schemas tie each primitive to the property that it is read from.
  return encode(found as never);
}

/** A message without content. */
export function none(context: Uint8Array): Uint8Array {
  return prepareMessage(context, new Uint8Array(0));
}

/** Writes parts, as many of them in one piece as can be. */
export function joined<T>(parts: readonly Part<T>[]): Write<T> {
  const writers: Write<T>[] = [];
  let piece: (Uint8Array | Room)[] = [];
  let length = 0;
  const endPiece = () => {
    if (piece.length > 0) writers.push(inOnePiece(piece));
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
      writers.push((strobe, value) => writeAlone(strobe, part, read(part, value)));
    }
  }
  endPiece();
  if (writers.length === 1) return writers[0]!;
  return (strobe, value) => {
    for (const write of writers) write(strobe, value);
  };
}

function inOnePiece<T>(piece: readonly (Uint8Array | Room)[]): Write<T> {
  const messages = concat(...piece.map((part) => (part instanceof Uint8Array ? part : part.filled!)));
  const rooms: Room[] = [];
  const places: number[] = [];
  const lengths: number[] = [];
  let length = 0;
  for (const part of piece) {
    if (part instanceof Uint8Array) {
      length += part.length;
      continue;
    }
    rooms.push(part);
    places.push(length + part.head.length);
    lengths.push(part.filled!.length - part.head.length);
    length += part.filled!.length;
  }
  return (strobe, value) => {
    // All is read before anything is written: reading may hash something else.
    const contents = new Array<Content>(rooms.length);
    let fits = true;
    for (let i = 0; i < rooms.length; i++) {
      const content = read(rooms[i]!, value);
      if (typeof content !== "bigint" && content.length !== lengths[i]) fits = false;
      contents[i] = content;
    }
    if (fits) {
      strobe.appendPrepared(messages, places, contents);
      return;
    }
    let next = 0;
    for (const part of piece) {
      if (part instanceof Uint8Array) strobe.appendPrepared(part, [], []);
      else writeAlone(strobe, part, contents[next++]!);
    }
  };
}

function writeAlone(
  strobe: Strobe128,
  { head, isOmissible }: Pick<Room, "head" | "isOmissible">,
  content: Content,
): void {
  const bytes = typeof content === "bigint" ? u64le(BigInt.asUintN(64, content)) : content;
  if (bytes.length > 0 || !isOmissible) strobe.appendBytes(head, bytes);
}

/** The parts of a value that is a property of another. */
export function within<Outer, Key extends keyof Outer & string>(
  key: Key,
  parts: readonly Part<Outer[Key]>[],
): readonly Part<Outer>[] {
  return parts.map((part): Part<Outer> => {
    if (part instanceof Uint8Array) return part;
    if (typeof part === "function") return (strobe, value) => part(strobe, value[key]);
    const { head, filled, isOmissible, path, encode } = part;
    // Written out, so that the engine finds all rooms to be of one shape.
    return { head, filled, isOmissible, path: [key, ...path], encode };
  });
}
