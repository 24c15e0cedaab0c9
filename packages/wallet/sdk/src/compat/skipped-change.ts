/**
 * A legacy lock can be looked up only if its subaddress is known. This module finds those subaddresses in the blocks
 * before a wallet's `firstBlock`. See "Without the payment's terms" in docs/adr/0009.
 */
import type { Scalar } from "@mobilecoin-ts/curve";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { type BlockIndex, decryptMemo } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { missingBlock } from "../network/call-failure.ts";
import type { LedgerAccess, PaymentAccess } from "../network/ledger-access.ts";
import { checkedBlocks } from "../scan/checked-blocks.ts";
import { InlineChecker } from "../scan/output-checker.ts";
import { ChangeKeys } from "./change-keys.ts";

/** The most blocks that one call reads, so that a long search does not hold up a request or a shutdown. */
const BLOCKS_PER_CALL = 20_000n;

/** Returns the search for a network, or undefined over Fog, where it would download the whole ledger. */
export function createSkippedChange(
  network: PaymentAccess | LedgerAccess,
  viewPrivateKey: Scalar,
): SkippedChange | undefined {
  return "blocks" in network ? new SkippedChange(network, viewPrivateKey) : undefined;
}

/** Searches the skipped blocks once for all idempotency keys. The progress is held in memory. */
export class SkippedChange {
  readonly #ledger: Pick<LedgerAccess, "blocks">;
  readonly #viewPrivateKey: Scalar;
  readonly #keys = new ChangeKeys({ keys: [], withUnusedMemo: 0 });
  readonly #queue = new TaskQueue();
  #next = 0n;

  constructor(ledger: Pick<LedgerAccess, "blocks">, viewPrivateKey: Scalar) {
    this.#ledger = ledger;
    this.#viewPrivateKey = viewPrivateKey;
  }

  /**
   * Returns the spend public keys of the subaddresses that may have received change before `firstBlock`.
   *
   * @throws SdkError `OutcomeUnknown` if another call must continue the search, or `NodeUnavailable` if a block is missing.
   */
  async findSpendKeys(firstBlock: BlockIndex, signal?: AbortSignal): Promise<readonly Uint8Array[]> {
    const limit = this.#next + BLOCKS_PER_CALL;
    await this.#queue.run(() => this.#search(limit < firstBlock ? limit : firstBlock, signal));
    if (this.#next >= firstBlock) return this.#keys.stored.keys;
    throw new SdkError(
      "OutcomeUnknown",
      `this idempotency key may have paid before the account's first block, and ${this.#next} of those ${firstBlock} blocks have been searched; repeat the call to continue`,
      { retryable: true, data: { outcome: "unknown" } },
    );
  }

  async #search(end: BlockIndex, signal: AbortSignal | undefined): Promise<void> {
    if (this.#next >= end) return;
    using checker = new InlineChecker({ viewPrivateKey: this.#viewPrivateKey, highestTokenId: undefined });
    for await (const batch of checkedBlocks(this.#ledger.blocks(this.#next, end), checker)) {
      signal?.throwIfAborted();
      for (const { block, checked } of batch) {
        if (block.index !== this.#next) throw missingBlock("NodeUnavailable", this.#next);
        for (const { position, sharedSecret, spendPublicKey } of checked.opened)
          this.#keys.note(decryptMemo(block.outputs[position]!.eMemo, sharedSecret), () => spendPublicKey);
        this.#next++;
      }
    }
    if (this.#next < end) throw missingBlock("NodeUnavailable", this.#next);
  }
}
