import { type ConsensusValue, consensusValueKey } from "../../messages/index.ts";
import { countThatFits } from "../peers/tx-messages.ts";

/**
 * The maximum number of values that a node proposes per slot. The reference proposes 100, but accepts any number from
 * its peers, and puts up to 5,000 transactions in a block.
 */
const MAX_PROPOSED_VALUES = 1_000;

/**
 * The maximum encoded size of the proposed values. A message must stay under the 4 MiB limit of gRPC servers, although
 * it can hold all leaders' values once as nominations and three times in ballots. A transaction takes at most 74 bytes
 * and a ballot has at most 5,000, so there is room for 40 disjoint proposals. Mint transactions are included in full.
 */
const MAX_PROPOSED_BYTES = 256 * 1024;

/**
 * The maximum total size of the proposed transactions. A block has room for about six disjoint proposals, and
 * `nodeValueRules` leaves any excess for the next slot.
 */
const MAX_PROPOSED_TX_BYTES = 40 * 1024 * 1024;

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
   * Returns as many of the oldest values as fit in a proposal, and at least one.
   *
   * @param lengthOfTx Returns the size of a pending transaction, in bytes.
   */
  proposal(lengthOfTx: (txHash: Uint8Array) => number): ConsensusValue[] {
    const oldest = [...this.#values.values()].slice(0, MAX_PROPOSED_VALUES).map(({ value }) => value);
    const txLengths = oldest.map((value) => (value.kind === "txHash" ? lengthOfTx(value.hash) : 0));
    const count = Math.min(
      countThatFits(oldest.map(encodedLength), MAX_PROPOSED_BYTES),
      countThatFits(txLengths, MAX_PROPOSED_TX_BYTES),
    );
    return oldest.slice(0, count);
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
