/** The process of the soak test's wallet service. It responds to each message with its memory usage after garbage collection. */
import { join } from "node:path";
import { NetworkAccess, type NetworkPlan } from "@mobilecoin-ts/devnet";
import { startWalletService } from "@mobilecoin-ts/wallet-service";

const [directory = "", planJson = ""] = process.argv.slice(2);
const plan: NetworkPlan = JSON.parse(planJson);
const network = await NetworkAccess.open(plan);
const service = await startWalletService({
  ...{ folder: join(directory, "service"), passphrase: "soak test", scryptCostLog2: 4, network },
  ...{ host: "127.0.0.1", port: 0 },
});

process.on("message", () => {
  // The second collection frees what finalizers released in the first.
  gc?.();
  gc?.();
  process.send?.(process.memoryUsage());
});
process.on("disconnect", () => void service.close().finally(() => process.exit()));
process.send?.(service.url);
