import { type ConsensusValue, consensusValueKey } from "../../messages/index.ts";
import { countThatFits } from "../peers/tx-messages.ts";

interface PendingValue {
  readonly value: ConsensusValue;
  /** The submission time in milliseconds. It is set only for values from this node's own clients. */
  readonly receivedAt: number | undefined;
}

/**
 * Returns the approximate size of a value in a consensus message. Most bytes are encoded as CBOR integers, which take
 * two bytes each.
 */
export function encodedLength(value: ConsensusValue): number {
  return consensusValueKey(value).length;
}

/** The values waiting to be externalized, deduplicated and in arrival order (04 section 2.11). */
export class PendingValues {
  readonly #isValid: (value: ConsensusValue) => boolean;
  readonly #values = new Map<string, PendingValue>();

  constructor(isValid: (value: ConsensusValue) => boolean) {
    this.#isValid = isValid;
  }

  get size(): number {
    return this.#values.size;
  }

  /** Adds a value if it is new and currently valid. Returns whether it was added. */
  add(value: ConsensusValue, receivedAt?: number): boolean {
    const key = consensusValueKey(value);
    if (this.#values.has(key) || !this.#isValid(value)) return false;
    this.#values.set(key, { value, receivedAt });
    return true;
  }

  /**
   * Returns as many of the oldest values as fit, and at least one.
   *
   * @param maxBytes The approximate limit on their total encoded size. Mint transactions are included in messages in
   * full.
   */
  first(limit: number, maxBytes: number): ConsensusValue[] {
    const oldest = [...this.#values.values()].slice(0, limit).map(({ value }) => value);
    return oldest.slice(0, countThatFits(oldest.map(encodedLength), maxBytes));
  }

  /** Removes values, and returns the submission times of those that were submitted locally. */
  remove(values: readonly ConsensusValue[]): number[] {
    const receivedAt: number[] = [];
    for (const value of values) {
      const key = consensusValueKey(value);
      const pending = this.#values.get(key);
      if (pending?.receivedAt !== undefined) receivedAt.push(pending.receivedAt);
      this.#values.delete(key);
    }
    return receivedAt;
  }

  /** Drops the values that are no longer valid. */
  dropInvalid(): void {
    for (const [key, { value }] of this.#values) if (!this.#isValid(value)) this.#values.delete(key);
  }
}
