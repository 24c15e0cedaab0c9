import { type Amount, MAX_INPUTS } from "@mobilecoin-ts/transaction";
import type { TokenBalance } from "../engine.ts";
import { SortedValues } from "./sorted-values.ts";

/** The balance category that an output counts towards. */
export type BalanceCategory = Exclude<keyof TokenBalance, "maxSpendable">;

interface TokenSums {
  readonly sums: Record<BalanceCategory, bigint>;
  /** The values of the outputs that are not known to be spent or reserved. */
  readonly spendable: SortedValues;
}

/** Running totals by token. They are updated with each output, so a query does not have to sum the outputs. */
export class BalanceSheet {
  readonly #tokens = new Map<bigint, TokenSums>();

  add(category: BalanceCategory, { value, tokenId }: Amount): void {
    const { sums, spendable } = this.#sumsOf(tokenId);
    sums[category] += value;
    if (isSpendable(category)) spendable.add(value);
  }

  /** Reverses an earlier `add`. */
  remove(category: BalanceCategory, { value, tokenId }: Amount): void {
    const { sums, spendable } = this.#sumsOf(tokenId);
    sums[category] -= value;
    if (isSpendable(category)) spendable.remove(value);
  }

  /** The ids of all tokens that were ever added to this balance sheet, in ascending order. */
  get tokenIds(): readonly bigint[] {
    return [...this.#tokens.keys()].sort((a, b) => Number(a - b));
  }

  /** Returns the balances by token id. `fees` holds the transaction fee of each token; a missing fee counts as 0. */
  balances(fees: ReadonlyMap<bigint, bigint>, tokenIds = this.tokenIds): ReadonlyMap<bigint, TokenBalance> {
    const balances = new Map<bigint, TokenBalance>();
    for (const tokenId of tokenIds) {
      const { sums, spendable } = this.#tokens.get(tokenId) ?? emptySums();
      const { unverified, unspent, pending, spent, secreted, orphaned } = sums;
      const payable = spendable.largest(MAX_INPUTS) - (fees.get(tokenId) ?? 0n);
      const maxSpendable = payable > 0n ? payable : 0n;
      // Listing the fields is faster than spreading `sums`.
      balances.set(tokenId, { unverified, unspent, pending, spent, secreted, orphaned, maxSpendable });
    }
    return balances;
  }

  #sumsOf(tokenId: bigint): TokenSums {
    let sums = this.#tokens.get(tokenId);
    if (sums === undefined) {
      sums = emptySums();
      this.#tokens.set(tokenId, sums);
    }
    return sums;
  }
}

function emptySums(): TokenSums {
  const sums = { unverified: 0n, unspent: 0n, pending: 0n, spent: 0n, secreted: 0n, orphaned: 0n };
  return { sums, spendable: new SortedValues() };
}

/**
 * Returns whether a category counts toward `maxSpendable`. As in full-service, unverified outputs count, because an
 * unsigned transaction can spend them.
 */
function isSpendable(category: BalanceCategory): boolean {
  return category === "unspent" || category === "unverified";
}
