import { blake2b256, bytesToHex, concat, equalBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { ContentPiece } from "./content-pieces.ts";
import { RecordCipher } from "./record-cipher.ts";
import { type Content, hasParts, isLong, isReservation, RESERVATION, RecordParts } from "./record-parts.ts";
import type { Store } from "./store.ts";

export interface SealedStoreOptions {
  readonly store: Store;
  /** 32 bytes that only the wallet's owner can know; all keys follow from them. */
  readonly secret: Uint8Array;
  /** Told of each damaged record that is met. */
  readonly onDamage?: (damage: StoreDamage) => void;
}

export interface StoreDamage {
  readonly kind: string;
  /** The name in the store under which the damaged bytes are kept. */
  readonly keptAs: string;
}

type Change = (current: Uint8Array | undefined) => Uint8Array | undefined;

interface FoundRecord {
  /** As it is stored. */
  readonly sealed: Uint8Array;
  /** What was sealed: the content, or where its parts are. */
  readonly opened: Uint8Array;
  readonly content: Uint8Array | undefined;
}

/** So many are stored as one. */
const FEW_PIECES = 4;

/** The record is no longer as it was when it was read. */
const CHANGED = new Error("changed meanwhile");

/**
 * The records of one wallet in a store that may hold many: encrypted, authenticated and versioned. The store, and whoever
 * reads it, learns how many records there are of how many kinds, and their lengths, but no kind, id or wallet. An old record that
 * somebody puts back in its place is not noticed.
 *
 * A damaged record is put aside under another name and then counts as absent, to be made anew from the network. Errors
 * are those of the store.
 */
export class SealedStore {
  readonly #store: Store;
  readonly #cipher: RecordCipher;
  readonly #parts: RecordParts;
  readonly #onDamage: (damage: StoreDamage) => void;
  readonly #turns = new TaskQueue();
  /** For each kind, the sealed record that this object last wrote, or read with `get`. */
  readonly #seen = new Map<string, Uint8Array | undefined>();

  /** @throws RangeError where the secret has not 32 bytes. */
  constructor({ store, secret, onDamage = () => {} }: SealedStoreOptions) {
    this.#store = store;
    this.#cipher = new RecordCipher(secret);
    this.#parts = new RecordParts(store, this.#cipher);
    this.#onDamage = onDamage;
  }

  async get(kind: string, id: string): Promise<Uint8Array | undefined> {
    const found = await this.#read(kind, this.#cipher.name(kind, id));
    this.#seen.set(kind, found?.sealed);
    return found?.content;
  }

  /** As `Store.update`: one atomic step over all processes, of which `change` sees and gives the content. */
  update(kind: string, id: string, change: Change): Promise<Uint8Array | undefined> {
    const name = this.#cipher.name(kind, id);
    return this.#turns.run(async () => {
      for (;;) {
        const found = await this.#read(kind, name);
        const next = change(found?.content);
        if (await this.#write(kind, name, found, next)) return next;
      }
    });
  }

  /**
   * Puts a long content in the place of what is there, whatever that is. Pieces that this object has written before, and that are still
   * there, are neither encoded nor written again; nothing is read but the list of them.
   *
   * @param keeps called with the stored content if another writer has changed it. If it returns true, nothing is written.
   */
  replace(
    kind: string,
    id: string,
    pieces: readonly ContentPiece[],
    keeps?: (current: Uint8Array) => boolean,
  ): Promise<void> {
    const name = this.#cipher.name(kind, id);
    const next = pieces.length > FEW_PIECES ? pieces : concat(...pieces.map((piece) => piece.encode()));
    return this.#turns.run(async () => {
      for (;;) {
        const sealed = await this.#store.get(name);
        if (keeps !== undefined && !isSame(sealed, this.#seen.get(kind))) {
          const found = await this.#read(kind, name);
          if (!isSame(found?.sealed, sealed)) continue;
          if (found?.content !== undefined && keeps(found.content)) return;
        }
        const opened = sealed && (await this.#cipher.open(name, sealed));
        if (sealed !== undefined && opened === undefined) await this.#putAside(kind, name, sealed);
        else if (await this.#write(kind, name, sealed && opened && { sealed, opened }, next)) return;
      }
    });
  }

  /**
   * Encrypts first, and then asks the store for one step, which stops others for as short as can be. Of those who try at the
   * same time one succeeds, so that all come to an end; within a process they take turns.
   *
   * @returns false where the record is no longer what was found, and stays as it is
   */
  async #write(
    kind: string,
    name: string,
    found: Omit<FoundRecord, "content"> | undefined,
    next: Content | undefined,
  ): Promise<boolean> {
    if (found === undefined && isLong(next)) {
      await this.#replace(name, undefined, await this.#cipher.seal(name, RESERVATION));
      return false;
    }
    const finish =
      isLong(next) || hasParts(found?.opened) ? await this.#parts.begin(name, found?.opened) : undefined;
    const opened = next && (await this.#parts.write(name, next, found?.opened));
    const sealed = opened && (await this.#cipher.seal(name, opened));
    if (!(await this.#replace(name, found?.sealed, sealed))) {
      await this.#parts.discard(name, opened, found?.opened);
      return false;
    }
    this.#seen.set(kind, sealed);
    // Whoever else was about to use one of these parts has found an earlier record than this one, and fails by it: a record that
    // was once replaced never comes back. What cannot be removed now is removed by a later update.
    await finish?.(opened).catch(() => {});
    return true;
  }

  /** The contents of all records of a kind, in no order that means anything. Damaged ones are left out, and told to `onDamage`. */
  async all(kind: string): Promise<readonly Uint8Array[]> {
    const names = await this.#store.names(this.#cipher.prefix(kind));
    const records = await Promise.all(names.map((name) => this.#read(kind, name)));
    return records.flatMap((record) => (record?.content === undefined ? [] : [record.content]));
  }

  /** Yields the same contents as `all`, but holds only one record in memory at a time. */
  async *each(kind: string): AsyncGenerator<Uint8Array> {
    for (const name of await this.#store.names(this.#cipher.prefix(kind))) {
      const content = (await this.#read(kind, name))?.content;
      if (content !== undefined) yield content;
    }
  }

  async #read(kind: string, name: string): Promise<FoundRecord | undefined> {
    for (;;) {
      const sealed = await this.#store.get(name);
      if (sealed === undefined) return undefined;
      const opened = await this.#cipher.open(name, sealed);
      if (opened !== undefined) {
        const content = isReservation(opened) ? undefined : await this.#parts.read(name, opened);
        if (content !== undefined || isReservation(opened)) return { sealed, opened, content };
        // The parts are gone where the record was replaced meanwhile.
        if (!isSame(await this.#store.get(name), sealed)) continue;
      }
      await this.#putAside(kind, name, sealed);
    }
  }

  async #putAside(kind: string, name: string, damaged: Uint8Array): Promise<void> {
    // By its content, so that whoever is stopped in between, or meets it at the same time, keeps it once.
    const keptAs = `damaged-${name}-${bytesToHex(blake2b256("", damaged).subarray(0, 8))}`;
    await this.#store.update(keptAs, () => damaged);
    if (await this.#replace(name, damaged, undefined)) this.#onDamage({ kind, keptAs });
  }

  /** @returns false, with nothing changed, where the record is no longer what was seen */
  async #replace(name: string, seen: Uint8Array | undefined, next: Uint8Array | undefined): Promise<boolean> {
    try {
      await this.#store.update(name, (current) => {
        if (!isSame(current, seen)) throw CHANGED;
        return next;
      });
      return true;
    } catch (error) {
      if (error === CHANGED) return false;
      throw error;
    }
  }
}

function isSame(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined || b === undefined ? a === b : equalBytes(a, b);
}
