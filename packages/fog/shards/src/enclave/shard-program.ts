import {
  AttestationError,
  AttestedEndpoint,
  type AttestedMessage,
  type NonceMessage,
  type QuotingPlatform,
} from "@mobilecoin-ts/attestation";
import { equalBytes, MessageCipher } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import type { EnclaveDeclaration } from "@mobilecoin-ts/enclave/declaration";
import {
  clientSessionHandlers,
  type EnclaveHandlers,
  evidenceHandlers,
  routerSessionHandlers,
} from "@mobilecoin-ts/enclave/trusted";
import type { BlockRange } from "@mobilecoin-ts/fog";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import type {
  AddressedQuery,
  OpenedQuery,
  RouterMessages,
  ShardReplies,
  ShardReply,
  shardCalls,
} from "../calls/index.ts";
import { ShardError } from "../error.ts";
import { ALL_BLOCKS } from "../shard-blocks.ts";

/** One shard's contribution to a response. */
export interface ShardPart<Part> {
  readonly blocks: BlockRange;
  /** The shard's result, or undefined if it is not ready, in which case its blocks count as unsearched. */
  readonly part: Part | undefined;
}

/** The service-specific logic of a service whose data is split across several stores. */
export interface ShardedService<Query, Part> {
  /**
   * Parses a client's query from its cleartext associated data and its decrypted payload.
   *
   * @throws WireError, ShardError `InvalidQuery`
   */
  readQuery(aad: Uint8Array, plaintext: Uint8Array): Query;
  /** Returns this store's result for a query. Its execution must not reveal the query's contents. */
  answer(query: Query): Part | Promise<Part>;
  readonly part: Codec<Part>;
  /**
   * Combines all shard results into the client's response. The response length and the execution path must not depend
   * on what any shard found.
   */
  collate(query: Query, parts: readonly ShardPart<Part>[]): Uint8Array;
}

/** A query that the host stores, sealed, on behalf of the router's enclave. */
interface SealedQuery {
  readonly aad: Uint8Array;
  readonly channelId: Uint8Array;
  readonly plaintext: Uint8Array;
  /** A random id that every store echoes, so that the host cannot substitute the reply to another query. */
  readonly id: Uint8Array;
}

const sealedQueryCodec: Codec<SealedQuery> = message<SealedQuery>("SealedQuery", {
  aad: f.bytes(1),
  channelId: f.bytes(2),
  plaintext: f.bytes(3),
  id: f.bytes(4),
});

/** The payload sent to a store, with the client's associated data. */
type StoreQuery = Pick<SealedQuery, "plaintext" | "id">;

const storeQueryCodec: Codec<StoreQuery> = message<StoreQuery>("StoreQuery", {
  plaintext: f.bytes(1),
  id: f.bytes(2),
});

const QUERY_ID_LENGTH = 16;

/** The custom identity of an enclave that has no key to attest: 32 zero bytes (05 section 2.8). */
const NO_CUSTOM_IDENTITY = new Uint8Array(32);

/**
 * The enclave side of routers and stores, which manages sessions and processes queries (05 section 2.7, 06 section
 * 2.17).
 */
export class ShardProgram<Query, Part> {
  readonly #service: ShardedService<Query, Part>;
  readonly #platform: QuotingPlatform;
  readonly #random: RandomBytes;
  readonly #cipher: MessageCipher;
  #endpoint: AttestedEndpoint | undefined;
  /** Resolves when the responses to all client queries so far have been encrypted or have failed. */
  #responded: Promise<unknown> = Promise.resolve();

  constructor(
    platform: QuotingPlatform,
    service: ShardedService<Query, Part>,
    random: RandomBytes = systemRandom,
  ) {
    this.#platform = platform;
    this.#service = service;
    this.#random = random;
    this.#cipher = new MessageCipher(random);
  }

  /** Returns the session endpoint, for service-specific calls. @throws ShardError `InvalidState` before `init` */
  readonly endpoint = (): AttestedEndpoint => {
    if (this.#endpoint === undefined) {
      throw new ShardError("InvalidState", "the enclave is not initialized; call init first");
    }
    return this.#endpoint;
  };

  /** The handlers for `shardCalls`. */
  get handlers(): EnclaveHandlers<EnclaveDeclaration<typeof shardCalls>> {
    return {
      ...evidenceHandlers(this.endpoint),
      ...clientSessionHandlers(this.endpoint),
      ...routerSessionHandlers(this.endpoint),
      init: ({ responderId }) => this.#init(responderId),
      openQueryFor: (query) => this.#openQuery(query),
      repeatQueryFor: ({ sealedQuery, responderId }) =>
        this.#encryptFor(responderId, this.#unseal(sealedQuery)),
      collate: (replies) => this.#collate(replies),
      answerRouter: (messages) => this.#answerRouter(messages),
      answerClient: (query) => this.#answerClient(query),
    };
  }

  #init(clientResponderId: string): object {
    if (this.#endpoint !== undefined) {
      throw new ShardError(
        "InvalidState",
        "the enclave is already initialized; start a new enclave to change its responder id",
      );
    }
    this.#endpoint = new AttestedEndpoint({
      platform: this.#platform,
      customIdentity: NO_CUSTOM_IDENTITY,
      clientResponderId,
      random: this.#random,
    });
    return {};
  }

  #openQuery({ query: request, responderIds }: AddressedQuery): OpenedQuery {
    const { aad, channelId } = request;
    const plaintext = this.endpoint().clientDecrypt(request);
    this.#read(aad, plaintext);
    const query = { aad, channelId, plaintext, id: this.#random(QUERY_ID_LENGTH) };
    return {
      sealedQuery: this.#cipher.encrypt(sealedQueryCodec.encode(query)),
      stores: responderIds.map((responderId) => this.#encryptFor(responderId, query)),
    };
  }

  #unseal(sealed: Uint8Array): SealedQuery {
    return sealedQueryCodec.decode(this.#cipher.decrypt(sealed));
  }

  #encryptFor(responderId: string, { aad, plaintext, id }: SealedQuery): RouterMessages {
    const endpoint = this.endpoint();
    if (!endpoint.backendResponderIds().includes(responderId)) return { messages: [] };
    return {
      messages: [endpoint.backendEncrypt(responderId, aad, storeQueryCodec.encode({ plaintext, id }))],
    };
  }

  #collate({ sealedQuery, replies }: ShardReplies): AttestedMessage {
    const { aad, channelId, plaintext, id } = this.#unseal(sealedQuery);
    const parts = replies.map((reply) => ({ blocks: reply.blocks, part: this.#partOf(reply, id) }));
    const reply = this.#service.collate(this.#read(aad, plaintext), parts);
    return this.endpoint().clientEncrypt(channelId, aad, reply);
  }

  #partOf({ responderId, reply }: ShardReply, id: Uint8Array): Part | undefined {
    if (reply === undefined) return undefined;
    let plaintext: Uint8Array;
    try {
      plaintext = this.endpoint().backendDecrypt(responderId, reply);
    } catch (error) {
      if (!(error instanceof AttestationError)) throw error;
      throw new ShardError("StoreReply", `cannot decrypt the reply from store ${responderId}: ${error.code}`);
    }
    if (!equalBytes(reply.aad, id)) {
      throw new ShardError("StoreReply", `the reply from store ${responderId} belongs to another query`);
    }
    return this.#service.part.decode(plaintext);
  }

  async #answerRouter({ messages }: RouterMessages): Promise<NonceMessage> {
    const endpoint = this.endpoint();
    for (const request of messages) {
      let query: StoreQuery;
      try {
        query = storeQueryCodec.decode(endpoint.frontendDecrypt(request));
      } catch (error) {
        // This message is for another store.
        if (error instanceof AttestationError) continue;
        throw error;
      }
      const part = await this.#service.answer(this.#read(request.aad, query.plaintext));
      return endpoint.frontendEncrypt(request.channelId, query.id, this.#service.part.encode(part));
    }
    throw new AttestationError(
      "NotFound",
      "store: none of the messages belongs to a session with this store",
    );
  }

  #answerClient(request: AttestedMessage): Promise<AttestedMessage> {
    const { aad, channelId } = request;
    const query = this.#read(aad, this.endpoint().clientDecrypt(request));
    // A client session's nonces are implicit, so responses must be encrypted in the order of the queries.
    const response = Promise.allSettled([this.#service.answer(query), this.#responded]).then(([part]) => {
      if (part.status === "rejected") throw part.reason;
      const reply = this.#service.collate(query, [{ blocks: ALL_BLOCKS, part: part.value }]);
      return this.endpoint().clientEncrypt(channelId, aad, reply);
    });
    this.#responded = Promise.allSettled([response]);
    return response;
  }

  #read(aad: Uint8Array, plaintext: Uint8Array): Query {
    try {
      return this.#service.readQuery(aad, plaintext);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      // Report only the field path, because some decoding errors quote the field's contents.
      throw new ShardError("InvalidQuery", `invalid query: cannot decode ${error.path}`);
    }
  }
}
