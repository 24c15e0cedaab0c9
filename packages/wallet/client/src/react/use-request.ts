import type { RequestMessage, RequestMessageStatus } from "@mobilecoin-ts/sdk";
import type { Amount, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { useCallback, useMemo } from "react";
import type { Topic } from "../flow/change-feed.ts";
import { PARTLY_PAID, requireUnpaidRequest } from "../flow/request-check.ts";
import { MessageCheck } from "./message-check.ts";
import { useCancellations } from "./use-cancellations.ts";
import { type UsePaymentFlow, useCheckedPayment } from "./use-payment.ts";
import { useStable } from "./use-stable.ts";
import { useStore } from "./use-store.ts";

export interface UseRequestResult {
  /** `checking` until the wallet has a result, and then the state from `checkRequest`. `paid` means paid in full. */
  readonly status: "checking" | RequestMessageStatus["state"];
  /** The requested amount. It is absent while the status is `checking` or `invalid`. */
  readonly amount?: Amount;
  /** The total that the ledger shows as paid. */
  readonly paid?: Amount;
  /** The amount that has yet to be paid. */
  readonly missing?: Amount;
  /** The text that the request's author wrote. It is absent while the status is `checking` or `invalid`. */
  readonly note?: string;
  /** The reason for the status `invalid`. */
  readonly why?: Extract<RequestMessageStatus, { state: "invalid" }>["why"];
  /** The reason why the last check failed. The hook retries after the next sync. */
  readonly error:
    | (Error & {
        /** The code of an `SdkError` or `AccountError`. Other errors may have none. */
        readonly code?: string;
      })
    | undefined;
  /**
   * The payment of a contact's valid request. It works like `usePayment`, with the request's own terms and key. If any part
   * of the request is paid, it sends nothing.
   */
  readonly payer?: Omit<UsePaymentFlow, "pay" | "reset" | "review"> & {
    /** Loads a `quote` for paying the request, and sends nothing. */
    readonly review: () => void;
  };
}

function createCheck(wallet: PageWallet, message: RequestMessage): MessageCheck<RequestMessageStatus> {
  let topics: readonly Topic[] | undefined;
  return new MessageCheck(wallet, {
    check: () => wallet.checkRequest(message),
    async listTopics(result) {
      if (result?.state === "invalid") return [];
      // `checkRequest` reports a code that cannot be read. After any other failure, every new output causes a check.
      const code = topics ? undefined : await wallet.readCode(message.request).catch(() => undefined);
      topics ??= [code?.kind === "paymentRequest" ? `request ${code.request.paymentId}` : "outputs"];
      return topics;
    },
  });
}

function classifyRequest(result: RequestMessageStatus | undefined) {
  if (result === undefined || result.state === "invalid") return undefined;
  return result.state === "open" && result.paid.value > 0n ? "partlyPaid" : result.state;
}

/** The actions of a payer that must not start a payment. It can still cancel one. */
const CANNOT_PAY = { quote: undefined, isReviewing: false, review() {}, confirm() {}, retry() {} };

/**
 * Follows a payment request in a conversation.
 *
 * If a contact sent it, `payer` pays it at most once across all devices.
 *
 * @param wallet The wallet from `useWallet`, or undefined while it is opening.
 * @param options The request's code or URI, and the contact's address as either `from` or `to`.
 * @returns The request's status and amounts, and `payer` if a contact sent it. A failed check is reported in `error`.
 * @example
 * ```ts
 * import { useRequest } from "@mobilecoin-ts/client/react";
 * import type { PageWallet } from "@mobilecoin-ts/client/worker";
 *
 * function useRequestButton(wallet: PageWallet | undefined, request: string, contact: string) {
 *   const { status, payer } = useRequest(wallet, { request, from: contact });
 *   // The first click loads a quote, and the second one pays it.
 *   return { status, quote: payer?.quote, onClick: payer?.quote ? payer.confirm : payer?.actions.pay };
 * }
 * ```
 */
export function useRequest(wallet: PageWallet | undefined, options: RequestMessage): UseRequestResult {
  useCancellations(wallet);
  const message = useStable(options);
  const check = useMemo(() => wallet && createCheck(wallet, message), [wallet, message]);
  const { result, error } = useStore(check) ?? {};
  const idempotencyKey = result?.state === "invalid" ? undefined : result?.idempotencyKey;
  const requireUnpaid = useCallback(async () => {
    if (wallet !== undefined) await requireUnpaidRequest(wallet, message.request, idempotencyKey);
  }, [wallet, message, idempotencyKey]);
  const {
    pay: _pay,
    reset: _reset,
    ...flow
  } = useCheckedPayment(
    idempotencyKey === undefined ? undefined : wallet,
    { idempotencyKey },
    requireUnpaid,
    {
      code: message.request,
      state: classifyRequest(result),
    },
  );
  if (result === undefined) return { status: "checking", error };
  if (result.state === "invalid") return { status: "invalid", why: result.why, error };
  const { state: status, amount, paid, note } = result;
  const missing = { ...amount, value: status === "paid" ? 0n : amount.value - paid.value };
  const terms = { status, amount, paid, missing, note, error };
  if (idempotencyKey === undefined) return terms;
  // The request may have been paid under another key, for example from its QR code.
  if (status === "paid") return { ...terms, payer: { ...flow, ...CANNOT_PAY, status, error: undefined } };
  if (paid.value > 0n) return { ...terms, payer: { ...flow, ...CANNOT_PAY, error: PARTLY_PAID } };
  return {
    ...terms,
    payer: { ...flow, review: flow.actions.review ?? (() => flow.review({ to: message.request })) },
  };
}
