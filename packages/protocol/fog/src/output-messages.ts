import {
  membershipProofCodec,
  type TxOut,
  type TxOutMembershipProof,
  txOutCodec,
} from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { LedgerStanding } from "./key-image-messages.ts";

/** The result codes of `OutputResult` (07 section 2.10.1). */
export const OUTPUT_CODES = { doesNotExist: 1, exists: 2, databaseError: 3 } as const;

/** The maximum number of outputs per request. */
export const MAX_REQUESTED_OUTPUTS = 2000;

export interface GetOutputsRequest {
  /** Global indices of TxOuts. */
  readonly indices: readonly bigint[];
  /** The block whose root the proofs should lead to; servers ignore it. */
  readonly merkleRootBlock: bigint;
}

export const getOutputsRequestCodec: Codec<GetOutputsRequest> = message<GetOutputsRequest>(
  "GetOutputsRequest",
  { indices: f.packedFixed64(1), merkleRootBlock: f.fixed64(2) },
);

/** An output and its proof. Both are empty unless `code` is `exists`. */
export interface OutputResult {
  /** The requested global index. */
  readonly index: bigint;
  /** One of `OUTPUT_CODES`. */
  readonly code: number;
  readonly output: TxOut;
  readonly proof: TxOutMembershipProof;
}

export interface GetOutputsResponse extends LedgerStanding {
  /** One result per index, in request order. */
  readonly results: readonly OutputResult[];
}

export const getOutputsResponseCodec: Codec<GetOutputsResponse> = message<GetOutputsResponse>(
  "GetOutputsResponse",
  {
    results: f.repeated(
      1,
      message<OutputResult>("OutputResult", {
        index: f.fixed64(1),
        code: f.fixed32(2),
        output: f.message(3, txOutCodec),
        proof: f.message(4, membershipProofCodec),
      }),
    ),
    blockCount: f.uint64(2),
    txOutCount: f.uint64(3),
    latestBlockVersion: f.uint32(4),
    maxBlockVersion: f.uint32(5),
  },
);
