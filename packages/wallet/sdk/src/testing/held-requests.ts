import type { Clock } from "@mobilecoin-ts/runtime";
import type { HeldRequest } from "../network/block-watcher.ts";
import type { MemoryFogNetwork } from "./memory-fog-network.ts";

const HOLD_MS = 25_000;
const POLL_MS = 50;

/** Makes a network's Fog services hold requests on `clock`. Fog ledger announces blocks with their signed contents. */
export function holdRequests(
  network: MemoryFogNetwork,
  clock: Clock,
): Record<"view" | "ledger", HeldRequest> {
  const hold = async (blockCount: bigint, signal: AbortSignal) => {
    for (let heldMs = 0; heldMs < HOLD_MS; heldMs += POLL_MS) {
      await clock.sleep(POLL_MS, signal);
      const current = (await network.networkState()).blockCount;
      if (current > blockCount) return current;
    }
    return blockCount;
  };
  const heldRequests = {
    chainId: "test",
    async view({ blockCount }, signal) {
      return { blockCount: await hold(blockCount, signal), hasContents: false, blocks: [], chain: [] };
    },
    async ledger(request, signal) {
      await hold(request.blockCount, signal);
      return network.ledgerService.announce(request, "test", network.reports.signer);
    },
  } satisfies Record<string, string | HeldRequest>;
  Object.assign(network.fog, { heldRequests });
  return heldRequests;
}
