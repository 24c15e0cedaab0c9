import { type AttestationEvidence, decodeEvidence } from "@mobilecoin-ts/attestation";
import { bytesToHex, compareBytes, concat, u64be, utf8 } from "@mobilecoin-ts/crypto";
import {
  type BlockData,
  type BlockSignature,
  blockSignatureCodec,
  blockSignatureTimeCodec,
} from "@mobilecoin-ts/ledger";
import { type Environment, hasEnvironment } from "@mobilecoin-ts/ledger-store";
import { readUsualSignedAt, scanRows } from "@mobilecoin-ts/ledger-store/internal";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { LedgerSyncError } from "../error.ts";
import type { BlockTime } from "../times/time-finder.ts";
import { BlockDataStore } from "./block-data-store.ts";
import { hashEvidence } from "./evidence-hash.ts";
import {
  FORMAT_VERSION,
  openTable,
  openWatcherEnvironment,
  TABLES,
  type Table,
  VERSION_KEY,
  versionCodec,
} from "./watcher-tables.ts";

/** A block signature from one source, and the archive file that contained it. */
export interface SourcedSignature {
  readonly sourceUrl: string;
  readonly archiveFilename: string;
  readonly signature: BlockSignature;
}

/** A block-signing key, as seen in one source. */
export interface SignerRecord {
  /** The public key (32 bytes). */
  readonly signer: Uint8Array;
  readonly sourceUrl: string;
  readonly firstBlock: bigint;
  readonly lastBlock: bigint;
  /** The time at which the first block was signed, in Unix seconds. */
  readonly firstSignedAt: bigint;
  /** The number of blocks signed with this key. */
  readonly blocks: number;
  /** All evidence that the source has presented for this key. */
  readonly evidence: readonly AttestationEvidence[];
}

/** The rule that was violated. See `Watcher`. */
export type ViolationKind =
  | "BlockMismatch"
  | "EvidenceInvalid"
  | "EvidenceMissing"
  | "InvalidBlock"
  | "MetadataMismatch"
  | "MetadataSigner"
  | "ParentMismatch"
  | "SignerNotInEvidence";

export interface Violation {
  readonly blockIndex: BlockIndex;
  readonly sourceUrl: string;
  readonly kind: ViolationKind;
  /** A one-line, human-readable description. */
  readonly detail: string;
}

export type Timestamp =
  | { readonly result: "TimestampFound"; readonly timestamp: bigint }
  | {
      readonly result: "WatcherBehind" | "Unavailable" | "BlockIndexOutOfBounds";
      readonly timestamp: bigint;
      /** @internal The nearest earlier block's time, or 0. It is set only if a search has ended without a result. */
      readonly earlierTime?: bigint;
    };

const NO_TIMESTAMP = 2n ** 64n - 1n;
const URLS_KEY = utf8("tx_source_urls");
/** The metadata key for the number of leading blocks whose times need no search, as a big-endian 64-bit integer. */
const TIMED_COUNT_KEY = utf8("timed_block_count");

const signatureCodec: Codec<SourcedSignature> = message<SourcedSignature>("BlockSignatureData", {
  sourceUrl: f.nestedString(1),
  archiveFilename: f.nestedString(2),
  signature: f.message(3, blockSignatureCodec),
});
const signatureTimeCodec = message<{ readonly signature: Pick<BlockSignature, "signedAt"> }>(
  "BlockSignatureData",
  {
    signature: f.message(3, blockSignatureTimeCodec),
  },
);

/** A row that the ledger sync writes. It has no source, and its signature stays encoded. */
const timeRowCodec = message<{ readonly signature: Uint8Array; readonly earlierTime: bigint }>(
  "BlockSignatureData",
  { signature: f.bytes(3), earlierTime: f.uint64(100) },
);
/** Marks a block without a time. A reader that expects a signature continues with `NO_TIMESTAMP`. */
const PLACEHOLDER = blockSignatureCodec.encode({
  signature: new Uint8Array(64),
  signer: new Uint8Array(32),
  signedAt: NO_TIMESTAMP,
});

function isPlaceholder({ sourceUrl, signature }: SourcedSignature): boolean {
  return sourceUrl === "" && signature.signedAt === NO_TIMESTAMP;
}

/** Returns the time in a row that has only a signature, or 0 if the row has another encoding. */
function readUsualTime(row: Uint8Array, length: number): number {
  return row[0] === 0x1a && row[1] === length - 2 ? readUsualSignedAt(row, 2, length) : 0;
}

function plain(value: Uint8Array): Uint8Array {
  return Uint8Array.from(value);
}

function violationOf(blockIndex: BlockIndex, stored: Uint8Array): Violation {
  const { sourceUrl, kind, detail } = JSON.parse(new TextDecoder().decode(stored));
  return { blockIndex, sourceUrl, kind, detail };
}

/** The watcher's LMDB database (03 section 2.13.1). */
export class WatcherDb implements AsyncDisposable {
  readonly #root: Environment;
  readonly #metadata: Table;
  readonly #config: Table;
  readonly #lastSynced: Table;
  readonly #signatures: Table;
  readonly #evidenceBySigner: Table;
  readonly #evidenceByHash: Table;
  readonly #pollQueue: Table;
  readonly #violations: Table;
  readonly #blockIds: Table;
  readonly #blockData: BlockDataStore;
  #isInTransaction = false;

  /**
   * Opens the database in a directory.
   *
   * @param urls the configured sources, which replace the stored list. If omitted, the database must already exist.
   * The reference appends a slash to each URL, so a source that was recorded with one keeps it in `urls`.
   * @throws LedgerSyncError `VersionIncompatible` or `NotFound`; LedgerError (area `store`) if the database is corrupt,
   * belongs to another application or cannot be locked.
   */
  constructor(directory: string, urls?: readonly string[]) {
    if (!hasEnvironment(directory) && urls === undefined) {
      throw new LedgerSyncError(
        "watcher",
        "NotFound",
        `no watcher database found in ${directory}; create it first with: mobilecoin watcher sync`,
      );
    }
    const root = openWatcherEnvironment(directory);
    this.#root = root;
    const metadata = openTable(root, TABLES.metadata);
    this.#metadata = metadata;
    this.#config = openTable(root, TABLES.config);
    this.#lastSynced = openTable(root, TABLES.lastSynced);
    this.#signatures = openTable(root, TABLES.signatures);
    this.#evidenceBySigner = openTable(root, TABLES.evidenceBySigner);
    this.#evidenceByHash = openTable(root, TABLES.evidenceByHash);
    this.#pollQueue = openTable(root, TABLES.pollQueue);
    this.#violations = openTable(root, TABLES.violations);
    this.#blockIds = openTable(root, TABLES.blockIds);
    this.#blockData = new BlockDataStore(root);
    const version = metadata.get(VERSION_KEY);
    if (version !== undefined && versionCodec.decode(plain(version)).version !== FORMAT_VERSION) {
      throw new LedgerSyncError(
        "watcher",
        "VersionIncompatible",
        `the watcher database in ${directory} has an incompatible format`,
      );
    }
    this.#root.transactionSync(() => {
      metadata.putSync(VERSION_KEY, versionCodec.encode({ version: FORMAT_VERSION }));
      if (urls === undefined) return;
      this.#config.removeSync(URLS_KEY);
      for (const url of urls) {
        const isKnownWithSlash =
          this.lastSynced(url) === undefined && this.lastSynced(`${url}/`) !== undefined;
        this.#config.putSync(URLS_KEY, utf8(isKnownWithSlash ? `${url}/` : url));
      }
    });
  }

  /** The configured sources. */
  get urls(): string[] {
    return [...this.#config.getValues(URLS_KEY)].map((url) => new TextDecoder().decode(url));
  }

  /** Returns the index of the newest block read from a source, if any. */
  lastSynced(url: string): bigint | undefined {
    const value = this.#lastSynced.get(utf8(url));
    return value === undefined ? undefined : new DataView(plain(value).buffer).getBigUint64(0);
  }

  /** @internal Runs `change` in a transaction. Inside another call, it joins that call's transaction. */
  inTransaction<T>(change: () => T): T {
    if (this.#isInTransaction) return change();
    this.#isInTransaction = true;
    try {
      return this.#root.transactionSync(change);
    } finally {
      this.#isInTransaction = false;
    }
  }

  /** Stores all results for one block from one source, in one transaction. */
  record(entry: {
    readonly sourceUrl: string;
    readonly blockIndex: BlockIndex;
    readonly blockId: Uint8Array;
    readonly signature: SourcedSignature | undefined;
    readonly evidence: { readonly signer: Uint8Array; readonly bytes: Uint8Array } | undefined;
    /** Whether to queue an evidence request for the signer, unless one was already made. */
    readonly askForEvidence: boolean;
    readonly violations: readonly Violation[];
    /** The full block, if it should be stored. */
    readonly data: BlockData | undefined;
  }): void {
    const { sourceUrl, blockIndex, blockId, signature, evidence, askForEvidence, violations, data } = entry;
    this.inTransaction(() => {
      this.#lastSynced.putSync(utf8(sourceUrl), u64be(blockIndex));
      this.#blockIds.putSync(concat(u64be(blockIndex), utf8(sourceUrl)), blockId);
      if (signature !== undefined)
        this.#signatures.putSync(u64be(blockIndex), signatureCodec.encode(signature));
      if (evidence !== undefined) this.#putEvidence(evidence.signer, sourceUrl, evidence.bytes);
      const signer = signature?.signature.signer;
      if (askForEvidence && signer !== undefined && !this.#wasRequested(signer, sourceUrl)) {
        this.#pollQueue.putSync(utf8(sourceUrl), signer);
      }
      for (const violation of violations) this.#addViolation(violation);
      if (data !== undefined) this.#blockData.put(sourceUrl, data);
    });
  }

  /** @internal Stores the result of the search for a block's time. */
  recordTime({ index, found, earlier = 0n }: BlockTime): void {
    const row = { signature: found?.signature ?? PLACEHOLDER, earlierTime: found ? 0n : earlier };
    this.#signatures.putSync(u64be(index), timeRowCodec.encode(row));
  }

  /** @internal Returns whether a block has a time, or is known to have none. */
  hasTimeResult(blockIndex: bigint): boolean {
    return this.#signatures.doesExist(u64be(blockIndex));
  }

  /** @internal Returns the nearest recorded time before a block other than the origin block. */
  findTimeBefore(blockIndex: bigint): bigint | undefined {
    const [key] = [...this.#signatures.getKeys({ start: u64be(blockIndex), reverse: true, limit: 2 })]
      .map((bytes) => new DataView(plain(bytes).buffer).getBigUint64(0))
      .filter((index) => index < blockIndex);
    if (key === undefined) return undefined;
    const time = this.blockTimestamp(key);
    return (time.result === "TimestampFound" ? time.timestamp : time.earlierTime) || undefined;
  }

  /** @internal Returns the number of leading blocks whose times need no search, if it has been stored. */
  readTimedCount(): bigint | undefined {
    const value = this.#metadata.get(TIMED_COUNT_KEY);
    return value === undefined ? undefined : new DataView(plain(value).buffer).getBigUint64(0);
  }

  /** @internal Stores the value that `readTimedCount` returns. */
  writeTimedCount(count: bigint): void {
    this.inTransaction(() => this.#metadata.putSync(TIMED_COUNT_KEY, u64be(count)));
  }

  #putEvidence(signer: Uint8Array, sourceUrl: string, bytes: Uint8Array): void {
    const hash = hashEvidence(bytes);
    if (!this.#evidenceByHash.doesExist(hash)) this.#evidenceByHash.putSync(hash, bytes);
    this.#evidenceBySigner.putSync(concat(signer, utf8(sourceUrl)), hash);
  }

  #wasRequested(signer: Uint8Array, sourceUrl: string): boolean {
    const key = concat(signer, utf8(sourceUrl));
    return [...this.#evidenceBySigner.getValues(key, { limit: 1 })].length > 0;
  }

  /** Returns the signers (32 bytes each) of a source that are queued for an evidence request. */
  queuedSigners(sourceUrl: string): Uint8Array[] {
    return [...this.#pollQueue.getValues(utf8(sourceUrl))].map(plain);
  }

  /**
   * Stores the evidence that a node returned and clears the node's polling queue. Any other queued signers are marked
   * as having no evidence available (03 section 2.13.3).
   */
  recordShown(sourceUrl: string, signer: Uint8Array, bytes: Uint8Array): void {
    this.#root.transactionSync(() => {
      this.#putEvidence(signer, sourceUrl, bytes);
      for (const queued of this.queuedSigners(sourceUrl)) {
        if (compareBytes(queued, signer) !== 0) this.#putEvidence(queued, sourceUrl, new Uint8Array(0));
      }
      this.#pollQueue.removeSync(utf8(sourceUrl));
    });
  }

  /** Records a violation for a block that was not stored. Duplicates are ignored. */
  addViolation(violation: Violation): void {
    this.#root.transactionSync(() => this.#addViolation(violation));
  }

  #addViolation({ blockIndex, sourceUrl, kind, detail }: Violation): void {
    // Truncate the strings to stay below LMDB's value size limit for tables with duplicate keys.
    const text = JSON.stringify({ sourceUrl: sourceUrl.slice(0, 500), kind, detail: detail.slice(0, 500) });
    this.#violations.putSync(u64be(blockIndex), utf8(text));
  }

  /** Yields all violations in block order. */
  *violations(): Generator<Violation> {
    for (const { key, value } of this.#violations.getRange()) {
      yield violationOf(new DataView(plain(key).buffer).getBigUint64(0), value);
    }
  }

  /** Returns the violations of one block. */
  violationsOf(blockIndex: BlockIndex): Violation[] {
    return [...this.#violations.getValues(u64be(blockIndex))].map((value) => violationOf(blockIndex, value));
  }

  /** Returns every block signer of each source with its evidence, ordered by the first block it signed. */
  signers(): SignerRecord[] {
    const found = new Map<string, { -readonly [K in keyof SignerRecord]: SignerRecord[K] }>();
    for (const { key, value } of this.#signatures.getRange()) {
      const blockIndex = new DataView(plain(key).buffer).getBigUint64(0);
      const row = signatureCodec.decode(plain(value));
      if (isPlaceholder(row)) continue;
      const { sourceUrl, signature } = row;
      const name = `${bytesToHex(signature.signer)} ${sourceUrl}`;
      const record = found.get(name);
      if (record !== undefined) {
        record.lastBlock = blockIndex;
        record.blocks += 1;
        continue;
      }
      found.set(name, {
        signer: signature.signer,
        sourceUrl,
        firstBlock: blockIndex,
        lastBlock: blockIndex,
        firstSignedAt: signature.signedAt,
        blocks: 1,
        evidence: this.evidence(signature.signer, sourceUrl),
      });
    }
    return [...found.values()];
  }

  /** Returns all evidence that a source has presented for a block-signing key (32 bytes). */
  evidence(signer: Uint8Array, sourceUrl: string): AttestationEvidence[] {
    return [...this.#evidenceBySigner.getValues(concat(signer, utf8(sourceUrl)))].flatMap((hash) => {
      const stored = this.#evidenceByHash.get(hash);
      // An empty value marks a signer whose evidence was requested but not available.
      return stored === undefined || stored.length === 0 ? [] : decodeEvidence(plain(stored));
    });
  }

  /** Returns the signatures of a block from all sources. */
  signatures(blockIndex: bigint): SourcedSignature[] {
    return [...this.#signatures.getValues(u64be(blockIndex))]
      .map((value) => signatureCodec.decode(plain(value)))
      .filter((row) => !isPlaceholder(row));
  }

  /**
   * Returns the id (32 bytes) of a block according to one source, or undefined if the block has not been read. For the
   * blocks that the reference's watcher read, the id is known only if the full block was stored.
   */
  blockId(blockIndex: bigint, url: string): Uint8Array | undefined {
    const value = this.#blockIds.get(concat(u64be(blockIndex), utf8(url)));
    return value === undefined ? this.blockData(blockIndex, url)?.block.id : plain(value);
  }

  /** Returns a full block from one source, or undefined if it was not read or not stored. */
  blockData(blockIndex: bigint, url: string): BlockData | undefined {
    return this.#blockData.get(url, blockIndex);
  }

  /**
   * Returns a block's timestamp in Unix seconds: the earliest signing time among all sources (03 section 2.13.4).
   *
   * @param urls The sources that may still supply a missing signature. Defaults to the configured sources.
   */
  blockTimestamp(blockIndex: bigint, urls?: readonly string[]): Timestamp {
    if (blockIndex === 0n || blockIndex === NO_TIMESTAMP) {
      return { result: "BlockIndexOutOfBounds", timestamp: NO_TIMESTAMP };
    }
    const rows = [...this.#signatures.getValues(u64be(blockIndex))];
    const times = rows.map((value) => signatureTimeCodec.decode(value).signature.signedAt);
    const first = times.reduce<bigint | undefined>((a, b) => (a === undefined || b < a ? b : a), undefined);
    if (first === NO_TIMESTAMP) {
      const { earlierTime } = timeRowCodec.decode(rows[0]!);
      return { result: "Unavailable", timestamp: NO_TIMESTAMP, earlierTime };
    }
    if (first !== undefined) return { result: "TimestampFound", timestamp: first };
    const behind = (urls ?? this.urls).some((url) => (this.lastSynced(url) ?? 0n) < blockIndex);
    return { result: behind ? "WatcherBehind" : "Unavailable", timestamp: NO_TIMESTAMP };
  }

  /**
   * @internal Returns the times that `recordTime` stored for the blocks [`start`, `end`), in Unix seconds. The result has 0 for
   * each block that needs `blockTimestamp`, which is every block if any of them has several signatures.
   */
  readUsualTimes(start: number, end: number): Float64Array {
    const times = new Float64Array(end - start);
    const rowCount = this.#signatures.getCount({ start: u64be(BigInt(start)), end: u64be(BigInt(end)) });
    if (rowCount > times.length) return times;

    let keyCount = 0;
    const read = (key: Uint8Array) => this.#signatures.getBinaryFast(key);
    scanRows(read, start, end, (row, length, index) => {
      if (row === undefined) return;
      keyCount++;
      times[index - start] = readUsualTime(row, length);
    });
    // The scan sees only the first of a block's signatures, which need not be the earliest.
    return keyCount === rowCount ? times : times.fill(0);
  }

  async close(): Promise<void> {
    await this.#root.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
