import { createClient, type Transport } from "@connectrpc/connect";
import { lastBlockInfoOf } from "@mobilecoin-ts/connection";
import { reasonOf, systemClock, wallClock } from "@mobilecoin-ts/runtime";
import { type GrpcTransport, grpcTransport, type Logger, silentLogger } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { soon } from "../soon.ts";
import type { KnownNode } from "./known-node.ts";
import { readNodeInfo } from "./node-info.ts";

export interface AskedNodesOptions {
  /** Each node's client URI (`mc://`), admin URI (`mca://`) or both. The two endpoints report different information. */
  readonly uris: readonly ServiceUri[];
  readonly chainId?: string;
  readonly logger?: Logger;
}

const TIME_LIMIT_MS = 3_000;
/** How long to wait for a node before using its last known state, in milliseconds. */
const MAX_WAIT_MS = 200;

interface AskedNode {
  readonly uri: ServiceUri;
  readonly transport: GrpcTransport;
  /** The node's last response. */
  last: KnownNode | undefined;
  /** The monotonic time of the last response. */
  respondedAt: number;
  /** Whether the last query failed. It is used to log each outage only once. */
  isSilent: boolean;
  /** The pending query. The promise resolves when the node responds or the wait times out. */
  pendingResult: Promise<void> | undefined;
}

/**
 * Polls nodes for their status over gRPC. The responses are not signed, so they are only as trustworthy as the
 * connection.
 */
export class AskedNodes implements Disposable {
  readonly #nodes: readonly AskedNode[];
  readonly #logger: Logger;

  constructor({ uris, chainId, logger = silentLogger }: AskedNodesOptions) {
    this.#logger = logger;
    const options = chainId === undefined ? {} : { chainId };
    this.#nodes = uris.map((uri) => ({
      uri,
      transport: grpcTransport(uri, { ...options, timeoutMs: TIME_LIMIT_MS }),
      last: undefined,
      respondedAt: 0,
      isSilent: false,
      pendingResult: undefined,
    }));
  }

  /** Returns each node's current state, or its last known state if it does not respond promptly. */
  async ask(): Promise<readonly KnownNode[]> {
    await Promise.all(this.#nodes.map((node) => this.#queryNode(node)));
    const oldestFirst = this.#nodes.toSorted((a, b) => a.respondedAt - b.respondedAt);
    const responses = oldestFirst.flatMap(({ last, isSilent }) =>
      last === undefined ? [] : [{ ...last, isReachable: !isSilent }],
    );
    const nodes = new Map<string, KnownNode>();
    for (const response of responses) {
      nodes.set(response.responderId, merged(nodes.get(response.responderId), response));
    }
    return [...nodes.values()];
  }

  #queryNode(node: AskedNode): Promise<void> {
    if (node.pendingResult === undefined) {
      const isKnown = node.last !== undefined || node.isSilent;
      const completed = this.#poll(node).finally(() => {
        node.pendingResult = undefined;
      });
      node.pendingResult = isKnown ? soon(completed, MAX_WAIT_MS) : completed;
    }
    return node.pendingResult;
  }

  async #poll(node: AskedNode): Promise<void> {
    const { uri, transport } = node;
    try {
      const reported =
        uri.kind === "admin" ? await queryAdminApi(transport) : await queryClientApi(transport);
      node.last = { ...reported, heardAt: wallClock.now() };
      node.respondedAt = systemClock.now();
      node.isSilent = false;
    } catch (error) {
      if (!node.isSilent) {
        this.#logger.warn({ node: String(uri), reason: reasonOf(error) }, "could not query a node's status");
      }
      node.isSilent = true;
    }
  }

  close(): void {
    for (const { transport } of this.#nodes) transport.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

/**
 * Merges two reports about a node, preferring the later report. A node is reachable if it responds at any of its
 * addresses.
 */
function merged(before: KnownNode | undefined, after: KnownNode): KnownNode {
  const reportedFields = Object.entries(after).filter(([, value]) => value !== undefined && value !== false);
  return { ...after, ...before, ...Object.fromEntries(reportedFields) };
}

async function queryClientApi(transport: Transport): Promise<KnownNode> {
  const [config, response] = await Promise.all([
    createClient(ConsensusClientAPI, transport).getNodeConfig({}),
    createClient(BlockchainAPI, transport).getLastBlockInfo({}),
  ]);
  const { index, minimumFees } = lastBlockInfoOf(response);
  return {
    responderId: config.peerResponderId,
    nodeKey: config.scpMessageSigningKey?.data,
    blockSigningKey: config.blockSigningKey?.data,
    blockCount: index + 1n,
    blockVersion: config.blockVersion,
    minimumFees,
  };
}

async function queryAdminApi(transport: Transport): Promise<KnownNode> {
  const { id, configJson } = await createClient(AdminAPI, transport).getInfo({});
  return readNodeInfo(id, configJson);
}
