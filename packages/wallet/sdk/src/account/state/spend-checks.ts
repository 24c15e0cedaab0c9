/**
 * Tracks the search for the spends of old outputs, whose key images were learned after their blocks had been applied.
 *
 * Invariant: a key image is in no applied block outside its check's range `next` to `end - 1`. A check therefore finishes
 * only if a block has the key image, or if consecutive blocks have covered that range. All checks share one pass over the
 * blocks. A check that starts behind the pass needs the next one, so no check waits for more than two.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { f, message } from "@mobilecoin-ts/wire";
import type { ScannedBlock } from "../../scan/scanned-block.ts";
import type { Spending } from "./key-image-log.ts";

export interface SpendCheck extends SyncedTxo {
  /** The first block that has yet to be searched. */
  readonly next: bigint;
  /** The block from which syncs have searched for the key image. */
  readonly end: bigint;
}

/** The result of a check. Without `spending`, the output is unspent. */
export interface CheckResult extends SyncedTxo {
  readonly spending?: Spending;
}

export const spendCheckCodec = message<SpendCheck>("SpendCheck", {
  txOutPublicKey: f.bytes(1),
  keyImage: f.bytes(2),
  next: f.uint64(3),
  end: f.uint64(4),
});

export class SpendChecks {
  readonly #byPublicKey = new Map<string, SpendCheck>();
  readonly #byKeyImage = new Map<string, SpendCheck>();
  /** The checks for which the current pass has missed no block, by `end`. */
  readonly #inPass = new Map<bigint, Set<SpendCheck>>();
  #position: bigint | undefined;

  get size(): number {
    return this.#byPublicKey.size;
  }

  /** The block that the current pass needs next, or undefined before the first pass. */
  get position(): bigint | undefined {
    return this.#position;
  }

  /** Whether the rest of the current pass can finish a check of an unspent output. */
  get needsPass(): boolean {
    return this.#inPass.size > 0;
  }

  /** Returns the unfinished checks, with the progress of the current pass. */
  list(): SpendCheck[] {
    const position = this.#position ?? 0n;
    return Array.from(this.#byPublicKey.values(), (check) =>
      position > check.next && this.#inPass.get(check.end)?.has(check) ? { ...check, next: position } : check,
    );
  }

  /** Returns the blocks that the checks still need, or undefined if there is no check. */
  findRange(): { readonly from: bigint; readonly to: bigint } | undefined {
    let range: { from: bigint; to: bigint } | undefined;
    for (const { next, end } of this.list()) {
      range ??= { from: next, to: end };
      if (next < range.from) range.from = next;
      if (end > range.to) range.to = end;
    }
    return range;
  }

  has(publicKey: Uint8Array): boolean {
    return this.findEnd(publicKey) !== undefined;
  }

  hasKeyImage(keyImage: Uint8Array): boolean {
    return this.#byKeyImage.has(bytesToHex(keyImage));
  }

  /** Returns the block from which an output is known not to be spent, if it has a check. */
  findEnd(publicKey: Uint8Array): bigint | undefined {
    return this.#byPublicKey.get(bytesToHex(publicKey))?.end;
  }

  /** Adds a check whose range is not empty. It joins the current pass, unless that is beyond its first block. */
  add(check: SpendCheck): void {
    this.#byPublicKey.set(bytesToHex(check.txOutPublicKey), check);
    this.#byKeyImage.set(bytesToHex(check.keyImage), check);
    if (this.#position === undefined || check.next < this.#position) return;
    this.#inPass.set(check.end, (this.#inPass.get(check.end) ?? new Set()).add(check));
  }

  startPass(from: bigint): void {
    const checks = this.list();
    this.#inPass.clear();
    this.#position = from;
    for (const check of checks) this.add(check);
  }

  /** Searches the pass's next block, and removes and returns the finished checks. @throws RangeError for another block. */
  advance(block: ScannedBlock): CheckResult[] {
    if (block.index !== this.#position)
      throw new RangeError(`expected block ${this.#position}, got block ${block.index}`);
    const spent = this.takeSpent(block);
    this.#position = block.index + 1n;
    const unspent = [...(this.#inPass.get(this.#position) ?? [])];
    for (const check of unspent) this.#remove(check);
    return [...spent, ...unspent];
  }

  /** Removes and returns the checks whose outputs a block spends. A key image is in only one block, so any block will do. */
  takeSpent({ index, signedAt, keyImages }: ScannedBlock): CheckResult[] {
    if (this.size === 0) return [];
    const spent = keyImages.flatMap((keyImage) => this.#byKeyImage.get(bytesToHex(keyImage)) ?? []);
    for (const check of spent) this.#remove(check);
    return spent.map((check) => ({ ...check, spending: { spentIn: index, spentAt: signedAt } }));
  }

  #remove(check: SpendCheck): void {
    this.#byPublicKey.delete(bytesToHex(check.txOutPublicKey));
    this.#byKeyImage.delete(bytesToHex(check.keyImage));
    const sameEnd = this.#inPass.get(check.end);
    sameEnd?.delete(check);
    if (sameEnd?.size === 0) this.#inPass.delete(check.end);
  }
}
