import { type SignedContingentInput, signedContingentInputCodec } from "@mobilecoin-ts/transaction";
import type { WalletRecords } from "../store/wallet-records.ts";

/** Returns the offers that release 0.2 stored in one record each. This lists the store's names, which can be slow. */
export async function readFormerOffers(records: WalletRecords): Promise<readonly SignedContingentInput[]> {
  const offers: SignedContingentInput[] = [];
  for await (const bytes of records.each("offer")) offers.push(signedContingentInputCodec.decode(bytes));
  return offers;
}
