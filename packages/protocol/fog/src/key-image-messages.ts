import { type BlockCount, keyImageCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** The result codes of `KeyImageResult` (07 section 2.9). */
export const KEY_IMAGE_CODES = { spent: 1, notSpent: 2, error: 3 } as const;

/** The sentinel for an unknown timestamp. */
export const NO_TIMESTAMP: bigint = 2n ** 64n - 1n;

/** A query for whether a key image is spent. */
export interface KeyImageQuery {
  /** 32 bytes. */
  readonly keyImage: Uint8Array;
  /** The first block in which it could have been spent. Servers may ignore this hint. */
  readonly startBlock: bigint;
}

/** `CheckKeyImagesRequest`. With no queries, the response reports only the ledger's progress. */
export interface CheckKeyImagesRequest {
  readonly queries: readonly KeyImageQuery[];
}

export const checkKeyImagesRequestCodec: Codec<CheckKeyImagesRequest> = message<CheckKeyImagesRequest>(
  "CheckKeyImagesRequest",
  {
    queries: f.repeated(
      1,
      message<KeyImageQuery>("KeyImageQuery", {
        keyImage: f.message(1, keyImageCodec),
        startBlock: f.fixed64(2),
      }),
    ),
  },
);

/** The result for one key image. Its encoded length does not depend on the outcome. */
export interface KeyImageResult {
  /** The queried key image, 32 bytes. */
  readonly keyImage: Uint8Array;
  /** The index of the block that spent it. It is meaningless for an unspent key image. */
  readonly spentAt: bigint;
  /** That block's time in Unix seconds, or `NO_TIMESTAMP`. */
  readonly timestamp: bigint;
  /** Always 1. Clients should ignore it. */
  readonly timestampResultCode: number;
  /** One of `KEY_IMAGE_CODES`. `notSpent` applies to the blocks below the response's `blockCount`. */
  readonly code: number;
}

/** A Fog ledger server's progress at the time of its response (07 section 2.8). */
export interface LedgerStanding {
  /** The number of blocks. */
  readonly blockCount: BlockCount;
  /** The number of TxOuts in those blocks. */
  readonly txOutCount: bigint;
  readonly latestBlockVersion: number;
  /** The highest block version that the server supports or that appears in the ledger. */
  readonly maxBlockVersion: number;
}

export interface CheckKeyImagesResponse extends LedgerStanding {
  /** One result per query, in request order. */
  readonly results: readonly KeyImageResult[];
}

export const checkKeyImagesResponseCodec: Codec<CheckKeyImagesResponse> = message<CheckKeyImagesResponse>(
  "CheckKeyImagesResponse",
  {
    blockCount: f.uint64(1),
    txOutCount: f.uint64(2),
    results: f.repeated(
      3,
      message<KeyImageResult>("KeyImageResult", {
        keyImage: f.message(1, keyImageCodec),
        spentAt: f.fixed64(2),
        timestamp: f.fixed64(3),
        timestampResultCode: f.fixed32(4),
        code: f.fixed32(5),
      }),
    ),
    latestBlockVersion: f.uint32(4),
    maxBlockVersion: f.uint32(5),
  },
);
