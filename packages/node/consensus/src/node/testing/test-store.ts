import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { type BlockData, sampleLedger } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";

/** Returns a deterministic chain, starting with the origin block. */
export function sampleChain(blockCount: number): BlockData[] {
  const recipients = [AccountKey.fromRootEntropy(new Uint8Array(32)).defaultSubaddress];
  return [...sampleLedger({ recipients, outputsPerRecipient: 16, blockCount })];
}

/** A ledger in a temporary directory, preloaded with the specified blocks. */
export class TestStore implements AsyncDisposable {
  readonly store: LedgerStore;
  readonly #directory = mkdtempSync(join(tmpdir(), "consensus-store-"));

  constructor(blocks: readonly BlockData[]) {
    this.store = LedgerStore.open(this.#directory, { create: true });
    for (const block of blocks) this.store.appendBlock(block);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.store.close();
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
