import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { OpenAccount } from "../session/session.ts";

/** A call that sends the payment with a known id. */
export interface PaymentCall {
  readonly id: string;
  readonly send: () => Promise<{ readonly id: string }>;
}

type JournalingWallet = Pick<PageWallet, "onPayment" | "payment">;

interface JournaledCall {
  readonly id: string;
  readonly sending: Promise<unknown>;
}

/**
 * Starts a call and returns its payment's id as soon as the journal has the payment, together with the running call.
 * From then on, only the journal knows the outcome, because a payment can still be confirmed after the call fails.
 *
 * @throws the call's error only if the journal has no such payment or has ruled it out, so that nothing will be paid.
 */
export async function sendUntilJournaled(
  wallet: JournalingWallet,
  { id, send }: PaymentCall,
): Promise<JournaledCall> {
  const stored = Promise.withResolvers<{ readonly id: string }>();
  const unsubscribe = await wallet.onPayment((payment) => {
    // An earlier attempt at the same claim or swap can expire during the call.
    if (payment.id === id && payment.status.state !== "void") stored.resolve(payment);
  });
  const sending = send();
  try {
    return { id: (await Promise.race([stored.promise, sending])).id, sending };
  } catch (error) {
    const payment = await wallet.payment(id);
    if (payment === undefined || payment.status.state === "void") throw error;
    return { id, sending };
  } finally {
    // This fails only if the wallet has closed, which also ends the subscription.
    unsubscribe().catch(() => {});
  }
}

/** Works like `sendUntilJournaled`, but returns only the id, and leaves the running call to the account's view. */
export async function sendTracked(
  { wallet, payments }: Pick<OpenAccount, "wallet" | "payments">,
  call: PaymentCall,
): Promise<string> {
  const { id, sending } = await sendUntilJournaled(wallet, call);
  // The status page reports a later failure.
  payments.track(id, () => sending).catch(() => {});
  return id;
}
