import type { BlockCount } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/**
 * The event id that requests no events. The server echoes it as the last event id, so do not store it (06 section
 * 2.13).
 */
export const NO_EVENTS: bigint = 2n ** 63n - 1n;

/** Length of `FixedSearchResult.ciphertext` in bytes. */
export const SEARCH_RESULT_LENGTH = 255;

/** The result codes for a search key. All but the first two are failures. */
export const SEARCH_CODES = {
  found: 1,
  notFound: 2,
  badSearchKey: 3,
  internalError: 4,
  rateLimited: 5,
} as const;

/** `QueryRequestAAD`: the part of a query that the server's host can see. */
export interface ViewQueryAad {
  /** The id after which to return events. */
  readonly lastEventId: bigint;
  /** The first block that is new to the client. Servers may ignore this hint. */
  readonly startBlock: bigint;
}

export const viewQueryAadCodec: Codec<ViewQueryAad> = message<ViewQueryAad>("QueryRequestAAD", {
  lastEventId: f.uint64(1),
  startBlock: f.uint64(2),
});

/** `QueryRequest` */
export interface ViewQuery {
  /** 16 bytes each. */
  readonly searchKeys: readonly Uint8Array[];
}

export const viewQueryCodec: Codec<ViewQuery> = message<ViewQuery>("QueryRequest", {
  searchKeys: f.repeatedBytes(1),
});

/** A range of blocks from `startBlock` (inclusive) to `endBlock` (exclusive). */
export interface BlockRange {
  readonly startBlock: bigint;
  readonly endBlock: bigint;
}

export const blockRangeCodec: Codec<BlockRange> = message<BlockRange>("BlockRange", {
  startBlock: f.uint64(1),
  endBlock: f.uint64(2),
});

/** `KexRngPubkey`: the public key from which search keys are derived. */
export interface KexRngPublicKey {
  /** 32 bytes. */
  readonly publicKey: Uint8Array;
  readonly version: number;
}

export const kexRngPublicKeyCodec: Codec<KexRngPublicKey> = message<KexRngPublicKey>("KexRngPubkey", {
  publicKey: f.bytes(1),
  version: f.uint32(2),
});

/** An egress key from which all users' search keys are derived, starting at `startBlock`. */
export interface RngRecord {
  readonly invocationId: bigint;
  readonly egressKey: KexRngPublicKey;
  readonly startBlock: bigint;
}

export const rngRecordCodec: Codec<RngRecord> = message<RngRecord>("RngRecord", {
  invocationId: f.uint64(1),
  egressKey: f.message(2, kexRngPublicKeyCodec),
  startBlock: f.uint64(3),
});

/** A decommissioned ingest invocation, which produces no more search keys. */
export interface EndedInvocation {
  readonly invocationId: bigint;
  /** The last block processed, or 0 if there was none. */
  readonly lastBlock: bigint;
}

export const endedInvocationCodec: Codec<EndedInvocation> = message<EndedInvocation>(
  "DecommissionedIngestInvocation",
  { invocationId: f.uint64(1), lastBlock: f.uint64(2) },
);

/** The result for one search key. Its encoded length does not depend on the outcome. */
export interface SearchResult {
  /** The queried search key. */
  readonly searchKey: Uint8Array;
  /** One of `SEARCH_CODES`. */
  readonly code: number;
  /** A record encrypted to its owner, zero-padded to `SEARCH_RESULT_LENGTH` bytes. */
  readonly ciphertext: Uint8Array;
  readonly payloadLength: number;
}

/** A search result in the legacy format that older clients read. */
export interface FormerSearchResult extends Pick<SearchResult, "searchKey" | "code"> {
  readonly ciphertext: Uint8Array;
  /** Zeros that bring the combined length to `SEARCH_RESULT_LENGTH` bytes. */
  readonly padding: Uint8Array;
}

/** `QueryResponse` */
export interface ViewAnswer {
  /** The block count below which all outputs can be found. */
  readonly blockCount: BlockCount;
  /** When the last of those blocks was signed, in Unix seconds, or 0 if unknown. */
  readonly blockTimestamp: bigint;
  readonly lastEventId: bigint;
  /** The blocks for which no search keys were generated. */
  readonly missedBlocks: readonly BlockRange[];
  readonly rngs: readonly RngRecord[];
  readonly endedInvocations: readonly EndedInvocation[];
  readonly formerResults: readonly FormerSearchResult[];
  /** The number of blocks that the server knows about, whether or not their outputs can be found. */
  readonly knownBlockCount: BlockCount;
  /** The number of TxOuts in those blocks. */
  readonly knownTxOutCount: bigint;
  /** One result per search key, in request order. */
  readonly results: readonly SearchResult[];
}

export const viewAnswerCodec: Codec<ViewAnswer> = message<ViewAnswer>("QueryResponse", {
  blockCount: f.uint64(1),
  blockTimestamp: f.uint64(2),
  lastEventId: f.uint64(3),
  missedBlocks: f.repeated(4, blockRangeCodec),
  rngs: f.repeated(5, rngRecordCodec),
  endedInvocations: f.repeated(6, endedInvocationCodec),
  formerResults: f.repeated(
    7,
    message<FormerSearchResult>("TxOutSearchResult", {
      searchKey: f.bytes(1),
      code: f.fixed32(2),
      ciphertext: f.bytes(3),
      padding: f.bytes(4),
    }),
  ),
  knownBlockCount: f.uint64(8),
  knownTxOutCount: f.uint64(9),
  results: f.repeated(
    10,
    message<SearchResult>("FixedTxOutSearchResult", {
      searchKey: f.bytes(1),
      code: f.fixed32(2),
      ciphertext: f.bytes(3),
      payloadLength: f.fixed32(4),
    }),
  ),
});
