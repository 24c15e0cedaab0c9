import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { markNonPaying } from "./model/outcome.ts";
import type { Pipeline } from "./pipeline.ts";
import type { Intent } from "./plan/intent.ts";
import { requireRingMembers } from "./plan/mixins.ts";

/** The current cost of a payment. All amounts are in smallest units of its token. */
export interface Quote {
  /** The token of `amount`, `fee` and `total`. */
  readonly tokenId: bigint;
  /** The sum that the recipients receive, in smallest units. */
  readonly amount: bigint;
  /** The fee of the payment itself, in smallest units. */
  readonly fee: bigint;
  /**
   * The number of merge transactions needed before the payment. Merges are needed if the amount is spread over more
   * outputs than one payment can spend. Each merge also costs `fee`. See `OpenWallet.merge`.
   */
  readonly merges: number;
  /** The total that leaves the account in smallest units: the amount plus all fees. */
  readonly total: bigint;
}

export function createQuote({ tokenId, amount, fee, merges }: Omit<Quote, "total">): Quote {
  return { tokenId, amount, fee, merges, total: amount + fee * BigInt(merges + 1) };
}

/**
 * Returns the quote for an intent.
 *
 * @throws SdkError See `OpenWallet.quote`.
 */
export async function quoteOf({ drafter, planner, ledger }: Pipeline, intent: Intent): Promise<Quote> {
  const { tokenId, amount } = intent.terms;
  // A quote needs no Fog keys, so the payee's Fog operator does not learn of it.
  const reads = planner.prefetch(intent, { addresses: [] });
  await drafter.refresh();
  const { blockCount } = ledger.owned;
  try {
    const { fee, inputs, network } = await planner.plan(intent, { reads });
    requireRingMembers(inputs.length * RING_SIZE, network.txOutCount);
    drafter.quotes.store(network, blockCount);
    return createQuote({ tokenId, amount, fee, merges: 0 });
  } catch (cause) {
    const error = planner.explainShortfall(cause, intent, blockCount);
    if (!(error instanceof SdkError && error.is("WouldNeedDefragmentation"))) throw markNonPaying(error);
    return createQuote({ tokenId, amount, fee: error.data.mergeFee, merges: error.data.merges });
  }
}

/** The largest amounts of a token that the account can pay, with and without merging outputs first. */
export interface MaxSpendable {
  /** The maximum for a single payment without merging, in smallest units. */
  readonly atOnce: bigint;
  /**
   * The maximum after merging outputs, in smallest units. Only merges that add more value than they cost in fees are
   * counted.
   */
  readonly afterMerging: bigint;
}
