/**
 * Starts the worker that holds all keys and runs all cryptography. It is created from a blob, because blob workers
 * inherit the page's current Content Security Policy, whereas a worker started from a URL would not.
 *
 * @throws Error if the worker script cannot be fetched
 */
export async function startWorker(): Promise<Worker> {
  const answer = await fetch(new URL("./worker.ts", import.meta.url));
  if (!answer.ok) throw new Error(`failed to load the wallet's worker script (HTTP ${answer.status})`);
  const program = new Blob([await answer.blob()], { type: "text/javascript" });
  const address = URL.createObjectURL(program);
  const worker = new Worker(address, { type: "module", name: "mobilecoin-wallet" });
  // The URL must stay valid until the script has loaded, which the worker's first message confirms.
  worker.addEventListener("message", () => URL.revokeObjectURL(address), { once: true });
  return worker;
}
