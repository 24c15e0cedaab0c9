import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type BlockIndex, type Tx, type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import type {
  LedgerAccess,
  LedgerHeights,
  NetworkState,
  ProposeOptions,
  ProposeOutcome,
  ProvenTxOut,
  ScannedBlock,
} from "../network/ledger-access.ts";
import type { ScanThreads } from "../scan/thread-checker.ts";
import { nodeThreads } from "./node-threads.ts";

/** Test ledgers have outputs of tokens that were never minted, up to this one at most. */
const USUAL_TOKEN_ID = 2n ** 32n - 1n;

/** How many blocks are read before others get a turn. */
const BLOCKS_PER_TURN = 64;

/** What a wallet reads, from a ledger on this machine; what only nodes know and do is left to the subclass. */
export abstract class StoreAccess implements LedgerAccess {
  readonly scanThreads: ScanThreads;

  /** @param scanThreads as many as there are processors unless given */
  constructor(scanThreads = nodeThreads()) {
    this.scanThreads = scanThreads;
  }

  /** The ledger to read from now. */
  abstract get store(): LedgerStore;

  async heights(): Promise<LedgerHeights> {
    const { store } = this;
    return {
      blockCount: store.blockCount(),
      txOutCount: store.txOutCount(),
      // A token comes into being by minting.
      highestTokenId: [...store.allActiveMintConfigs().keys()].reduce(
        (a, b) => (a > b ? a : b),
        USUAL_TOKEN_ID,
      ),
    };
  }

  abstract networkState(): Promise<NetworkState>;

  async *blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    for (let index = from; index < to; index++) {
      yield scannedBlock(this.store, index);
      if (Number(index - from) % BLOCKS_PER_TURN === BLOCKS_PER_TURN - 1) await new Promise(setImmediate);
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

/** Outputs are decoded when they are looked at: most are strangers', and nobody does. */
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
