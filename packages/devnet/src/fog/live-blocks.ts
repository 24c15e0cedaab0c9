import {
  type BlockProvider,
  BlockProviderError,
  type BlockTimestamp,
  ledgerBlocks,
  type ProvenTxOut,
  type ProvidedBlocks,
  signatureTimestamps,
  type TxOutLocations,
} from "@mobilecoin-ts/fog-blocks";
import type { Block } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { BlockIndex } from "@mobilecoin-ts/transaction";

/**
 * Provides blocks from the node with the longest ledger, so that Fog keeps working while some nodes are stopped. The
 * provider can be frozen at a block to simulate a lagging ledger.
 */
export class LiveBlocks implements BlockProvider {
  readonly #newest: () => LedgerStore;
  readonly #providers = new WeakMap<LedgerStore, BlockProvider>();
  /** The block count at which the provider is frozen. */
  #frozenAt: bigint | undefined;

  constructor(newest: () => LedgerStore) {
    this.#newest = newest;
  }

  /** Hides newer blocks until `release` is called. */
  hold(): void {
    this.#frozenAt ??= this.#newest().blockCount();
  }

  release(): void {
    this.#frozenAt = undefined;
  }

  get #provider(): BlockProvider {
    const ledger = this.#newest();
    const known = this.#providers.get(ledger);
    if (known !== undefined) return known;
    const provider = ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) });
    this.#providers.set(ledger, provider);
    return provider;
  }

  async blockCount(): Promise<bigint> {
    return this.#frozenAt ?? (await this.#provider.blockCount());
  }

  async latestBlock(): Promise<Block> {
    return this.#lastShown(await this.#provider.latestBlock());
  }

  async blocks(indices: readonly bigint[]): Promise<ProvidedBlocks> {
    const { blocks, latestBlock } = await this.#provider.blocks(indices);
    return {
      blocks: blocks.map((block) =>
        block !== undefined && this.#isShown(block.block.index) ? block : undefined,
      ),
      latestBlock: await this.#lastShown(latestBlock),
    };
  }

  async countTxOuts(indices: readonly bigint[]): Promise<number> {
    return (await this.#provider.countTxOuts?.(indices)) ?? 0;
  }

  timestamp(blockIndex: BlockIndex): Promise<BlockTimestamp> {
    return this.#provider.timestamp(blockIndex);
  }

  async provenTxOuts(indices: readonly bigint[]): Promise<readonly (ProvenTxOut | undefined)[]> {
    const { cumulativeTxOutCount } = await this.latestBlock();
    const proven = await this.#provider.provenTxOuts(indices);
    return proven.map((txOut, i) => (indices[i]! < cumulativeTxOutCount ? txOut : undefined));
  }

  async txOutLocations(publicKeys: readonly Uint8Array[]): Promise<TxOutLocations> {
    const { locations, latestBlock } = await this.#provider.txOutLocations(publicKeys);
    return {
      locations: locations.map((location) =>
        location.kind === "found" && !this.#isShown(location.blockIndex) ? { kind: "notFound" } : location,
      ),
      latestBlock: await this.#lastShown(latestBlock),
    };
  }

  #isShown(blockIndex: BlockIndex): boolean {
    return this.#frozenAt === undefined || blockIndex < this.#frozenAt;
  }

  async #lastShown(latest: Block): Promise<Block> {
    if (this.#isShown(latest.index)) return latest;
    const last = this.#frozenAt! - 1n;
    const { blocks } = await this.#provider.blocks([last]);
    if (blocks[0] !== undefined) return blocks[0].block;
    throw new BlockProviderError("NotFound", `the ledger has no block ${last}`);
  }

  /** Does nothing, because the network owns the ledgers. */
  async close(): Promise<void> {}

  async [Symbol.asyncDispose](): Promise<void> {}
}
