import {
  EmptyMemoBuilder,
  type SignedContingentInput,
  sciKeyImage,
  txOutEquals,
} from "@mobilecoin-ts/transaction";
import type { PaymentContext } from "../payments/context.ts";
import { requiredOutputsOf } from "../payments/inputs.ts";
import { sweepIntent } from "../payments/intent.ts";
import { invalidOffer, type SwapTerms } from "./swap-terms.ts";

/**
 * What became of an offer, as the ledger tells it. `cancelled` is told to whoever made it; others see it taken.
 *
 * @throws SdkError `InvalidOffer` for one that is not of this ledger, or made for another block version
 */
export async function offerStateOf(
  { source, network, pipeline }: PaymentContext,
  offer: SignedContingentInput,
  { tombstoneBlock }: SwapTerms,
): Promise<"open" | "taken" | "cancelled" | "expired"> {
  const { blockCount, txOutCount, blockVersion } = await network.networkState();
  const { txIn, txOutGlobalIndices } = offer;
  const isKnown = txOutGlobalIndices.every((index) => index < txOutCount);
  const members = isKnown ? await network.provenTxOuts(txOutGlobalIndices) : [];
  if (!txIn.ring.every((txOut, i) => members[i] !== undefined && txOutEquals(txOut, members[i].txOut))) {
    throw invalidOffer("the ledger does not have what it is made of");
  }
  const keyImage = sciKeyImage(offer);
  const own = source.outputs.find(keyImage);
  if (own?.spentIn !== undefined) {
    const isCancelled = await pipeline.isPaid(sweepIntent("cancelSwap", own, () => new EmptyMemoBuilder()));
    return isCancelled ? "cancelled" : "taken";
  }
  // Taking the offer creates these outputs, so they are checked before its key image.
  const isBlocked = requiredOutputsOf(offer).some(
    ({ publicKey }) => source.outputs.blockOf(publicKey) !== undefined,
  );
  if (own === undefined && (await pipeline.ledger.lookup.spentIn(keyImage)) !== undefined) return "taken";
  if (tombstoneBlock !== undefined && tombstoneBlock <= blockCount) return "expired";
  if (isBlocked) throw invalidOffer("the ledger already contains one of the outputs that it requires");
  if (offer.blockVersion === blockVersion) return "open";
  throw invalidOffer("the network's block version has changed since it was made; ask for a new offer");
}
