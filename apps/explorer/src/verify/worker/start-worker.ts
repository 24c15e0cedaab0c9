/** Starts the block verification worker. In the built app, this module contains the worker's code. */
export async function startWorker(): Promise<Worker> {
  return new Worker(new URL("./main.ts", import.meta.url), { type: "module", name: "explorer-verification" });
}
