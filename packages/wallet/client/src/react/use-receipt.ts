import type { ReceiptMessage, ReceiptMessageStatus } from "@mobilecoin-ts/sdk";
import type { Amount, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { useMemo } from "react";
import type { Topic } from "../flow/change-feed.ts";
import { MessageCheck } from "./message-check.ts";
import { useCancellations } from "./use-cancellations.ts";
import { useStable } from "./use-stable.ts";
import { useStore } from "./use-store.ts";

export interface UseReceiptResult {
  /** `checking` until the wallet has a result, and then the state from `acceptReceipt`. Only `received` is new money. */
  readonly status: "checking" | ReceiptMessageStatus["state"];
  /** The verified amount. It is set only if the status is `received` or `earlier`. */
  readonly amount?: Amount;
  /** The time of the payment's block in Unix seconds, if known. */
  readonly time?: bigint | undefined;
  /** The request that the payment names. Use `useRequest` to check that it was paid in full. */
  readonly paymentRequestId?: bigint;
  /** The reason for the status `invalid`. */
  readonly why?: Extract<ReceiptMessageStatus, { state: "invalid" }>["why"];
  /** The reason why the last check failed. The hook retries after the next sync. */
  readonly error:
    | (Error & {
        /** The code of an `SdkError` or `AccountError`. Other errors may have none. */
        readonly code?: string;
      })
    | undefined;
}

function listTopics(result: ReceiptMessageStatus | undefined): readonly Topic[] {
  if (result === undefined || result.state === "pending") return ["block", "outputs"];
  return result.state === "expired" ? ["outputs"] : [];
}

/**
 * Verifies a receipt that a contact has sent, and follows it until the payment arrives.
 *
 * All hooks share one sync loop.
 *
 * @param wallet The wallet from `useWallet`, or undefined while it is opening.
 * @param message The receipt, its author's address and the message's id.
 * @returns The receipt's status and its verified amount. A failed check is reported in `error`.
 * @example
 * ```ts
 * import { useReceipt } from "@mobilecoin-ts/client/react";
 * import { formatAmount, type PageWallet, type ReceiptMessage } from "@mobilecoin-ts/client/worker";
 *
 * function useReceiptLabel(wallet: PageWallet | undefined, message: ReceiptMessage) {
 *   const { status, amount } = useReceipt(wallet, message);
 *   return status === "received" && amount ? `Received ${formatAmount(amount)}` : status;
 * }
 * ```
 */
export function useReceipt(
  wallet: PageWallet | undefined,
  { receipt, from, messageId }: ReceiptMessage,
): UseReceiptResult {
  useCancellations(wallet);
  const message = useStable({ receipt, from, messageId });
  const check = useMemo(
    () => wallet && new MessageCheck(wallet, { check: () => wallet.acceptReceipt(message), listTopics }),
    [wallet, message],
  );
  const { result, error } = useStore(check) ?? {};
  if (result === undefined) return { status: "checking", error };
  const { state: status, ...details } = result;
  return { ...details, status, error };
}
