/**
 * Fog ledger sees a ring when it is requested, whether or not the transaction is ever stored. If the input's group has grown
 * since, a new ring could share little but the input with that one, so a wallet repeats the rings that it has requested.
 */
import { LruMap } from "@mobilecoin-ts/runtime";

/** The number of inputs whose rings are remembered. The least recently used one is evicted. */
const MAX_RINGS = 1024;

/** Remembers the rings that an open wallet has requested. */
export class RequestedRings {
  readonly #rings = new LruMap<readonly bigint[]>(MAX_RINGS);

  find(globalIndex: bigint): readonly bigint[] | undefined {
    return this.#rings.get(String(globalIndex));
  }

  /** @param ring The global indexes of the members, with the real input first. */
  add(ring: readonly bigint[]): void {
    this.#rings.set(String(ring[0]), ring);
  }
}
