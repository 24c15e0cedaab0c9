/** Verifies the ledger in a directory and prints the time and memory used. */
import { readFileSync } from "node:fs";
import { verifyLedgerFolder } from "@mobilecoin-ts/ledger-store";

export interface VerifyCost {
  readonly seconds: number;
  /** The CPU time of all threads. */
  readonly cpuSeconds: number;
  /** The peak private memory, excluding mapped file pages. */
  readonly privateBytes: number;
  /** The peak memory, including mapped file pages. */
  readonly peakBytes: number;
}

const SAMPLE_MS = 50;

/** Returns a memory field of /proc/self/status in bytes, or undefined on systems other than Linux. */
function statusBytes(name: "RssAnon" | "VmHWM"): number | undefined {
  try {
    const status = readFileSync("/proc/self/status", "utf8");
    return 1024 * Number(new RegExp(`^${name}:\\s+(\\d+)`, "m").exec(status)?.[1]);
  } catch {
    return undefined;
  }
}

function privateBytes(): number {
  return statusBytes("RssAnon") ?? process.memoryUsage.rss();
}

let mostPrivate = 0;
const sampling = setInterval(() => {
  mostPrivate = Math.max(mostPrivate, privateBytes());
}, SAMPLE_MS);
const start = performance.now();
let shownAt = start;
await verifyLedgerFolder(process.argv[2]!, {
  onProgress(share) {
    if (performance.now() < shownAt + 5_000) return;
    shownAt = performance.now();
    process.stderr.write(`${Math.floor(100 * share)} % verified\n`);
  },
});
const { user, system } = process.cpuUsage();
const cost: VerifyCost = {
  seconds: (performance.now() - start) / 1000,
  cpuSeconds: (user + system) / 1e6,
  privateBytes: Math.max(mostPrivate, privateBytes()),
  // On Linux, `maxRSS` is inherited from the parent, which has just generated the ledger.
  peakBytes: statusBytes("VmHWM") ?? process.resourceUsage().maxRSS * 1024,
};
clearInterval(sampling);
process.stdout.write(JSON.stringify(cost));
