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
 * What Ed25519 (RFC 8032) needs of the curve that ristretto255 is made of. Its points are those of the whole curve, with eight
 * times as many as the group of the base point: they are no `Point`s, and never meet any.
 */

/** scalar · B as Ed25519 encodes points, 32 bytes. Constant time. */
export function edwardsBaseMultiple(scalar: Scalar): Uint8Array {
  memory().set(scalarBytes(scalar), scalarSlot(0));
  kernel.multiplyFixedSecret(pointSlot(0), scalarSlot(0), kernel.baseFixed());
  kernel.encodeEdwards(bytesSlot(0), pointSlot(0));
  const encoding = read(bytesSlot(0), ENCODED_BYTES);
  forget();
  return encoding;
}

/** A public key A of Ed25519, which may be any point of the curve. */
export class EdwardsKey implements Disposable {
  /** The coordinates of −A. */
  readonly #negative: Uint8Array;
  /** Its multiples. */
  #table: Storage | undefined;

  private constructor(negative: Uint8Array) {
    this.#negative = negative;
  }

  /** From 32 bytes, of which y may be unreduced and an x of 0 may have a sign; undefined where they stand for no point. */
  static tryDecode(bytes: Uint8Array): EdwardsKey | undefined {
    if (bytes.length !== ENCODED_BYTES) return undefined;
    memory().set(bytes, bytesSlot(0));
    if (kernel.decodeEdwards(pointSlot(0), bytesSlot(0)) === 0) return undefined;
    kernel.negate(pointSlot(0), pointSlot(0));
    return new EdwardsKey(read(pointSlot(0), POINT_BYTES));
  }

  /** Makes `commitment` three times as fast, for the time of three and 80 KiB of the kernel's memory until `dispose`. */
  makeTable(): void {
    if (this.#table !== undefined) return;
    this.#table = new Storage(FIXED_TABLE_BYTES);
    memory().set(this.#negative, pointSlot(0));
    kernel.makeFixedTable(this.#table.address, pointSlot(0));
  }

  /** The encoding of response · B − challenge · A, 32 bytes, without any multiplication by the cofactor. Variable time. */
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

  /** Gives the memory of the table back; the key works on without. */
  dispose(): void {
    this.#table?.dispose();
    this.#table = undefined;
  }

  [Symbol.dispose](): void {
    this.dispose();
  }
}
