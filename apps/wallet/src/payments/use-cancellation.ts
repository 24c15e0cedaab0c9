import { cancellationIdOf } from "@mobilecoin-ts/sdk/internal";
import { useEffect, useState } from "preact/hooks";
import { type PagePayment, useAccount } from "../session/index.ts";

/** Returns the transaction that canceled a payment, or undefined while it loads or if this device did not pay for one. */
export function useCancellation({ id, isCancelled, cancellation }: PagePayment): PagePayment | undefined {
  const { wallet } = useAccount();
  const [found, setFound] = useState<PagePayment>();
  useEffect(() => {
    // Reading fails only if the wallet has closed, which also closes this screen.
    if (isCancelled) wallet.payment(cancellationIdOf(id)).then(setFound, () => {});
  }, [id, isCancelled, cancellation?.state]);
  return found?.cancels === id && found.outcome === "paid" ? found : undefined;
}
