import { parseNetworkConfig, type ResolvedNetwork, resolveNetworkConfig } from "@mobilecoin-ts/consensus";
import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { z } from "zod";

/** Returns a schema for a field that other releases and implementations may omit or format differently. */
const lenient = <T>(schema: z.ZodType<T>) => schema.optional().catch(undefined);

const NodeConfig = z.object({
  config: lenient(z.object({ public_key: lenient(z.array(z.int())), peer_listen_uri: lenient(z.string()) })),
  network: z.unknown().optional(),
  status: z.object({
    block_height: lenient(z.int().positive()),
    latest_block_hash: lenient(z.string().regex(/^[0-9a-f]{64}$/)),
    sync_status: lenient(z.string()),
    waiting_reason: lenient(z.string()),
    voting_state: lenient(z.string()),
    rejecting_peers: lenient(z.array(z.string())),
    blocks_behind: z.coerce.number().default(0),
    peers_with_unknown_keys: z.array(z.object({ responder_id: z.string(), key: z.string() })).default([]),
    block_conflicts: z
      .array(
        z.object({
          responder_id: z.string(),
          block_index: z.number(),
          block_id: z.string(),
          peer_block_id: z.string(),
        }),
      )
      .default([]),
  }),
});

/** The information that a consensus node reports on its admin port. `id` is its peer responder id. */
export type NodeInfo = z.infer<typeof NodeConfig> & { readonly id: string };
export type NodeStatus = NodeInfo["status"];

/** Returns a consensus node's admin information, or undefined for any other server. @throws SyntaxError */
export function parseNodeInfo(id: string, configJson: string): NodeInfo | undefined {
  const config = NodeConfig.safeParse(JSON.parse(configJson === "" ? "{}" : configJson)).data;
  return config && { ...config, id };
}

/** Returns the peers and the quorum set that a node reports, or undefined if their format is not supported. */
export function readNetwork({ id, network }: NodeInfo): ResolvedNetwork | undefined {
  try {
    return resolveNetworkConfig(parseNetworkConfig(JSON.stringify(network), "json"), id);
  } catch {
    // The error is omitted, because it may quote a peer URI with credentials.
    return undefined;
  }
}

const AdminResponse = z.object({ id: z.string().default(""), configJson: z.string() });
const GatewayResponse = z.object({ id: z.string(), config: NodeConfig });

/** Fetches a node's information from the HTTP URL of its admin port or admin gateway. Returns undefined if both fail. */
export async function fetchNodeInfo(url: URL, timeoutMs: number): Promise<NodeInfo | undefined> {
  const fetchJson = async (path: string, init: RequestInit = {}): Promise<unknown> => {
    const signal = AbortSignal.timeout(timeoutMs);
    return (await defaultFetch(new URL(path, url), { ...init, signal, redirect: "manual" })).json();
  };
  const call = { method: "POST", headers: { "content-type": "application/json" }, body: "{}" };
  const results = await Promise.allSettled([
    fetchJson(`${AdminAPI.typeName}/${AdminAPI.method.getInfo.name}`, call).then((body) => {
      const { id, configJson } = AdminResponse.parse(body);
      return parseNodeInfo(id, configJson);
    }),
    fetchJson("info").then((body) => {
      const { id, config } = GatewayResponse.parse(body);
      return { ...config, id };
    }),
  ]);
  return results.find((result) => result.status === "fulfilled")?.value;
}

/** Returns the URI of a node's peer port on `host`, so that a server cannot direct doctor to another machine. */
export function findPeerUri({ id, config }: NodeInfo, host: string): ServiceUri | undefined {
  try {
    const publicUri = new ServiceUri("consensusPeer", `insecure-mcp://${id}/`);
    const listen = config?.peer_listen_uri;
    const { useTls, port } = listen === undefined ? publicUri : new ServiceUri("consensusPeer", listen);
    return new ServiceUri(
      "consensusPeer",
      useTls ? `mcp://${host}:${port}/?tls-hostname=${publicUri.host}` : `insecure-mcp://${host}:${port}/`,
    );
  } catch {
    // Without a valid address, only the node's latest block is compared.
    return undefined;
  }
}
