import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { type BlockData, sampleBlocks } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { blockVersion } from "@mobilecoin-ts/transaction";

const OUTPUTS_A_BLOCK = 3;

/**
 * A small ledger in a temporary directory. By default, each block has 3 outputs and 1 key image, and its timestamp equals its
 * index.
 */
export class TestLedger implements AsyncDisposable {
  readonly folder: string;
  readonly store: LedgerStore;
  readonly #random = new Hc128Rng(new Uint8Array(32).fill(5));
  readonly #recipients = [AccountKey.random((length) => this.#random.bytes(length)).defaultSubaddress];

  constructor(blockCount: number) {
    this.folder = mkdtempSync(join(tmpdir(), "fog-ledger-"));
    this.store = LedgerStore.open(this.folder, { create: true });
    this.grow(blockCount);
  }

  grow(blockCount: number, outputsPerBlock = OUTPUTS_A_BLOCK): readonly BlockData[] {
    const previous = this.store.blockCount() === 0n ? undefined : this.store.latestBlock();
    const blocks = [
      ...sampleBlocks({
        blockVersion: blockVersion(0),
        blockCount,
        recipients: this.#recipients,
        tokenCount: 1,
        outputsPerRecipient: outputsPerBlock,
        amount: 1000n,
        random: this.#random,
        ...(previous === undefined ? {} : { previous }),
      }),
    ];
    for (const block of blocks) this.store.appendBlock(block);
    return blocks;
  }

  /** Returns the key image spent in a block. */
  spentIn(blockIndex: number): Uint8Array {
    return this.store.keyImagesOfBlock(BigInt(blockIndex))[0]!;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.store.close();
    rmSync(this.folder, { recursive: true });
  }
}
