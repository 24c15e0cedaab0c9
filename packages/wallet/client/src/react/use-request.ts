import type { RequestMessage, RequestMessageStatus } from "@mobilecoin-ts/sdk";
import type { Amount, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { useMemo } from "react";
import { useStore } from "./external-store.ts";
import { MessageCheck } from "./message-check.ts";
import { type UsePaymentFlow, usePayment } from "./use-payment.ts";
import { useStable } from "./use-stable.ts";

export interface UseRequestResult {
  /** `checking` until the wallet has a result, and then the state from `checkRequest`. `paid` means paid in full. */
  readonly status: "checking" | RequestMessageStatus["state"];
  /** The requested amount. */
  readonly amount?: Amount;
  /** The total that the ledger shows as paid. */
  readonly paid?: Amount;
  readonly note?: string;
  /** The reason for the status `invalid`. */
  readonly why?: Extract<RequestMessageStatus, { state: "invalid" }>["why"];
  /** The reason why the last check failed. The hook retries after the next sync. */
  readonly error: (Error & { readonly code?: string }) | undefined;
  /** The payment of a contact's valid request. It works like `usePayment`, with the request's own terms and key. */
  readonly payer?: Omit<UsePaymentFlow, "pay" | "reset" | "review"> & { readonly review: () => void };
}

/** Follows a payment request in a conversation. If a contact sent it, `payer` pays it at most once across all devices. */
export function useRequest(wallet: PageWallet | undefined, options: RequestMessage): UseRequestResult {
  const message = useStable(options);
  const check = useMemo(
    () =>
      wallet &&
      new MessageCheck(
        wallet,
        () => wallet.checkRequest(message),
        ({ state }) => state === "invalid",
      ),
    [wallet, message],
  );
  const { result, error } = useStore(check) ?? {};
  const idempotencyKey = result?.state === "invalid" ? undefined : result?.idempotencyKey;
  const {
    pay: _pay,
    reset: _reset,
    ...flow
  } = usePayment(idempotencyKey === undefined ? undefined : wallet, { idempotencyKey });
  if (result === undefined) return { status: "checking", error };
  if (result.state === "invalid") return { status: "invalid", why: result.why, error };
  const { state: status, amount, paid, note } = result;
  if (idempotencyKey === undefined) return { status, amount, paid, note, error };
  // The request may have been paid under another key, for example from its QR code.
  const payer =
    status === "paid"
      ? { ...flow, status, quote: undefined, error: undefined, review() {}, confirm() {}, retry() {} }
      : { ...flow, review: () => flow.review({ to: message.request }) };
  return { status, amount, paid, note, error, payer };
}
