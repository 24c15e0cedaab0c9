/**
 * A wallet hands out only addresses that it would find again after a restore with the same options. Those are the ones
 * that it already tracks, because a restored wallet derives the same gap limit from the same payments. Handing out an
 * address therefore never covers another one.
 *
 * A payment's options also make the wallet track an index, which a restored wallet may never learn of. Such an index is
 * not covered until the store is opened again, because a store does not record why it tracks an index, and apps may have
 * handed out any of them.
 */
import { CHANGE_SUBADDRESS, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import { type IndexRange, IndexRanges } from "./index-ranges.ts";
import { INDEX_LIMIT } from "./subaddress-book.ts";

/** The subaddresses whose addresses a wallet may hand out. */
export class CoveredSubaddresses {
  readonly #isTracked: (index: bigint) => boolean;
  /** The indexes that the app has asked to track, in this session or an earlier one. */
  readonly #requested = new IndexRanges();
  /** The indexes that are tracked only because a payment's options have named them. */
  readonly #incidental = new Set<bigint>();

  /** @param stored The store's issued ranges. Over Fog, the wallet may not track all of them. */
  constructor(isTracked: (index: bigint) => boolean, stored: readonly IndexRange[]) {
    this.#isTracked = isTracked;
    for (const range of stored) this.add(range);
  }

  /** Covers a range that the app has asked to track. */
  add(range: IndexRange): void {
    this.#requested.add(range);
  }

  /** Keeps an index uncovered although the wallet is about to track it for a payment. */
  excludeIfNew(index: bigint): void {
    if (!this.#isTracked(index)) this.#incidental.add(index);
  }

  /** @throws RangeError if the index is invalid or is not covered. */
  require(call: string, index: bigint): void {
    if (index < 0n || index >= INDEX_LIMIT)
      throw new RangeError(`${call}: expected a subaddress index from 0 to 2^64 - 1, got ${index}`);
    if (this.#has(index)) return;
    throw new RangeError(
      `${call}: a wallet that is restored with the same options would miss payments to subaddress ${index}; ` +
        `on every start, pass \`subaddresses: [${index}n]\` or a range that includes it to openWallet, ` +
        `or call \`trackSubaddresses(${index}n)\` first`,
    );
  }

  #has(index: bigint): boolean {
    if (index === DEFAULT_SUBADDRESS || index === CHANGE_SUBADDRESS) return true;
    if (this.#requested.has(index)) return true;
    return this.#isTracked(index) && !this.#incidental.has(index);
  }
}
