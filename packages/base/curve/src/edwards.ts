import {
  bytesSlot,
  ENCODED_BYTES,
  FIXED_TABLE_BYTES,
  forget,
  kernel,
  memory,
  POINT_BYTES,
  pointSlot,
  read,
  scalarSlot,
} from "./kernel.ts";
import { type Scalar, scalarBytes } from "./scalar.ts";
import { Storage } from "./storage.ts";

/*
 * The Ed25519 (RFC 8032) operations on the curve that underlies ristretto255. They use the full curve, which has eight times as
 * many points as the base point's subgroup. These points are not `Point` values, and the two are never mixed.
 */

/** Returns the 32-byte Ed25519 encoding of scalar · B, in constant time. */
export function edwardsBaseMultiple(scalar: Scalar): Uint8Array {
  memory().set(scalarBytes(scalar), scalarSlot(0));
  kernel.multiplyFixedSecret(pointSlot(0), scalarSlot(0), kernel.baseFixed());
  kernel.encodeEdwards(bytesSlot(0), pointSlot(0));
  const encoding = read(bytesSlot(0), ENCODED_BYTES);
  forget();
  return encoding;
}

/** An Ed25519 public key A, which may be any point on the curve. */
export class EdwardsKey implements Disposable {
  /** The coordinates of −A. */
  readonly #negative: Uint8Array;
  /** The precomputed multiples of −A. */
  #table: Storage | undefined;

  private constructor(negative: Uint8Array) {
    this.#negative = negative;
  }

  /**
   * Decodes a 32-byte key, or returns undefined if it is not a point. Accepts an unreduced y, and a sign bit when x is
   * 0.
   */
  static tryDecode(bytes: Uint8Array): EdwardsKey | undefined {
    if (bytes.length !== ENCODED_BYTES) return undefined;
    memory().set(bytes, bytesSlot(0));
    if (kernel.decodeEdwards(pointSlot(0), bytesSlot(0)) === 0) return undefined;
    kernel.negate(pointSlot(0), pointSlot(0));
    return new EdwardsKey(read(pointSlot(0), POINT_BYTES));
  }

  /**
   * Precomputes a table that makes `commitment` three times faster. Building the table costs about as much as three
   * `commitment` calls. The table uses 80 KiB of kernel memory until `dispose` is called.
   */
  makeTable(): void {
    if (this.#table !== undefined) return;
    this.#table = new Storage(FIXED_TABLE_BYTES);
    memory().set(this.#negative, pointSlot(0));
    kernel.makeFixedTable(this.#table.address, pointSlot(0));
  }

  /**
   * Returns the 32-byte encoding of response · B − challenge · A, without cofactor multiplication. Runs in variable
   * time.
   */
  commitment(response: Scalar, challenge: Scalar): Uint8Array {
    const bytes = memory();
    bytes.set(scalarBytes(challenge), scalarSlot(0));
    bytes.set(scalarBytes(response), scalarSlot(1));
    if (this.#table === undefined) {
      bytes.set(this.#negative, pointSlot(1));
      kernel.doubleMultiplyBasePublic(pointSlot(0), scalarSlot(0), pointSlot(1), scalarSlot(1));
    } else {
      kernel.multiplyFixedPublic(pointSlot(0), scalarSlot(0), this.#table.address);
      kernel.multiplyFixedPublic(pointSlot(1), scalarSlot(1), kernel.baseFixed());
      kernel.add(pointSlot(0), pointSlot(0), pointSlot(1));
    }
    kernel.encodeEdwards(bytesSlot(0), pointSlot(0));
    return read(bytesSlot(0), ENCODED_BYTES);
  }

  /** Frees the table. The key remains usable without it. */
  dispose(): void {
    this.#table?.dispose();
    this.#table = undefined;
  }

  [Symbol.dispose](): void {
    this.dispose();
  }
}
