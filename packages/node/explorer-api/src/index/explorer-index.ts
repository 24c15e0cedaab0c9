import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { compareBytes, concat, readU64be, u64be, utf8 } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { type Environment, openEnvironment } from "@mobilecoin-ts/ledger-store";
import type { Database } from "lmdb";
import {
  type BlockRow,
  blockRowCodec,
  readSum,
  sumBytes,
  type TokenEventRow,
  tokenEventCodec,
} from "./records.ts";
import { SignerIndex } from "./signer-index.ts";

type Table = Database<Uint8Array, Uint8Array>;

/**
 * The index format version. Increment it when the tables, the records or the indexed data change. An index with a
 * different version is rebuilt.
 */
const FORMAT_VERSION = 1n;

const MARKER = "explorer:metadata";
const VERSION_KEY = utf8("version");
const SUBJECT_KEY = utf8("subject");
const BLOCK_COUNT_KEY = utf8("block_count");

/**
 * The length of the hash prefix used for lookups. If several hashes share a prefix, the full hashes in the ledger are
 * compared.
 */
const PREFIX_LENGTH = 12;
const MAX_U64 = 2n ** 64n - 1n;

/** The location of a hash: its kind, and the index of the block or output that it belongs to. */
export interface Place {
  readonly kind: PlaceKind;
  readonly index: bigint;
}

const LOCATION_KINDS = ["blockId", "contentsHash", "targetKey"] as const;
type PlaceKind = (typeof LOCATION_KINDS)[number];

/** The data that one block adds to the index. */
export interface IndexedBlock {
  readonly row: BlockRow;
  readonly places: readonly (Place & { readonly hash: Uint8Array })[];
  readonly events: readonly (Pick<TokenEventRow, "kind" | "amount"> & { readonly tokenId: bigint })[];
}

/** The signers of a range of blocks, according to one source. */
export interface SignedBlocks {
  readonly source: string;
  readonly from: bigint;
  readonly next: bigint;
  readonly signed: Parameters<SignerIndex["add"]>[1];
}

/**
 * An LMDB index of data that the ledger's tables cannot provide efficiently: cumulative counts and sums per block,
 * token history, and hash locations. Each query takes a few lookups regardless of the chain's length.
 *
 * Each batch of blocks is added in one transaction, so the index stays consistent if the process is killed. Several
 * processes may share a directory.
 */
export class ExplorerIndex implements AsyncDisposable {
  readonly #root: Environment;
  readonly #metadata: Table;
  readonly #blocks: Table;
  readonly #locations: Table;
  readonly #events: Table;
  readonly #fees: Table;
  /** The signer index. Only `addSigned` may call its `add` method. */
  readonly #signers: SignerIndex;

  private constructor(directory: string) {
    this.#root = openIndexEnvironment(directory);
    const table = (name: string): Table =>
      this.#root.openDB<Uint8Array, Uint8Array>({ name, keyEncoding: "binary", encoding: "binary" });
    this.#metadata = table(MARKER);
    this.#blocks = table("explorer:blocks");
    this.#locations = table("explorer:places");
    this.#events = table("explorer:token_events");
    this.#fees = table("explorer:fees");
    this.#signers = new SignerIndex(table);
  }

  /**
   * Opens or creates the index in a directory. An existing index is rebuilt if its format version or `subject` differs.
   *
   * @param subject A fingerprint of the origin block and the keys used to read the chain.
   * @param isValid Returns whether the existing contents are still valid.
   * @throws LedgerError (area `store`) `Corrupt`, `ForeignDatabase`, `CannotLock` or `IO`.
   */
  static async open(
    directory: string,
    subject: Uint8Array,
    isValid: (index: ExplorerIndex) => boolean = () => true,
  ): Promise<ExplorerIndex> {
    mkdirSync(directory, { recursive: true });
    const index = new ExplorerIndex(directory);
    const isInitialized = index.#metadata.get(VERSION_KEY) !== undefined;
    if (isInitialized && index.#matchesSubject(subject) && isValid(index)) return index;
    if (isInitialized) {
      await index.close();
      for (const file of ["data.mdb", "lock.mdb"]) rmSync(join(directory, file), { force: true });
      return ExplorerIndex.open(directory, subject);
    }
    index.#root.transactionSync(() => {
      index.#metadata.putSync(VERSION_KEY, u64be(FORMAT_VERSION));
      index.#metadata.putSync(SUBJECT_KEY, subject);
    });
    return index;
  }

  #matchesSubject(subject: Uint8Array): boolean {
    const version = this.#metadata.get(VERSION_KEY);
    const stored = this.#metadata.get(SUBJECT_KEY);
    if (version === undefined || stored === undefined) return false;
    return readU64be(version) === FORMAT_VERSION && compareBytes(stored, subject) === 0;
  }

  /** Returns the number of indexed blocks. */
  blockCount(): bigint {
    const count = this.#metadata.get(BLOCK_COUNT_KEY);
    return count === undefined ? 0n : readU64be(count);
  }

  /** Returns a block's row. @throws RangeError if the block is not indexed. */
  block(index: bigint): BlockRow {
    const row = this.#blocks.get(u64be(index));
    if (row === undefined) throw new RangeError(`block ${index} is not in the index`);
    return blockRowCodec.decode(row);
  }

  /**
   * Returns the candidate locations of a 32-byte hash or key. The result can include other values with the same prefix.
   */
  places(hash: Uint8Array, limit: number): Place[] {
    const prefix = hash.slice(0, PREFIX_LENGTH);
    const start = concat(prefix, new Uint8Array(9));
    const end = concat(prefix, new Uint8Array(10).fill(255));
    return [...this.#locations.getKeys({ start, end, limit })].flatMap((key) => {
      const kind = LOCATION_KINDS[key[PREFIX_LENGTH] ?? LOCATION_KINDS.length];
      return kind === undefined ? [] : [{ kind, index: readU64be(key, PREFIX_LENGTH + 1) }];
    });
  }

  /** Returns the ids of all tokens that were ever minted, burned or configured. */
  tokenIds(): bigint[] {
    return distinctKeyPrefixes(this.#events);
  }

  /** Returns the number of events for a token. Event positions start at 0. */
  eventCount(tokenId: bigint): bigint {
    const [last] = this.#events.getKeys({ ...descendingRange(tokenId, MAX_U64), limit: 1 });
    return last === undefined ? 0n : readU64be(last, 8) + 1n;
  }

  event(tokenId: bigint, position: bigint): TokenEventRow | undefined {
    const stored = this.#events.get(pairKey(tokenId, position));
    return stored === undefined ? undefined : tokenEventCodec.decode(stored);
  }

  /** Returns a token's latest event. */
  lastEvent(tokenId: bigint): TokenEventRow | undefined {
    const count = this.eventCount(tokenId);
    return count === 0n ? undefined : this.event(tokenId, count - 1n);
  }

  /** Returns the ids of the tokens in which fees were paid. */
  feeTokenIds(): bigint[] {
    return distinctKeyPrefixes(this.#fees);
  }

  /** Returns the total fees paid in a token during the first `blockCount` blocks, in the token's smallest unit. */
  feesWithin(tokenId: bigint, blockCount: bigint): bigint {
    if (blockCount === 0n) return 0n;
    const [last] = this.#fees.getRange({ ...descendingRange(tokenId, blockCount - 1n), limit: 1 });
    return last === undefined ? 0n : readSum(last.value);
  }

  /** Appends blocks to the index. Returns false and stores nothing if another process has appended in the meantime. */
  append(from: bigint, blocks: readonly IndexedBlock[]): boolean {
    return this.#root.transactionSync(() => {
      if (this.blockCount() !== from) return false;
      blocks.forEach((block, i) => {
        this.#add(from + BigInt(i), block);
      });
      this.#metadata.putSync(BLOCK_COUNT_KEY, u64be(from + BigInt(blocks.length)));
      return true;
    });
  }

  #add(blockIndex: bigint, { row, places, events }: IndexedBlock): void {
    this.#blocks.putSync(u64be(blockIndex), blockRowCodec.encode(row));
    for (const { hash, kind, index } of places) {
      const key = [
        hash.subarray(0, PREFIX_LENGTH),
        Uint8Array.of(LOCATION_KINDS.indexOf(kind)),
        u64be(index),
      ];
      this.#locations.putSync(concat(...key), new Uint8Array(0));
    }
    for (const { tokenId, kind, amount } of events) this.#addEvent(blockIndex, tokenId, kind, amount);
    for (const { purpose, tokenId, value } of row.opened) {
      if (purpose !== "fee") continue;
      const sum = this.feesWithin(tokenId, blockIndex + 1n) + value;
      this.#fees.putSync(pairKey(tokenId, blockIndex), sumBytes(sum));
    }
  }

  #addEvent(blockIndex: bigint, tokenId: bigint, kind: TokenEventRow["kind"], amount: bigint): void {
    const count = this.eventCount(tokenId);
    const before = count === 0n ? undefined : this.event(tokenId, count - 1n);
    const { minted = 0n, burned = 0n, mintCount = 0n, burnCount = 0n, configBlock } = before ?? {};
    const event: TokenEventRow = {
      kind,
      blockIndex,
      amount,
      minted: kind === "mint" ? minted + amount : minted,
      burned: kind === "burn" ? burned + amount : burned,
      mintCount: kind === "mint" ? mintCount + 1n : mintCount,
      burnCount: kind === "burn" ? burnCount + 1n : burnCount,
      configBlock: kind === "mintConfig" ? blockIndex : configBlock,
    };
    this.#events.putSync(pairKey(tokenId, count), tokenEventCodec.encode(event));
  }

  get signers(): Pick<SignerIndex, "nextBlock" | "newest"> {
    return this.#signers;
  }

  /** Records the signers of additional blocks for each source, unless another process has already recorded them. */
  addSigned(sources: readonly SignedBlocks[]): void {
    this.#root.transactionSync(() => {
      for (const { source, from, next, signed } of sources) {
        if (this.#signers.nextBlock(source) === from) this.#signers.add(source, signed, next);
      }
    });
  }

  async close(): Promise<void> {
    await this.#root.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function pairKey(first: bigint, second: bigint): Uint8Array {
  return concat(u64be(first), u64be(second));
}

/** Returns the key range from `(first, second)` down to the lowest key that starts with `first`. */
function descendingRange(first: bigint, second: bigint) {
  const start = concat(pairKey(first, second), Uint8Array.of(0));
  return { start, end: u64be(first), reverse: true } as const;
}

/** Returns the distinct first components of a table's keys, using one lookup per distinct value. */
function distinctKeyPrefixes(table: Table): bigint[] {
  const found: bigint[] = [];
  for (let start: Uint8Array = u64be(0n); ;) {
    const [key] = table.getKeys({ start, limit: 1 });
    if (key === undefined) return found;
    const first = readU64be(key);
    found.push(first);
    if (first === MAX_U64) return found;
    start = u64be(first + 1n);
  }
}

/** Opens an index's environment. A corrupt file is not deleted automatically, because it may be another database. */
function openIndexEnvironment(directory: string): Environment {
  try {
    return openEnvironment(directory, { readOnly: false, maxTables: 9, mark: MARKER });
  } catch (cause) {
    if (!(cause instanceof LedgerError && cause.code === "Corrupt")) throw cause;
    const message = `the explorer's index in ${directory} is corrupt; delete its data.mdb, and the explorer rebuilds it`;
    throw new LedgerError("store", "Corrupt", message, { cause, data: cause.data });
  }
}
