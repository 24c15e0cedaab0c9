import { type Conditions, computeMaxPayment } from "@mobilecoin-ts/sdk/internal";
import { type Amount, MAX_INPUTS } from "@mobilecoin-ts/transaction";
import type { TokenBalance } from "../../model/engine.ts";
import { SortedValues } from "./sorted-values.ts";

/** The balance category of an output that is not known to be spent. */
export type BalanceCategory = Exclude<keyof TokenBalance, "maxSpendable" | "spent" | "secreted">;

interface TokenSums {
  readonly sums: Record<BalanceCategory, bigint>;
  /** The values of the outputs that are not known to be spent or reserved. */
  readonly spendable: SortedValues;
}

/** Running totals by token. They are updated with each output, so a query does not have to sum the outputs. */
export class BalanceSheet {
  readonly #tokens = new Map<bigint, TokenSums>();
  readonly #spendsUnverified: boolean;
  #count = 0;

  /**
   * @param spendsUnverified Whether unverified outputs count toward `maxSpendable`. As in full-service, they do for a
   * view-only account, because an unsigned transaction can spend them.
   */
  constructor(spendsUnverified: boolean) {
    this.#spendsUnverified = spendsUnverified;
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  add(category: BalanceCategory, { value, tokenId }: Amount): void {
    const { sums, spendable } = this.#sumsOf(tokenId);
    this.#count++;
    sums[category] += value;
    if (this.#isSpendable(category)) spendable.add(value);
  }

  /** Reverses an earlier `add`. */
  remove(category: BalanceCategory, { value, tokenId }: Amount): void {
    const { sums, spendable } = this.#sumsOf(tokenId);
    this.#count--;
    sums[category] -= value;
    if (this.#isSpendable(category)) spendable.remove(value);
  }

  /** The ids of all tokens that were ever added to this balance sheet. */
  get tokenIds(): Iterable<bigint> {
    return this.#tokens.keys();
  }

  /** Returns a token's balance, given the network's conditions and the sums over its history. */
  balance(
    tokenId: bigint,
    conditions: Conditions,
    { spent, secreted } = { spent: 0n, secreted: 0n },
  ): TokenBalance {
    const { sums, spendable } = this.#tokens.get(tokenId) ?? emptySums();
    const { unverified, checking, unspent, pending, orphaned } = sums;
    return {
      unverified: unverified + checking,
      ...(checking > 0n && { checking }),
      unspent,
      pending,
      spent,
      secreted,
      orphaned,
      maxSpendable: computeMaxPayment(spendable.largest(MAX_INPUTS), conditions),
    };
  }

  #isSpendable(category: BalanceCategory): boolean {
    return category === "unspent" || (category === "unverified" && this.#spendsUnverified);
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
  const sums = { unverified: 0n, checking: 0n, unspent: 0n, pending: 0n, orphaned: 0n };
  return { sums, spendable: new SortedValues() };
}
