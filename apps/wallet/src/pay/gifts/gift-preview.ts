import type { GiftStatus, Network } from "@mobilecoin-ts/sdk";
import { memoryStore, openWallet, type PageWallet, type PageWalletOptions } from "@mobilecoin-ts/sdk/worker";
import { type FailureReason, failureReasonOf } from "../../errors/transfers/failure.ts";
import { createConnectOptions } from "../../network/connect-options.ts";
import { understand } from "../../recipients/payee.ts";
import type { ReviewState } from "../../spend/spend-review.ts";

/** The progress or result of looking up a gift code. */
export type GiftPreview =
  | GiftStatus
  | { readonly state: "checking" | "invalid" }
  | { readonly state: "unavailable"; readonly reason: FailureReason };

/**
 * Returns a gift's amount and state, or `invalid` if the code is not a gift. Never throws.
 *
 * @param onGift called before the network is queried, as soon as the code is known to be a gift
 */
export async function lookUpGift(
  wallet: Pick<PageWallet, "gifts" | "readCode" | "encodePrintable">,
  code: string,
  onGift?: () => void,
): Promise<GiftPreview> {
  try {
    const content = await understand(code, wallet, []);
    if (content.kind !== "gift") return { state: "invalid" };
    onGift?.();
    return await wallet.gifts.inspect(content.code);
  } catch (error) {
    const reason = failureReasonOf(error);
    return reason === "giftInvalid" ? { state: "invalid" } : { state: "unavailable", reason };
  }
}

/** Returns the gift's state if a claim failed because the gift was spent after it had been looked up. */
export function findGoneState(claim: ReviewState): "claimed" | "cancelled" | undefined {
  if (claim.is !== "failed") return undefined;
  if (claim.reason === "giftCancelled") return "cancelled";
  // A claim's only input is the gift.
  return claim.reason === "giftClaimed" || claim.reason === "spentElsewhere" ? "claimed" : undefined;
}

/** Opens a wallet for a random account that exists only in the worker's memory, to look up gifts without a vault. */
export function openTemporaryWallet(
  options: Pick<PageWalletOptions, "worker"> & { readonly network: Network },
): Promise<PageWallet> {
  const account = { entropy: crypto.getRandomValues(new Uint8Array(32)) };
  return openWallet({
    ...options,
    account,
    connect: createConnectOptions(options.network),
    store: memoryStore(),
  });
}
