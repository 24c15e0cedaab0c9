/** Checks of the workloads that serve plain HTTP. They expect one block after the origin block. */
import { equal, match } from "node:assert/strict";
import { type Network, parseNetwork } from "@mobilecoin-ts/sdk";
import type { Sandbox } from "../sandbox/sandbox.ts";
import type { Cluster } from "./cluster.ts";

async function read(url: string, request?: RequestInit): Promise<string> {
  const response = await fetch(url, request);
  equal(response.status, 200, `${url} returned status ${response.status}`);
  return response.text();
}

export async function checkExplorer(sandbox: Sandbox): Promise<void> {
  const url = "https://explorer.example.com/";
  match(await read(url), /<html/);
  await sandbox.eventually(async () => match(await read(`${url}api/v1/status`), /"blockCount":\s*"2"/));
}

/** Calls the pod directly, as `kubectl port-forward` does, because the example's policies allow no client. */
export async function checkWalletService(cluster: Cluster): Promise<void> {
  const { sandbox, storage } = cluster.kubelet;
  const pod = cluster.pod("wallet-service-0");
  const url = `http://${pod.address}:${pod.port("api")}/wallet/v2`;
  const request = (headers: Record<string, string>): RequestInit => ({
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method: "get_network_status" }),
  });
  equal((await fetch(url, request({}))).status, 401);
  const key = String(storage.entries("secret", "wallet-service").get("MC_API_KEY"));
  await sandbox.eventually(async () =>
    match(await read(url, request({ "x-api-key": key })), /"local_block_height":\s*"2"/),
  );
}

export async function checkOverseer(cluster: Cluster): Promise<void> {
  const pod = cluster.pod("fog-overseer-0");
  const url = `http://${pod.address}:${pod.port("admin")}`;
  equal((await fetch(`${url}/disable`, { method: "POST" })).status, 401);
  match(await read(`${url}/status`), /is enabled/);
  match(await read(`${url}/ingest_summaries`), /fog-ingest-0.*"ACTIVE".*fog-ingest-1.*"IDLE"/s);
}

/** Checks that the gateway serves the web wallet, and returns the network that routes a wallet's calls through it. */
export async function readGatewayNetwork(): Promise<Network> {
  const baseUrl = "https://wallet.example.com/";
  match(await read(baseUrl), /<html/);
  const network = parseNetwork(await read(`${baseUrl}network.json`), { baseUrl });
  equal(network.gateway?.url, baseUrl);
  return network;
}
