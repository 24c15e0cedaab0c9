import type { NonceMessage } from "@mobilecoin-ts/attestation";
import { type EnclaveCalls, isAttestationFailure, remoteRefusalOf } from "@mobilecoin-ts/enclave";
import type { EnclaveDeclaration } from "@mobilecoin-ts/enclave/declaration";
import type { BlockRange } from "@mobilecoin-ts/fog";
import type { shardCalls } from "../calls/index.ts";

/** The host's interface to a sharded service's enclave. */
export type ShardEnclave = EnclaveCalls<EnclaveDeclaration<typeof shardCalls>>;

/** The outcome of a query at a store (06 section 2.13, 07 section 2.9.3). */
export type StoreAnswer =
  | { readonly status: "success"; readonly reply: NonceMessage }
  /** None of the messages belongs to a session with the store, so the router must establish one. */
  | { readonly status: "authenticationError" }
  /** The store has not loaded any of its blocks yet. */
  | { readonly status: "notReady" }
  | { readonly status: "invalidArgument" }
  /** The store failed, possibly temporarily. */
  | { readonly status: "unknown" };

/** A router's connection to an in-process or remote store. */
export interface StoreConnection {
  /** Responds to the first handshake message. */
  auth(request: Uint8Array): Promise<Uint8Array>;
  /** Responds to the message addressed to this store. Without such a message, reports only the status of the store. */
  query(messages: readonly NonceMessage[], signal?: AbortSignal): Promise<StoreReply>;
  /** @internal Returns the store's height once it exceeds `blockCount`, or when the store stops holding the request. */
  waitForBlock?(blockCount: bigint): Promise<bigint>;
  close(): Promise<void> | void;
}

export interface StoreReply {
  readonly answer: StoreAnswer;
  /** The store's responder id, which is present regardless of the status. */
  readonly responderId: string;
  /** The store's configured block range, if it reports one. It must match a range that the store's URI specifies. */
  readonly blocks?: BlockRange;
  /** The block range from the store's response header, if any. It takes precedence over the range in the store's URI. */
  readonly headerBlocks?: BlockRange;
  /** The height up to which the store has loaded its blocks, if it reports one. Routers avoid replicas that lag. */
  readonly blockCount?: bigint;
  /** The number of partitions in the store's map, if it reports one. Routers send such a store more queries at a time. */
  readonly partitions?: number;
  /** The maximum number of lookups per query, if the store states one. */
  readonly requestLimit?: number;
}

/**
 * Passes a router's query to a store's enclave and returns the outcome. Also reports unexpected errors to `onFailure`.
 */
export async function answerOf(
  enclave: Pick<ShardEnclave, "answerRouter">,
  messages: readonly NonceMessage[],
  onFailure: (error: unknown) => void,
): Promise<StoreAnswer> {
  try {
    return { status: "success", reply: await enclave.answerRouter({ messages }) };
  } catch (error) {
    if (isAttestationFailure(error)) return { status: "authenticationError" };
    if (remoteRefusalOf(error)?.code === "InvalidQuery") return { status: "invalidArgument" };
    onFailure(error);
    return { status: "unknown" };
  }
}
