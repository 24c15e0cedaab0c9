/** The swap records and payment ids of release 0.2. */
import {
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
} from "@mobilecoin-ts/transaction";
import { idOfSpending } from "../payments/model/payment-ids.ts";
import type { WalletRecords } from "../store/wallet-records.ts";

/** Returns the offers that release 0.2 stored in one record each. This lists the store's names, which can be slow. */
export async function readLegacyOffers(records: WalletRecords): Promise<readonly SignedContingentInput[]> {
  const offers: SignedContingentInput[] = [];
  for await (const bytes of records.each("offer")) offers.push(signedContingentInputCodec.decode(bytes));
  return offers;
}

/** Returns the payment id that release 0.2 used when accepting an offer. Later ids start with it. */
export function deriveLegacySwapId(offer: SignedContingentInput, received: bigint): string {
  return `${idOfSpending("swap", sciKeyImage(offer))} ${received}`;
}
