import { equalBytes } from "@mobilecoin-ts/crypto";
import { blockSignatureCodec } from "@mobilecoin-ts/ledger";
import { type PreparedBlock, prepareFiles } from "@mobilecoin-ts/ledger-store/internal";
import { abortable, type Clock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { type ArchiveObserver, archiveSource, type ContentsSource } from "../sources/contents-source.ts";

/** A verified block's identity, with the encoded signature of one archive's copy. */
export type BlockCopy = Pick<PreparedBlock, "index" | "id" | "signature">;

/** The size of the smallest merged file. Larger files would mostly contain blocks that already have a time. */
export const FILE_BLOCKS = 100n;
/** The largest gap that is filled from single files, and the number of concurrent requests for them. */
const SINGLE_BLOCKS = 25;
const IDLE_LIMIT_MS = 5_000;
const REQUEST_LIMIT_MS = 30_000;

/** Reads the signatures of known blocks from one archive. */
export class SignatureReader {
  /** The time of the last request, if it failed. */
  failedAt: number | undefined;
  readonly #single: ContentsSource;
  readonly #merged: ContentsSource;
  readonly #clock: Clock;

  constructor(archive: string | ContentsSource, clock: Clock, observe?: ArchiveObserver) {
    const open = (mergeBuckets: readonly bigint[]) =>
      typeof archive === "string" ? archiveSource(archive, { attempts: 1, mergeBuckets, observe }) : archive;
    this.#single = open([]);
    this.#merged = open([FILE_BLOCKS]);
    this.#clock = clock;
  }

  /** Returns the archive's copies of consecutive blocks within one merged file, by index. A failure sets `failedAt`. */
  async read(blocks: readonly BlockCopy[], signal: AbortSignal): Promise<Map<bigint, BlockCopy>> {
    const copies = new Map<bigint, BlockCopy>();
    const ids = new Map(blocks.map(({ index, id }) => [index, id]));
    const add = (copy: BlockCopy): void => {
      const id = ids.get(copy.index);
      if (id !== undefined && equalBytes(id, copy.id)) copies.set(copy.index, copy);
    };

    try {
      if (blocks.length > SINGLE_BLOCKS) await this.#readMerged(blocks[0]!.index, add, signal);
      const missing = blocks.filter(({ index }) => !copies.has(index));
      while (missing.length > 0) {
        const batch = missing.splice(0, SINGLE_BLOCKS);
        await Promise.all(batch.map(({ index }) => this.#readSingle(index, add, signal)));
      }
      this.failedAt = undefined;
    } catch {
      signal.throwIfAborted();
      // The caller tries other archives.
      this.failedAt = this.#clock.now();
    }
    return copies;
  }

  async #readSingle(index: bigint, add: (copy: BlockCopy) => void, signal: AbortSignal): Promise<void> {
    const data = await this.#limit(signal, (limited, onData) =>
      this.#single.fetchBlock(index, undefined, limited, onData),
    );
    if (data === undefined) return;
    add({
      index,
      id: data.block.id,
      signature: data.signature && blockSignatureCodec.encode(data.signature),
    });
  }

  #readMerged(index: bigint, add: (copy: BlockCopy) => void, signal: AbortSignal): Promise<void> {
    const first = index - (index % FILE_BLOCKS);
    return this.#limit(signal, async (limited, onData) => {
      for (let next = first; next < first + FILE_BLOCKS;) {
        const run = await this.#merged.takeMerged?.(next, Number(FILE_BLOCKS), limited, onData);
        if (run === undefined) return;
        for (const copy of prepareFiles(run.blocks)) add(copy);
        next += BigInt(run.blocks.length);
        onData();
      }
    });
  }

  #limit<T>(signal: AbortSignal, work: (limited: AbortSignal, onData: () => void) => Promise<T>): Promise<T> {
    const reason = "the request timed out";
    return withTimeLimit(this.#clock, REQUEST_LIMIT_MS, signal, reason, (outer) =>
      withTimeLimit(this.#clock, IDLE_LIMIT_MS, outer, reason, (limited, onData) =>
        abortable(work(limited, onData), limited),
      ),
    );
  }
}
