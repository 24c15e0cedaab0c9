import { randomUUID } from "node:crypto";
import { type IncomingMessage, request } from "node:http";
import { json } from "node:stream/consumers";
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { DevnetError } from "../error.ts";
import type { DevnetNodeStatus } from "../nodes/devnet-node-status.ts";
import { findNode, type NodeFile } from "../state/node-file.ts";
import type { MineOptions, NetworkCommand } from "./network-command.ts";

const PROGRESS_INTERVAL_MS = 200;

/**
 * Sends a command to a running network. Returns the index of the resulting block, if there is one.
 *
 * @throws DevnetError `NotRunning` or `NodeRefused`.
 */
export async function commandDevnet(
  dataDir: string,
  command: NetworkCommand,
  { signal, onProgress }: MineOptions = {},
): Promise<bigint | undefined> {
  const body = JSON.stringify(command, (_, value) => (typeof value === "bigint" ? `${value}` : value));
  const network = await runningNetwork(dataDir);
  const id = randomUUID();
  const finished = new AbortController();
  // Progress is optional, and the command's own request reports any connection failure.
  if (onProgress !== undefined) pollProgress(network, id, onProgress, finished.signal).catch(() => {});
  try {
    const { blockIndex } = await callControlServer(network, `/command?id=${id}`, { body, signal });
    return typeof blockIndex === "string" ? BigInt(blockIndex) : undefined;
  } finally {
    finished.abort();
  }
}

async function pollProgress(
  network: NodeFile,
  id: string,
  onProgress: NonNullable<MineOptions["onProgress"]>,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const { stage, done } = await callControlServer(network, `/progress?id=${id}`, { signal });
    if (!signal.aborted && (stage === "mining" || stage === "fog")) onProgress({ stage, done: Number(done) });
    await pause(systemClock, PROGRESS_INTERVAL_MS, signal);
  }
}

/**
 * Returns the status of each node in a running network.
 *
 * @throws DevnetError `NotRunning` or `NodeRefused`.
 */
export async function devnetStatus(dataDir: string): Promise<DevnetNodeStatus[]> {
  const { nodes } = await callControlServer(await runningNetwork(dataDir), "/status", {});
  if (!Array.isArray(nodes))
    throw new DevnetError("NodeRefused", "the network's status response has no node list");
  const integer = (text: string | undefined) => (text === undefined ? undefined : BigInt(text));
  return nodes.map((node) => ({
    ...node,
    blockCount: integer(node.blockCount),
    lastSlot: integer(node.lastSlot),
  }));
}

async function runningNetwork(dataDir: string): Promise<NodeFile> {
  const running = await findNode(dataDir);
  if (running !== undefined) return running;
  throw new DevnetError(
    "NotRunning",
    `no network is running in ${dataDir}; start one with: mobilecoin devnet`,
  );
}

async function callControlServer(
  { port, token }: NodeFile,
  path: string,
  { body: sent, signal }: { readonly body?: string; readonly signal?: AbortSignal | undefined },
): Promise<Record<string, unknown>> {
  let response: IncomingMessage;
  let body: unknown;
  try {
    // `fetch` times out after five minutes, and a command can take longer.
    response = await new Promise<IncomingMessage>((resolve, reject) => {
      const method = sent === undefined ? "GET" : "POST";
      const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
      request({ host: "127.0.0.1", port, path, method, headers, signal, agent: false }, resolve)
        .on("error", reject)
        .end(sent);
    });
    body = await json(response);
  } catch (cause) {
    signal?.throwIfAborted();
    throw new DevnetError(
      "NodeUnreachable",
      "the network is not responding; restart it with: mobilecoin devnet",
      cause,
    );
  }
  const fields = typeof body === "object" && body !== null ? Object.fromEntries(Object.entries(body)) : {};
  if (response.statusCode !== 200)
    throw new DevnetError(
      "NodeRefused",
      String(fields.error ?? `the network returned HTTP ${response.statusCode}`),
    );
  return fields;
}
