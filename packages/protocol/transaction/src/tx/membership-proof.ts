import { blake2b256, blake2b256PathRoot, compareBytes, type Digestible, d } from "@mobilecoin-ts/crypto";
import { TransactionError, type TransactionErrorCodes } from "../error.ts";
import { type TxOut, txOutMerkleLeaf } from "../tx-out/tx-out.ts";
import type { MembershipRange, TxOutMembershipElement, TxOutMembershipProof } from "./membership-types.ts";
import { type PackedProof, packProof, RECORD, viewRecords } from "./packed-proof.ts";

export type { MembershipRange, TxOutMembershipElement, TxOutMembershipProof };

/** The length of a membership hash, in bytes. */
export const MEMBERSHIP_HASH_LENGTH = 32;

/** The hash of an empty subtree of any size (03 section 2.7). */
export const MEMBERSHIP_NIL_HASH: Uint8Array = blake2b256("mc_tx_out_merkle_nil");

export const NODE_TAG = "mc_tx_out_merkle_node";

/** Returns the hash of an inner node from the 32-byte hashes of its two children. */
export function membershipNodeHash(left: Uint8Array, right: Uint8Array): Uint8Array {
  return blake2b256(NODE_TAG, left, right);
}

const rangeDigestible: Digestible<MembershipRange> = d.struct<MembershipRange>("Range", [
  ["from", d.u64],
  ["to", d.u64],
]);

export const membershipElementDigestible: Digestible<TxOutMembershipElement> =
  d.struct<TxOutMembershipElement>("TxOutMembershipElement", [
    ["range", rangeDigestible],
    ["hash", d.bytesOf(MEMBERSHIP_HASH_LENGTH)],
  ]);

export const membershipProofDigestible: Digestible<TxOutMembershipProof> = d.from(
  packProof,
  d.struct<PackedProof>("TxOutMembershipProof", [
    ["index", d.u64],
    ["highest_index", d.u64],
    ["elements", d.packedList(membershipElementDigestible), { key: "records" }],
  ]),
);

function membershipError(
  code: TransactionErrorCodes["membership"],
  text: string,
  data: Readonly<Record<string, bigint | number>> = {},
): TransactionError<"membership"> {
  return new TransactionError("membership", code, text, { data });
}

const U64_MASK = (1n << 64n) - 1n;

/** Returns `index + 1` with u64 wrapping. The reference wraps successors and lengths, so this code must too. */
function next(index: bigint): bigint {
  return BigInt.asUintN(64, index + 1n);
}

/**
 * Returns the root element that a proof implies (03 section 2.7.2).
 *
 * @throws TransactionError in area `membership`: `RangeError`, `MissingLeafHash` or `UnexpectedMembershipElement`. The
 * reported `position` is a zero-based index into all elements.
 */
export function impliedMerkleRoot(proof: TxOutMembershipProof): TxOutMembershipElement {
  const packed = packProof(proof);
  requireOrderedRanges(packed);
  requireLeaf(packed);
  const { records } = packed;
  const view = viewRecords(records);
  let from = packed.index;
  let to = packed.index;
  const areLeft: boolean[] = [];
  for (let at = RECORD.length; at < records.length; at += RECORD.length) {
    const start = view.getBigUint64(at + RECORD.from, true);
    const end = view.getBigUint64(at + RECORD.to, true);
    const isRight = next(to) === start;
    const isLeft = next(end) === from;
    if (isLeft === isRight) {
      const position = at / RECORD.length;
      const text = `element ${position} is not adjacent to the preceding elements`;
      throw membershipError("UnexpectedMembershipElement", text, { position });
    }
    if (isLeft) from = start;
    else to = end;
    areLeft.push(isLeft);
  }
  const hash = blake2b256PathRoot(NODE_TAG, records.subarray(RECORD.hash), RECORD.length, areLeft);
  return { range: { from, to }, hash };
}

/** Throws a TransactionError with the code `RangeError` if an element's range ends before it starts. */
export function requireOrderedRanges(proof: TxOutMembershipProof): void {
  const view = viewRecords(packProof(proof).records);
  for (let at = 0; at < view.byteLength; at += RECORD.length) {
    if (view.getBigUint64(at + RECORD.from, true) <= view.getBigUint64(at + RECORD.to, true)) continue;
    const position = at / RECORD.length;
    throw membershipError("RangeError", `the range of element ${position} ends before it starts`, {
      position,
    });
  }
}

/** Throws `MissingLeafHash` unless the first element covers exactly the proof's index. */
function requireLeaf({ index, records }: PackedProof): void {
  if (records.length === 0) throw missingLeaf(index);
  const view = viewRecords(records);
  if (view.getBigUint64(RECORD.from, true) !== index) throw missingLeaf(index);
  if (view.getBigUint64(RECORD.to, true) !== index) throw missingLeaf(index);
}

function missingLeaf(index: bigint): TransactionError<"membership"> {
  return membershipError("MissingLeafHash", "the first element is not the leaf at the proof's index", {
    index,
  });
}

/**
 * Returns whether a proof shows that a TxOut is in the tree with the trusted 32-byte root hash (02 section 2.8). A
 * well-formed proof that leads to a different root returns false instead of throwing.
 *
 * @throws TransactionError in area `membership`: `HighestIndexMismatch`, `MissingLeafHash`, `IncorrectLeafHash`,
 * `RangeError`, `UnexpectedMembershipElement`, `RootNotCoveringZero`.
 */
export function isMembershipProofValid(
  txOut: TxOut,
  proof: TxOutMembershipProof,
  knownRootHash: Uint8Array,
): boolean {
  if (proof.index > proof.highestIndex) {
    throw membershipError("HighestIndexMismatch", "the proof's index exceeds its highest index");
  }
  const packed = packProof(proof);
  requireLeaf(packed);
  if (compareBytes(packed.records.subarray(RECORD.hash, RECORD.length), txOutMerkleLeaf(txOut)) !== 0) {
    throw membershipError("IncorrectLeafHash", "the leaf hash does not match the TxOut", {
      index: proof.index,
    });
  }
  const root = impliedMerkleRoot(packed);
  if (root.range.from !== 0n) throw membershipError("RootNotCoveringZero", "the root does not cover index 0");
  if (proof.highestIndex > root.range.to) {
    throw membershipError("HighestIndexMismatch", "the root does not cover the highest index");
  }
  return compareBytes(root.hash, knownRootHash) === 0;
}

/** Compares ranges by length, then by start, then by end. */
function compareRanges(a: MembershipRange, b: MembershipRange): number {
  const length = ({ from, to }: MembershipRange): bigint => (to - from + 1n) & U64_MASK;
  for (const difference of [length(a) - length(b), a.from - b.from, a.to - b.to]) {
    if (difference !== 0n) return difference < 0n ? -1 : 1;
  }
  return 0;
}

/**
 * Converts a proof from a larger tree into the proof that was valid when its TxOut was the last in the ledger (03
 * section 2.7.4). The result implies the ledger's root at that time.
 *
 * @throws TransactionError in area `membership`: `NumericLimitsExceeded`, `UnexpectedMembershipElement`.
 */
export function deriveProofAtIndex(proof: TxOutMembershipProof): TxOutMembershipProof {
  const { index } = proof;
  const root = { from: 0n, to: nextPowerOfTwo(next(index)) - 1n };
  const elements: TxOutMembershipElement[] = [];
  for (const [position, element] of proof.elements.entries()) {
    const { range } = element;
    if (compareRanges(range, root) > 0) continue;
    if (range.from > index) {
      elements.push({ range, hash: MEMBERSHIP_NIL_HASH });
    } else if (range.from === range.to || range.to <= index) {
      elements.push(element);
    } else {
      throw membershipError(
        "UnexpectedMembershipElement",
        `element ${position} straddles the proof's index`,
        {
          position,
        },
      );
    }
  }
  return { index, highestIndex: index, elements };
}

/** Returns the smallest power of two that is at least `count`. As in the reference, returns 1 for 0. */
function nextPowerOfTwo(count: bigint): bigint {
  let power = 1n;
  while (power < count) power <<= 1n;
  if (power > U64_MASK) throw membershipError("NumericLimitsExceeded", "the tree would exceed 2^63 leaves");
  return power;
}
