/** Starts the QR code worker. The build replaces the source path with the bundled file. */
export function startWorker(): Worker {
  return new Worker(new URL("./worker.ts", import.meta.url), { type: "module", name: "qr-codes" });
}
