/** Verifies the ledger in a folder, and prints what that took. */
import { readFileSync } from "node:fs";
import { verifyLedgerFolder } from "@mobilecoin-ts/ledger-store";

export interface VerifyCost {
  readonly seconds: number;
  /** Of all threads. */
  readonly cpuSeconds: number;
  /** At most: what the process had for itself, without the parts of files that it had read. */
  readonly privateBytes: number;
  /** At most, with these. */
  readonly peakBytes: number;
}

const SAMPLE_MS = 50;

/** A line of what Linux tells of this process's memory, bytes; undefined on other systems. */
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
  // On Linux `maxRSS` begins with what the parent had, which has just made the ledger.
  peakBytes: statusBytes("VmHWM") ?? process.resourceUsage().maxRSS * 1024,
};
clearInterval(sampling);
process.stdout.write(JSON.stringify(cost));
