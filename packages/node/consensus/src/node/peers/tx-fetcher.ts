import type { CallOptions, Client } from "@connectrpc/connect";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { type Clock, pause, TaskQueue } from "@mobilecoin-ts/runtime";
import type { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import type { TxContext } from "../../enclave-api/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { NodeError } from "../error.ts";
import type { OnTxs } from "./peer-network.ts";
import type { PeerSession } from "./peer-session.ts";
import { isTxBatchError, MAX_TXS_BYTES, MAX_TXS_BYTES_HEADER } from "./tx-messages.ts";

const DELAYS_MS = [100, 100, 200, 300, 500, 800, 1300, 2100, 3400, 5500];

/** The time without progress after which a fetch is abandoned, in milliseconds. */
const STALL_TIMEOUT_MS = 120_000;

/** The maximum number of transactions in a `GetTxs` request. */
const MAX_TXS_PER_BATCH = 100;

const NO_BYTES = new Uint8Array(0);

export interface TxFetcherOptions {
  readonly session: PeerSession;
  readonly api: Client<typeof ConsensusPeerAPI>;
  readonly enclave: Pick<ConsensusEnclave, "peerTxPropose">;
  readonly clock: Clock;
  readonly jitter: () => number;
  readonly signal: AbortSignal;
}

type Reply = { readonly contexts: readonly TxContext[] } | { readonly refusal: unknown };

/** Fetches transactions from a peer. */
export class TxFetcher {
  readonly #options: TxFetcherOptions;
  /** Serializes fetches, because a session's responses must be decrypted in the order in which they were encrypted. */
  readonly #fetchQueue = new TaskQueue();

  constructor(options: TxFetcherOptions) {
    this.#options = options;
  }

  /**
   * Fetches transactions and passes them to `onTxs` as they arrive. A long list is fetched on several lanes.
   *
   * @throws NodeError `NotInCache` or `Peer` if some could not be fetched. The others may already have been delivered.
   */
  fetch(txHashes: readonly Uint8Array[], signal: AbortSignal, onTxs: OnTxs): Promise<void> {
    return this.#fetchQueue.run(() => this.#fetch(txHashes, signal, onTxs));
  }

  /** Resolves when all fetches have finished. Abort the signal first to cancel them. */
  async ended(): Promise<void> {
    await this.#fetchQueue.run(async () => undefined);
  }

  async #fetch(txHashes: readonly Uint8Array[], signal: AbortSignal, onTxs: OnTxs): Promise<void> {
    const { clock, session } = this.#options;
    const groups: (readonly Uint8Array[])[] = [];
    for (let at = 0; at < txHashes.length; at += MAX_TXS_PER_BATCH)
      groups.push(txHashes.slice(at, at + MAX_TXS_PER_BATCH));
    let lastResponseAt = clock.now();
    let rejection: unknown;
    const fetchOn = async (lane: number): Promise<void> => {
      for (let group = groups.shift(); group !== undefined; group = groups.shift()) {
        const response = await this.#request(group, lane, lastResponseAt + STALL_TIMEOUT_MS, signal);
        if ("contexts" in response) {
          lastResponseAt = clock.now();
          onTxs(response.contexts);
          const rest = group.slice(response.contexts.length);
          if (rest.length > 0) groups.unshift(rest);
        } else if (group.length > 1) {
          // Split the group so that one invalid or oversized transaction does not block the others.
          groups.unshift(group.slice(0, group.length >> 1), group.slice(group.length >> 1));
        } else {
          rejection = response.refusal;
        }
      }
    };
    // Wait for all lanes even if one fails, so that the next fetch does not share a session with this one.
    const lanes = Array.from({ length: Math.min(session.laneCount, groups.length) }, (_, lane) =>
      fetchOn(lane),
    );
    for (const outcome of await Promise.allSettled(lanes))
      if (outcome.status === "rejected") throw outcome.reason;
    if (rejection !== undefined)
      throw new NodeError("Peer", "the peer did not return all requested transactions", { cause: rejection });
  }

  async #request(
    txHashes: readonly Uint8Array[],
    lane: number,
    until: number,
    signal: AbortSignal,
  ): Promise<Reply> {
    const { clock, jitter, session } = this.#options;
    for (let tried = 0; ; tried++) {
      if (signal.aborted) throw new NodeError("Peer", "the transactions are no longer needed");
      try {
        return { contexts: await this.#getTxs(txHashes, lane) };
      } catch (error) {
        if (error instanceof NodeError && error.code === "NotInCache") throw error;
        const delay = DELAYS_MS[tried];
        const isOver = signal.aborted || this.#options.signal.aborted || clock.now() > until;
        if (delay === undefined || isOver || session.isBlocked)
          throw new NodeError("Peer", "the peer returned no transactions", { cause: error });
        // A peer that has lost the session also rejects the request, so retry once in a new session.
        if (isTxBatchError(error) && (txHashes.length > 1 || tried > 0)) return { refusal: error };
        await pause(clock, delay * jitter(), signal);
      }
    }
  }

  /**
   * Requests the transactions and returns at least the first one. The result may omit transactions at the end of the
   * list.
   */
  async #getTxs(txHashes: readonly Uint8Array[], lane: number): Promise<readonly TxContext[]> {
    const { session, api, enclave } = this.#options;
    const getTxs = async (channelId: Uint8Array, options: CallOptions): Promise<readonly TxContext[]> => {
      const request = { channelId, txHashes: [...txHashes] };
      const headers = { [MAX_TXS_BYTES_HEADER]: `${MAX_TXS_BYTES}` };
      const { payload } = await api.getTxs(request, { ...options, headers });
      if (payload.case === "txHashesNotInCache") {
        throw new NodeError("NotInCache", "the peer does not have the transactions", {
          txHashes: payload.value.txHashes,
        });
      }
      if (payload.case === undefined) throw new NodeError("Peer", "the peer's response is empty");
      const { aad, channelId: responded, data } = payload.value;
      const { contexts } = await enclave.peerTxPropose({ aad, channelId: responded, data });
      const matchesRequest = contexts.every(
        ({ txHash }, i) => compareBytes(txHash, txHashes[i] ?? NO_BYTES) === 0,
      );
      if (contexts.length === 0 || !matchesRequest)
        throw new NodeError("Peer", "the peer returned different transactions from those requested");
      return contexts;
    };
    return session.call(MAX_TXS_BYTES, getTxs, lane);
  }
}
