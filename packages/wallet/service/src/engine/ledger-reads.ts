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

/** The public contents of a block. */
export interface LedgerBlock {
  readonly index: BlockIndex;
  /** Undefined if the ledger source does not provide headers. */
  readonly header: Block | undefined;
  /** The complete block, including minting transactions. Available only with a local ledger. */
  readonly data: BlockData | undefined;
  /** The spent key images, 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  readonly outputs: readonly TxOut[];
  /** The global index of the first output in `outputs`. */
  readonly firstTxOutIndex: bigint;
  /** The signing time in Unix seconds, if the ledger has it. */
  readonly signedAt: bigint | undefined;
  readonly signatures?: readonly ArchivedSignature[];
}

/** Ledger queries. Over Fog, the Fog servers see what is requested. */
export interface LedgerReads {
  /** True if there is no ledger, in which case `block` and `blockOfTxOut` throw `BlockNotFound`. */
  readonly isOverFog?: boolean;
  /** @throws WalletServiceError `BlockNotFound` */
  block(index: BlockIndex): Promise<LedgerBlock>;
  /** Returns the index of the block that contains the output with this 32-byte public key. */
  blockOfTxOut(publicKey: Uint8Array): Promise<BlockIndex | undefined>;
  /** Returns the index of the block that spent this 32-byte key image. */
  spentIn(keyImage: Uint8Array): Promise<BlockIndex | undefined>;
  /** Returns outputs with their membership proofs, in the requested order. @throws WalletServiceError `TxoNotFound` */
  proofs(publicKeys: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]>;
  /** Returns random outputs to use as mixins, omitting those in `excluded`. @throws SdkError `NotEnoughMixins` */
  mixins(count: number, excluded: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]>;
}
