import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { AccountKey } from "@mobilecoin-ts/account";
import { newOriginBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { formatNetwork, testnet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { describeFailure } from "../../../core/describe-failure.ts";
import { runWords } from "../../../program.ts";
import { impliedNetwork } from "./service-network.ts";

let directory: string;
let wallet: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "run-service-"));
  wallet = join(directory, "wallet");
  vi.stubEnv("MC_OFFLINE", "true");
  vi.stubEnv("MC_PASSWORD", "green cup");
  vi.stubEnv("MC_NO_API_KEY", "true");
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

const start = (...flags: readonly string[]) => startWith("--wallet-db", wallet, "--no-mobilecoind", ...flags);

/** Runs the command until it listens or exits. `url` is undefined if it exited. */
async function startWith(...flags: readonly string[]) {
  let output = "";
  const listening = Promise.withResolvers<string>();
  const sink = new Writable({
    write(chunk, _, done) {
      output += `${chunk}`;
      const url = /at (http\S+)/.exec(output)?.[1];
      if (url !== undefined) listening.resolve(url);
      done();
    },
  });
  const args = ["wallet-service", "--listen-port", "0", "--log", "error"];
  const ended = runWords([...args, ...flags], { terminal: { out: sink, err: sink } }).then(
    () => undefined,
    (error: unknown) => void sink.write(describeFailure(error)),
  );
  const url = await Promise.race([listening.promise, ended]);
  return {
    url,
    output,
    async call(method: string, params = {}, headers = {}) {
      const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
      const response = await fetch(`${url}`, {
        method: "POST",
        body,
        headers: { "content-type": "application/json", ...headers },
      });
      return JSON.parse(await response.text());
    },
    async [Symbol.asyncDispose]() {
      if (url !== undefined) process.emit("SIGINT");
      await ended;
    },
  };
}

/** Creates a store that is encrypted with exactly this passphrase. */
async function createStore(passphrase: string): Promise<void> {
  const network = new MemoryLedger();
  await (
    await startWalletService({
      folder: wallet,
      passphrase,
      network,
      port: 0,
      noApiKey: true,
      scryptCostLog2: 4,
    })
  ).close();
}

function passphraseFile(content: string): readonly string[] {
  writeFileSync(join(directory, "passphrase"), content);
  return ["--passphrase-file", join(directory, "passphrase")];
}

describe("full-service's options", () => {
  test("offline mode creates accounts without peers, a network or a ledger", async () => {
    await createStore("green cup");
    vi.stubEnv("MC_PEER", "");
    await using service = await start("--chain-id", "test");
    const { account } = (await service.call("create_account")).result;
    expect(await service.call("assign_address_for_account", { account_id: account.id })).toHaveProperty(
      "result",
    );
    expect(await service.call("get_account_status", { account_id: account.id })).toHaveProperty("result");
    const { network_status: status } = (await service.call("get_network_status")).result;
    expect(status.network_info).toMatchObject({ offline: true, chain_id: "test" });
  });

  test.for([
    [["--peer", "insecure-mc://127.0.0.1:1/"], "cannot be used with --peer"],
    [["--deposits-webhook-url", "http://127.0.0.1:1/"], "cannot be used with --deposits-webhook-url"],
    [["--output-pool", "0:64:100000000000000"], "cannot be used with --output-pool"],
    [["--validator", "insecure-validator://127.0.0.1:1/"], "--validator (MC_VALIDATOR) is not supported"],
    [["--t3-api-key", "key"], "must be used together"],
    [["--wallet-db", import.meta.filename], "pass --take-over"],
  ] as const)("%j is rejected", async ([flags, reason]) => {
    await using service = await start(...flags);
    expect(service.output).toContain(reason);
  });

  test("a chain id that contradicts the network is rejected", async () => {
    vi.stubEnv("MC_OFFLINE", "false\r");
    await using service = await start("--network", "testnet", "--chain-id", "main");
    expect(service.output).toContain('has the chain id "test", but --chain-id is "main"');
  });

  test("the network is inferred from the chain id or the peers", () => {
    expect(impliedNetwork({ chainId: "test", peer: [] })).toBe("test");
    expect(impliedNetwork({ peer: ["mc://node2.prod.mobilecoinww.com/"] })).toBe("main");
    expect(
      impliedNetwork({ chainId: "private", peer: ["mc://node2.prod.mobilecoinww.com/"] }),
    ).toBeUndefined();
    expect(impliedNetwork({ peer: ["mc://node.example.com/"] })).toBeUndefined();
  });

  test("MC_CHANGED_PASSWORD changes the passphrase, and may stay set", async () => {
    await createStore("green cup");
    vi.stubEnv("MC_CHANGED_PASSWORD", "blue plate\n");
    for (const current of ["green cup", "green cup", "blue plate"]) {
      vi.stubEnv("MC_PASSWORD", current);
      await using service = await start();
      expect(service.url).toBeDefined();
    }
    await expect(createStore("green cup")).rejects.toMatchObject({ code: "WrongPassphrase" });
  });

  test("--allowed-host admits a DNS name to a service without a key", async () => {
    await createStore("green cup");
    await using service = await start("--allowed-host", "wallet.shop.example, ");
    const statusFor = (host: string) =>
      new Promise((resolve) =>
        get(`${service.url}`, { headers: { host } }, (response) => resolve(response.resume().statusCode)),
      );
    expect([await statusFor("wallet.shop.example"), await statusFor("other.example")]).toEqual([200, 403]);
  });
});

describe("defaults", () => {
  test.for([
    ["unset", {}],
    ["empty", { MC_API_KEY: "", MC_NO_API_KEY: "false" }],
  ] as const)("nothing is created if the API key is %s", async ([, variables]) => {
    for (const [name, value] of Object.entries({ MC_NO_API_KEY: undefined, ...variables }))
      vi.stubEnv(name, value);
    await using service = await start("--standby");
    expect(service).toMatchObject({
      url: undefined,
      output: expect.stringMatching(/MC_API_KEY.*--no-api-key/),
    });
    expect(readdirSync(directory)).toEqual([]);
  });

  test("--ledger-only needs no API key", async () => {
    vi.stubEnv("MC_NO_API_KEY", undefined);
    await using service = await startWith("--ledger-only", "--ledger-db", wallet, "--no-mobilecoind");
    expect(await service.call("version")).toHaveProperty("result");
  });

  test("--no-api-key does not disable MC_API_KEY", async () => {
    await createStore("green cup");
    vi.stubEnv("MC_API_KEY", "the key");
    await using service = await start("--no-api-key");
    expect((await service.call("get_accounts")).error.data.code).toBe("Unauthorized");
  });

  test.for([
    [[], /lists no archives.*--tx-source-url.*--no-verify-blocks/s],
    [["--no-verify-blocks", "--verify-blocks"], /cannot be used with --verify-blocks/],
    [["--no-verify-blocks", "--sync-ledger"], /cannot be used with --sync-ledger/],
    [["--no-verify-blocks", "--tx-source-url", "blocks"], /cannot be used with --tx-source-url/],
    [["--no-verify-blocks", "--move-invoice-funds-after", "5"], /requires --move-invoice-funds/],
  ] as const)("a network without archives rejects %j", async ([flags, reason]) => {
    vi.stubEnv("MC_OFFLINE", undefined);
    vi.stubEnv("MC_VERIFY_BLOCKS", "false");
    const file = join(directory, "network.json");
    writeFileSync(
      file,
      formatNetwork({
        ...testnet,
        consensus: ["insecure-mc://127.0.0.1:1/"],
        fogView: ["insecure-fog-view://127.0.0.1:1/"],
        fogLedger: ["insecure-fog-ledger://127.0.0.1:1/"],
        quorum: { threshold: 1, nodes: ["insecure-mc://127.0.0.1:1/"] },
        archives: [],
      }),
    );
    await using service = await start("--network", file, ...flags);
    expect(service).toMatchObject({ url: undefined, output: expect.stringMatching(reason) });
  });
});

describe("--ledger-only", () => {
  const startLedger = (...flags: readonly string[]) =>
    startWith("--ledger-only", "--ledger-db", join(directory, "ledger"), "--no-mobilecoind", ...flags);

  test("the error about a missing passphrase names the flag", async () => {
    vi.stubEnv("MC_PASSWORD", undefined);
    await using service = await start();
    expect(service.output).toMatch(/has no passphrase.*--ledger-only/s);
  });

  test("serves a block explorer, and stores nothing for a visitor", async () => {
    const origin = newOriginBlock([AccountKey.random().defaultSubaddress], 16);
    const store = LedgerStore.open(join(directory, "ledger"), { create: true });
    store.appendBlock(origin);
    await store.close();
    await using service = await startLedger("--allowed-origin", "*");
    expect((await service.call("create_account")).error.data.details).toContain("--ledger-only");
    const key = await fetch(new URL("/keys", service.url), {
      method: "POST",
      headers: { "content-type": "application/json", origin: "https://explorer.example" },
      body: JSON.stringify({ name: "first", scopes: ["read", "manage"] }),
    });
    expect([key.status, key.headers.has("access-control-allow-origin")]).toEqual([404, true]);

    const { blocks, block_contents: contents } = (await service.call("get_recent_blocks")).result;
    expect(blocks).toMatchObject([{ index: "0" }]);
    expect((await service.call("get_block", { block_index: "0" })).result.block).toEqual(blocks[0]);
    const page = await service.call("get_blocks", { first_block_index: "0", limit: 5 });
    expect(page.result.blocks).toEqual(blocks);
    const found = await service.call("search_ledger", { query: contents[0].outputs[1].public_key });
    expect(found.result.results).toMatchObject([{ tx_out: { global_tx_out_index: "1" } }]);
    expect(existsSync("wallet-service")).toBe(false);
  });

  test("requires MC_API_KEY if it is set, and no passphrase", async () => {
    vi.stubEnv("MC_PASSWORD", undefined);
    vi.stubEnv("MC_API_KEY", "the key");
    await using service = await startLedger();
    expect((await service.call("version")).error.data.code).toBe("Unauthorized");
    expect(await service.call("version", {}, { "x-api-key": "the key" })).toHaveProperty("result");
  });

  test.for([["--wallet-db", "wallet-service"], ["--standby"], ["--checkout-port", "0"], ["--verify-blocks"]])(
    "rejects %s",
    async (flags) => {
      await using service = await startLedger(...flags);
      expect(service.output).toContain(`runs no wallet, so it cannot be used with ${flags[0]}`);
    },
  );

  test("rejects a wallet's variable, and a missing ledger", async () => {
    vi.stubEnv("MC_LEDGER_ONLY", "true");
    expect((await startWith("--no-mobilecoind")).output).toContain("requires a local ledger");
    vi.stubEnv("MC_WALLET_DB", wallet);
    expect((await startLedger()).output).toContain("cannot be used with --wallet-db (MC_WALLET_DB)");
  });
});

test("mobilecoind's default ports may be in use, unless they are specified", async () => {
  await using held = new AsyncDisposableStack();
  const hold = async (port: number) => {
    const server = createServer().listen(port, "127.0.0.1");
    await once(server, "listening");
    held.use(server);
  };
  // Another test's service soon releases these ports. If a process keeps one, it is in use as this test requires.
  await Promise.allSettled([4444, 4445].map((port) => vi.waitFor(() => hold(port), 120_000)));
  await createStore("green cup");
  {
    await using service = await startWith("--wallet-db", wallet);
    expect(await service.call("get_accounts")).toHaveProperty("result");
    expect(service.output).not.toContain("mobilecoind's");
  }
  {
    await using service = await startWith("--wallet-db", wallet, "--mobilecoind-json-port", "0");
    expect(service.output.match(/mobilecoind's \w+ API/g)).toEqual(["mobilecoind's JSON API"]);
  }
  await using json = await startWith("--wallet-db", wallet, "--mobilecoind-json-port", "4445");
  expect(json.output).toContain("cannot listen on 127.0.0.1:4445");
  vi.stubEnv("MC_LISTEN_URI", "insecure-mobilecoind://127.0.0.1:4444/");
  await using grpc = await startWith("--wallet-db", wallet);
  expect(grpc.output).toContain("cannot listen on 127.0.0.1:4444");
});

describe("secrets", () => {
  test.for([
    ["green cup", "\uFEFFgreen cup\r\n\r\n"],
    // Release 0.2 removed only the last line break, and accepted an empty file.
    ["green cup\r\n", "green cup\r\n\r\n"],
    ["", ""],
  ] as const)("a store with the passphrase %j opens with the file %j", async ([passphrase, content]) => {
    await createStore(passphrase);
    await using service = await start(...passphraseFile(content));
    expect(service.url).toBeDefined();
    expect(service.output.includes("the passphrase is empty")).toBe(passphrase === "");
  });

  test("a new store is not created from a blank passphrase file", async () => {
    await using service = await start(...passphraseFile(" \n"));
    expect(service).toMatchObject({ url: undefined, output: expect.stringContaining("is empty") });
  });

  test("variables may end with a line break", async () => {
    await createStore("green cup");
    vi.stubEnv("MC_PASSWORD", "green cup\r");
    vi.stubEnv("MC_API_KEY", "the key\r\n");
    await using service = await start();
    expect(await service.call("get_accounts", {}, { "x-api-key": "the key" })).toHaveProperty("result");
  });
});
