import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type BlockIndex, type Tx, type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import type {
  LedgerAccess,
  LedgerHeights,
  NetworkState,
  ProposeOptions,
  ProposeOutcome,
  ProvenTxOut,
} from "../network/ledger-access.ts";
import type { LocalLedger, ScannedBlock } from "../scan/scanned-block.ts";
import type { ScanThreads } from "../scan/thread-checker.ts";
import { nodeThreads } from "./node-threads.ts";

/** The highest token id that a test ledger can use without minting the token. */
const MAX_TEST_TOKEN_ID = 2n ** 32n - 1n;

/** The number of blocks to read before yielding to the event loop. */
const BLOCKS_PER_YIELD = 64;

/**
 * Implements the read methods of `LedgerAccess` for a local ledger. Subclasses implement the methods that need a
 * consensus node.
 */
export abstract class StoreAccess implements LedgerAccess {
  readonly scanThreads: ScanThreads;
  readonly localLedger: LocalLedger = {
    findBlock: (index) => {
      const { store } = this;
      return index < store.blockCount() ? scannedBlock(store, index) : undefined;
    },
    findSpend: (keyImage) => this.store.keyImageBlockIndex(keyImage),
  };

  /** @param scanThreads The threads that scan outputs. Defaults to one per core. */
  constructor(scanThreads = nodeThreads()) {
    this.scanThreads = scanThreads;
  }

  /** The current ledger to read from. */
  abstract get store(): LedgerStore;

  async heights(): Promise<LedgerHeights> {
    const { store } = this;
    const [blockCount, storedBlockCount] = [store.blockCount(), store.deferred.storedCount()];
    return {
      blockCount,
      ...(storedBlockCount > blockCount && { storedBlockCount }),
      txOutCount: store.txOutCount(),
      // New tokens are created only by minting, so the mint configurations give an upper bound on token ids.
      highestTokenId: [...store.allActiveMintConfigs().keys()].reduce(
        (a, b) => (a > b ? a : b),
        MAX_TEST_TOKEN_ID,
      ),
    };
  }

  /** @internal */
  async readLedgerSizes(offset: bigint, limit: number): Promise<readonly LedgerHeights[]> {
    const { blockCount } = await this.heights();
    return Array.from({ length: Math.min(limit, Number(blockCount - offset)) }, (_, i) => {
      const { index, cumulativeTxOutCount, rootElement } = this.store.block(offset + BigInt(i));
      return { blockCount: index + 1n, txOutCount: cumulativeTxOutCount, rootElement };
    });
  }

  abstract networkState(): Promise<NetworkState>;

  async *blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    for (let index = from; index < to; index++) {
      yield scannedBlock(this.store, index);
      if (Number(index - from) % BLOCKS_PER_YIELD === BLOCKS_PER_YIELD - 1) await new Promise(setImmediate);
    }
  }

  async provenTxOuts(indices: readonly bigint[]): Promise<readonly ProvenTxOut[]> {
    const { store } = this;
    const proofs = store.membershipProofs(indices);
    return indices.map((index, i) => ({ index, txOut: store.txOut(index), proof: proofs[i]! }));
  }

  async spentIn(keyImage: Uint8Array): Promise<BlockIndex | undefined> {
    return this.store.keyImageBlockIndex(keyImage);
  }

  async txOutIndex(publicKey: Uint8Array): Promise<bigint | undefined> {
    return this.store.txOutIndexByPublicKey(publicKey);
  }

  abstract propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome>;
}

/**
 * Returns a block whose outputs are decoded lazily, because most outputs belong to other accounts and are never
 * accessed.
 */
function scannedBlock(store: LedgerStore, index: bigint): ScannedBlock {
  const encodedOutputs = store.encodedTxOutsOfBlock(index);
  let outputs: readonly TxOut[] | undefined;
  return {
    index,
    firstTxOutIndex: store.firstTxOutIndexOfBlock(index),
    encodedOutputs,
    get outputs() {
      outputs ??= encodedOutputs.map((bytes) => txOutCodec.decode(bytes));
      return outputs;
    },
    keyImages: store.keyImagesOfBlock(index),
    signedAt: store.blockSignature(index)?.signedAt,
  };
}
