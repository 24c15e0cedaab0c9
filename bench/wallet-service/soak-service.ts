/** The process of the soak test's wallet service. It responds to each message with its memory usage after garbage collection. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { NetworkAccess, type NetworkPlan } from "@mobilecoin-ts/devnet";
import { createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { startWalletService } from "@mobilecoin-ts/wallet-service";

const [directory = "", planJson = ""] = process.argv.slice(2);
const plan: NetworkPlan = JSON.parse(planJson);
const network = await NetworkAccess.open(plan);
// Matches `mobilecoin wallet-service`: logging, metrics, the default scrypt cost and no memory flags.
const service = await startWalletService({
  ...{ folder: join(directory, "service"), passphrase: "soak test", network },
  ...{ host: "127.0.0.1", port: 0 },
  noApiKey: true,
  logger: createLogger({ name: "mc_wallet_service", level: "warn" }),
  metrics: new MetricsRegistry({ program: "mobilecoind", processMetrics: true }),
});

/** Returns the size of the resident pages that are backed by files, in bytes, or 0 on systems other than Linux. */
function fileBackedBytes(): number {
  const status = existsSync("/proc/self/status") ? readFileSync("/proc/self/status", "utf8") : "";
  return Number(/^RssFile:\s+(\d+) kB/m.exec(status)?.[1] ?? 0) * 1024;
}

process.on("message", () => {
  // The second collection frees what finalizers released in the first.
  gc?.();
  gc?.();
  process.send?.({ ...process.memoryUsage(), fileBacked: fileBackedBytes() });
});
process.on("disconnect", () => void service.close().finally(() => process.exit()));
process.send?.(service.url);
