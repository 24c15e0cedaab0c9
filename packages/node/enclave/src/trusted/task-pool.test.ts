import { expect, test } from "vitest";
import { WorkerPool } from "./task-pool.ts";

/** A worker that returns its thread id, or exits if the task is named `exit`. */
const WORKER = `
  import { parentPort, threadId } from "node:worker_threads";
  parentPort.on("message", ({ id, task }) => {
    if (task === "exit") process.exit();
    parentPort.postMessage({ id, output: new TextEncoder().encode(threadId) });
  });`;

test("a task goes to the worker with the least pending input, counting empty inputs too", async () => {
  const pool = new WorkerPool(new URL(`data:text/javascript,${encodeURIComponent(WORKER)}`), 2);
  const run = async (size: number, slot?: number) => String(await pool.run("id", new Uint8Array(size), slot));
  const threads = [await run(0, 0), await run(0, 1)];
  const assign = async (sizes: readonly number[]) =>
    (await Promise.all(sizes.map((size) => run(size)))).map((thread) => threads.indexOf(thread));
  try {
    expect(await assign([1000, 10, 10, 2000, 10])).toEqual([0, 1, 1, 1, 0]);
    expect(await assign([0, 0, 0, 0])).toEqual([0, 1, 0, 1]);
  } finally {
    await Promise.allSettled([0, 1].map((slot) => pool.run("exit", new Uint8Array(0), slot)));
  }
});
