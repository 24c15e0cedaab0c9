import type { Block, BlockData, BlockSignature } from "@mobilecoin-ts/ledger";
import type { ProvenTxOut } from "@mobilecoin-ts/sdk";
import type { BlockIndex, TxOut } from "@mobilecoin-ts/transaction";

/** A block's signature, and the archive that a watcher found it in. Both strings are empty for the ledger's own signature. */
export interface ArchivedSignature {
  readonly sourceUrl: string;
  readonly archiveFilename: string;
  readonly signature: BlockSignature;
}

/** A watcher database. */
export interface SignatureSource {
  signatures(index: BlockIndex): readonly ArchivedSignature[];
}

/** A block of the ledger, as everybody sees it. */
export interface LedgerBlock {
  readonly index: BlockIndex;
  /** Undefined where the ledger is read from those who do not tell it. */
  readonly header: Block | undefined;
  /** All of the block, minting too, where the ledger is one's own. */
  readonly data: BlockData | undefined;
  /** 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  readonly outputs: readonly TxOut[];
  /** Global index of the first of `outputs`. */
  readonly firstTxOutIndex: bigint;
  /** Unix seconds, where the ledger tells. */
  readonly signedAt: bigint | undefined;
  readonly signatures?: readonly ArchivedSignature[];
}

/** Questions to the ledger. Over Fog, its servers learn what is asked for. */
export interface LedgerReads {
  /** Set if there is no ledger, so that `block` and `blockOfTxOut` throw `BlockNotFound`. */
  readonly isOverFog?: boolean;
  /** @throws WalletServiceError `BlockNotFound` */
  block(index: BlockIndex): Promise<LedgerBlock>;
  /** Which block holds the output with this public key (32 bytes). */
  blockOfTxOut(publicKey: Uint8Array): Promise<BlockIndex | undefined>;
  /** Which block spent the output with this key image (32 bytes). */
  spentIn(keyImage: Uint8Array): Promise<BlockIndex | undefined>;
  /** Outputs with their proofs, in the order asked. @throws WalletServiceError `TxoNotFound` */
  proofs(publicKeys: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]>;
  /** Outputs to hide among, by chance, none of those excluded. @throws SdkError `NotEnoughMixins` */
  mixins(count: number, excluded: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]>;
}
