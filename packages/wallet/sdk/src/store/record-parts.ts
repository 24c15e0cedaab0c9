import { bytesToHex, concat, equalBytes } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { sha256 } from "@noble/hashes/sha2.js";
import type { ContentPiece } from "./content-pieces.ts";
import type { RecordCipher } from "./record-cipher.ts";
import type { Store } from "./store.ts";
import { unshared } from "./unshared.ts";

/**
 * The part size for large records, in bytes. Splitting a record into parts keeps any single step from blocking the web
 * page. It also lets a write skip unchanged parts.
 */
const PART_LENGTH = 512 * 1024;

/**
 * The first byte of a decrypted record is a format tag. `WHOLE` is followed by the full content, and `IN_PARTS` is
 * followed by one `id (16 bytes) ‖ digest (32 bytes)` entry per part.
 */
const WHOLE = 0;
const IN_PARTS = 1;
/** The format tag for a placeholder record. It has no content yet, because its parts are about to be written. */
const RESERVED = 2;
const ID_LENGTH = 16;
const ENTRY_LENGTH = ID_LENGTH + 32;

/**
 * A placeholder that is stored while the parts of a large record are being written. Reads treat it as a missing record.
 */
export const RESERVATION: Uint8Array = Uint8Array.of(RESERVED);

/** An entry in a record's list of parts. Parts are immutable, so changed content gets a new id. */
type Part = Uint8Array;

/**
 * A record's content: either one byte array or a list of pieces. Each piece is stored separately, as one part of the
 * record.
 */
export type Content = Uint8Array | readonly ContentPiece[];

export function isLong(content: Content | undefined): boolean {
  return content !== undefined && (!isBytes(content) || content.length > PART_LENGTH);
}

/** Returns whether a decrypted record may have parts in the store. */
export function hasParts(opened: Uint8Array | undefined): boolean {
  return opened !== undefined && opened[0] !== WHOLE;
}

export function isReservation(opened: Uint8Array): boolean {
  return opened[0] === RESERVED;
}

/**
 * Reads and writes record contents. Small contents are stored inline, and large contents are split into separately
 * stored parts.
 */
export class RecordParts {
  readonly #store: Store;
  readonly #cipher: RecordCipher;
  /** The SHA-256 digests of the pieces that have been encoded. */
  readonly #digests = new WeakMap<ContentPiece, Uint8Array>();

  constructor(store: Store, cipher: RecordCipher) {
    this.#store = store;
    this.#cipher = cipher;
  }

  /** Returns the content of a decrypted record, or undefined if one of its parts is damaged or missing. */
  async read(name: string, opened: Uint8Array): Promise<Uint8Array | undefined> {
    if (opened[0] === WHOLE) return opened.subarray(1);
    const contents = await Promise.all(
      partsOf(opened).map(async (part) => {
        const partName = nameOf(name, part);
        const sealed = await this.#store.get(partName);
        return sealed && this.#cipher.open(partName, sealed);
      }),
    );
    const found = contents.filter((content) => content !== undefined);
    return found.length === contents.length ? concat(...found) : undefined;
  }

  /**
   * Writes any parts of `content` that are not already stored, and returns the record's plaintext. Pieces that are
   * already stored are not encoded again.
   *
   * @param earlier The decrypted record that is being replaced.
   */
  async write(name: string, content: Content, earlier: Uint8Array | undefined): Promise<Uint8Array> {
    if (isBytes(content) && !isLong(content)) return concat(Uint8Array.of(WHOLE), content);
    const known = new Map(partsOf(earlier).map((part) => [bytesToHex(part.subarray(ID_LENGTH)), part]));
    const parts: Part[] = [];
    for (const piece of isBytes(content) ? cut(content) : content) {
      const stored = piece.digest ?? this.#digests.get(piece);
      const same = stored && known.get(bytesToHex(stored));
      parts.push(same ?? (await this.#addNew(name, piece, known)));
    }
    return concat(Uint8Array.of(IN_PARTS), ...parts);
  }

  async #addNew(name: string, piece: ContentPiece, known: ReadonlyMap<string, Part>): Promise<Part> {
    const bytes = piece.encode();
    const digest = piece.digest ?? (await digestOf(bytes));
    this.#digests.set(piece, digest);
    return known.get(bytesToHex(digest)) ?? this.#add(name, bytes, digest);
  }

  async #add(name: string, piece: Uint8Array, digest: Uint8Array): Promise<Part> {
    const part = concat(systemRandom(ID_LENGTH), digest);
    const partName = nameOf(name, part);
    const sealed = await this.#cipher.seal(partName, piece);
    await this.#store.update(partName, () => sealed);
    return part;
  }

  /**
   * Stores a marker before a write that adds or removes a record's parts. A leftover marker indicates an interrupted,
   * failed or concurrent write, which may have left orphaned parts. The search for those parts runs only if such a
   * marker exists, because listing a store's names can be slow.
   *
   * @param earlier The decrypted record that the write replaces.
   * @returns A function that removes the unused parts. Call it with the new decrypted record once that record is
   * stored.
   */
  async begin(
    name: string,
    earlier: Uint8Array | undefined,
  ): Promise<(opened: Uint8Array | undefined) => Promise<void>> {
    const marker = `writing-${name}`;
    const token = systemRandom(ID_LENGTH);
    let mayHaveOrphans = false;
    await this.#store.update(marker, (current) => {
      mayHaveOrphans = current !== undefined;
      return token;
    });
    const stored =
      mayHaveOrphans || earlier?.[0] !== IN_PARTS
        ? await this.#store.names(prefixOf(name))
        : namesOf(name, earlier);
    return async (opened) => {
      await this.#remove(stored, namesOf(name, opened));
      await this.#store.update(marker, (current) =>
        current && equalBytes(current, token) ? undefined : current,
      );
    };
  }

  /**
   * Removes the parts that `write` added. Call this if the record itself was not stored because another writer won the
   * race.
   */
  discard(name: string, opened: Uint8Array | undefined, earlier: Uint8Array | undefined): Promise<void> {
    return this.#remove(namesOf(name, opened), namesOf(name, earlier));
  }

  async #remove(names: readonly string[], except: readonly string[]): Promise<void> {
    const retained = new Set(except);
    for (const name of names) if (!retained.has(name)) await this.#store.update(name, () => undefined);
  }
}

function namesOf(name: string, opened: Uint8Array | undefined): readonly string[] {
  return partsOf(opened).map((part) => nameOf(name, part));
}

function* cut(content: Uint8Array): Generator<ContentPiece> {
  for (let at = 0; at < content.length; at += PART_LENGTH) {
    yield { encode: () => content.subarray(at, at + PART_LENGTH) };
  }
}

function partsOf(opened: Uint8Array | undefined): Part[] {
  if (opened?.[0] !== IN_PARTS) return [];
  return Array.from({ length: (opened.length - 1) / ENTRY_LENGTH }, (_, index) =>
    opened.subarray(1 + index * ENTRY_LENGTH, 1 + (index + 1) * ENTRY_LENGTH),
  );
}

async function digestOf(piece: Uint8Array): Promise<Uint8Array> {
  const subtle = globalThis.crypto?.subtle;
  return subtle === undefined
    ? sha256(piece)
    : new Uint8Array(await subtle.digest("SHA-256", unshared(piece)));
}

const prefixOf = (name: string): string => `part-${name}-`;

const nameOf = (name: string, part: Part): string => prefixOf(name) + bytesToHex(part.subarray(0, ID_LENGTH));
