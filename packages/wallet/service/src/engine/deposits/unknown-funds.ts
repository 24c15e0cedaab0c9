import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { OwnTxo } from "../accounts/account-txos.ts";

/** Totals the outputs whose key images are unknown. Any such output may have been spent in any later block. */
export class UnknownFunds {
  readonly #state: "unverified" | "unclaimed";
  /** The outputs, which are in ledger order unless `#isStale` is set. */
  #txos: OwnTxo[] = [];
  /** The running totals of `#txos`. */
  #totals: bigint[] = [];
  #isStale = false;

  /** @param state The output state to total. An output is included for as long as it is in this state. */
  constructor(state: "unverified" | "unclaimed") {
    this.#state = state;
  }

  add(txo: OwnTxo): void {
    const last = this.#txos.at(-1);
    if (last !== undefined && blockOf(last) > blockOf(txo)) this.#isStale = true;
    this.#txos.push(txo);
    this.#addTotal(txo);
  }

  /** Records that an output is no longer in the state that this instance totals. */
  invalidate(): void {
    this.#isStale = true;
  }

  /** Returns the total value of the outputs that were received before the block at `blockIndex`. */
  before(blockIndex: BlockIndex): bigint {
    if (this.#isStale) this.#rebuild();
    let low = 0;
    let high = this.#txos.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (blockOf(this.#txos[middle]!) < blockIndex) low = middle + 1;
      else high = middle;
    }
    return this.#totals[low - 1] ?? 0n;
  }

  #rebuild(): void {
    this.#txos = this.#txos
      .filter(({ found }) => found.state === this.#state)
      .sort((a, b) => Number(blockOf(a) - blockOf(b)));
    this.#totals = [];
    for (const txo of this.#txos) this.#addTotal(txo);
    this.#isStale = false;
  }

  #addTotal({ found }: OwnTxo): void {
    this.#totals.push((this.#totals.at(-1) ?? 0n) + found.output.amount.value);
  }
}

function blockOf({ found }: OwnTxo): BlockIndex {
  return found.output.blockIndex;
}
