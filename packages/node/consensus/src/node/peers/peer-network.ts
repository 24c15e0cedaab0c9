import type { TxContext } from "../../enclave-api/index.ts";
import type { ConsensusMessage } from "../../messages/index.ts";

/** The worker's interface to the node's peers. */
export interface PeerNetwork {
  /**
   * Sends a message to all peers except its issuer and `receivedFrom` (a responder id). Repeated calls for the same
   * message have no effect.
   */
  broadcast(message: ConsensusMessage, receivedFrom: string): void;
  /**
   * Fetches transactions from a peer and passes them to `onTxs` as they arrive.
   *
   * @throws NodeError `NotInCache` with the hashes that the peer does not have, or `Peer` for any other failure. Some
   * transactions may already have been delivered.
   */
  fetchTxs(
    responderId: string,
    txHashes: readonly Uint8Array[],
    signal: AbortSignal,
    onTxs: OnTxs,
  ): Promise<void>;
}

/** A callback that receives fetched transactions. It must not throw. */
export type OnTxs = (contexts: readonly TxContext[]) => void;
