import { Worker } from "node:worker_threads";
import { EnclaveError } from "../error.ts";
import { THREAD_LIMITS } from "../young-generation.ts";
import type { EnclaveTask, TaskPool } from "./environment.ts";

/** The `workerData` value that marks a thread as a pool worker. */
export const TASK_WORKER = "mobilecoin-enclave-task-worker";

/** A task that is sent to a worker. */
export interface TaskRequest {
  readonly id: number;
  readonly task: string;
  readonly input: Uint8Array;
}

export type TaskReply =
  { readonly id: number; readonly output: Uint8Array } | { readonly id: number; readonly error: string };

interface PendingTask {
  /** The size of the input, which stands for the amount of work. */
  readonly size: number;
  readonly resolve: (output: Uint8Array) => void;
  readonly reject: (error: EnclaveError) => void;
}

/**
 * Runs the named task and returns its output.
 *
 * @throws EnclaveError `UnknownCall` if the task does not exist.
 */
export async function runTask(
  tasks: ReadonlyMap<string, EnclaveTask>,
  name: string,
  input: Uint8Array,
): Promise<Uint8Array> {
  const task = tasks.get(name);
  if (task === undefined) throw new EnclaveError("UnknownCall", `unknown task ${name}`);
  return task(input);
}

/** Returns a pool that runs tasks in the calling thread. */
export function inlinePool(tasks: ReadonlyMap<string, EnclaveTask>): TaskPool {
  return { size: 0, run: (task, input) => runTask(tasks, task, input) };
}

interface PoolWorker {
  readonly worker: Worker;
  readonly waiting: Map<number, PendingTask>;
}

/**
 * A pool of threads that run the same bundle inside the enclave. By default, a task goes to the worker with the least
 * pending input. A worker that exits is replaced.
 */
export class WorkerPool implements TaskPool {
  readonly size: number;
  readonly #bundle: URL;
  readonly #workers: (PoolWorker | undefined)[];
  #next = 1;

  /** @param bundle The program's own file. */
  constructor(bundle: URL, size: number) {
    this.size = size;
    this.#bundle = bundle;
    this.#workers = Array.from({ length: size }, () => undefined);
    for (let slot = 0; slot < size; slot++) this.#start(slot);
  }

  run(task: string, input: Uint8Array, slot: number = this.#leastBusy()): Promise<Uint8Array> {
    // Replace a worker only when there is a task for it. Otherwise, workers that exit immediately would be restarted
    // forever.
    const { worker, waiting } = this.#workers[slot] ?? this.#start(slot);
    const request: TaskRequest = { id: this.#next++, task, input };
    return new Promise((resolve, reject) => {
      waiting.set(request.id, { size: input.length + 1, resolve, reject });
      worker.postMessage(request);
    });
  }

  #leastBusy(): number {
    const busy = this.#workers.map((worker) =>
      [...(worker?.waiting.values() ?? [])].reduce((sum, { size }) => sum + size, 0),
    );
    return busy.indexOf(Math.min(...busy));
  }

  #start(slot: number): PoolWorker {
    const worker = new Worker(this.#bundle, {
      workerData: TASK_WORKER,
      env: {},
      execArgv: [],
      resourceLimits: THREAD_LIMITS,
    });
    const waiting = new Map<number, PendingTask>();
    const started: PoolWorker = { worker, waiting };
    worker.on("message", (reply: TaskReply) => {
      const pendingTask = waiting.get(reply.id);
      waiting.delete(reply.id);
      if ("output" in reply) pendingTask?.resolve(reply.output);
      else pendingTask?.reject(new EnclaveError("CallFailed", reply.error));
    });
    const fail = (): void => {
      if (this.#workers[slot] === started) this.#workers[slot] = undefined;
      for (const { reject } of waiting.values()) {
        reject(new EnclaveError("Ended", "an enclave worker thread exited"));
      }
      waiting.clear();
    };
    worker.once("error", fail);
    worker.once("exit", fail);
    worker.unref();
    this.#workers[slot] = started;
    return started;
  }
}
