import { once } from "node:events";
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import { type ChainPart, type ChainShape, type MadePart, makePart } from "./synthetic-outputs.ts";

const BLOCKS_PER_PART = 200;

/** Generates the blocks for outputs `from` to `to`, with one thread per core, and yields the parts in order. */
export async function* madeParts(from: number, to: number, shape: ChainShape): AsyncGenerator<MadePart> {
  const parts = partsOf(from, to, shape);
  if (parts.length === 1) {
    // Starting threads would take longer than generating a single part.
    yield* parts.map(makePart);
    return;
  }
  const threads = Array.from(
    { length: availableParallelism() },
    () => new Worker(new URL("./part-worker.ts", import.meta.url)),
  );
  try {
    const pending: Promise<MadePart>[] = [];
    /** Assigns the next part to `thread`. */
    const startNext = (thread: Worker): void => {
      const part = parts.shift();
      if (part === undefined) return;
      pending.push(once(thread, "message").then(([result]) => result));
      thread.postMessage(part);
    };
    for (const thread of threads) startNext(thread);
    for (let i = 0; pending.length > 0; i++) {
      const part = await pending.shift()!;
      startNext(threads[i % threads.length]!);
      yield part;
    }
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
}

function partsOf(from: number, to: number, { outputsPerBlock, scannableOutputs }: ChainShape): ChainPart[] {
  const length = BLOCKS_PER_PART * outputsPerBlock;
  return Array.from({ length: Math.ceil((to - from) / length) }, (_, i) => {
    const first = from + i * length;
    const blockCount = Math.min(BLOCKS_PER_PART, (to - first) / outputsPerBlock);
    return { first, blockCount, outputsPerBlock, arePoints: first + length > to - scannableOutputs };
  });
}
