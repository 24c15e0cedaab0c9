/**
 * On a large ledger, a transaction has over 500 proof elements. As objects, they take several times as much memory as
 * their encoding, and collecting them costs a validator more than its curve arithmetic. A packed proof stores all of
 * its elements in one array, from which they are hashed and verified directly.
 */
import { TransactionError } from "../error.ts";
import type { TxOutMembershipElement, TxOutMembershipProof } from "./membership-types.ts";

/** The layout of a packed element, in bytes. The two ends of the range are little-endian, and in hashing order. */
export const RECORD = { from: 0, to: 8, hash: 16, length: 48 } as const;

/** A membership proof whose elements are consecutive records. Each read of `elements` creates new objects. */
export class PackedProof implements TxOutMembershipProof {
  readonly index: bigint;
  readonly highestIndex: bigint;
  readonly records: Uint8Array;

  constructor(index: bigint, highestIndex: bigint, records: Uint8Array) {
    this.index = index;
    this.highestIndex = highestIndex;
    this.records = records;
  }

  get elements(): readonly TxOutMembershipElement[] {
    const view = viewRecords(this.records);
    return Array.from({ length: this.records.length / RECORD.length }, (_, i) =>
      readRecord(this.records, view, i * RECORD.length),
    );
  }
}

/**
 * Returns a proof in packed form.
 *
 * @throws TransactionError in area `membership`: `UnexpectedMembershipElement` if a hash does not have 32 bytes, or
 * `RangeError` if an index is not an unsigned 64-bit integer.
 */
export function packProof(proof: TxOutMembershipProof): PackedProof {
  if (proof instanceof PackedProof) return proof;
  const records = new Uint8Array(proof.elements.length * RECORD.length);
  const view = viewRecords(records);
  for (const [position, { range, hash }] of proof.elements.entries()) {
    if (hash.length !== RECORD.length - RECORD.hash) {
      const text = `expected a 32-byte hash in element ${position}, got ${hash.length} bytes`;
      throw new TransactionError("membership", "UnexpectedMembershipElement", text, { data: { position } });
    }
    if (BigInt.asUintN(64, range.from) !== range.from || BigInt.asUintN(64, range.to) !== range.to) {
      const text = `expected unsigned 64-bit indices in element ${position}`;
      throw new TransactionError("membership", "RangeError", text, { data: { position } });
    }
    const at = position * RECORD.length;
    view.setBigUint64(at + RECORD.from, range.from, true);
    view.setBigUint64(at + RECORD.to, range.to, true);
    records.set(hash, at + RECORD.hash);
  }
  return new PackedProof(proof.index, proof.highestIndex, records);
}

/** Returns the number of elements in a proof, without unpacking it. */
export function countElements(proof: TxOutMembershipProof): number {
  return packProof(proof).records.length / RECORD.length;
}

export function viewRecords(records: Uint8Array): DataView {
  return new DataView(records.buffer, records.byteOffset, records.length);
}

/** Returns the element at an offset. `view` must be a view of `records`. */
export function readRecord(records: Uint8Array, view: DataView, at: number): TxOutMembershipElement {
  return {
    range: { from: view.getBigUint64(at + RECORD.from, true), to: view.getBigUint64(at + RECORD.to, true) },
    hash: records.slice(at + RECORD.hash, at + RECORD.length),
  };
}
