import { equalBytes } from "@mobilecoin-ts/crypto";
import type { TxOut } from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { PaymentContext } from "../payments/context.ts";
import { openOutput } from "../payments/model/outputs.ts";
import { requiredOutputsOf } from "../payments/plan/inputs.ts";
import { hasExpired, type OfferLog } from "../swaps/offer-log.ts";
import { satisfiesRules } from "../swaps/swap-state.ts";
import { termsOf } from "../swaps/swap-terms.ts";
import {
  type Explanation,
  type Flows,
  includesKey,
  locateEntry,
  selectFlows,
  sumFlows,
} from "./block-flows.ts";

/**
 * Returns the maker's entry if `input` was spent by a taker of one of this store's offers. The block must contain everything
 * that the offer requires, so a thief cannot disguise a payment as a swap.
 */
export async function explainOffer(
  { account, pipeline }: PaymentContext,
  offerLog: OfferLog,
  block: Flows,
  input: WalletTxOut,
): Promise<Explanation | undefined> {
  const logged = await offerLog.read(input.keyImage);
  const offers = logged.offers.filter((offer) => !hasExpired(offer, block.blockIndex));
  if (offers.length === 0) return undefined;
  const open = (txOut: TxOut) => openOutput(txOut, account.viewPrivateKey)?.amount;
  const required = offers.flatMap(requiredOutputsOf);
  // Fog does not return hints, which do not affect who can spend an output.
  const synced = required.flatMap(({ publicKey, eFogHint }) => {
    const own =
      block.received.find(({ txOut }) => equalBytes(txOut.publicKey, publicKey)) ??
      pipeline.ledger.owned.findUnclaimed(publicKey);
    return own?.blockIndex === block.blockIndex ? { ...own.txOut, eFogHint } : [];
  });
  let found = logged.isSearched ? logged.found : synced;
  const findTaken = () => offers.find((offer) => satisfiesRules(offer, found));
  // A request to Fog ledger must not depend on which records arrived, because the operator could then identify the
  // maker by withholding one.
  const needsBlock = pipeline.ledger.isRemote ? !logged.usesOwnFog : findTaken() === undefined;
  if (needsBlock && !logged.isSearched) {
    const contents = await pipeline.ledger.contentsOf(block.blockIndex);
    found = (await Promise.all(required.map(({ publicKey }) => contents(publicKey)))).filter(
      (txOut) => txOut !== undefined,
    );
    // If the store is full or read-only, the next call searches the block again.
    await offerLog.saveSearch(input.keyImage, { ...logged, found }).catch(() => {});
  }
  const offer = findTaken();
  if (offer === undefined) return undefined;

  const outputKeys = requiredOutputsOf(offer).map(({ publicKey }) => publicKey);
  const returned = found
    .filter(({ publicKey }) => includesKey(outputKeys, publicKey))
    .flatMap((txOut) => open(txOut) ?? []);
  const { gives, wants } = termsOf(offer);
  const given = returned.reduce(
    (rest, { value, tokenId }) => (tokenId === gives.tokenId ? rest - value : rest),
    input.amount.value,
  );
  const flows = selectFlows(block, [input.keyImage], outputKeys);
  return {
    flows,
    entry: {
      ...locateEntry(block, input.txOut.publicKey),
      kind: "swap",
      origin: "thisStore",
      amount: { ...gives, value: given },
      proceeds: returned.find(({ tokenId }) => tokenId !== gives.tokenId) ?? {
        ...wants,
        value: (wants.value * given) / gives.value,
      },
      balanceChanges: sumFlows(flows),
      counterparties: [],
      outputKeys,
    },
  };
}
