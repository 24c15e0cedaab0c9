import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type BlockIndex, keyImagesOf } from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import type { PreparedPayment } from "./prepared-payment.ts";

/** Which outputs payments under way spend, so that no other payment takes them. */
export class Reservations<Holder> {
  readonly #held = new Map<string, { readonly holder: Holder; readonly tombstoneBlock: bigint }>();

  /** First bytes of key images that were ever held: few outputs of a large account have to be looked up. */
  readonly #beginnings = new Set<number>();

  /** Holds what a payment spends until it is released, or expires. */
  hold(holder: Holder, { tx, tombstoneBlock }: PreparedPayment): void {
    for (const keyImage of keyImagesOf(tx.signature)) {
      this.#held.set(bytesToHex(keyImage), { holder, tombstoneBlock });
      this.#beginnings.add(beginningOf(keyImage));
    }
  }

  release(holder: Holder): void {
    for (const [keyImage, held] of this.#held) if (held.holder === holder) this.#held.delete(keyImage);
  }

  /** Who holds an output, of those whose payments can still get into the block of this index. */
  holderOf({ keyImage }: Pick<WalletTxOut, "keyImage">, blockIndex: BlockIndex): Holder | undefined {
    if (!this.#beginnings.has(beginningOf(keyImage))) return undefined;
    const key = bytesToHex(keyImage);
    const held = this.#held.get(key);
    if (held === undefined || held.tombstoneBlock > blockIndex) return held?.holder;
    this.#held.delete(key);
    return undefined;
  }
}

function beginningOf(keyImage: Uint8Array): number {
  return keyImage[0]! | (keyImage[1]! << 8) | (keyImage[2]! << 16) | (keyImage[3]! << 24);
}
