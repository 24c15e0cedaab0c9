import type { PageSnapshot } from "@mobilecoin-ts/sdk/worker";
import { useAccount } from "../../session/index.ts";

/** Returns the current account's coverage. Calling components re-render after each sync. */
export function useCoverage(): PageSnapshot["coverage"] {
  const { wallet, view } = useAccount();
  // The snapshot is not a signal, so subscribe to the view that is derived from it.
  void view.value;
  return wallet.snapshot.coverage;
}
