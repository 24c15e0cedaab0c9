import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { useMemo } from "react";
import type { CallArguments } from "../flow/payment-call.ts";
import { MessageCheck } from "./message-check.ts";
import { useStore } from "./use-store.ts";

/**
 * Follows whether another payment may have replaced the call that the stable function `readCall` returns. The result is
 * undefined until the store has been read. It sends no request.
 */
export function useReplacement(
  wallet: PageWallet | undefined,
  readCall: (() => Promise<CallArguments>) | undefined,
): { readonly warning: Error | undefined } | undefined {
  const check = useMemo(() => {
    if (wallet === undefined || readCall === undefined) return undefined;
    return new MessageCheck(wallet, {
      async check() {
        const { payees, options } = await readCall();
        return { warning: await wallet[INTERNALS].findReplacement(payees, options) };
      },
      listTopics: () => ["payments"],
    });
  }, [wallet, readCall]);
  return useStore(check)?.result;
}
