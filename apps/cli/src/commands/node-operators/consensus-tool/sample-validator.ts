import { createClient } from "@connectrpc/connect";
import { type PeerObservation, PeerSurvey } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import { type NodeStatus, parseNodeInfo, readNetwork } from "@mobilecoin-ts/operations/validator";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { nodeKey } from "@mobilecoin-ts/scp";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import type { Sample } from "./assess-validator.ts";

const TIMEOUT_MS = 5_000;

export interface SampleSources {
  readonly admin: ServiceUri;
  readonly peerAdmins: readonly ServiceUri[];
  readonly signal: AbortSignal;
}

/**
 * Queries a node's admin port and the peers in its network file.
 *
 * @param blockIndex The block to request from the peers. Defaults to the node's latest block.
 * @throws UserError if an admin port does not respond or does not belong to a consensus node.
 */
export async function sampleValidator(
  { admin, peerAdmins, signal }: SampleSources,
  blockIndex?: bigint,
): Promise<Sample> {
  const [node, ...described] = await Promise.all([
    queryAdmin(admin, signal),
    ...peerAdmins.map((uri) => queryAdmin(uri, signal)),
  ]);
  using survey = new PeerSurvey(node.network, { checksEnclaves: true });
  const observations = await survey.poll(blockIndex ?? node.blockCount - 1n, signal);
  const peers = observations.map((peer): PeerObservation => {
    const own = described.find(({ key }) => key === nodeKey(peer.node));
    if (own === undefined || peer.response === undefined) return peer;
    // An admin port must not hide a failure that the peer port has revealed.
    const { state: polled = "voting" } = peer.response;
    const state = polled === "voting" ? own.state : polled;
    return { node: peer.node, response: { ...peer.response, state, quorumSet: own.quorumSet } };
  });
  return { node, peers };
}

async function queryAdmin(uri: ServiceUri, signal: AbortSignal) {
  using transport = grpcTransport(uri, { timeoutMs: TIMEOUT_MS });
  const { id, configJson } = await createClient(AdminAPI, transport)
    .getInfo({}, { signal })
    .catch((error: unknown) => {
      throw new UserError(`cannot query the admin port ${uri.address}: ${reasonOf(error)}`);
    });
  const info = parseNodeInfo(id, configJson);
  const network = info && readNetwork(info);
  const publicKey = info?.config?.public_key;
  if (!network || !publicKey || !info.status.block_height || !info.status.latest_block_hash)
    throw new UserError(`${uri.address} does not report a consensus node's key, peers and latest block`);
  return {
    // The raw key is also the end of its DER encoding.
    key: bytesToHex(Uint8Array.from(publicKey.slice(-32))),
    responderId: id,
    state: info.status.voting_state ?? inferState(info.status),
    network,
    quorumSet: network.quorumSet,
    blockCount: BigInt(info.status.block_height),
    blockId: info.status.latest_block_hash,
  };
}

/** Returns the state of a node that does not report `voting_state`. */
function inferState({ waiting_reason, sync_status = "unknown" }: NodeStatus): string {
  if (waiting_reason !== undefined) return "waiting";
  return sync_status === "synced" ? "voting" : sync_status;
}
