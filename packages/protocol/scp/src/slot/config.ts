import type { NodeId } from "@mobilecoin-ts/wire";
import type { QuorumSet } from "../quorum-set.ts";
import type { Compare, ValueSet } from "../value-set.ts";

/** The application's rules for values. All three functions must be deterministic. */
export interface ValueRules<V> {
  /** Defines a total order on values. */
  readonly compare: Compare<V>;
  /**
   * Returns whether a value can be externalized. Within a slot, a rejected value may be checked again, but an accepted
   * value is never rechecked.
   */
  isValid(value: V): boolean;
  /**
   * Combines confirmed nominated values into a ballot's values. The result must be bounded, free of duplicates and
   * independent of the input order. Return undefined if it cannot be computed yet, which leaves the ballot unchanged.
   */
  combine(values: ValueSet<V>): readonly V[] | undefined;
}

/** The rules for values whose content, such as a transaction, can be lost in a restart. */
export interface LostValueRules<V> {
  /** Returns whether the host lacks a value's content, and therefore cannot know if the value is valid. */
  isMissing(value: V): boolean;
  /** Returns whether the host has stored the block for exactly these values. */
  hasBlock(slotIndex: bigint, values: readonly V[]): boolean;
}

export interface SlotConfig<V> {
  readonly local: NodeId;
  /** The local quorum set. It does not list the local node, which implicitly agrees with itself (04 section 2.2). */
  readonly quorumSet: QuorumSet;
  readonly slotIndex: bigint;
  readonly rules: ValueRules<V>;
  /** @internal By default, no content is ever lost. */
  readonly lostValues?: LostValueRules<V>;
  /** @internal Follows the reference's rules, which can stall. It is for simulated peers and recorded slots (ADR 0005). */
  readonly countsAsReference?: boolean;
}
