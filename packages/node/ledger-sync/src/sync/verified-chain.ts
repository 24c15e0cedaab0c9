/**
 * Reads a network's blocks without storing them. Every block matches a header on which a quorum of nodes agrees, as in
 * `LedgerSync`. Each read has its own quorum, so it can start at any block. Timestamps come from `TimeFinder`.
 */
import { setImmediate } from "node:timers/promises";
import {
  blockRowsCodec,
  type PreparedBlock,
  prepareDownloads,
  prepareFiles,
} from "@mobilecoin-ts/ledger-store/internal";
import {
  abortable,
  type Clock,
  LruMap,
  pause,
  reasonOf,
  systemClock,
  withTimeLimit,
} from "@mobilecoin-ts/runtime";
import { type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import { LedgerSyncError } from "../error.ts";
import type { PolledBlockSource } from "../sources/block-source.ts";
import { type ArchiveSourceOptions, archiveSource } from "../sources/contents-source.ts";
import { type BlockTime, TimeFinder } from "../times/time-finder.ts";
import { type Patience, SourceRotation, withContents } from "./download-contents.ts";
import type { FollowLedgerOptions } from "./follow-ledger.ts";
import { HeaderFeed } from "./header-feed.ts";
import type { SyncStall } from "./sync-stall.ts";

/** The time within which a quorum must report the same height. */
const POLL_TIME_LIMIT_MS = 5_000;
const REPOLL_MS = 250;
/** A caller is waiting for each read, so a stall is reported sooner than in a ledger's sync. */
const PATIENCE: Patience = { idleMs: 10_000, maxRetryMs: 1_000 };
/** The longest search for one block's time. It exceeds a `TimeFinder`'s waits, unless no archive responds at all. */
const TIME_SEARCH_LIMIT_MS = 40_000;
/** The size of the smallest merged archive file. */
const MIN_MERGED_BLOCKS = 100n;
/** How long a failed read is reported. A scan repeats its read sooner, but a single lookup does not. */
const READ_STALL_MS = 60_000;
const REMEMBERED_READS = 1_000;

const PREPARER = { runsAhead: 2, prepare: async (files: readonly Uint8Array[]) => prepareFiles(files) };

type Options = Pick<FollowLedgerOptions, "network" | "peers" | "archives" | "clock" | "log" | "signal"> &
  Pick<ArchiveSourceOptions, "observe">;

interface Heights {
  readonly blockCount: bigint;
  readonly txOutCount: bigint;
}

interface VerifiedBlock {
  readonly index: bigint;
  readonly firstTxOutIndex: bigint;
  readonly outputs: readonly TxOut[];
  readonly keyImages: readonly Uint8Array[];
  /** The archives' timestamp in Unix seconds, or the local time if that is earlier. */
  readonly signedAt: bigint | undefined;
  /** Whether the next block may need another download. */
  readonly endsRun: boolean;
}

interface Sources {
  readonly contents: SourceRotation;
  readonly times: TimeFinder;
}

export class VerifiedChain {
  readonly #options: Options & { readonly clock: Clock };
  /** The sources of short reads. Each long read has its own, because a source streams one merged file at a time. */
  readonly #singleFiles: Sources;
  /** The nearest time before each block at which a read has ended, so that the next read needs no search. */
  readonly #earlierTimes = new LruMap<bigint>(REMEMBERED_READS);
  #heights: Heights | undefined;
  #pollStall: SyncStall | undefined;
  #failedRead: { readonly index: bigint; readonly at: number; readonly stall: SyncStall } | undefined;

  constructor(options: Options) {
    this.#options = { clock: systemClock, ...options };
    this.#singleFiles = this.#openSources({ mergeBuckets: [] });
  }

  /** The reason why blocks are unavailable, if there is one. */
  get stall(): SyncStall | undefined {
    const failed = this.#failedRead;
    const isRecent = failed !== undefined && this.#options.clock.now() - failed.at < READ_STALL_MS;
    return this.#pollStall ?? (isRecent ? failed.stall : undefined);
  }

  /** Polls the nodes, and returns the size of the chain. @throws LedgerSyncError `NoSafeBlocks` */
  async readHeights(): Promise<Heights> {
    try {
      const index = await this.#pollNewestIndex();
      if (this.#heights?.blockCount !== index + 1n) {
        using headers = await this.#openHeaders(index, index + 1n, this.#options.signal);
        this.#heights = { blockCount: index + 1n, txOutCount: headers.at(index).cumulativeTxOutCount };
      }
      this.#pollStall = undefined;
      return this.#heights;
    } catch (error) {
      this.#options.signal.throwIfAborted();
      this.#pollStall = { cause: "noQuorum", reason: reasonOf(error) };
      throw error;
    }
  }

  /**
   * Yields all blocks from `from` to `to - 1`, and waits for the missing ones as long as an archive makes progress.
   *
   * @throws LedgerSyncError `NoSafeBlocks`, or `NoTransactionData` after ten seconds without progress.
   * @throws The reason of the chain's signal, if it aborts.
   */
  async *blocks(from: bigint, to: bigint): AsyncGenerator<VerifiedBlock> {
    const { contents, times } = to - from < MIN_MERGED_BLOCKS ? this.#singleFiles : this.#openSources({});
    const finished = new AbortController();
    const signal = AbortSignal.any([this.#options.signal, finished.signal]);
    let index = from;
    let earlier = this.#earlierTimes.get(String(from));
    try {
      while (index < to) {
        using headers = await this.#openHeaders(index, to, signal);
        for await (const run of this.#download(headers, contents, signal)) {
          const following = Number((this.#heights?.blockCount ?? to) - index) - run.length;
          const results = await this.#limitSearch(signal, (limited) =>
            times.find(run.slice(index === 0n ? 1 : 0), earlier, limited, following),
          );
          for (const prepared of run) {
            const time = results.find((result) => result.index === index)?.found?.signedAt;
            earlier = time ?? earlier;
            if (this.#failedRead?.index === index) this.#failedRead = undefined;
            const block = this.#decode(prepared, headers.take(index++).cumulativeTxOutCount, time);
            yield { ...block, endsRun: prepared === run.at(-1) };
          }
          // Blocks from a merged file arrive without any I/O, so let timers and requests run.
          if (run.length > 1) await setImmediate();
        }
        // A download ends before its headers only if the archives have stalled.
        if (index === headers.end) continue;
        const text = `no archive has the contents of block ${index} (${contents.reasons()})`;
        throw new LedgerSyncError("sync", "NoTransactionData", text, { data: { blockIndex: index } });
      }
    } catch (error) {
      this.#options.signal.throwIfAborted();
      const lacksHeaders = error instanceof LedgerSyncError && error.code === "NoSafeBlocks";
      const cause = lacksHeaders ? "noAgreement" : "archivesUnreadable";
      const stall = { cause, reason: reasonOf(error), blockIndex: index } as const;
      // A scan of old blocks must not hide that a newer block is unavailable.
      if (index >= (this.stall?.blockIndex ?? 0n))
        this.#failedRead = { index, at: this.#options.clock.now(), stall };
      throw error;
    } finally {
      if (earlier !== undefined) this.#earlierTimes.set(String(index), earlier);
      finished.abort();
    }
  }

  /** Returns a block index that one quorum has reached and another has not passed. Earlier polls do not count. */
  async #pollNewestIndex(): Promise<bigint> {
    const { peers, network, clock, signal } = this.#options;
    const reported = new Map<string, bigint>();
    const isQuorum = (test: (index: bigint) => boolean) =>
      network.isBlockingAndQuorum([...reported].flatMap(([name, index]) => (test(index) ? [name] : [])));
    const isNewest = (index: bigint) => isQuorum((one) => one >= index) && isQuorum((one) => one <= index);
    let newest: bigint | undefined;
    const poll = async (peer: PolledBlockSource, limited: AbortSignal): Promise<bigint> => {
      while (newest === undefined) {
        limited.throwIfAborted();
        // The error below lists the nodes that do not respond.
        const info = await abortable(peer.lastBlockInfo(limited), limited).catch(() => undefined);
        if (info !== undefined) {
          reported.set(peer.name, info.index);
          network.observeHeight({ responderId: peer.name, publicKey: new Uint8Array(0) }, info.index);
          newest ??= [...new Set(reported.values())].find(isNewest);
        }
        if (newest === undefined) await pause(clock, REPOLL_MS, limited);
      }
      return newest;
    };

    const polls = peers.map((peer) =>
      withTimeLimit(clock, POLL_TIME_LIMIT_MS, signal, "the poll timed out", (limited) =>
        poll(peer, limited),
      ),
    );
    return Promise.any(polls).catch(() => {
      const states = peers.map(({ name }) =>
        reported.has(name) ? `${name} is at block ${reported.get(name)}` : `${name} does not respond`,
      );
      const text = `too few peers agree on the newest block to form a quorum: ${states.join(", ")}`;
      throw new LedgerSyncError("sync", "NoSafeBlocks", text);
    });
  }

  #openSources(options: ArchiveSourceOptions): Sources {
    const { archives, clock, observe } = this.#options;
    const sources = archives.map((archive) =>
      typeof archive === "string" ? archiveSource(archive, { ...options, attempts: 1, observe }) : archive,
    );
    // A search of the only archive would repeat the download.
    const times = new TimeFinder(archives.length > 1 ? archives : [], { clock, observe });
    return { contents: new SourceRotation(sources, clock), times };
  }

  /** Returns the results of a search for times, which would wait forever if all archives stopped responding. */
  #limitSearch(signal: AbortSignal, search: (limited: AbortSignal) => AsyncIterable<BlockTime>) {
    const reason = "no archive responds";
    return withTimeLimit(this.#options.clock, TIME_SEARCH_LIMIT_MS, signal, reason, (limited, onProgress) =>
      Array.fromAsync(search(limited), (time) => {
        onProgress();
        return time;
      }),
    );
  }

  #openHeaders(start: bigint, end: bigint, signal: AbortSignal): Promise<HeaderFeed> {
    const limit = Number(end - start);
    return HeaderFeed.open({
      ...this.#options,
      latest: undefined,
      start,
      limit,
      random: Math.random,
      signal,
    });
  }

  /** Returns the contents of the headers, up to the first unavailable block. The download waits for the reader. */
  #download(headers: HeaderFeed, sources: SourceRotation, signal: AbortSignal) {
    const { readable, writable } = new TransformStream<readonly PreparedBlock[], readonly PreparedBlock[]>();
    const writer = writable.getWriter();
    void withContents(
      {
        ...this.#options,
        headers,
        sources,
        needsMetadata: false,
        prefersSigned: true,
        patience: PATIENCE,
        signal,
      },
      async (supply, limited) => {
        for await (const run of prepareDownloads(supply, PREPARER, headers.first, limited))
          await writer.write(run);
      },
    )
      .then(() => writer.close())
      .catch((error: unknown) => writer.abort(error))
      // Aborting fails only if the reader has already left.
      .catch(() => {});
    return readable;
  }

  #decode(
    { index, rows }: PreparedBlock,
    cumulativeTxOutCount: bigint,
    claimed?: bigint,
  ): Omit<VerifiedBlock, "endsRun"> {
    const { outputs, keyImages } = blockRowsCodec.decode(rows);
    const now = BigInt(Date.now()) / 1000n;
    return {
      index,
      firstTxOutIndex: cumulativeTxOutCount - BigInt(outputs.length),
      outputs: outputs.map((bytes) => txOutCodec.decode(bytes)),
      keyImages,
      signedAt: claimed !== undefined && claimed > now ? now : claimed,
    };
  }
}
