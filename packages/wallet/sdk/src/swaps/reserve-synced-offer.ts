import { sciKeyImage } from "@mobilecoin-ts/transaction";
import type { OwnedOutputs } from "../account/state/owned-outputs.ts";
import type { GiftsAndOffers } from "./earmarks.ts";
import { hasExpired, isSameOffer } from "./offer-log.ts";
import { readOffer } from "./swap-terms.ts";

export interface ReservedOffer {
  /** The state is `unknown` if the wallet has not found the offered output. */
  readonly state: "open" | "closed" | "unknown";
  /** Whether the store lacked the offer, so that `history` may change. */
  readonly isRestored: boolean;
}

/**
 * Reserves the funds of the account's own offer, judging only by the synced outputs.
 *
 * @throws SdkError `InvalidOffer` if the offer is malformed, and any error from the store.
 */
export async function reserveSyncedOffer(
  outputs: OwnedOutputs,
  earmarks: GiftsAndOffers,
  bytes: Uint8Array,
): Promise<ReservedOffer> {
  const offer = readOffer(bytes);
  const keyImage = sciKeyImage(offer);
  const own = (await outputs.load([keyImage])).find(keyImage);
  const isExpired = hasExpired(offer, own?.spentIn ?? outputs.blockCount);
  if (isExpired) return { state: "closed", isRestored: false };
  if (own === undefined) return { state: "unknown", isRestored: false };
  if (own.spentIn === undefined) return { state: "open", isRestored: await earmarks.restore(offer) };

  // The history needs a spent offer to recognize its swap.
  const { offers } = await earmarks.log.read(keyImage);
  const isLogged = offers.some((other) => isSameOffer(other, offer));
  return { state: "closed", isRestored: !isLogged && (await earmarks.restore(offer)) };
}
