import type { Payee, PayOptions } from "@mobilecoin-ts/sdk";
import { INTERNALS, SdkError } from "@mobilecoin-ts/sdk/internal/values";
import type { Payment } from "@mobilecoin-ts/sdk/worker";
import type { FlowWallet } from "./flow-wallet.ts";

type CallHooks = Omit<NonNullable<PayOptions["savesCall"]>, "merges">;

/** Rejects if a payment must not be sent. */
export type PaymentCheck = CallHooks["check"];

/** A call that stores its arguments and sends a payment, after at most `merges` merges. It can be repeated. */
export interface PaymentCall {
  readonly payees: Payee | readonly Payee[];
  readonly options: PayOptions;
  readonly send: (hooks: CallHooks) => Promise<Payment>;
  /** The terms that the call has saved, if it got that far. */
  termsId?: string;
}

export type CallArguments = Pick<PaymentCall, "payees" | "options">;

export function createCall(
  wallet: FlowWallet,
  to: Payee | readonly Payee[],
  options: PayOptions & { readonly idempotencyKey: string },
  merges: number,
): PaymentCall {
  const call: PaymentCall = {
    payees: to,
    options,
    send({ onSaved, ...hooks }) {
      const rememberTerms = (termsId: string) => {
        call.termsId = termsId;
        onSaved(termsId);
      };
      return wallet.pay(to, { ...options, savesCall: { ...hooks, merges, onSaved: rememberTerms } });
    },
  };
  return call;
}

/**
 * Repeats a key's saved call. It sends nothing if the saved call is no longer the one that the page shows.
 *
 * @param own This page's call, which is needed if one of its options could not be saved.
 * @throws SdkError `InvalidPayment` if the payment needs a new transaction, and its call was not saved.
 */
export async function repeatCall(
  wallet: FlowWallet,
  idempotencyKey: string,
  { own, shownTermsId }: { readonly own: PaymentCall | undefined; readonly shownTermsId: string | undefined },
  hooks: CallHooks,
): Promise<Payment> {
  const payment = await wallet.payment(idempotencyKey);
  // Another tab may have stopped the payment, and the wallet would treat the retry as a new request.
  if (payment?.isCancelRequested) return payment;
  const saved = await wallet[INTERNALS].readSavedCall(idempotencyKey);
  if (saved !== undefined && saved.termsId !== (shownTermsId ?? saved.termsId)) return saved.payment;
  if (saved?.repetition !== undefined) {
    const { payees, options, merges } = saved.repetition;
    return createCall(wallet, payees, { ...options, idempotencyKey, acceptsAnyKey: true }, merges).send(
      hooks,
    );
  }
  if (own !== undefined && own.termsId === saved?.termsId) return own.send(hooks);
  if (payment !== undefined && payment.outcome !== "unpaid") return wallet.submit(idempotencyKey);
  throw cannotRetry();
}

/** Returns the arguments of a key's saved call. @throws SdkError `InvalidPayment` if they were not saved. */
export async function readArguments(
  wallet: FlowWallet,
  idempotencyKey: string | undefined,
  own: PaymentCall | undefined,
): Promise<CallArguments> {
  const saved =
    idempotencyKey === undefined ? undefined : await wallet[INTERNALS].readSavedCall(idempotencyKey);
  const found = saved?.repetition ?? (own?.termsId === saved?.termsId ? own : undefined);
  if (found === undefined) throw cannotRetry();
  return found;
}

function cannotRetry(): SdkError {
  return new SdkError(
    "InvalidPayment",
    "cannot retry this payment by its key, because its call had an option that cannot be stored, such as `authorize`, or was not made with this hook; repeat the original call with the same key",
    { data: { outcome: "unpaid", reason: "cannotRetry" } },
  );
}

export interface KeyFacts {
  /** The key's payment, even if only its saved call exists. */
  readonly payment: Payment | undefined;
  /** Whether the journal has the payment. */
  readonly isRecorded: boolean;
  /** Whether another tab may be building its transaction. */
  readonly isRunning: boolean;
  /** See `SavedCall`. They are undefined if the journal's record decides what a retry does. */
  readonly termsId: string | undefined;
  readonly rejection: Error | undefined;
}

/** Returns what the wallet's store shows about a key. */
export async function readKey(wallet: FlowWallet, key: string): Promise<KeyFacts> {
  const payment = await wallet.payment(key);
  const isRecorded = payment !== undefined;
  const mayRestart = !isRecorded || (payment.outcome === "unpaid" && !payment.isCancelRequested);
  const saved = mayRestart ? await wallet[INTERNALS].readSavedCall(key) : undefined;
  const { mayBeRunning: isRunning = false, termsId, rejection } = saved ?? {};
  return { payment: payment ?? saved?.payment, isRecorded, isRunning, termsId, rejection };
}
