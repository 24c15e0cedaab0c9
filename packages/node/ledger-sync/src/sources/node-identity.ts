import { createClient, type Transport } from "@connectrpc/connect";
import { checkEd25519PublicKey } from "@mobilecoin-ts/crypto";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { parseResponderId } from "@mobilecoin-ts/wire";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { LedgerSyncError } from "../error.ts";

/** A node's responder id and the key that it signs block metadata with. */
export interface NodeIdentity {
  /** The `host:port` that identifies the node to its peers. */
  readonly responderId: string;
  /** The Ed25519 message-signing key (32 bytes). */
  readonly publicKey: Uint8Array;
}

/**
 * Fetches a node's identity over gRPC (`GetNodeConfig`). The response is authenticated only by the connection, so use
 * TLS or compare the key with the one that the operator publishes.
 *
 * @throws LedgerSyncError `Connection` (area `watcher`) if the response has no valid identity. Transport errors
 * propagate.
 */
export async function fetchNodeIdentity(transport: Transport, signal?: AbortSignal): Promise<NodeIdentity> {
  const client = createClient(ConsensusClientAPI, transport);
  const config = await client.getNodeConfig({}, signal === undefined ? {} : { signal });
  const publicKey = config.scpMessageSigningKey?.data ?? new Uint8Array(0);
  try {
    checkEd25519PublicKey(publicKey);
    return { responderId: parseResponderId(config.peerResponderId), publicKey };
  } catch (cause) {
    throw new LedgerSyncError(
      "watcher",
      "Connection",
      `the node returned an invalid identity: ${reasonOf(cause)}`,
      {
        cause,
      },
    );
  }
}
