import { perAccount } from "../../session/per-account.ts";
import { GiftShelf } from "./gift-shelf.ts";
import { openKeptGifts } from "./kept-gifts.ts";

/** Returns the current account's gifts, or undefined while the stored records load. */
export const useGiftShelf = perAccount<GiftShelf>(async ({ vault, network }, { id, wallet }) => {
  const shelf = new GiftShelf(wallet, await openKeptGifts(vault, `${id} ${network.chainId}`));
  void shelf.resume().catch(() => {});
  return shelf;
});
