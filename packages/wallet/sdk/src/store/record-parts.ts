import { bytesToHex, concat, equalBytes } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { sha256 } from "@noble/hashes/sha2.js";
import type { ContentPiece } from "./content-pieces.ts";
import type { RecordCipher } from "./record-cipher.ts";
import type { Store } from "./store.ts";
import { unshared } from "./unshared.ts";

/** Longer contents are stored in parts of this length: no step holds up a page, and only what changed is written anew. */
const PART_LENGTH = 512 * 1024;

/** What an opened record begins with. The content follows, or its parts, each as `id 16 ‖ digest of the part 32`. */
const WHOLE = 0;
const IN_PARTS = 1;
/** There is no content yet, and parts are about to be written. */
const RESERVED = 2;
const ID_LENGTH = 16;
const ENTRY_LENGTH = ID_LENGTH + 32;

/** An opened record that holds the place of a long content while its parts are written; it counts as absent. */
export const RESERVATION: Uint8Array = Uint8Array.of(RESERVED);

/** An entry of a record's list. A part is never changed: what changes gets a new id. */
type Part = Uint8Array;

/** What a record is to hold: as a whole, or in pieces that are stored as they are. */
export type Content = Uint8Array | readonly ContentPiece[];

export function isLong(content: Content | undefined): boolean {
  return content !== undefined && (!(content instanceof Uint8Array) || content.length > PART_LENGTH);
}

/** Whether parts may be stored for an opened record. */
export function hasParts(opened: Uint8Array | undefined): boolean {
  return opened !== undefined && opened[0] !== WHOLE;
}

export function isReservation(opened: Uint8Array): boolean {
  return opened[0] === RESERVED;
}

/** Contents of records: short ones stand in the record itself, long ones in parts beside it. */
export class RecordParts {
  readonly #store: Store;
  readonly #cipher: RecordCipher;
  /** SHA-256 of pieces that were encoded. */
  readonly #digests = new WeakMap<ContentPiece, Uint8Array>();

  constructor(store: Store, cipher: RecordCipher) {
    this.#store = store;
    this.#cipher = cipher;
  }

  /** @returns undefined where a part is damaged or no longer there */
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
   * Stores what of a content is not there yet. Pieces that were stored before need not be encoded.
   *
   * @param earlier the opened record that this one shall replace
   * @returns what is to be sealed as the record
   */
  async write(name: string, content: Content, earlier: Uint8Array | undefined): Promise<Uint8Array> {
    if (content instanceof Uint8Array && !isLong(content)) return concat(Uint8Array.of(WHOLE), content);
    const known = new Map(partsOf(earlier).map((part) => [bytesToHex(part.subarray(ID_LENGTH)), part]));
    const parts: Part[] = [];
    for (const piece of content instanceof Uint8Array ? cut(content) : content) {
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
   * Marks the start of a write that adds or removes parts. Listing a store's names can take long, so orphaned parts are
   * looked for only if the marker of an interrupted, failed or concurrent write is still there.
   *
   * @param earlier the opened record that the write replaces
   * @returns a function to call with the new opened record once it is stored; it removes the unused parts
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

  /** Removes the parts that `write` added for a record that lost against another writer. */
  discard(name: string, opened: Uint8Array | undefined, earlier: Uint8Array | undefined): Promise<void> {
    return this.#remove(namesOf(name, opened), namesOf(name, earlier));
  }

  async #remove(names: readonly string[], except: readonly string[]): Promise<void> {
    const kept = new Set(except);
    for (const name of names) if (!kept.has(name)) await this.#store.update(name, () => undefined);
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
