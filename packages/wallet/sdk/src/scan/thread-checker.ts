import { type CheckReply, type CheckRequest, readCheckReply } from "./check-messages.ts";
import type { CheckedOutputs } from "./check-outputs.ts";
import { type CheckOptions, checkHere, type OutputChecker } from "./output-checker.ts";
import { encodeOutputs } from "./scannable-outputs.ts";
import type { ScannedBlock } from "./scanned-block.ts";

/** The callbacks for a scan thread's events. */
export interface ScanThreadEvents {
  /** Called with each response, in the order of the requests. */
  readonly onReply: (reply: CheckReply) => void;
  /** Called if the thread fails. It sends no more responses afterwards. */
  readonly onFailure: (reason: unknown) => void;
}

/** A thread that checks outputs. */
export interface ScanThread {
  ask(request: CheckRequest): void;
  /** Ends this scan's use of the thread immediately, even if it is busy. */
  terminate(): void;
}

/** Threads for scanning: `nodeThreads()` in Node.js, `webThreads()` in browsers. */
export interface ScanThreads {
  /** The number of threads to start. */
  readonly count: number;
  /** @internal The number of outputs from which a scan uses the threads. */
  readonly minOutputs?: bigint;
  start(events: ScanThreadEvents): ScanThread;
}

interface Waiting {
  readonly resolve: (reply: CheckReply) => void;
  readonly reject: (reason: unknown) => void;
}

/** A scan thread and its pending requests. */
class BusyThread {
  readonly #thread: ScanThread;
  readonly #waiting: Waiting[] = [];
  isOver = false;

  constructor(threads: ScanThreads) {
    this.#thread = threads.start({
      onReply: (reply) => this.#waiting.shift()?.resolve(reply),
      onFailure: (reason) => this.end(reason),
    });
  }

  get load(): number {
    return this.#waiting.length;
  }

  ask(request: CheckRequest): Promise<CheckReply> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      this.#thread.ask(request);
    });
  }

  end(reason: unknown): void {
    this.isOver = true;
    this.#thread.terminate();
    for (const { reject } of this.#waiting.splice(0)) reject(reason);
  }
}

/**
 * Checks outputs on several threads. If a thread fails, for example because the page cannot load workers, its batch is
 * checked on the calling thread.
 */
export class ThreadChecker implements OutputChecker {
  readonly batchSize = 1024;
  readonly batchesAhead: number;
  readonly #options: CheckOptions;
  readonly #threads: readonly BusyThread[];
  #isDisposed = false;

  constructor(options: CheckOptions, threads: ScanThreads) {
    this.#options = options;
    this.#threads = Array.from({ length: threads.count }, () => new BusyThread(threads));
    // Queue a second batch for each thread, so that none is idle.
    this.batchesAhead = 2 * threads.count;
  }

  async check(blocks: readonly ScannedBlock[]): Promise<CheckedOutputs> {
    const [idlest] = this.#threads.filter(({ isOver }) => !isOver).sort((a, b) => a.load - b.load);
    if (idlest !== undefined) {
      const { viewPrivateKey, highestTokenId } = this.#options;
      const outputs = encodeOutputs(blocks);
      try {
        return readCheckReply(
          await idlest.ask({ viewPrivateKey: viewPrivateKey.toBytes(), outputs, highestTokenId }),
        );
      } catch (error) {
        if (this.#isDisposed) throw error;
      }
    }
    return checkHere(blocks, this.#options);
  }

  [Symbol.dispose](): void {
    this.#isDisposed = true;
    for (const thread of this.#threads) thread.end(new Error("the scan has ended"));
  }
}
