import { equalBytes } from "@mobilecoin-ts/crypto";
import { ArchiveRotation, type Block } from "@mobilecoin-ts/ledger";
import type { MergedRun } from "@mobilecoin-ts/ledger/internal";
import {
  type BlockSupply,
  METADATA_SINCE_VERSION,
  type PreparedBlock,
  prepareBlock,
} from "@mobilecoin-ts/ledger-store/internal";
import { abortable, type Clock, pause, reasonOf, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import { type ContentsSource, loggedName } from "../sources/contents-source.ts";
import type { HeaderFeed } from "./header-feed.ts";
import { WaitingClock } from "./waiting-clock.ts";

const DEFAULT_PATIENCE: Patience = { idleMs: 30_000, maxRetryMs: 60_000 };
/** The longest time without a whole block. It applies even if data keeps trickling in. */
const BLOCK_IDLE_MS = 600_000;
/** The idle timeout of a request to one source. */
const SOURCE_IDLE_MS = 15_000;
/** An archive usually publishes a block just after its node reports it, so retries start early and slow down gradually. */
const RETRY = { firstMs: 50, growth: 1.5 };

/** How a download waits for a block that no source has. */
export interface Patience {
  /** The longest time without any data, in milliseconds. */
  readonly idleMs: number;
  /** The longest pause between two attempts, in milliseconds. */
  readonly maxRetryMs: number;
}

export interface DownloadOptions {
  readonly headers: Pick<HeaderFeed, "at" | "findEnd" | "expects">;
  readonly sources: SourceRotation;
  /** Whether the sources must supply the blocks' metadata. */
  readonly needsMetadata: boolean;
  /** Whether to prefer the sources whose previous file was signed. */
  readonly prefersSigned?: boolean;
  readonly patience?: Patience;
  readonly clock: Clock;
  readonly log?: Logger | undefined;
  readonly signal: AbortSignal | undefined;
}

/** A rotation that also records why each source last failed. */
export class SourceRotation extends ArchiveRotation<ContentsSource> {
  readonly #reasons = new Map<ContentsSource, string>();

  override succeeded(source: ContentsSource): void {
    super.succeeded(source);
    this.#reasons.delete(source);
  }

  override failed(source: ContentsSource, reason = "block not found"): void {
    super.failed(source);
    this.#reasons.set(source, reason);
  }

  /** Whether a source has responded that it does not have a requested block. */
  get isBlockMissing(): boolean {
    return [...this.#reasons.values()].includes("block not found");
  }

  /** Returns a one-line summary of the last error of each failing source. */
  reasons(): string {
    const reasons = [...this.#reasons].map(([source, reason]) => `${loggedName(source)}: ${reason}`);
    return reasons.join("; ") || "no archive has responded in time";
  }
}

/**
 * Runs `work` with a supply of the contents of the agreed headers (03 section 2.12 steps 6 and 7). A block that no source
 * has is retried with backoff. If the sources stay idle for too long, the signal passed to `work` aborts, and this function
 * returns normally. Unlike in the reference, the timeout is reset whenever data arrives, unless it comes from a source
 * whose copy of that block was already rejected. Only the time during which `work` has a pending request counts.
 */
export function withContents(
  options: DownloadOptions,
  work: (supply: BlockSupply, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const clock = new WaitingClock(options.clock);
  const reason = "timed out waiting for the archives";
  const { idleMs } = options.patience ?? DEFAULT_PATIENCE;
  return withTimeLimit(clock, BLOCK_IDLE_MS, options.signal, reason, (outer, onBlock) =>
    withTimeLimit(clock, idleMs, outer, reason, (limited, onData) =>
      work(new AgreedContents(options, clock, onData, onBlock), limited).catch((error: unknown) => {
        if (!limited.aborted || error !== limited.reason) throw error;
      }),
    ),
  );
}

function lacksSignature({ index, signature }: PreparedBlock): boolean {
  return index > 0n && signature === undefined;
}

/** Supplies only blocks that match the agreed headers. */
class AgreedContents implements BlockSupply {
  readonly #options: DownloadOptions;
  readonly #waiting: WaitingClock;
  readonly #onData: () => void;
  readonly #onBlock: () => void;
  /** The runs that have not been verified yet, by the index of their last block. */
  readonly #runs = new Map<bigint, MergedRun>();

  constructor(options: DownloadOptions, waiting: WaitingClock, onData: () => void, onBlock: () => void) {
    this.#options = options;
    this.#waiting = waiting;
    this.#onData = onData;
    this.#onBlock = onBlock;
  }

  findEnd(index: bigint): Promise<bigint> {
    return this.#waiting.runDuring(this.#options.headers.findEnd(index));
  }

  async takeMerged(index: bigint, limit: number, signal: AbortSignal) {
    const { sources, headers, prefersSigned } = this.#options;
    const run = await this.#waiting.runDuring(
      sources.takeMerged(index, limit, signal, this.#onData, (later) => headers.expects(later)),
    );
    if (prefersSigned && run !== undefined) this.#runs.set(index + BigInt(run.blocks.length - 1), run);
    return run;
  }

  accepts(prepared: PreparedBlock): boolean {
    this.#runs.get(prepared.index)?.reportUnsigned?.(lacksSignature(prepared));
    this.#runs.delete(prepared.index);
    return this.#check(this.#options.headers.at(prepared.index), prepared) === undefined;
  }

  fetchBlock(index: bigint, signal: AbortSignal): Promise<PreparedBlock | undefined> {
    return this.#waiting.runDuring(this.#fetchWithRetries(index, signal));
  }

  async #fetchWithRetries(index: bigint, signal: AbortSignal): Promise<PreparedBlock | undefined> {
    const { headers, sources, clock, patience = DEFAULT_PATIENCE } = this.#options;
    const expected = headers.at(index);
    const rejected = new Set<ContentsSource>();
    for (let attempt = 1; !signal.aborted; attempt++) {
      const order = await sources.orderFor(index, signal, attempt === 1 ? this.#onData : undefined);
      const prepared = await sources.race(order, signal, async (source, request, onData) => {
        let hasData = false;
        const result = await this.#fetchFrom(source, expected, request, () => {
          hasData = true;
          onData();
          if (!rejected.has(source)) this.#onData();
        });
        if (result === undefined && hasData) rejected.add(source);
        return result;
      });
      if (prepared !== undefined) return prepared;
      await pause(
        clock,
        Math.min(RETRY.firstMs * RETRY.growth ** (attempt - 1), patience.maxRetryMs),
        signal,
      );
    }
    return undefined;
  }

  async #fetchFrom(
    source: ContentsSource,
    expected: Block,
    signal: AbortSignal,
    onData: () => void,
  ): Promise<PreparedBlock | undefined> {
    const { sources, clock, log } = this.#options;
    const describe = (reason: string) => ({ source: loggedName(source), block: `${expected.index}`, reason });
    try {
      const data = await withTimeLimit(
        clock,
        SOURCE_IDLE_MS,
        signal,
        "the request timed out",
        (limited, reset) => {
          const onProgress = (): void => {
            reset();
            onData();
          };
          return abortable(source.fetchBlock(expected.index, expected, limited, onProgress), limited);
        },
      );
      const prepared = data && prepareBlock(data);
      const reason = prepared === undefined ? "block not found" : this.#check(expected, prepared);
      if (reason === undefined) {
        sources.succeeded(source);
        if (this.#options.prefersSigned && prepared) sources.reportUnsigned(source, lacksSignature(prepared));
        return prepared;
      }
      sources.failed(source, reason);
      if (prepared === undefined) log?.debug(describe(reason), "trying the next source");
      else
        log?.warn(
          describe(reason),
          "failed to fetch a valid block from a source, so other archives are tried; replace this one if the failure persists",
        );
    } catch (error) {
      if (signal.aborted) return undefined;
      sources.failed(source, reasonOf(error));
      log?.warn(
        describe(reasonOf(error)),
        "failed to fetch a valid block from a source, so other archives are tried; replace this one if the failure persists",
      );
    }
    return undefined;
  }

  /** Returns the reason why a block cannot be used. If there is none, the block counts as progress. */
  #check(expected: Block, prepared: PreparedBlock): string | undefined {
    const { id, version, metadata, faults } = prepared;
    // A valid id covers all other fields of the header.
    if (faults.includes("id") || faults.includes("contentsHash") || !equalBytes(id, expected.id))
      return "TransactionsAndBlockMismatch";
    if (this.#options.needsMetadata) {
      if (metadata === undefined && version >= METADATA_SINCE_VERSION) return "the metadata is missing";
      if (faults.includes("foreignMetadata")) return "the metadata belongs to a different block";
    }
    this.#onData();
    this.#onBlock();
    return undefined;
  }
}
