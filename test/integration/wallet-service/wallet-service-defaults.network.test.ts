import { existsSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { TestNetwork } from "@mobilecoin-ts/devnet/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";

const API_KEY = "the shop's key";
const ENV = { ...process.env, MC_PASSWORD: "green cup", MC_API_KEY: API_KEY };

const directory = mkdtempDisposableSync(join(tmpdir(), "service-defaults-"));
const at = (name: string) => join(directory.path, name);
let devnet: Devnet;
let kit: TestNetwork;

beforeAll(async () => {
  devnet = await Devnet.start(at("network"), { topology: "single", fog: true, anyPorts: true });
  kit = await TestNetwork.connect(at("network"), async () => {});
});
afterAll(async () => {
  await devnet.close();
  directory.remove();
});

async function startService(...flags: readonly string[]) {
  const running = startMobilecoin(
    [
      "wallet-service",
      "--network",
      kit.url,
      "--wallet-db",
      at("shop"),
      "--listen-port=0",
      "--no-mobilecoind",
      ...flags,
    ],
    ENV,
  );
  const [, url = ""] = await running.says(/at (http:\S+)\/wallet\/v2/);
  const post = async (path: string, body: object) => {
    const headers = { "content-type": "application/json", "x-api-key": API_KEY };
    return (await fetch(url + path, { method: "POST", headers, body: JSON.stringify(body) })).json();
  };
  const call = async (method: string, params = {}) =>
    (await post("/wallet/v2", { jsonrpc: "2.0", id: 1, method, params })).result;
  await expect.poll(async () => (await fetch(`${url}/ready`)).status).toBe(200);
  return { ...running, post, call };
}

test("a service verifies blocks and moves invoice funds, unless the operator opts out", async () => {
  const amount = { value: "2000000000000", token_id: "0" };
  let account = { account_id: "" };
  const readStatus = (service: Awaited<ReturnType<typeof startService>>) =>
    service.call("get_account_status", account);
  {
    await using service = await startService(
      "--no-move-invoice-funds",
      "--move-invoice-funds=0:80000000000",
      "--move-invoice-funds-after=0",
    );
    account = { account_id: (await service.call("create_account")).account.id };
    const terms = { ...account, idempotency_key: "order-1", amount, expires_in: "900" };
    const { invoice } = await service.post("/invoices", terms);
    await kit.fund(invoice.address, "2 MOB");
    await expect
      .poll(() => readStatus(service))
      .toMatchObject({ backup_only_per_token: { 0: amount.value } });
    expect((await readStatus(service)).coverage.kind).toBe("fromBlock");
    expect(existsSync(join(at("shop"), "ledger"))).toBe(false);
  }
  {
    await using service = await startService("--no-verify-blocks");
    const height = String((await kit.nextBlock()) + 1n);
    await expect
      .poll(() => readStatus(service))
      .toMatchObject({ account: { next_block_index: height }, backup_only_per_token: { 0: amount.value } });
    expect((await readStatus(service)).coverage.kind).toBe("fogOnly");
    expect((await service.call("get_transaction_logs", account)).transaction_log_ids).toEqual([]);
  }
  await using service = await startService();
  await expect
    .poll(async () => {
      const status = await readStatus(service);
      return [status.backup_only_per_token, status.balance_per_token[0]?.unspent];
    })
    .toEqual([{}, "1999600000000"]);
});

test("mobilecoind needs an API key, which its JSON gateway forwards and its faucet sends", async () => {
  const words = ["mobilecoind", "--chain-id=local", "--network", kit.url, "--ledger-db", at("ledger")];
  words.push("--mobilecoind-db", at("monitors"), "--listen-uri=insecure-mobilecoind://127.0.0.1:0/");
  const rejected = await startMobilecoin(words, { ...ENV, MC_API_KEY: "" }).ended;
  expect(rejected).toMatchObject({ status: 1, err: expect.stringMatching(/MC_API_KEY.*--no-api-key/) });
  expect(existsSync(at("ledger"))).toBe(false);

  await using daemon = startMobilecoin(words, ENV);
  const [, uri = ""] = await daemon.says(/mobilecoind at (\S+)/);
  const flags = ["--mobilecoind-uri", uri, "--listen-port=0"];
  await using gateway = startMobilecoin(["mobilecoind-json", ...flags], ENV);
  const [, url = ""] = await gateway.says(/ at (http:\S+)/);
  const listMonitors = async (headers = {}) => (await fetch(`${url}/monitors`, { headers })).text();
  expect(await listMonitors()).toBe("Failed: the X-API-KEY header is missing");
  expect(JSON.parse(await listMonitors({ "x-api-key": API_KEY }))).toEqual({ monitor_ids: [] });

  await startMobilecoin(["sample-keys", "--num", "1", "--output-dir", at("keys")]).ended;
  const keyFile = join(at("keys"), "account_keys_0.json");
  await using faucet = startMobilecoin(["mobilecoind-dev-faucet", ...flags, "--keyfile", keyFile], ENV);
  await faucet.says(/ at http:/);
  expect(JSON.parse(await listMonitors({ "x-api-key": API_KEY })).monitor_ids).toHaveLength(1);
});
