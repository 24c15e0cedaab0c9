import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { Footprint } from "./target-process.ts";

function footprint(): Footprint {
  // Run V8's last-resort garbage collection, because an ordinary collection keeps free pages for reuse.
  globalThis.gc?.({ type: "major", execution: "sync", flavor: "last-resort" });
  // Only Linux reports these memory figures. On other systems they are zero, and only the heap is checked.
  const status = existsSync("/proc/self/status") ? readFileSync("/proc/self/status", "utf8") : "";
  return {
    heapMiB: process.memoryUsage().heapUsed / 2 ** 20,
    // This excludes the memory-mapped ledger file.
    anonymousMiB: Number(/RssAnon:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1024,
    peakMiB: Number(/VmHWM:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1024,
    openFiles: readdirSync("/dev/fd").length,
    handles: process.getActiveResourcesInfo().length,
  };
}

export function fatal(error: unknown): void {
  process.stderr.write(`fatal: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
  process.exit(1);
}

/**
 * Notifies the parent's `TargetProcess` that this process is ready. Then handles the parent's requests to measure
 * resource usage and to stop.
 */
export function serveParent(close: () => Promise<void>): void {
  const stop = (): void => {
    close().then(() => process.exit(0), fatal);
  };
  process.on("message", (request) => {
    if (request === "measure") process.send?.({ kind: "footprint", footprint: footprint() });
    if (request === "stop") stop();
  });
  process.once("disconnect", stop);
  process.send?.({ kind: "ready" });
}
