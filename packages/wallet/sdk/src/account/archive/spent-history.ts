import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { Lock } from "../outputs/lock-output.ts";
import { unusableState } from "../outputs/output-record.ts";
import type { WalletTxOut } from "../outputs/wallet-tx-out.ts";
import type { HistoryPart } from "./account-blocks.ts";
import type { HistoryArchive } from "./history-archive.ts";
import {
  type ChunkSummary,
  computeFingerprint,
  createChunk,
  decodeEntries,
  type Entries,
  encodeEntries,
  type HistoryChunk,
  type HistoryKey,
  mayContain,
  selectEntries,
} from "./history-chunk.ts";

/**
 * The number of entries per history chunk. An entry is a spent output or a lock output. A chunk is about 250 KB if
 * every payment adds one of each.
 */
const CHUNK_SIZE = 1024;

/** The minimum number of later `load` calls for which a key stays loaded. */
const RETAINED_LOADS = 2048;

/** The stored form of the history: the encoded chunks, and the recent entries that do not fill a chunk yet. */
export interface StoredHistory extends Entries {
  readonly chunks: readonly HistoryChunk[];
  /** The chunks that are in the `HistoryArchive` instead of in `chunks`. */
  readonly archived: readonly ChunkSummary[];
}

export const NO_HISTORY: StoredHistory = { chunks: [], archived: [], spent: [], locks: [] };

interface LoadedKey {
  readonly key: HistoryKey;
  /** The key's archived entries, if any. They are encoded, so that they do not keep their whole chunk in memory. */
  entries: Uint8Array | undefined;
}

const decodedChunks = new WeakMap<HistoryChunk, Entries>();

const formatKey = (key: HistoryKey) => (typeof key === "bigint" ? `#${key}` : bytesToHex(key));

/**
 * An account's spent outputs and lock outputs (idempotency markers). Only a recovery changes them, so they are kept in encoded
 * chunks. Each chunk has an index of short key fingerprints, and a lookup decodes only the chunks that match. Looking
 * up an unknown key therefore almost never decodes a chunk.
 *
 * In paged mode, chunks move to the archive, and a key must be loaded before it is looked up. A lookup never reports
 * that a key is absent unless it was loaded, because a lock that seems absent could lead to a second payment.
 */
export class SpentHistory {
  #chunks: readonly HistoryChunk[];
  #archived: readonly ChunkSummary[];
  #spent: WalletTxOut[] = [];
  #locks: Lock[] = [];
  /** The fingerprints of the recent entries. */
  readonly #recent = new Set<number>();
  #chunkSize = CHUNK_SIZE;
  #archive: HistoryArchive | undefined;
  readonly #pageOuts = new TaskQueue();
  #loaded = new Map<string, LoadedKey>();
  #loadedEarlier = new Map<string, LoadedKey>();
  #loadCount = 0;

  constructor(chunks: readonly HistoryChunk[], archived: readonly ChunkSummary[] = []) {
    this.#chunks = chunks;
    this.#archived = archived;
  }

  get isPaged(): boolean {
    return this.#archive !== undefined || this.#archived.length > 0;
  }

  /** A copy of the history in its stored form. Later additions do not change the copy. */
  get stored(): StoredHistory {
    return {
      chunks: this.#chunks,
      archived: this.#archived,
      spent: [...this.#spent],
      locks: [...this.#locks],
    };
  }

  /** The whole history as it is now. No part is read or decoded until the caller requests it. */
  get parts(): readonly HistoryPart[] {
    const { stored, isPaged } = this;
    return [
      ...stored.archived.map((chunk) => ({
        span: chunk.span,
        readBlockList: () => this.#requireArchive().readBlockList(chunk),
        readEntries: () => this.#requireArchive().readEntries(chunk),
      })),
      ...stored.chunks.map((chunk) => ({
        span: chunk.span,
        readEntries: () => (isPaged ? decodeEntries(chunk.body) : decode(chunk)),
      })),
      { readEntries: () => stored },
    ];
  }

  /** Switches to paged mode. */
  startPaging(archive: HistoryArchive, chunkSize = CHUNK_SIZE): void {
    this.#archive = archive;
    this.#chunkSize = chunkSize;
  }

  /** Reads the chunks that an earlier session archived back into memory. Throws the archive's errors. */
  async pageIn(archive: HistoryArchive): Promise<void> {
    const chunks: HistoryChunk[] = [];
    for (const chunk of this.#archived) chunks.push(await archive.read(chunk));
    this.#chunks = [...chunks, ...this.#chunks];
    this.#archived = [];
  }

  /** Whether `pageOut` has chunks to move. */
  get canPageOut(): boolean {
    return this.#archive !== undefined && this.#chunks.length > 0;
  }

  /** Moves the chunks to the archive, in paged mode. If the archive throws an error, they stay in memory. */
  pageOut(): Promise<void> {
    return this.#pageOuts.run(async () => {
      if (!this.canPageOut) return;
      const chunks = this.#chunks;
      const archived = this.#archived;
      const extended = await this.#requireArchive().append(archived, chunks);
      // The history was rewritten in the meantime.
      if (archived !== this.#archived) return;
      this.#archived = extended;
      this.#chunks = this.#chunks.slice(chunks.length);
      for (const loaded of [...this.#loaded.values(), ...this.#loadedEarlier.values()]) {
        const entries = searchChunks(chunks, loaded.key);
        if (entries !== undefined) loaded.entries = encodeEntries(entries);
      }
    });
  }

  /**
   * Prepares lookups of these keys, which remain correct if their entries are archived later.
   *
   * @param isUnspent Returns true for keys that are known not to be in the history, which saves reading the store.
   */
  async load(keys: readonly HistoryKey[], isUnspent: (key: HistoryKey) => boolean): Promise<void> {
    while (this.isPaged && !keys.every((key) => this.#loaded.has(formatKey(key)))) {
      const archived = this.#archived;
      const known = keys.map((key) => this.#findLoaded(key));
      const missing = keys.filter((key, i) => !known[i] && !isUnspent(key) && !this.findInMemory(key));
      const found = await this.#requireArchive().find(archived, missing);
      if (archived !== this.#archived) continue;
      if (++this.#loadCount % RETAINED_LOADS === 0) {
        this.#loadedEarlier = this.#loaded;
        this.#loaded = new Map();
      }
      for (const [i, key] of keys.entries()) {
        // The key is copied, because it may be a view of a whole transaction.
        const copy = typeof key === "bigint" ? key : Uint8Array.from(key);
        this.#loaded.set(formatKey(key), known[i] ?? { key: copy, entries: found.get(key) });
      }
      return;
    }
  }

  /** Reads the whole history into memory. Throws the archive's errors. */
  async readAll(): Promise<Entries[]> {
    const all: Entries[] = [];
    for (const part of this.parts) all.push(await part.readEntries());
    return all;
  }

  /** Replaces the whole history. Archived chunks stay in the store, because other processes may still refer to them. */
  rewrite(parts: readonly Entries[]): void {
    this.#chunks = [];
    this.#archived = [];
    this.#spent = [];
    this.#locks = [];
    this.#recent.clear();
    for (const loaded of [...this.#loaded.values(), ...this.#loadedEarlier.values()])
      loaded.entries = undefined;
    for (const { spent, locks } of parts) {
      for (const lock of locks) this.addLock(lock);
      for (const output of spent) this.addSpent(output, output.spentIn!);
    }
  }

  addSpent(output: WalletTxOut, spentIn: BlockIndex): void {
    this.#spent.push(output);
    this.#index(output.txOut.publicKey, output.keyImage, spentIn);
  }

  addLock(lock: Lock): void {
    this.#locks.push(lock);
    this.#index(lock.publicKey);
  }

  /**
   * Returns the spent output that matches `key`. `keyOf` selects whether the key is compared with the key image or the
   * public key.
   */
  findSpent(key: Uint8Array, keyOf: (output: WalletTxOut) => Uint8Array): WalletTxOut | undefined {
    return this.#search(key)?.spent.find((output) => equalBytes(keyOf(output), key));
  }

  findLock(publicKey: Uint8Array): Lock | undefined {
    return this.#search(publicKey)?.locks[0];
  }

  hasSpendIn(block: BlockIndex): boolean {
    return this.#search(block) !== undefined;
  }

  /** Returns true if the key image is spent. It needs no `load`, but without one, false means only "unknown". */
  isKnownSpent(keyImage: Uint8Array): boolean {
    return (this.findInMemory(keyImage) ?? this.#findLoaded(keyImage)?.entries) !== undefined;
  }

  /** Returns a key's entries, ignoring the archive. */
  findInMemory(key: HistoryKey): Entries | undefined {
    const isRecent = this.#recent.has(computeFingerprint(key));
    const recent = isRecent ? selectEntries({ spent: this.#spent, locks: this.#locks }, key) : undefined;
    return recent ?? searchChunks(this.#chunks, key);
  }

  #search(key: HistoryKey): Entries | undefined {
    const found = this.findInMemory(key);
    if (!this.isPaged) return found;
    const loaded = this.#findLoaded(key);
    // Fail even if the entry is still in memory, so that a missing load does not stay hidden until the history is long.
    if (loaded === undefined)
      throw new Error("a key must be loaded before it is looked up in a paged history");
    return found ?? (loaded.entries && decodeEntries(loaded.entries));
  }

  #findLoaded(key: HistoryKey): LoadedKey | undefined {
    const name = formatKey(key);
    return this.#loaded.get(name) ?? this.#loadedEarlier.get(name);
  }

  #requireArchive(): HistoryArchive {
    if (this.#archive === undefined) throw unusableState("its history is in a store; use openWallet");
    return this.#archive;
  }

  /** Indexes the entry that was just added, and encodes the recent entries once they fill a chunk. */
  #index(...keys: readonly HistoryKey[]): void {
    for (const key of keys) this.#recent.add(computeFingerprint(key));
    if (this.#spent.length + this.#locks.length < this.#chunkSize) return;
    this.#chunks = [...this.#chunks, createChunk({ spent: this.#spent, locks: this.#locks }, this.#recent)];
    this.#spent = [];
    this.#locks = [];
    this.#recent.clear();
  }
}

/** Decodes a whole history that is not paged. @throws SdkError `StoredState` */
export function entriesOf(history: StoredHistory): readonly Entries[] {
  return [...history.chunks.map(decode), history];
}

function searchChunks(chunks: readonly HistoryChunk[], key: HistoryKey): Entries | undefined {
  let found: Entries | undefined;
  for (const chunk of chunks) if (!found && mayContain(chunk, key)) found = selectEntries(decode(chunk), key);
  return found;
}

function decode(chunk: HistoryChunk): Entries {
  const entries = decodedChunks.get(chunk) ?? decodeEntries(chunk.body);
  decodedChunks.set(chunk, entries);
  return entries;
}
