import { perAccount } from "../../session/per-account.ts";
import { openGiftRecords } from "../../vault/records/gift-records.ts";
import { GiftList } from "./gift-list.ts";

/** Returns the current account's gifts, or undefined while the stored records load. */
export const useGiftList = perAccount<GiftList>(
  "gifts",
  async ({ vault, network }, { id, wallet }) =>
    new GiftList(wallet, await openGiftRecords(vault, `${id} ${network.chainId}`)),
);
