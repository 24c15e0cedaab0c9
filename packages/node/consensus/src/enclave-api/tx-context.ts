import type { AttestedMessage } from "@mobilecoin-ts/attestation";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** The information about a proposed transaction that the enclave reveals to the host (04 section 2.14.2). */
export interface TxContext {
  /** The transaction, encrypted with a key that exists only for this run of the enclave. */
  readonly locallyEncryptedTx: Uint8Array;
  /** The transaction hash (32 bytes). */
  readonly txHash: Uint8Array;
  /** The highest index of every membership proof, ordered by input and then by proof, including duplicates. */
  readonly highestIndices: readonly bigint[];
  /** The key images (32 bytes each), in input order. */
  readonly keyImages: readonly Uint8Array[];
  /** The output public keys (32 bytes each), in output order. */
  readonly outputPublicKeys: readonly Uint8Array[];
}

/** The information about a well-formed transaction that the enclave reveals to the host. */
export interface WellFormedTxContext extends Omit<TxContext, "locallyEncryptedTx"> {
  /**
   * The fee in units of 1/128 of its token's minimum fee, rounded down. It determines the order of transactions in a
   * block.
   */
  readonly priority: bigint;
  /** The index of the first block that can no longer include the transaction. */
  readonly tombstoneBlock: bigint;
}

/** The codec for a message with proposed transactions, whose ciphertext is not copied when it is decoded. */
export const messageViewCodec: Codec<AttestedMessage> = message<AttestedMessage>("Message", {
  aad: f.bytes(1),
  channelId: f.bytes(2),
  data: f.bytesView(3),
});

export const txContextCodec: Codec<TxContext> = message<TxContext>("TxContext", {
  locallyEncryptedTx: f.bytes(1),
  txHash: f.bytes(2),
  highestIndices: f.packedUint64(3),
  keyImages: f.repeatedBytes(4),
  outputPublicKeys: f.repeatedBytes(5),
});

export const wellFormedTxContextCodec: Codec<WellFormedTxContext> = message<WellFormedTxContext>(
  "WellFormedTxContext",
  {
    txHash: f.bytes(1),
    priority: f.uint64(2),
    tombstoneBlock: f.uint64(3),
    highestIndices: f.packedUint64(4),
    keyImages: f.repeatedBytes(5),
    outputPublicKeys: f.repeatedBytes(6),
  },
);

/** The transactions that a peer sent, with the accompanying plaintext data. */
export interface ProposedByPeer {
  readonly aad: Uint8Array;
  readonly contexts: readonly TxContext[];
}

export const proposedByPeerCodec: Codec<ProposedByPeer> = message<ProposedByPeer>("ProposedByPeer", {
  aad: f.bytes(1),
  contexts: f.repeated(2, txContextCodec),
});

/** Transactions to be encrypted for a peer's session. */
export interface TxsForPeer {
  readonly encryptedTxs: readonly Uint8Array[];
  /** The additional data, which is sent to the peer authenticated but unencrypted. */
  readonly aad: Uint8Array;
  readonly channelId: Uint8Array;
}

export const txsForPeerCodec: Codec<TxsForPeer> = message<TxsForPeer>("TxsForPeer", {
  encryptedTxs: f.repeatedBytesViews(1),
  aad: f.bytes(2),
  channelId: f.bytes(3),
});
