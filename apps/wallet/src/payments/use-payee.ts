import { useEffect, useState } from "preact/hooks";
import { type Payee, understand } from "../recipients/payee.ts";
import { type PagePayment, useAccount } from "../session/index.ts";
import type { SpendIntent } from "../session/payments/spend-intents.ts";

/** Returns a payment's only recipient, or undefined while it loads or if there is not exactly one. */
export function usePayee(payment: PagePayment | SpendIntent): Payee | undefined {
  const { id } = payment;
  const recipients = "status" in payment ? payment.recipients : [payment.to];
  const to = recipients.length === 1 ? recipients[0] : undefined;
  const { wallet } = useAccount();
  const [found, setFound] = useState<{ readonly id: string; readonly payee: Payee }>();
  useEffect(() => {
    if (to === undefined) return;
    Promise.resolve(
      typeof to === "string" ? to : wallet.encodePrintable({ kind: "publicAddress", address: to }),
    )
      .then((code) => understand(code, wallet, []))
      .then((read) => read.kind === "payee" && setFound({ id, payee: read.payee }))
      // The wallet has closed, so the payment is no longer displayed.
      .catch(() => {});
  }, [id, to === undefined]);
  return found?.id === id ? found.payee : undefined;
}
