import type { Block, BlockMetadata } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { SteadyClock } from "@mobilecoin-ts/runtime";
import type { ConsensusValue } from "../../messages/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { NodeError } from "../error.ts";
import type { MintManager } from "../mint-manager.ts";
import type { TxManager } from "../tx-manager.ts";

export interface BlockMakerOptions {
  readonly store: LedgerStore;
  readonly enclave: Pick<ConsensusEnclave, "formBlock">;
  readonly txManager: Pick<TxManager, "provenTxs" | "settle">;
  readonly mintManager: Pick<MintManager, "configured">;
  /** Returns this node's signed metadata for a block. */
  readonly metadataOf: (block: Block) => Promise<BlockMetadata>;
  readonly clock: SteadyClock;
}

/**
 * Turns externalized values into blocks, which the enclave forms and signs, and appends them to the ledger (04 section
 * 2.11, "Complete slot").
 */
export class BlockMaker {
  readonly #options: BlockMakerOptions;

  constructor(options: BlockMakerOptions) {
    this.#options = options;
  }

  /**
   * Forms a block from values in ballot order, appends it and returns it.
   *
   * @throws NodeError `Ledger`, `NotInCache`, and any error from the enclave or the ledger. The node must stop if this
   * throws.
   */
  async append(values: readonly ConsensusValue[]): Promise<Block> {
    const { store, txManager, metadataOf, clock } = this.#options;
    const { block, contents, signature } = await this.#form(values);
    // The enclave has no clock, so the host adds the timestamp, which the signature does not cover.
    const signedAt = BigInt(Math.floor(clock.timestamp() / 1000));
    const metadata = await metadataOf(block);
    store.appendBlock({ block, contents, signature: { ...signature, signedAt }, metadata });
    txManager.settle(contents);
    return block;
  }

  #form(values: readonly ConsensusValue[]) {
    const { store, enclave, txManager, mintManager } = this.#options;
    const txHashes = values.flatMap((value) => (value.kind === "txHash" ? [value.hash] : []));
    return enclave.formBlock({
      parent: store.latestBlock(),
      transactions: txManager.provenTxs(txHashes),
      mintConfigTxs: values.flatMap((value) => (value.kind === "mintConfigTx" ? [value.tx] : [])),
      mintTxs: values.flatMap((value) => {
        if (value.kind !== "mintTx") return [];
        const configured = mintManager.configured(value.tx);
        if (configured === undefined)
          throw new NodeError("Ledger", "an externalized mint has no active configuration");
        return [configured];
      }),
      rootElement: store.rootElement(),
    });
  }
}
