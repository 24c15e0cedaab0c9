import { abortable } from "@mobilecoin-ts/runtime";
import { BLOCK_LIMIT } from "@mobilecoin-ts/wire/limits";
import { LedgerError } from "./error.ts";
import { Throughput } from "./throughput.ts";

/** The tag of length-delimited field 1, the only field in a merged file. */
const BLOCK_TAG = 0x0a;
/** The size of a tag plus the longest length prefix. */
const MAX_HEADER_BYTES = 6;
/** The maximum number of buffered bytes. Beyond this limit, the download pauses or the oldest blocks are dropped. */
const MAX_WAITING_BYTES = 8 * 1024 * 1024;
/** The size at which `takeRun` stops adding blocks. */
const MAX_RUN_BYTES = 1024 * 1024;
/**
 * The download stops if no block is requested for this many milliseconds. A reader of runs cancels the download itself, and
 * pauses while a slow disk commits a range.
 */
const IDLE_TIMEOUT_MS = { blocks: 5_000, runs: 30_000 };

/** The merged files of one archive. A merged file can be opened only at its first block. */
export interface MergedFiles {
  /** Returns whether a merged file could start at a block. */
  canStartAt(index: bigint): boolean;
  /**
   * Starts downloading the largest merged file that starts at a block, if there is one.
   *
   * @param maxBlocks The preferred size limit. A larger file is used only if there is no other.
   * @param onResponse Called whenever the archive responds that it has or lacks a file.
   */
  open(index: bigint, signal: AbortSignal, maxBlocks?: number, onResponse?: () => void): Promise<void>;
  /** Returns whether an open merged file can still provide a block. */
  covers(index: bigint): boolean;
  /** @internal Returns the open merged file that covers a block. */
  fileAt?(index: bigint): MergedFile | undefined;
  /** @internal Returns the sizes of the merged files that could start at a block, largest first. */
  listSizes?(index: bigint): readonly bigint[];
  /**
   * @internal Opens a file of at most `size` blocks, which pauses after `allowance` bytes until it is read. Returns undefined
   * if there is none or the request fails. The caller must cancel the file.
   */
  prefetch?(
    index: bigint,
    size: bigint,
    allowance: number,
    signal: AbortSignal,
  ): Promise<MergedFile | undefined>;
}

/** Splits a merged archive file into encoded blocks, yielding each as soon as it is complete. */
async function* splitMergedFile(parts: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const queue = new ByteQueue();
  let length: number | undefined;
  for await (const part of parts) {
    queue.push(part);
    for (;;) {
      length ??= takeHeader(queue);
      if (length === undefined || queue.length < length) break;
      yield queue.take(length);
      length = undefined;
    }
  }
  if (length !== undefined || queue.length > 0) throw notMerged("it ends in the middle of a block");
}

function takeHeader(queue: ByteQueue): number | undefined {
  const header = queue.peek(MAX_HEADER_BYTES);
  if (header.length === 0) return undefined;
  if (header[0] !== BLOCK_TAG) throw notMerged("it is not a list of blocks");
  let length = 0;
  for (let i = 1; i < header.length; i++) {
    length += (header[i]! & 0x7f) * 2 ** (7 * (i - 1));
    if (header[i]! >= 0x80) continue;
    if (length > BLOCK_LIMIT.maxBytes) throw notMerged(`it contains an oversized block of ${length} bytes`);
    queue.take(i + 1);
    return length;
  }
  if (header.length === MAX_HEADER_BYTES) throw notMerged("the length of a block cannot be read");
  return undefined;
}

function notMerged(reason: string): LedgerError<"archive"> {
  return new LedgerError("archive", "InvalidBlockReceived", `invalid merged file: ${reason}`);
}

/** A byte queue that is written and read in chunks of different sizes. Each byte is copied once. */
class ByteQueue {
  #parts: Uint8Array[] = [];
  /** The number of bytes already consumed from the first chunk. */
  #offset = 0;
  length = 0;

  push(part: Uint8Array): void {
    if (part.length === 0) return;
    this.#parts.push(part);
    this.length += part.length;
  }

  /** Returns up to `count` bytes without consuming them. */
  peek(count: number): Uint8Array {
    const bytes = new Uint8Array(Math.min(count, this.length));
    let filled = 0;
    for (let i = 0; filled < bytes.length; i++) {
      const part = this.#parts[i]!.subarray(i === 0 ? this.#offset : 0);
      bytes.set(part.subarray(0, bytes.length - filled), filled);
      filled += part.length;
    }
    return bytes;
  }

  take(count: number): Uint8Array {
    const bytes = this.peek(count);
    this.length -= count;
    let end = this.#offset + count;
    let used = 0;
    while (used < this.#parts.length && end >= this.#parts[used]!.length) end -= this.#parts[used++]!.length;
    this.#parts.splice(0, used);
    this.#offset = end;
    return bytes;
  }
}

/**
 * A merged archive file that is being downloaded. Each block is available as soon as it arrives, so the first block can
 * be read quickly even from a large file on a slow link.
 */
export class MergedFile {
  readonly first: bigint;
  readonly throughput: Throughput = new Throughput();
  /** The number of blocks in the whole file. */
  readonly size: bigint;
  /** Resolves when the download has ended, for any reason. */
  readonly finished: Promise<void>;
  readonly #stop: AbortController;
  /** The buffered blocks in ascending order, keyed by block index. */
  readonly #waiting = new Map<bigint, Uint8Array>();
  #waitingBytes = 0;
  #receivedBytes = 0;
  #wholeBlockBytes = 0;
  /** The number of bytes that may be received before the first block is requested. */
  #allowance: number | undefined;
  /** The index of the next block to arrive. */
  #next: bigint;
  #ended = false;
  #waiters = 0;
  #lastRequestedAt = performance.now();
  #idleMs = IDLE_TIMEOUT_MS.blocks;
  #change = Promise.withResolvers<void>();

  /**
   * @param stop The controller that aborts the transfer of `parts`.
   * @param onEnd Called once when the download ends. `isValid` is true if the file was valid and not truncated.
   * @param allowance The number of bytes at which a prefetched file pauses until a block is requested.
   */
  constructor(
    first: bigint,
    size: bigint,
    parts: AsyncIterable<Uint8Array>,
    stop: AbortController,
    onEnd: (isValid: boolean) => void,
    allowance?: number,
  ) {
    this.#allowance = allowance;
    this.first = first;
    this.#stop = stop;
    this.size = size;
    this.#next = first;
    this.finished = this.#receive(parts).then((isValid) => {
      this.#ended = true;
      this.#changed();
      onEnd(isValid);
    });
  }

  /** Returns whether the block at an index is buffered or may still arrive. */
  covers(index: bigint): boolean {
    if (index < this.first || index >= this.first + this.size) return false;
    return this.#waiting.has(index) || (!this.#ended && index >= this.#next);
  }

  /** Returns whether the block at an index is buffered. */
  has(index: bigint): boolean {
    return this.#waiting.has(index);
  }

  get receivedBytes(): number {
    return this.#receivedBytes;
  }

  get receivedBlocks(): number {
    return Number(this.#next - this.first);
  }

  /** The average size of the received blocks. */
  get bytesPerBlock(): number {
    return this.#wholeBlockBytes / this.receivedBlocks;
  }

  get isDownloading(): boolean {
    return !this.#ended;
  }

  get isExhausted(): boolean {
    return this.#ended && this.#waiting.size === 0;
  }

  /**
   * Resolves once the block at an index is buffered or can no longer arrive.
   *
   * @param onProgress Called whenever bytes arrive during the wait.
   */
  async waitFor(index: bigint, signal?: AbortSignal, onProgress?: () => void): Promise<void> {
    this.#allowance = undefined;
    this.#waiters += 1;
    this.#changed();
    try {
      while (!this.has(index) && this.covers(index)) {
        await abortable(this.#change.promise, signal);
        onProgress?.();
      }
    } finally {
      this.#waiters -= 1;
      this.#lastRequestedAt = performance.now();
    }
  }

  /**
   * Waits for a block, removes it from the buffer and returns its bytes. Each block can be taken only once.
   *
   * @returns The bytes, or undefined if the file does not provide the block.
   */
  async take(index: bigint, signal?: AbortSignal, onProgress?: () => void): Promise<Uint8Array | undefined> {
    await this.waitFor(index, signal, onProgress);
    return this.#drop(index);
  }

  /** Removes up to `limit` consecutive blocks from the buffer, starting at `from`, and returns their bytes. */
  takeRun(from: bigint, limit: number): Uint8Array[] {
    const run: Uint8Array[] = [];
    for (let size = 0; run.length < limit && size < MAX_RUN_BYTES;) {
      const bytes = this.#drop(from + BigInt(run.length));
      if (bytes === undefined) break;
      run.push(bytes);
      size += bytes.length;
    }
    this.#lastRequestedAt = performance.now();
    this.#idleMs = IDLE_TIMEOUT_MS.runs;
    this.#allowance = undefined;
    this.#changed();
    return run;
  }

  /** Stops the download and discards the buffered blocks. */
  cancel(): void {
    this.#stop.abort();
    this.#ended = true;
    this.#waiting.clear();
    this.#changed();
  }

  async #receive(parts: AsyncIterable<Uint8Array>): Promise<boolean> {
    try {
      for await (const bytes of splitMergedFile(this.#notifyOnChunks(this.throughput.measure(parts)))) {
        if (this.#ended) break;
        this.#waiting.set(this.#next, bytes);
        this.#waitingBytes += bytes.length;
        this.#wholeBlockBytes += bytes.length;
        this.#next += 1n;
        this.#changed();
        if (this.#next === this.first + this.size || !(await this.#shouldContinue())) break;
      }
      return this.#next > this.first;
    } catch {
      // The remaining blocks will be fetched as single files.
      return false;
    }
  }

  async *#notifyOnChunks(parts: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const part of parts) {
      this.#receivedBytes += part.length;
      yield part;
      this.#changed();
      // The pause is between chunks, so that an incomplete block counts toward the allowance too.
      if (this.#isOverAllowance) await this.#awaitFirstRequest();
      if (this.#ended) return;
    }
  }

  get #isOverAllowance(): boolean {
    return this.#allowance !== undefined && this.#receivedBytes >= this.#allowance;
  }

  /** Waits until a block is requested. Cancels the download if that takes so long that the server may disconnect. */
  async #awaitFirstRequest(): Promise<void> {
    const timer = setTimeout(() => this.cancel(), IDLE_TIMEOUT_MS.runs);
    while (this.#isOverAllowance && !this.#ended) await this.#change.promise;
    clearTimeout(timer);
  }

  /**
   * Returns whether the download should continue, pausing while the buffer is full. Returns false if no block has been
   * requested recently.
   */
  async #shouldContinue(): Promise<boolean> {
    while (!this.#ended) {
      if (this.#allowance !== undefined) return true;
      if (this.#waiters > 0) {
        // The waiting caller needs the newest block or a later one, so drop the oldest ones.
        for (const index of this.#waiting.keys()) {
          if (this.#waitingBytes <= MAX_WAITING_BYTES || this.#waiting.size === 1) break;
          this.#drop(index);
        }
        return true;
      }
      const leftMs = this.#lastRequestedAt + this.#idleMs - performance.now();
      if (leftMs <= 0) return false;
      if (this.#waitingBytes <= MAX_WAITING_BYTES) return true;
      const timer = setTimeout(() => this.#changed(), leftMs);
      await this.#change.promise;
      clearTimeout(timer);
    }
    return false;
  }

  #drop(index: bigint): Uint8Array | undefined {
    const bytes = this.#waiting.get(index);
    this.#waiting.delete(index);
    this.#waitingBytes -= bytes?.length ?? 0;
    return bytes;
  }

  #changed(): void {
    const { resolve } = this.#change;
    this.#change = Promise.withResolvers();
    resolve();
  }
}
