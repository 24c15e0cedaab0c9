import { create, type DescMethodUnary } from "@bufbuild/protobuf";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { SdkError } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { afterEach, beforeEach, expect, test } from "vitest";
import { METHODS_V2 } from "../../api/json-rpc/methods-v2.ts";
import { METHODS_V1 } from "../../api/json-rpc/v1/methods-v1.ts";
import { GATEWAY_ROUTES } from "../../api/mobilecoind/json/gateway.ts";
import { ROUTES } from "../../api/rest/routes.ts";
import { httpRequest } from "../../testing/http-request.ts";
import { ledgerOfStrangers } from "../../testing/test-engine.ts";
import { type LedgerServiceOptions, startLedgerService } from "./start-ledger-service.ts";

const LOOPBACK = { host: "127.0.0.1", port: 0, kind: "mobilecoind" } as const;
const V1 = ["check_b58_type", "get_block", "get_network_status", "verify_address", "version"];
const V2 = [
  ...V1,
  "get_blocks",
  "get_recent_blocks",
  "get_token_metadata",
  "get_txo_block_index",
  "get_txo_membership_proofs",
  "sample_mixins",
  "search_ledger",
  "validate_proof_of_reserve_sci",
].sort();

let closing: AsyncDisposableStack;
beforeEach(() => {
  closing = new AsyncDisposableStack();
});
afterEach(() => closing.disposeAsync());

async function start(options: Partial<LedgerServiceOptions> = {}) {
  const service = closing.use(
    await startLedgerService({
      network: ledgerOfStrangers(),
      port: 0,
      pollInterval: 5,
      mobilecoind: LOOPBACK,
      mobilecoindJson: { port: 0 },
      ...options,
    }),
  );
  const transport = closing.use(grpcTransport(service.mobilecoindUri ?? expect.unreachable()));
  return { ...service, transport, client: createClient(MobilecoindAPI, transport) };
}

const request = (method: string, params: unknown = {}) => ({ jsonrpc: "2.0", id: 1, method, params });
const readJson = async (url: string, json?: unknown) => JSON.parse((await httpRequest(url, { json })).text);

test.for([
  ["/wallet", METHODS_V1, V1],
  ["/wallet/v2", METHODS_V2, V2],
] as const)("%s serves and lists only the ledger's methods", async ([path, declared, allowed]) => {
  const url = `${(await start()).url}${path}`;
  // The parameters are invalid, so that `get_token_metadata` fetches nothing.
  const requests = declared.map(({ name }) => request(name, "invalid"));
  const batch = await readJson(url, requests);
  const served: string[] = [];
  for (const [i, one] of requests.entries()) {
    const response = await httpRequest(url, { json: one });
    expect([response.status, JSON.parse(response.text)]).toEqual([200, batch[i]]);
    const { code, data } = batch[i].error;
    if (data.code === "InvalidRequest") served.push(one.method);
    else {
      expect([code, data.server_error]).toEqual([-32603, "Database(WalletFunctionsDisabled)"]);
      expect(data.details).toMatch(/Wallet functions are currently disabled .*--ledger-only/);
    }
  }
  expect(served.sort()).toEqual(allowed);

  const { methods } = await readJson(`${url}/openrpc.json`);
  expect(methods.map(({ name }: { name: string }) => name).sort()).toEqual(allowed);
  const help = (await httpRequest(url)).text.split("Methods:")[1];
  expect(help?.match(/^\w+/gm)?.sort()).toEqual(allowed);
  expect((await readJson(url, request("get_nothing"))).error.data.code).toBe("UnknownMethod");
});

test("the JSON-RPC methods read the ledger", async () => {
  const { url } = await start();
  const call = async (method: string, params: object, path = "/wallet/v2") => {
    const { result, error } = await readJson(`${url}${path}`, request(method, params));
    expect(error).toBeUndefined();
    return result;
  };
  for (const path of ["/wallet", "/wallet/v2"])
    expect((await call("get_network_status", {}, path)).network_status.local_block_height).toBe("1");
  const { mixins } = await call("sample_mixins", { num_mixins: 2, excluded_outputs: [] });
  expect((await call("get_txo_membership_proofs", { outputs: mixins })).membership_proofs).toHaveLength(2);
  expect(await call("get_txo_block_index", { public_key: mixins[0].public_key })).toEqual({
    block_index: "0",
  });
  expect(await call("search_ledger", { query: "00".repeat(32) })).toEqual({ results: [] });
});

test("no REST route is served", async () => {
  const { url } = await start();
  for (const { name } of ROUTES) {
    const [method = "", path = ""] = name.split(" ");
    const response = await httpRequest(`${url}${path}`, { method });
    expect([name, response.status, response.text]).toEqual([
      name,
      404,
      expect.stringContaining("--ledger-only"),
    ]);
  }
});

test("gRPC serves only the ledger's methods", async () => {
  const { transport, client } = await start();
  const served: string[] = [];
  const methods: DescMethodUnary[] = [
    ...Object.values(MobilecoindAPI.method),
    ...Object.values(AdminAPI.method),
  ];
  for (const method of methods) {
    const error = await transport.unary(method, undefined, undefined, undefined, create(method.input)).then(
      () => undefined,
      (thrown: unknown) => ConnectError.from(thrown),
    );
    if (error?.code === Code.Unimplemented) expect(error.message).toContain("--ledger-only");
    else {
      // The in-memory ledger has no headers, and an empty request names no output.
      expect(error?.rawMessage ?? "NotFound").toMatch(/^NotFound/);
      served.push(method.name);
    }
  }
  expect(served.sort()).toEqual([
    "GetBlock",
    "GetBlockIndexByTxPubKey",
    "GetBlockInfo",
    "GetBlocksData",
    "GetLatestBlock",
    "GetLedgerInfo",
    "GetMembershipProofs",
    "GetMixins",
    "GetNetworkStatus",
    "GetTxOutResultsByPubKey",
    "GetVersion",
  ]);
  expect(await createClient(Health, transport).check({})).toMatchObject({ status: 1 });
  await expect(client.getMixins({ numMixins: 1_001n })).rejects.toThrow("at most 1000");
  await expect(client.getMixins({ numMixins: 1_000n })).rejects.toThrow("InsufficientTxOuts");
});

test("the gateway serves only the ledger's routes", async () => {
  const { mobilecoindJsonUrl: url } = await start();
  const served: string[] = [];
  for (const { method, path } of GATEWAY_ROUTES) {
    const { text } = await httpRequest(`${url}${path}`, { method });
    if (!/^Failed: .*--ledger-only/.test(text)) served.push(path);
  }
  expect(served.sort()).toEqual([
    "/ledger/blocks/:block",
    "/ledger/blocks/:block/header",
    "/ledger/local",
    "/tx-out/:key/block-index",
    "/tx-out/mixin",
    "/tx-out/proof-of-membership",
  ]);
  expect(await readJson(`${url}/ledger/local`)).toEqual({ block_count: "1", txo_count: "60" });
});

test.for([undefined, "wrong", "right"])("the API key %s is checked on every API", async (key) => {
  const { url, mobilecoindJsonUrl, client } = await start({ apiKey: "right" });
  const headers: Record<string, string> = key === undefined ? {} : { "x-api-key": key };
  const outcomes = [
    (await httpRequest(`${url}/wallet/v2`, { headers, json: request("version") })).status !== 401,
    (await httpRequest(`${url}/wallet`, { headers, json: request("version") })).status !== 401,
    !(await httpRequest(`${mobilecoindJsonUrl}/ledger/local`, { headers })).text.includes("X-API-KEY"),
    await client.getVersion({}, { headers }).then(
      () => true,
      (error: unknown) => ConnectError.from(error).code !== Code.Unauthenticated,
    ),
  ];
  expect(outcomes).toEqual(Array(4).fill(key === "right"));
  await expect(client.getMonitorList({}, { headers })).rejects.toThrow(
    key === "right" ? "--ledger-only" : "X-API-KEY",
  );
});

test("monitoring follows the ledger, and reports a stalled sync and a different chain", async () => {
  const network = ledgerOfStrangers();
  const readState = network.networkState.bind(network);
  let stall: { cause: string; reason: string } | undefined;
  let mismatch: SdkError | undefined;
  const heights = () => (mismatch === undefined ? readState() : Promise.reject(mismatch));
  const { url } = await start({ network: Object.assign(network, { heights }), syncStall: () => stall });
  await expect.poll(() => readJson(`${url}/ready`)).toMatchObject({ is_ready: true, state: "synced" });
  expect((await httpRequest(`${url}/health`)).status).toBe(200);

  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const readMetrics = async () => (await httpRequest(`${url}/metrics`)).text;
  await expect.poll(readMetrics).toMatch(/^wallet_service_local_blocks(\{.*\})? 2$/m);

  stall = { cause: "noQuorum", reason: "too few nodes respond" };
  expect(await readJson(`${url}/health`)).toEqual(stall);
  expect((await httpRequest(`${url}/ready`)).status).toBe(503);
  stall = undefined;
  mismatch = new SdkError("LedgerMismatch", "another chain");
  await expect
    .poll(() => readJson(`${url}/ready`))
    .toMatchObject({ is_ready: false, state: "ledgerMismatch" });
  expect(await readJson(`${url}/health`)).toEqual({ cause: "ledgerMismatch", reason: "another chain" });
  mismatch = undefined;
  await expect.poll(() => readJson(`${url}/ready`)).toMatchObject({ is_ready: true });
});
