import { MAX_TOMBSTONE_BLOCK } from "./fog-resolver.ts";

/**
 * Tracks a tombstone block and its upper bound (02 section 2.18). Regardless of the requested value, the tombstone
 * never exceeds the expiry of any Fog key used or the limit in any input's rules, even if those are added later.
 */
export class TombstoneLimit {
  #tombstone = MAX_TOMBSTONE_BLOCK;
  #limit = MAX_TOMBSTONE_BLOCK;

  /**
   * The current tombstone block. It is 2^64-1 until it is set or limited, and validation rejects that value as too far
   * ahead.
   */
  get value(): bigint {
    return this.#tombstone;
  }

  /** Requests a tombstone block and returns the effective value. */
  request(tombstone: bigint): bigint {
    this.#tombstone = min(tombstone, this.#limit);
    return this.#tombstone;
  }

  /** Applies an upper bound to the current tombstone block and to all later requests. */
  impose(limit: bigint): void {
    this.#limit = min(this.#limit, limit);
    this.#tombstone = min(this.#tombstone, this.#limit);
  }
}

function min(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}
