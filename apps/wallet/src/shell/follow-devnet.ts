import { isDevnet } from "@mobilecoin-ts/sdk/internal/values";
import { computed } from "@preact/signals";
import { isSameNetwork } from "../network/network-kind.ts";
import { chosenNetwork } from "../session/chosen-network.ts";
import type { Session } from "../session/index.ts";
import { reloadPage } from "../session/reload-guard.ts";

/**
 * Reloads the page if a sync fails and the devnet has a new description. A fresh devnet has new keys, which the page
 * reads only at startup. Returns an unsubscribe function.
 */
export function followDevnet({ account, network, vault }: Session): () => void {
  return computed(() => account.value.view.value.syncStatus).subscribe(async ({ state }) => {
    if (state !== "offline" || !isDevnet(network)) return;
    // The reload would be blocked, and would warn the user again after every failed sync.
    if (vault.isStorageCleared) return;
    // The next failed sync repeats the check.
    const found = await chosenNetwork().catch(() => undefined);
    if (found === undefined || found.kind === "unknown") return;
    if (!isSameNetwork(found.kind === "ready" ? found.network : found.next, network)) await reloadPage();
  });
}
