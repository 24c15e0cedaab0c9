import { releaseBytes } from "@mobilecoin-ts/crypto";
import type { EnclaveTask, TaskPool } from "@mobilecoin-ts/enclave/trusted";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { type Refusal, refusalCodec } from "../enclave-api/refusal.ts";
import { EnclaveRefusal, refusalOf } from "./refusal-of.ts";

/** A pure function that any of the enclave's threads can run. Its input is unencrypted, because it stays in the enclave. */
export interface Task<Input, Output> {
  readonly name: string;
  readonly input: Codec<Input>;
  readonly output: Codec<Output>;
  readonly run: (input: Input) => Output;
}

interface Reply {
  readonly output: Uint8Array;
  readonly refusal: Refusal | undefined;
}

const replyCodec = message<Reply>("TaskReply", {
  output: f.bytesView(1),
  refusal: f.message(2, refusalCodec, { optional: true }),
});

/** Returns the entry with which a pool's workers serve a task. */
export function serveTask<Input, Output>(task: Task<Input, Output>): Record<string, EnclaveTask> {
  return {
    [task.name]: (bytes) => {
      try {
        const output = task.output.encode(task.run(task.input.decode(bytes)));
        return replyCodec.encode({ output, refusal: undefined });
      } catch (error) {
        return replyCodec.encode({ output: new Uint8Array(0), refusal: refusalOf(error) });
      } finally {
        releaseBytes(bytes);
      }
    },
  };
}

/** Runs a task on the least busy worker, or in this thread if there are no workers. @throws EnclaveRefusal */
export async function runOnWorker<Input, Output>(
  pool: TaskPool | undefined,
  task: Task<Input, Output>,
  input: Input,
): Promise<Output> {
  if (pool === undefined || pool.size === 0) return task.run(input);
  const bytes = task.input.encode(input);
  // The pool copies the input before it returns.
  const reply = pool.run(task.name, bytes);
  releaseBytes(bytes);
  const { output, refusal } = replyCodec.decode(await reply);
  if (refusal !== undefined) throw new EnclaveRefusal(refusal);
  return task.output.decode(output);
}

/**
 * Runs a task that is short compared with validation. If there is only one worker, the task runs in this thread
 * instead, so that both threads share the load.
 */
export function runBesideValidation<Input, Output>(
  pool: TaskPool | undefined,
  task: Task<Input, Output>,
  input: Input,
): Promise<Output> {
  return runOnWorker(pool?.size === 1 ? undefined : pool, task, input);
}
