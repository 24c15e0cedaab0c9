/** Cached so that locking can restart the worker offline, even after the browser has cleared the site's data. */
let script: Blob | undefined;

/**
 * Starts the worker that holds all keys and runs all cryptography. It is created from a blob, because blob workers
 * inherit the page's current Content Security Policy, whereas a worker started from a URL would not.
 *
 * @throws Error if the worker script cannot be fetched
 */
export async function startWorker(): Promise<Worker> {
  script ??= await fetchScript();
  const url = URL.createObjectURL(script);
  const worker = new Worker(url, { type: "module", name: "mobilecoin-wallet" });
  // The URL must stay valid until the script has loaded, which the worker's first message confirms.
  worker.addEventListener("message", () => URL.revokeObjectURL(url), { once: true });
  return worker;
}

async function fetchScript(): Promise<Blob> {
  const response = await fetch(new URL("../worker.ts", import.meta.url));
  if (!response.ok) throw new Error(`failed to load the wallet's worker script (HTTP ${response.status})`);
  return new Blob([await response.blob()], { type: "text/javascript" });
}
