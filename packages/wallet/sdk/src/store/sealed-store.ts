import { blake2b256, bytesToHex, concat, equalBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { preventProxy } from "../prevent-proxy.ts";
import type { ContentPiece } from "./content-pieces.ts";
import { RecordCipher } from "./record-cipher.ts";
import { type Content, hasParts, isLong, isReservation, RESERVATION, RecordParts } from "./record-parts.ts";
import type { Store } from "./store.ts";

export interface SealedStoreOptions {
  readonly store: Store;
  /** A 32-byte secret that only the wallet's owner knows. All encryption keys are derived from it. */
  readonly secret: Uint8Array;
  /** Called for each damaged record that is found. */
  readonly onDamage?: (damage: StoreDamage) => void;
}

export interface StoreDamage {
  readonly kind: string;
  /** The name under which the damaged bytes are preserved in the store. That copy is never read, and can be deleted. */
  readonly keptAs: string;
}

type Change = (current: Uint8Array | undefined) => Uint8Array | undefined;

interface FoundRecord {
  /** The encrypted bytes, as stored. */
  readonly sealed: Uint8Array;
  /** The decrypted record, which contains either the content or the list of its parts. */
  readonly opened: Uint8Array;
  readonly content: Uint8Array | undefined;
}

/**
 * The maximum number of content pieces that are joined into a single record. If there are more, each piece is stored
 * separately.
 */
const FEW_PIECES = 4;

/** Signals that a record changed after it was read. */
const CHANGED = new Error("the record was modified concurrently");

/**
 * An encrypted view of one wallet's records. The records are also authenticated and versioned. Several wallets may
 * share the underlying store.
 *
 * Anyone who reads that store can see the number of record kinds, the number of records per kind, and their sizes. They
 * cannot identify the kinds, ids or wallets. Rolling a record back to an older version is not detected.
 *
 * A damaged record is quarantined under another name and then treated as absent, so that it is rebuilt from the
 * network. Methods propagate errors from the underlying store.
 */
export class SealedStore {
  readonly #store: Store;
  readonly #cipher: RecordCipher;
  readonly #parts: RecordParts;
  readonly #onDamage: (damage: StoreDamage) => void;
  readonly #queue = new TaskQueue();
  /**
   * The last encrypted record seen for each kind. It is updated whenever this instance writes a record or reads one
   * with `get`.
   */
  readonly #seen = new Map<string, Uint8Array | undefined>();

  /** @throws RangeError if the secret is not 32 bytes long. */
  constructor({ store, secret, onDamage = () => {} }: SealedStoreOptions) {
    preventProxy(this, "SealedStore");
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

  /**
   * Updates a record atomically across processes, like `Store.update`. `change` receives and returns the decrypted
   * content.
   */
  update(kind: string, id: string, change: Change): Promise<Uint8Array | undefined> {
    const name = this.#cipher.name(kind, id);
    return this.#queue.run(async () => {
      for (;;) {
        const found = await this.#read(kind, name);
        const next = change(found?.content);
        if (await this.#write(kind, name, found, next)) return next;
      }
    });
  }

  /**
   * Overwrites a record with large content. Pieces that this instance has already stored are not encoded or written
   * again. Only the existing record's list of parts is read.
   *
   * @param keeps Called with the stored content if another writer has changed it. If this callback returns true,
   * nothing is written.
   */
  replace(
    kind: string,
    id: string,
    pieces: readonly ContentPiece[],
    keeps?: (current: Uint8Array) => boolean,
  ): Promise<void> {
    const name = this.#cipher.name(kind, id);
    const next = pieces.length > FEW_PIECES ? pieces : concat(...pieces.map((piece) => piece.encode()));
    return this.#queue.run(async () => {
      for (;;) {
        const sealed = await this.#store.get(name);
        if (keeps !== undefined && !isSame(sealed, this.#seen.get(kind))) {
          const found = await this.#read(kind, name);
          if (!isSame(found?.sealed, sealed)) continue;
          if (found?.content !== undefined && keeps(found.content)) return;
        }
        const opened = sealed && (await this.#cipher.open(name, sealed));
        if (sealed !== undefined && opened === undefined) await this.#quarantine(kind, name, sealed);
        else if (await this.#write(kind, name, sealed && opened && { sealed, opened }, next)) return;
      }
    });
  }

  /**
   * Writes a record. The content is encrypted first and then stored with a compare-and-swap, so that the store is
   * locked as briefly as possible. If there are concurrent writers, one of them always succeeds, which guarantees
   * progress. Writers within a process are queued.
   *
   * @returns False, without changing the record, if the stored record no longer matches `found`.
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
    // It is safe to remove the unused parts. Any writer that was about to reuse one of them must have read an older
    // record, so its compare-and-swap will fail, because a replaced record never reappears. If a part cannot be removed
    // now, a later update removes it.
    await finish?.(opened).catch(() => {});
    return true;
  }

  /**
   * Returns the contents of all records of a kind, in no particular order. Damaged records are skipped and reported to
   * `onDamage`.
   */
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
        // Missing parts do not indicate damage if the record was replaced in the meantime.
        if (!isSame(await this.#store.get(name), sealed)) continue;
      }
      await this.#quarantine(kind, name, sealed);
    }
  }

  async #quarantine(kind: string, name: string, damaged: Uint8Array): Promise<void> {
    // Derive the copy's name from its content, so that an interrupted or concurrent quarantine does not create a
    // duplicate.
    const keptAs = `damaged-${name}-${bytesToHex(blake2b256("", damaged).subarray(0, 8))}`;
    await this.#store.update(keptAs, () => damaged);
    if (await this.#replace(name, damaged, undefined)) this.#onDamage({ kind, keptAs });
  }

  /** Performs a compare-and-swap. Returns false, and changes nothing, if the record no longer equals `seen`. */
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
