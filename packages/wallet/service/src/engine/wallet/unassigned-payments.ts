/**
 * The payments to ordinary subaddresses that an account has not assigned. Only a holder of the view key can derive a
 * subaddress, so such a payment suggests that another store has handed out addresses. An orphaned output has no known
 * index, so it counts until the account recognizes it as a gift or as the payment of an invoice.
 */

import { FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { isInvoiceIndex } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { OwnTxo } from "../../model/records/own-txo.ts";

export class UnassignedPayments {
  readonly #wallet: OpenWallet;
  readonly #isAssigned: (index: bigint) => boolean;
  /** The last block that paid each subaddress that is tracked without an assignment, for example for a monitor. */
  readonly #tracked = new Map<bigint, BlockIndex>();

  constructor(wallet: OpenWallet, isAssigned: (index: bigint) => boolean) {
    this.#wallet = wallet;
    this.#isAssigned = isAssigned;
  }

  /** Records an output that the wallet has reported. */
  note({ subaddressIndex: index, blockIndex }: OwnTxo): void {
    if (index === undefined || index >= FIRST_RESERVED_SUBADDRESS || isInvoiceIndex(index)) return;
    if (this.#isAssigned(index)) return;
    if (blockIndex >= (this.#tracked.get(index) ?? 0n)) this.#tracked.set(index, blockIndex);
  }

  /** Returns the number of blocks up to the last of these payments, or 0 if there is none. */
  findEnd(): BlockCount {
    let end = this.findTrackedEnd();
    for (const { blockIndex } of this.#listOrphaned()) if (blockIndex >= end) end = blockIndex + 1n;
    return end;
  }

  /** Works like `findEnd`, but ignores orphaned outputs. */
  findTrackedEnd(): BlockCount {
    let end = 0n;
    for (const [index, blockIndex] of this.#tracked) {
      if (this.#isAssigned(index)) this.#tracked.delete(index);
      else if (blockIndex >= end) end = blockIndex + 1n;
    }
    return end;
  }

  /** Returns whether an orphaned output pays the subaddress with this 32-byte spend public key. */
  hasOrphaned(spendPublicKey: Uint8Array): boolean {
    return this.#listOrphaned().some((output) => equalBytes(output.spendPublicKey, spendPublicKey));
  }

  /** Reads the memos that identify a view-only account's gifts, which count as orphaned until then. Throws the store's errors. */
  excludeGifts(): Promise<void> {
    return this.#wallet[INTERNALS].outputs.loadGiftMemos();
  }

  #listOrphaned() {
    return this.#wallet[INTERNALS].outputs.listUntracked();
  }
}
