/**
 * A long sync stores its blocks without their index entries, because each random insert would rewrite a page. These deferred
 * blocks are hidden from readers until they are published: their entries are loaded in key order, which finds duplicates, and
 * then the counts advance. Every step can be repeated, so an interrupted publication simply starts again.
 * Deferred blocks are part of the chain, so they are deleted only if one of them is invalid.
 */
import { setImmediate } from "node:timers/promises";
import { equalBytes, readU64be, readU64le } from "@mobilecoin-ts/crypto";
import { type Block, type BlockContents, type BlockData, LedgerError } from "@mobilecoin-ts/ledger";
import { assertInvariant } from "@mobilecoin-ts/runtime/internal";
import { txOutHash } from "@mobilecoin-ts/transaction";
import { BLOCK_COUNT_KEY, readBlockCount, STORED_COUNT_KEY, TX_OUT_COUNT_KEY } from "../count-keys.ts";
import { MintStore } from "../mint-store.ts";
import { storeError } from "../store-error.ts";
import { integerKey, type LedgerTables } from "../tables.ts";
import { TxOutStore } from "../tx-out-store.ts";
import { INDEX_TABLES } from "../visible-rows.ts";
import { discardDeferred } from "./discard-deferred.ts";
import {
  type BlockKeys,
  copyEntry,
  ENTRY_BYTES,
  IndexRuns,
  mergeRuns,
  type Run,
  VALUE_OFFSET,
} from "./index-runs.ts";
import { type PreparedBlock, prepareBlock } from "./prepared-block.ts";

/** A load rewrites the existing indexes, so it pays only if it adds at least one block for this many existing ones. */
const MAX_EXISTING_PER_NEW_BLOCK = 20n;

/** The parts of `LedgerStore` that a publication uses. */
interface Ledger {
  blockCount(): bigint;
  block(index: bigint): Block;
  blockContents(index: bigint): BlockContents;
  blockData(index: bigint): BlockData;
  firstTxOutIndexOfBlock(index: bigint): bigint;
  blockIndexOfTxOut(index: bigint): bigint;
  appendPrepared(range: readonly PreparedBlock[], onBlock: (index: bigint) => void): Promise<void>;
  reportPublished(from: bigint, end: bigint, seconds: number): void;
}

export interface PublishOptions {
  /** The block count at which to stop. Later blocks stay deferred. */
  readonly blockCount?: bigint | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called for each block once it is visible. */
  readonly onBlock?: ((index: bigint) => void) | undefined;
  /** Called after each step with the share of the index entries that are loaded, from 0 to 1. */
  readonly onIndexing?: ((share: number) => void) | undefined;
}

export class DeferredBlocks {
  /** The shortest download to defer, and the work between two turns of the event loop. Tests lower them. */
  limits = { minBlocks: 10_000n, stepBlocks: 2_000n, stepEntries: 32_768 };
  /** A block that was rejected after the deferred ones, before its duplicate checks. Their errors take precedence. */
  rejected: PreparedBlock | undefined;
  readonly #tables: LedgerTables;
  readonly #ledger: Ledger;
  readonly #runs: IndexRuns;
  #isPublishing = false;

  constructor(tables: LedgerTables, ledger: Ledger) {
    this.#tables = tables;
    this.#ledger = ledger;
    this.#runs = new IndexRuns(tables.absoluteDirectory);
  }

  /** Returns the number of visible and deferred blocks, which is the index at which a download resumes. */
  storedCount(): bigint {
    const value = this.#tables.unfiltered(() => this.#tables.get("counts", STORED_COUNT_KEY));
    return value === undefined ? this.#ledger.blockCount() : readU64be(value);
  }

  /** Returns the number of deferred blocks. */
  count(): bigint {
    return this.storedCount() - this.#ledger.blockCount();
  }

  /** Returns the header of the newest visible or deferred block, if there is one. */
  latestStored(): Block | undefined {
    return this.#findStored(this.storedCount() - 1n);
  }

  /** Returns whether a download of this many blocks should be deferred. */
  isWorthwhile(blocks: bigint): boolean {
    if (this.#tables.formatVersion === 1 || blocks < this.limits.minBlocks) return false;
    return blocks * MAX_EXISTING_PER_NEW_BLOCK >= this.#ledger.blockCount();
  }

  /** @throws LedgerError `InUse` during a publication. */
  requireIdle(): void {
    if (this.#isPublishing)
      throw storeError("InUse", "a sync is building the ledger's indexes; wait until it has finished");
  }

  /**
   * Indexes the deferred blocks, if there are any, and makes them visible.
   *
   * @throws the errors of `LedgerStore.appendBlock`. The blocks before a rejected one are visible, and the others are deleted.
   * After an abort or a failed write, the remaining blocks stay deferred.
   */
  async publish(options: PublishOptions = {}): Promise<void> {
    const stored = this.storedCount();
    const { blockCount = stored, signal, onBlock = () => {}, onIndexing } = options;
    const end = min(blockCount, stored);
    if (end <= this.#ledger.blockCount()) return;
    this.requireIdle();
    signal?.throwIfAborted();
    this.#isPublishing = true;
    try {
      for (const share of this.#runSteps(end, onBlock)) {
        onIndexing?.(share);
        await setImmediate();
        signal?.throwIfAborted();
      }
    } finally {
      this.#isPublishing = false;
    }
    const { rejected } = this;
    this.rejected = undefined;
    // An ordinary append reports the first rule that the block violates.
    if (rejected?.index === this.#ledger.blockCount()) await this.#ledger.appendPrepared([rejected], onBlock);
  }

  /**
   * Indexes the deferred blocks synchronously, so that an ordinary append cannot replace them. If `block` is the first
   * of them, only that block becomes visible, and the result is true.
   *
   * @throws LedgerError `InUse` during a publication, or `IO`.
   */
  publishBefore(block: PreparedBlock): boolean {
    this.requireIdle();
    const [visible, stored] = [this.#ledger.blockCount(), this.storedCount()];
    if (stored === visible) return false;
    const first = this.#findStored(visible);
    const isFirst = first !== undefined && block.faults.length === 0 && equalBytes(block.id, first.id);
    Array.from(this.#runSteps(isFirst ? visible + 1n : stored, () => {}));
    // If a deferred block was invalid, the caller's block can take its place, and gets its own checks.
    this.rejected = undefined;
    return isFirst && this.#ledger.blockCount() > visible;
  }

  *#runSteps(end: bigint, onBlock: (index: bigint) => void): Generator<number> {
    const [tables, ledger] = [this.#tables, this.#ledger];
    const started = performance.now();
    const runs = yield* this.#collectRuns(end);
    const total = runs.reduce((sum, run) => sum + run.entryCount, 0);
    let validEnd = end;
    let loaded = 0;
    for (const batch of mergeRuns(runs, this.limits.stepEntries)) {
      validEnd = tables.write(() => this.#load(batch, validEnd));
      loaded += batch.length / ENTRY_BYTES;
      yield loaded / total;
    }
    const seconds = (performance.now() - started) / 1000 / Number(end - ledger.blockCount());
    for (let from = ledger.blockCount(); from < validEnd; from = ledger.blockCount()) {
      const to = min(from + this.limits.stepBlocks, validEnd);
      const invalid = this.#reveal(from, to);
      if (invalid !== undefined) {
        validEnd = invalid;
        continue;
      }
      ledger.reportPublished(from, to, seconds);
      for (let index = from; index < to; index++) onBlock(index);
      yield 1;
    }
    if (validEnd === end) return;
    const rejected = prepareBlock(tables.unfiltered(() => ledger.blockData(validEnd)));
    for (const _ of discardDeferred(tables)) yield 1;
    this.rejected = rejected;
  }

  /** Returns runs that cover the deferred blocks before `end`. Rebuilds those that are missing or damaged. */
  *#collectRuns(end: bigint): Generator<number, Run[]> {
    const starts = this.#runs.listStarts();
    const runs: Run[] = [];
    for (let first = this.#ledger.blockCount(); first < end;) {
      const run =
        this.#runs.find(first, (index) => this.#findStored(index)?.id) ??
        this.#tables.write(() => this.#rebuildRun(first, end, starts));
      runs.push(run);
      first = run.end;
      yield 0;
    }
    return runs;
  }

  #rebuildRun(first: bigint, end: bigint, starts: ReadonlySet<bigint>): Run {
    const ledger = this.#ledger;
    const blocks: BlockKeys[] = [];
    for (let index = first, entries = 0; index < end && entries < this.limits.stepEntries; index++) {
      if (index > first && starts.has(index)) break;
      const { keyImages, outputs } = ledger.blockContents(index);
      const rows = {
        keyImages,
        hashes: outputs.map(txOutHash),
        publicKeys: outputs.map(({ publicKey }) => publicKey),
      };
      blocks.push({ block: ledger.block(index), rows, txOutIndex: ledger.firstTxOutIndexOfBlock(index) });
      entries += keyImages.length + 2 * outputs.length;
    }
    return this.#runs.write(blocks);
  }

  /** Stores sorted entries. Returns the first block that repeats one of their keys, or `end` if that is lower. */
  #load(batch: Uint8Array, end: bigint): bigint {
    const entry = Buffer.alloc(ENTRY_BYTES);
    const [key, value] = [entry.subarray(1, VALUE_OFFSET), entry.subarray(VALUE_OFFSET)];
    let validEnd = end;
    // Ascending inserts between existing keys leave each page half full. The second pass, with 4 of every 9 entries, fills them.
    for (const pass of [0, 1]) {
      for (let i = 0; i < batch.length / ENTRY_BYTES; i++) {
        if ((i % 9) % 2 !== pass) continue;
        copyEntry(batch, i * ENTRY_BYTES, entry, 0);
        const name = INDEX_TABLES[entry[0]!]!;
        if (this.#tables.putIfAbsent(name, key, value)) continue;
        validEnd = min(validEnd, this.#keepEarlier(name, key, value) ?? end);
      }
    }
    return validEnd;
  }

  /** Keeps the earlier of two entries with one key. Returns the block of the later one, or undefined if they are equal. */
  #keepEarlier(name: (typeof INDEX_TABLES)[number], key: Uint8Array, value: Uint8Array): bigint | undefined {
    const read = name === "keyImages" ? readU64le : readU64be;
    const [stored, added] = [read(this.#tables.get(name, key)!), read(value)];
    if (added === stored) return undefined;
    if (added < stored) this.#tables.put(name, key, value);
    const later = max(added, stored);
    return name === "keyImages" ? later : this.#ledger.blockIndexOfTxOut(later);
  }

  /** Makes indexed blocks visible with their minting state. If a block violates a minting rule, only returns its index. */
  #reveal(from: bigint, to: bigint): bigint | undefined {
    const tables = this.#tables;
    const mints = new MintStore(tables);
    let index = from;
    try {
      tables.write(() => {
        assertInvariant(from === readBlockCount(tables), "blocks become visible in order");
        assertInvariant(to <= this.storedCount(), "only stored blocks become visible");
        for (; index < to; index++) {
          const minting = {
            mintTxs: mints.mintTxs(index),
            validatedMintConfigTxs: mints.validatedMintConfigTxs(index),
          };
          mints.applyBlock(index, minting);
        }
        tables.put("counts", BLOCK_COUNT_KEY, integerKey(to));
        tables.put("txOutCounts", TX_OUT_COUNT_KEY, integerKey(new TxOutStore(tables).countBefore(to)));
        if (to < this.storedCount()) return;
        this.#runs.removeAll();
        tables.remove("counts", STORED_COUNT_KEY);
      });
      return undefined;
    } catch (error) {
      if (index < to && error instanceof LedgerError && error.code !== "IO") return index;
      throw error;
    }
  }

  #findStored(index: bigint): Block | undefined {
    if (index < 0n || index >= this.storedCount()) return undefined;
    return this.#tables.unfiltered(() => this.#ledger.block(index));
  }
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}

function min(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}
