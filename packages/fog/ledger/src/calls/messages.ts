import { type GetOutputsResponse, getOutputsResponseCodec } from "@mobilecoin-ts/fog";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** The number of key images that a store must be able to hold. */
export interface MapSize {
  readonly capacity: number;
}

export const mapSizeCodec: Codec<MapSize> = message<MapSize>("MapSize", { capacity: f.uint32(1) });

/** The key images spent in consecutive blocks, and the ledger's state when the blocks were read. */
export interface SpentBlocks {
  readonly startBlock: bigint;
  /** The index after the last block. */
  readonly endBlock: bigint;
  /** The concatenated key images, 32 bytes each. */
  readonly keyImages: Uint8Array;
  /** The concatenated block index and timestamp of each key image, as little-endian 64-bit integers. */
  readonly spends: Uint8Array;
  /** The number of TxOuts in the entire ledger. */
  readonly txOutCount: bigint;
  /** The version of the ledger's latest block. */
  readonly latestBlockVersion: number;
}

export const spentBlocksCodec: Codec<SpentBlocks> = message<SpentBlocks>("SpentBlocks", {
  startBlock: f.uint64(1),
  endBlock: f.uint64(2),
  keyImages: f.bytes(3),
  spends: f.bytes(4),
  txOutCount: f.uint64(5),
  latestBlockVersion: f.uint32(6),
});

/** A response to encrypt for a session's client. */
export interface FoundOutputs {
  readonly channelId: Uint8Array;
  readonly response: GetOutputsResponse;
}

export const foundOutputsCodec: Codec<FoundOutputs> = message<FoundOutputs>("FoundOutputs", {
  channelId: f.bytes(1),
  response: f.message(2, getOutputsResponseCodec),
});
