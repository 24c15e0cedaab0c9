import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { OpenAccount, PagePayment } from "../../session/session.ts";
import { SimilarPaymentError } from "../failure.ts";

/** A call that sends one payment, whose id the SDK may derive only during the call. */
export interface PaymentCall {
  /** The fields by which to recognize the payment in the journal, as far as the caller knows them. */
  readonly terms: Pick<PagePayment, "purpose" | "tokenId"> & Partial<Pick<PagePayment, "id" | "amount">>;
  readonly send: () => Promise<{ readonly id: string }>;
}

type JournalingWallet = Pick<PageWallet, "onPayment" | "openPayments">;

interface JournaledCall {
  readonly id: string;
  readonly sending: Promise<unknown>;
}

interface WalletCalls {
  /** Serializes calls until they are journaled, so that a call cannot mistake another's payment for its own. */
  readonly queue: TaskQueue;
  /** The journaled payments whose calls are still running. `openPayments` may not list them yet. */
  readonly running: Set<PagePayment>;
}

const callsByWallet = new WeakMap<JournalingWallet, WalletCalls>();

/**
 * Starts a call and returns its payment's id as soon as the journal has the payment, together with the running call.
 * From then on, only the journal knows the outcome, because a payment can still be confirmed after the call fails.
 *
 * @throws the call's error only if the journal has no such payment, which means that nothing was or will be sent.
 * Throws `SimilarPaymentError` if an earlier payment with the same terms is still open.
 */
export function sendUntilJournaled(wallet: JournalingWallet, call: PaymentCall): Promise<JournaledCall> {
  const calls = callsByWallet.get(wallet) ?? { queue: new TaskQueue(), running: new Set() };
  callsByWallet.set(wallet, calls);
  return calls.queue.run(() => startCall(wallet, call, calls.running));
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

async function startCall(
  wallet: JournalingWallet,
  { terms, send }: PaymentCall,
  running: Set<PagePayment>,
): Promise<JournaledCall> {
  const matches = ({ id, purpose, tokenId, amount }: PagePayment) =>
    purpose === terms.purpose &&
    tokenId === terms.tokenId &&
    amount === (terms.amount ?? amount) &&
    id === (terms.id ?? id);
  // An earlier payment with the same terms may be for another gift or offer, so its progress is ignored.
  const earlier = new Set([...wallet.openPayments, ...running].filter(matches).map(({ id }) => id));
  const stored = Promise.withResolvers<PagePayment>();
  const unsubscribe = await wallet.onPayment((payment) => {
    if (matches(payment) && !earlier.has(payment.id)) stored.resolve(payment);
  });
  const sending = send();
  void stored.promise.then(async (payment) => {
    running.add(payment);
    // The caller receives this error through `sending`.
    await sending.catch(() => {});
    running.delete(payment);
  });
  try {
    const { id } = await Promise.race([stored.promise, sending]);
    return { id, sending };
  } catch (error) {
    if (earlier.size === 0) throw error;
    if (terms.id !== undefined) return { id: terms.id, sending };
    // The call may have repeated the earlier payment, or that payment may be for another gift or offer.
    throw new SimilarPaymentError(error);
  } finally {
    // This fails only if the wallet has closed, which also ends the subscription.
    unsubscribe().catch(() => {});
  }
}
