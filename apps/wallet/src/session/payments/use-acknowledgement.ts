import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { useEffect } from "preact/hooks";
import { useAccount } from "../index.ts";

/**
 * Records that the screen shows a payment of the current account as paid. Otherwise, a payment whose call was ended by a
 * reload would count as interrupted, and cause a warning about equal payments for a week.
 */
export function useAcknowledgement(paidId: string | undefined): void {
  const { wallet } = useAccount();
  useEffect(() => {
    // This fails only if the wallet has closed. The warning then stays until the payment is shown again.
    if (paidId !== undefined) wallet[INTERNALS].acknowledge(paidId).catch(() => {});
  }, [wallet, paidId]);
}
