/** An inclusive range of TxOut indices. */
export interface MembershipRange {
  readonly from: bigint;
  readonly to: bigint;
}

/** The hash of the subtree over a range of TxOuts. */
export interface TxOutMembershipElement {
  readonly range: MembershipRange;
  /** The 32-byte hash. */
  readonly hash: Uint8Array;
}

/** A proof that a TxOut was in the ledger at `index` when the last TxOut was at `highestIndex` (02 section 2.8). */
export interface TxOutMembershipProof {
  readonly index: bigint;
  readonly highestIndex: bigint;
  /** The leaf, followed by one sibling per level up to the root. */
  readonly elements: readonly TxOutMembershipElement[];
}
