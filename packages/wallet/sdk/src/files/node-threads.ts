import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import { requireType } from "../check-options.ts";
import type { CheckReply, CheckRequest } from "../scan/check-messages.ts";
import type { ScanThreadEvents, ScanThreads } from "../scan/thread-checker.ts";

/** How long an unused thread waits for another scan. A first sync scans each range of blocks as it arrives. */
const IDLE_MS = 10_000;
/** The threads are shared and stay warm, so they pay off for about one range of a ledger's first sync. */
const MIN_OUTPUTS = 2_000n;

/**
 * Returns a pool of Node.js worker threads for scanning. All scans that use the pool share its threads, which start on
 * demand and do not keep the process alive. `count` defaults to the number of cores.
 */
export function nodeThreads(count: number = availableParallelism()): ScanThreads {
  requireType("nodeThreads", "count", "number", count);
  const threads = Array.from({ length: count }, () => new SharedThread());
  let turn = 0;
  return {
    count,
    minOutputs: MIN_OUTPUTS,
    start(events) {
      const thread = threads[turn++ % count]!;
      return { ask: (request) => thread.ask(request, events), terminate: () => thread.leave(events) };
    },
  };
}

/** The number of requests that a thread holds, so that it does not wait for the next one. */
const MAX_SENT = 2;

interface Job {
  readonly request: CheckRequest;
  /** The scan that made the request, or undefined if it has ended. */
  scan: ScanThreadEvents | undefined;
}

/** A thread that handles the requests of several scans in order. */
class SharedThread {
  #worker: Worker | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  readonly #sent: Job[] = [];
  #waiting: Job[] = [];

  ask(request: CheckRequest, scan: ScanThreadEvents): void {
    this.#waiting.push({ request, scan });
    this.#send();
  }

  /** Discards a scan's requests. */
  leave(scan: ScanThreadEvents): void {
    this.#waiting = this.#waiting.filter((job) => job.scan !== scan);
    for (const job of this.#sent) if (job.scan === scan) job.scan = undefined;
  }

  #send(): void {
    clearTimeout(this.#idleTimer);
    for (const job of this.#waiting.splice(0, MAX_SENT - this.#sent.length)) {
      this.#worker ??= this.#start();
      this.#worker.ref();
      this.#worker.postMessage(job.request);
      this.#sent.push(job);
    }
    if (this.#sent.length > 0) return;
    this.#worker?.unref();
    this.#idleTimer = setTimeout(() => this.#stop(new Error("the scan thread was idle")), IDLE_MS).unref();
  }

  #start(): Worker {
    const worker = new Worker(new URL("./node-thread.ts", import.meta.url), {
      resourceLimits: { maxYoungGenerationSizeMb: 16 },
    });
    const fail = (reason: unknown) => worker === this.#worker && this.#stop(reason);
    worker.on("message", (reply: CheckReply) => {
      if (worker !== this.#worker) return;
      this.#sent.shift()?.scan?.onReply(reply);
      this.#send();
    });
    worker.on("error", fail);
    worker.on("exit", (code) => fail(new Error(`a scan thread exited with code ${code}`)));
    return worker;
  }

  #stop(reason: unknown): void {
    void this.#worker?.terminate();
    this.#worker = undefined;
    const jobs = [...this.#sent.splice(0), ...this.#waiting.splice(0)];
    for (const scan of new Set(jobs.map((job) => job.scan))) scan?.onFailure(reason);
  }
}
