import type { PageSnapshot } from "@mobilecoin-ts/sdk/worker";
import { useAccount } from "../../session/index.ts";

/** Returns which funds the current account's balance covers. Calling components re-render after each sync. */
export function useCoverage(): PageSnapshot["coverage"] & Pick<PageSnapshot, "untrackedSubaddresses"> {
  const { wallet, view } = useAccount();
  // The snapshot is not a signal, so subscribe to the view that is derived from it.
  void view.value;
  const { coverage, untrackedSubaddresses } = wallet.snapshot;
  return { ...coverage, untrackedSubaddresses };
}
