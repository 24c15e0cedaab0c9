import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type SignedContingentInput, sciKeyImage, txOutEquals } from "@mobilecoin-ts/transaction";
import type { WalletCore } from "../wallet/wallet-core.ts";
import { invalidOffer, type SwapTerms } from "./swap-terms.ts";

/**
 * What became of an offer, as the ledger tells it. `cancelled` is told to whoever made it; others see it taken.
 *
 * @throws SdkError `InvalidOffer` for one that is not of this ledger, or made for another block version
 */
export async function offerStateOf(
  { source, network, lookup, outbox }: WalletCore,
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
  const spentIn = own === undefined ? await lookup.spentIn(keyImage) : own.spentIn;
  if (spentIn !== undefined) {
    return outbox.changeOf(`cancelSwap ${bytesToHex(keyImage)}`) !== undefined ? "cancelled" : "taken";
  }
  if (tombstoneBlock !== undefined && tombstoneBlock <= blockCount) return "expired";
  if (offer.blockVersion === blockVersion) return "open";
  throw invalidOffer("the network has changed its block version since; it has to be made anew");
}
