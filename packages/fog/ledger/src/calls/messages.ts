import { type GetOutputsResponse, getOutputsResponseCodec } from "@mobilecoin-ts/fog";
import { keyImageCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** The number of key images that a store must be able to hold. */
export interface MapSize {
  readonly capacity: number;
}

export const mapSizeCodec: Codec<MapSize> = message<MapSize>("MapSize", { capacity: f.uint32(1) });

/** A block's spent key images, and the ledger's state when the block was read. */
export interface SpentBlock {
  readonly index: bigint;
  /** The block's timestamp in Unix seconds, or `NO_TIMESTAMP`. */
  readonly timestamp: bigint;
  /** The spent key images, 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  /** The number of TxOuts in the entire ledger. */
  readonly txOutCount: bigint;
  /** The version of the ledger's latest block. */
  readonly latestBlockVersion: number;
}

export const spentBlockCodec: Codec<SpentBlock> = message<SpentBlock>("SpentBlock", {
  index: f.uint64(1),
  timestamp: f.fixed64(2),
  keyImages: f.repeated(3, keyImageCodec),
  txOutCount: f.uint64(4),
  latestBlockVersion: f.uint32(5),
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
