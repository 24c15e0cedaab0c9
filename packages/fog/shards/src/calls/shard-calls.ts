import {
  type AttestedMessage,
  attestedMessageCodec,
  type NonceMessage,
  nonceMessageCodec,
} from "@mobilecoin-ts/attestation";
import {
  clientSessionCalls,
  evidenceCalls,
  nothingCodec,
  peerAddressCodec,
  routerSessionCalls,
} from "@mobilecoin-ts/enclave/calls";
import { call } from "@mobilecoin-ts/enclave/declaration";
import { type BlockRange, blockRangeCodec } from "@mobilecoin-ts/fog";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** Ciphertexts for stores. A store responds to the first one that it can decrypt. */
export interface RouterMessages {
  readonly messages: readonly NonceMessage[];
}

const routerMessagesCodec: Codec<RouterMessages> = message<RouterMessages>("RouterMessages", {
  messages: f.repeated(1, nonceMessageCodec),
});

/** A client's query and the stores for which to encrypt it. */
export interface AddressedQuery {
  readonly query: AttestedMessage;
  readonly responderIds: readonly string[];
}

const addressedQueryCodec: Codec<AddressedQuery> = message<AddressedQuery>("AddressedQuery", {
  query: f.message(1, attestedMessageCodec),
  responderIds: f.repeatedStrings(2),
});

/** A client's query, ready to be sent to the stores. */
export interface OpenedQuery {
  /** The sealed query. The host keeps it so that the router can retry without the client resending it. */
  readonly sealedQuery: Uint8Array;
  /** The ciphertext for each addressed store, in order. A store that has no session gets no ciphertext. */
  readonly stores: readonly RouterMessages[];
}

const openedQueryCodec: Codec<OpenedQuery> = message<OpenedQuery>("OpenedQuery", {
  stores: f.repeated(1, routerMessagesCodec),
  sealedQuery: f.bytes(2),
});

/** A sealed query and the store for which to encrypt it. */
export interface RepeatedQuery {
  readonly sealedQuery: Uint8Array;
  readonly responderId: string;
}

const repeatedQueryCodec: Codec<RepeatedQuery> = message<RepeatedQuery>("RepeatedQuery", {
  sealedQuery: f.bytes(1),
  responderId: f.string(2),
});

/** The outcome of a query at one shard. */
export interface ShardReply {
  /** The shard's block range. */
  readonly blocks: BlockRange;
  /** The store's responder id in its session with the router. */
  readonly responderId: string;
  /** The store's reply, or undefined if the shard is not ready. */
  readonly reply: NonceMessage | undefined;
}

/** A query and its outcome at every shard. */
export interface ShardReplies {
  readonly sealedQuery: Uint8Array;
  readonly replies: readonly ShardReply[];
}

const shardRepliesCodec: Codec<ShardReplies> = message<ShardReplies>("ShardReplies", {
  sealedQuery: f.bytes(1),
  replies: f.repeated(
    2,
    message<ShardReply>("ShardReply", {
      blocks: f.message(1, blockRangeCodec),
      responderId: f.string(2),
      reply: f.message(3, nonceMessageCodec, { optional: true }),
    }),
  ),
});

const MIB = 1024 * 1024;

/** Size limits for a client request of up to 4 MiB, encrypted for each of up to 100 stores. */
const QUERY = { maxInput: 5 * MIB, maxOutput: 512 * MIB };
const REPLIES = { maxInput: 512 * MIB, maxOutput: 64 * MIB, isTransient: true };

/**
 * The calls of an enclave that serves queries from several stores (05 section 2.7). Routers and stores run the same
 * program, and each uses a subset of the calls.
 */
export const shardCalls = {
  ...evidenceCalls,
  ...clientSessionCalls,
  ...routerSessionCalls,
  /** Sets the responder id that clients or routers use for sessions. Must be called first. */
  init: call(peerAddressCodec, nothingCodec),
  /** Router: decrypts a client's query. Each query must be decrypted exactly once, in the order sent. */
  openQueryFor: call(addressedQueryCodec, openedQueryCodec, QUERY),
  /** Router: re-encrypts a sealed query for one store. */
  repeatQueryFor: call(repeatedQueryCodec, routerMessagesCodec, QUERY),
  /** Router: combines the stores' replies into the client's response. */
  collate: call(shardRepliesCodec, attestedMessageCodec, REPLIES),
  /** Store: responds to the first message that is addressed to it. */
  answerRouter: call(routerMessagesCodec, nonceMessageCodec, REPLIES),
  /** Store: responds to a client's query directly, without a router. This call is for a store that has all blocks. */
  answerClient: call(attestedMessageCodec, attestedMessageCodec, { ...REPLIES, maxInput: 5 * MIB }),
};
