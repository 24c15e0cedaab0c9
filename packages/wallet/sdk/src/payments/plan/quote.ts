import { MAX_INPUTS } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import type { Intent } from "../intent.ts";
import type { Pipeline } from "../pipeline.ts";

/** The current cost of a payment. All amounts are in smallest units of its token. */
export interface Quote {
  readonly tokenId: bigint;
  readonly amount: bigint;
  /** The fee of the payment itself. */
  readonly fee: bigint;
  /**
   * The number of merge transactions needed before the payment. Merges are needed if the amount is spread over more
   * outputs than one payment can spend. Each merge also costs `fee`. See `OpenWallet.merge`.
   */
  readonly merges: number;
  /** The total that leaves the account: the amount plus all fees. */
  readonly total: bigint;
}

/**
 * Returns the quote for an intent.
 *
 * @throws SdkError The same errors as `Wallet.prepare`, except `WouldNeedDefragmentation`.
 */
export async function quoteOf({ drafter, planner, ledger }: Pipeline, intent: Intent): Promise<Quote> {
  const { tokenId, amount } = intent.terms;
  const quote = (fee: bigint, merges: number): Quote => {
    return { tokenId, amount, fee, merges, total: amount + fee * BigInt(merges + 1) };
  };
  // A quote needs no Fog keys, so the payee's Fog operator does not learn of it.
  const reads = planner.prefetch(intent, { addresses: [] });
  await drafter.refresh();
  const { blockCount } = ledger.owned;
  try {
    return quote((await planner.plan(intent, { reads })).fee, 0);
  } catch (cause) {
    const error = planner.explainShortfall(cause, intent, blockCount);
    if (!(error instanceof SdkError && error.is("WouldNeedDefragmentation"))) throw error;
    return quote(error.data.mergeFee, error.data.merges);
  }
}

/** The largest amounts of a token that the account can pay, with and without merging outputs first. */
export interface MaxSpendable {
  /** The maximum for a single payment without merging. */
  readonly atOnce: bigint;
  /** The maximum after merging outputs. Only merges that add more value than they cost in fees are counted. */
  readonly afterMerging: bigint;
}

const MAX_VALUE = (1n << 64n) - 1n;

/**
 * Returns the largest payable amounts, with and without merging. `values` are the output values, and `fee` is the cost
 * of each transaction. The calculation merges the largest outputs first, and stops when a merge no longer adds more
 * value than it costs.
 */
export function maxSpendableOf(values: readonly bigint[], fee: bigint): MaxSpendable {
  const descending = values.toSorted((a, b) => Number(b > a) - Number(b < a));
  const sum = (from: number, to: number) => descending.slice(from, to).reduce((a, b) => a + b, 0n);
  const payable = (held: bigint) => (held <= fee ? 0n : held - fee > MAX_VALUE ? MAX_VALUE : held - fee);
  let held = sum(0, MAX_INPUTS);
  const atOnce = payable(held);
  for (let next = MAX_INPUTS; next < descending.length; next += MAX_INPUTS - 1) {
    const merged = payable(held) + sum(next, next + MAX_INPUTS - 1);
    if (merged <= held) break;
    held = merged;
  }
  return { atOnce, afterMerging: payable(held) };
}
