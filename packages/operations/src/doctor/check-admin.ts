import { createClient, type Transport } from "@connectrpc/connect";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { MAX_LAG } from "../health/conditions.ts";
import { findPeerUri, type NodeInfo, parseNodeInfo, readNetwork } from "../validator/node-info.ts";
import { findQuorumSplit } from "../validator/quorum-split.ts";
import { checkMetrics } from "./check-metrics.ts";
import { createReportedChain } from "./remote-chain.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

/** Checks the status and the metrics that a server reports on its admin port. */
export async function checkAdminApi(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
): Promise<ServerState> {
  const admin = createClient(AdminAPI, transport);
  const [{ id, configJson }, { metrics }] = await Promise.all([
    admin.getInfo({}),
    admin.getPrometheusMetrics({}),
  ]);
  const info = parseNodeInfo(id, configJson);
  return info === undefined ? checkMetrics(check, metrics) : checkNodeInfo(check, info, metrics, uri.host);
}

/** Checks the admin information and the metrics of the consensus node on `host`. */
export function checkNodeInfo(
  check: ServerCheck,
  info: NodeInfo,
  metrics: string,
  host: string,
): ServerState {
  const { findings, about } = check;
  const { status } = info;
  for (const { responder_id: peer, key } of status.peers_with_unknown_keys) {
    findings.problem(
      about,
      `${peer} signs with the key ${key}, which does not match the network file`,
      "confirm the key with its operator, and correct consensus-msg-key in network.toml",
    );
  }
  for (const peer of status.rejecting_peers ?? []) {
    findings.problem(
      about,
      `${peer} rejects this node's consensus messages as UnknownPeer`,
      `ask its operator to list ${info.id} in broadcast_peers, or remove that peer from this node's network file`,
    );
  }
  checkQuorumSet(check, info);
  const state = checkMetrics(check, metrics, { status });
  const { block_height: blockCount, latest_block_hash: lastId, blocks_behind: behind } = status;
  const chain =
    blockCount === undefined || lastId === undefined
      ? undefined
      : createReportedChain(BigInt(blockCount - 1), lastId, findPeerUri(info, host));
  if (chain === undefined)
    findings.skip(`the block ids of ${about}, because it does not report its latest block`);
  // The reference's nodes report their own lag only in their status.
  if (behind <= MAX_LAG || state.height?.hasConditions)
    return { ...state, chain, isUnready: status.waiting_reason !== undefined };
  findings.problem(
    about,
    `the node is ${behind} blocks behind the network`,
    "if the node has just started, wait for it to catch up; otherwise check that it can reach the archives in tx_source_urls",
  );
  return { chain, isUnready: true };
}

function checkQuorumSet({ findings, about }: ServerCheck, info: NodeInfo): void {
  if (info.network === undefined) return;
  const network = readNetwork(info);
  if (network === undefined) {
    findings.skip(`the quorum set of ${about}, because its format is not supported`);
    return;
  }
  const publicKey = info.config?.public_key && Uint8Array.from(info.config.public_key);
  const split = findQuorumSplit(network, { responderId: info.id, publicKey });
  if (split !== undefined) findings.problem(about, split.what, split.advice);
}
