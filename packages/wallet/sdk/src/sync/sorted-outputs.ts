import type { WalletTxOut } from "./wallet-tx-out.ts";

/** Outputs in the order of the ledger. Most come last and few change, so that is what is quick. */
export class SortedOutputs {
  readonly #outputs: WalletTxOut[] = [];
  #isSorted = true;
  /** What was given out last; undefined when something has changed. */
  #list: readonly WalletTxOut[] | undefined;

  get size(): number {
    return this.#outputs.length;
  }

  /** As it is now; later changes do not show in it. */
  get list(): readonly WalletTxOut[] {
    if (this.#list === undefined) {
      this.#sort();
      this.#list = this.#outputs.slice();
    }
    return this.#list;
  }

  add(output: WalletTxOut): void {
    const last = this.#outputs.at(-1);
    if (last !== undefined && last.globalIndex > output.globalIndex) this.#isSorted = false;
    this.#outputs.push(output);
    this.#list = undefined;
  }

  /** Puts an output in the place of itself as it was before. */
  replace(output: WalletTxOut): void {
    this.#outputs[this.#positionOf(output)] = output;
    this.#list = undefined;
  }

  remove(output: WalletTxOut): void {
    this.#outputs.splice(this.#positionOf(output), 1);
    this.#list = undefined;
  }

  #sort(): void {
    if (this.#isSorted) return;
    this.#outputs.sort((a, b) => (a.globalIndex < b.globalIndex ? -1 : 1));
    this.#isSorted = true;
  }

  #positionOf({ globalIndex }: WalletTxOut): number {
    this.#sort();
    let low = 0;
    let high = this.#outputs.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#outputs[middle]!.globalIndex < globalIndex) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
