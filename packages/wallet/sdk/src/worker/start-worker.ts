/**
 * Starts a wallet's worker. The published package inlines the worker's script in this module, so that bundlers do not
 * need to resolve it.
 */
export async function startWorker(): Promise<Worker> {
  return new Worker(new URL("./main.ts", import.meta.url), { type: "module", name: "mobilecoin-wallet" });
}
