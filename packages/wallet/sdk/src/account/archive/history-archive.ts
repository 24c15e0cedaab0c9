/**
 * Stores history chunks outside the account state, for wallets that page their history.
 *
 * Invariant: a chunk is stored under its digest before any account state refers to it, and is never changed or removed.
 * Processes that share a store can therefore divide the same history into different chunks, and can be killed at any
 * time. Each process reads only the chunks that its own state lists.
 *
 * If a chunk is lost, the wallet must rescan. A lost list of a chunk's blocks is replaced by reading the chunk, and a lost
 * key index is rebuilt by the next lookup.
 */
import { blake2b256, bytesToHex, concat } from "@mobilecoin-ts/crypto";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { SdkError } from "../../error.ts";
import { KeyIndex } from "../../store/key-index.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import {
  type ChunkSummary,
  chunkCodec,
  decodeEntries,
  type Entries,
  encodeEntries,
  findSpan,
  type HistoryChunk,
  type HistoryKey,
  listBlocks,
  selectEntries,
} from "./history-chunk.ts";

const CHUNK = "history-chunk";
const BLOCK_LIST = "history-blocks";
const INDEX = "history-keys";

/** The number of chunks that are indexed together. An interrupted rebuild resumes after the last complete batch. */
const CHUNKS_PER_BATCH = 16;

const blockListCodec = message<{ readonly blocks: readonly BlockIndex[] }>("Blocks", {
  blocks: f.packedUint64(1),
});

/** Returns a chunk's value in the key index. If two chunks share a value, a lookup reads both. */
const abbreviate = ({ digest }: ChunkSummary) => bytesToHex(digest.subarray(0, 4));

const hashList = (chunks: readonly ChunkSummary[]) =>
  blake2b256("", concat(...chunks.map(({ digest }) => digest)));

/** The stored chunks and the index of their keys. Methods throw the store's errors, or SdkError `StoreDamaged`. */
export class HistoryArchive {
  readonly #records: WalletRecords;
  readonly #index: KeyIndex;
  /** The index epoch in which each list of chunks was found to be completely indexed. */
  readonly #epochs = new WeakMap<readonly ChunkSummary[], string>();

  constructor(records: WalletRecords) {
    this.#records = records;
    this.#index = new KeyIndex(records, INDEX);
  }

  /** Stores and indexes chunks, and returns `archived` followed by their summaries. */
  async append(
    archived: readonly ChunkSummary[],
    chunks: readonly HistoryChunk[],
  ): Promise<readonly ChunkSummary[]> {
    const all = [...archived];
    for (const chunk of chunks) {
      const id = bytesToHex(chunk.digest);
      const blocks = listBlocks(decodeEntries(chunk.body));
      const span = findSpan(blocks);
      await this.#records.update(CHUNK, id, () => chunkCodec.encode({ ...chunk, span }));
      await this.#records.update(BLOCK_LIST, id, () => blockListCodec.encode({ blocks }));
      all.push({ digest: chunk.digest.slice(), span });
    }
    await this.#completeIndex(all, archived);
    return all;
  }

  async read({ digest }: ChunkSummary): Promise<HistoryChunk> {
    const bytes = await this.#records.get(CHUNK, bytesToHex(digest));
    if (bytes !== undefined) return chunkCodec.decode(bytes);
    throw new SdkError(
      "StoreDamaged",
      "part of the account's history is missing from the store; open the wallet with `rescan: true` to rebuild it",
    );
  }

  async readEntries(chunk: ChunkSummary): Promise<Entries> {
    return decodeEntries((await this.read(chunk)).body);
  }

  async readBlockList(chunk: ChunkSummary): Promise<readonly BlockIndex[]> {
    const bytes = await this.#records.get(BLOCK_LIST, bytesToHex(chunk.digest));
    return bytes ? blockListCodec.decode(bytes).blocks : listBlocks(await this.readEntries(chunk));
  }

  /** Returns the encoded entries of each key that occurs in these chunks. */
  async find(
    chunks: readonly ChunkSummary[],
    keys: readonly HistoryKey[],
  ): Promise<Map<HistoryKey, Uint8Array>> {
    const found = new Map<HistoryKey, Uint8Array>();
    const blocks = keys.filter((key) => typeof key === "bigint");
    const located = await this.#locate(
      chunks,
      keys.filter((key) => typeof key !== "bigint"),
    );
    if (blocks.length + located.size === 0) return found;
    for (const chunk of chunks) {
      const { span } = chunk;
      const wanted: HistoryKey[] = located.get(abbreviate(chunk))?.map(({ key }) => key) ?? [];
      for (const block of blocks) {
        if (found.has(block) || (span && (block < span.first || block > span.last))) continue;
        if ((await this.readBlockList(chunk)).includes(block)) wanted.push(block);
      }
      if (wanted.length === 0) continue;
      const entries = await this.readEntries(chunk);
      for (const key of wanted) {
        const selected = selectEntries(entries, key);
        if (selected !== undefined) found.set(key, encodeEntries(selected));
      }
    }
    return found;
  }

  /** Groups keys by the chunks that may contain them. */
  async #locate(
    chunks: readonly ChunkSummary[],
    keys: readonly Uint8Array[],
  ): Promise<Map<string, { key: Uint8Array }[]>> {
    while (chunks.length > 0 && keys.length > 0) {
      const complete = this.#epochs.get(chunks) ?? (await this.#completeIndex(chunks));
      const { values, epoch } = await this.#index.find(keys);
      const pairs = keys.flatMap((key, i) => values[i]!.map((chunk) => ({ key, chunk })));
      if (epoch === complete) return Map.groupBy(pairs, ({ chunk }) => chunk);
      this.#epochs.delete(chunks);
    }
    return new Map();
  }

  /**
   * Indexes the chunks that are not indexed yet, and returns the epoch in which the index covers all of them. The index
   * maps the digest of each finished chunk, and of each finished list, to the epoch in which the work started. Work that
   * was partly lost because the index was dropped therefore never counts as finished.
   *
   * @param prefix An earlier list with which `chunks` starts. If that list is finished, its chunks are not looked up.
   */
  async #completeIndex(chunks: readonly ChunkSummary[], prefix?: readonly ChunkSummary[]): Promise<string> {
    const listDigest = hashList(chunks);
    for (;;) {
      const { values, epoch } = await this.#index.find([listDigest, ...(prefix ? [hashList(prefix)] : [])]);
      if (epoch === undefined) {
        await this.#index.add([]);
        continue;
      }
      if (values[0]?.includes(epoch)) {
        this.#epochs.set(chunks, epoch);
        return epoch;
      }
      const candidates = values[1]?.includes(epoch) ? chunks.slice(prefix?.length) : chunks;
      const finished = await this.#index.find(candidates.map(({ digest }) => digest));
      const remaining = candidates.filter((_, i) => !finished.values[i]?.includes(epoch));
      while (remaining.length > 0) {
        const batch = remaining.splice(0, CHUNKS_PER_BATCH);
        const entries: [Uint8Array, string][] = [];
        for (const chunk of batch) {
          const { spent, locks } = await this.readEntries(chunk);
          const value = abbreviate(chunk);
          for (const { keyImage, txOut } of spent) entries.push([keyImage, value], [txOut.publicKey, value]);
          for (const { publicKey } of locks) entries.push([publicKey, value]);
        }
        await this.#index.add(entries);
        await this.#index.add(batch.map(({ digest }) => [digest, epoch]));
      }
      await this.#index.add([[listDigest, epoch]]);
    }
  }
}
