import { createPublicKey } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import {
  clientResponderId,
  Devnet,
  devnetFogAccount,
  governorKeyFile,
  nodeLedgerFolder,
} from "@mobilecoin-ts/devnet";
import { httpTransport, localNetwork, memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { silentLogger } from "@mobilecoin-ts/service";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runWords } from "../../../apps/cli/src/program.ts";
import { loadOrCreateReportSigner } from "../../../packages/devnet/src/fog/report-signer-file.ts";
import { startReport } from "../../../packages/operations/src/fog-host/servers/client-servers.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { ScrapedMetrics } from "../operators/scraped-metrics.ts";
import { RoundTripCounter } from "./round-trip-counter.ts";

const BALANCE = ["account", "balance", "fog-0"];

describe("accounts with Fog", () => {
  let directory: string;
  let devnet: Devnet;
  let output = { out: "", err: "" };

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "fog-wallet-"));
    devnet = await Devnet.start(directory, { topology: "dense1", fog: true, anyPorts: true });
  });

  afterAll(async () => {
    await devnet.close();
    rmSync(directory, { recursive: true, force: true });
  });

  const stream = (name: keyof typeof output) =>
    new Writable({
      write(chunk, _encoding, done) {
        output[name] += chunk;
        done();
      },
    });
  const terminal = { out: stream("out"), err: stream("err") };

  async function run(...words: readonly string[]) {
    output = { out: "", err: "" };
    await runWords(words, { terminal });
    return output;
  }

  /** Runs a command against the data directory and returns its output. */
  const runInDataDir = (...words: readonly string[]) => run(...words, "--data-dir", directory);

  test("send and receive, with the same results from Fog and from the full ledger", async () => {
    const pay = (from: string, to: string, amount: string) =>
      runInDataDir("send", "--from", from, "--to", to, "--amount", amount);
    expect((await pay("fog-0", "fog-1", "12.5")).out).toContain("Paid 12.5 MOB");
    expect((await pay("fog-1", "fog-0/7", "2")).out).toContain("Paid 2 MOB");
    expect(await runInDataDir(...BALANCE)).toEqual({ out: "999 989.4996 MOB\n", err: "" });
    for (const look of [BALANCE, ["account", "subaddresses", "fog-0"], ["activity", "fog-0"]]) {
      expect(await runInDataDir(...look, "--json")).toEqual(
        await runInDataDir(...look, "--json", "--no-fog"),
      );
    }
  });

  test("find coins minted to them", async () => {
    const keyFile = governorKeyFile(directory, 1n);
    const signer = [
      "--signing-key",
      keyFile,
      "--node",
      `insecure-mc://${clientResponderId(devnet.plan.nodes[0]!)}/`,
    ];
    const configFile = join(directory, "mint-config.json");
    const publicKey = createPublicKey(readFileSync(keyFile)).export({ type: "spki", format: "pem" });
    const minters = { type: "Single", pub_key: publicKey };
    writeFileSync(
      configFile,
      JSON.stringify({ token_id: 1, configs: [{ mint_limit: 100, minters }], total_mint_limit: 100 }),
    );
    await run(
      "mint-client",
      "generate-and-submit-mint-config-tx",
      "--mint-config-tx-file",
      configFile,
      ...signer,
    );
    const { out: recipient } = await runInDataDir("account", "address", "fog-1");
    await run(
      ...["mint-client", "generate-and-submit-mint-tx", ...signer],
      ...["--recipient", recipient.trim(), "--token-id", "1", "--amount", "30"],
      ...["--fog-ingest-enclave-css", join(directory, "fog-ingest-enclave.css")],
      ...["--attestation-root", join(directory, "attestation", "development-root.pem")],
    );
    await expect
      .poll(
        async () => JSON.parse((await runInDataDir("account", "balance", "fog-1", "--json")).out).balances,
      )
      .toContainEqual({ tokenId: "1", value: "30" });
  });

  test("produce the same metrics as the reference", async () => {
    const { nodes, services } = devnet.plan;
    const [node] = nodes;
    const { app, fogIngest, fogView, fogLedger } = services!;
    // The devnet's report port does not relay health checks, so a replica receives this one.
    await using report = await startReport({
      database: devnet.fog!.database,
      signer: await loadOrCreateReportSigner(join(directory, "fog")),
      metrics: devnet.fog!.metrics["fog-report"],
      logger: silentLogger,
    });
    const admin = `http://localhost:${node!.adminPort}`;
    const servers = [
      ["consensus", admin, `${admin}/metrics`],
      ["fog-ingest", fogIngest, `${app}/metrics/fog-ingest`],
      ["fog-view", fogView, `${app}/metrics/fog-view`],
      ["fog-ledger", fogLedger, `${app}/metrics/fog-ledger`],
      ["fog-report", `http://127.0.0.1:${report.port}`, `${app}/metrics/fog-report`],
    ] as const;
    const call = async (url: string, method: string) => {
      const request = { method: "POST", headers: { "content-type": "application/json" }, body: "{}" };
      expect((await fetch(`${url}/${method}`, request)).status, url).toBe(200);
    };
    await call(fogIngest, "account_ingest.AccountIngestAPI/GetStatus");
    for (const [program, url, metrics] of servers) {
      await call(url, "grpc.health.v1.Health/Check");
      expect((await ScrapedMetrics.from(metrics)).differences(program), program).toEqual([]);
    }
  });

  test("share their network with a wallet service that resumes after a restart", async () => {
    const { app } = devnet.plan.services!;
    const service = () =>
      startMobilecoin(
        [
          ...[
            "wallet-service",
            "--network",
            `${app}/network.json`,
            "--wallet-db",
            join(directory, "exchange"),
          ],
          ...[
            "--ledger-db",
            nodeLedgerFolder(devnet.plan.nodes[0]!),
            "--listen-port",
            "0",
            "--no-mobilecoind",
          ],
        ],
        { ...process.env, MC_PASSWORD: "planted passphrase", MC_API_KEY: "planted key" },
      );
    const open = async (running: ReturnType<typeof service>) => {
      const [, url = ""] = await running.says(/at (http:\S+)\/wallet\/v2/);
      const headers = { "content-type": "application/json", "x-api-key": "planted key" };
      const call = async (method: string, params: object) => {
        const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
        const response = await (await fetch(`${url}/wallet/v2`, { method: "POST", headers, body })).json();
        return response.result ?? response;
      };
      const deposits = async () => (await (await fetch(`${url}/deposits`, { headers })).json()).deposits;
      return { call, deposits };
    };
    const stop = async (running: ReturnType<typeof service>) => {
      running.kill("SIGINT");
      const { status, out, err } = await running.ended;
      expect([status, (out + err).includes("planted")]).toEqual([0, false]);
    };

    await using first = service();
    const { call, deposits } = await open(first);
    const { account } = await call("create_account", { name: "hot" });
    await runInDataDir("send", "--from", "devnet-1", "--to", account.main_address, "--amount", "5");
    const deposit = { account_id: account.id, amount: { value: "5000000000000", token_id: "0" } };
    await expect.poll(deposits).toMatchObject([deposit]);
    const withdrawal = {
      account_id: account.id,
      recipient_public_address: account.main_address,
      amount: { value: "1", token_id: "0" },
      idempotency_key: "withdrawal 1",
    };
    const { transaction_log } = await call("build_and_submit_transaction", withdrawal);
    await stop(first);

    await using second = service();
    const again = await open(second);
    expect(await again.deposits()).toMatchObject([deposit]);
    const repeated = await again.call("build_and_submit_transaction", withdrawal);
    expect(repeated.transaction_log.id).toBe(transaction_log.id);
    await stop(second);
  });

  test("open, prepare and submit in four, four and two round trips", async () => {
    const counter = new RoundTripCounter();
    const network = await localNetwork({ url: `${devnet.plan.services?.app}/network.json` });
    const account = devnetFogAccount(1, network.fog!);
    await using wallet = await openWallet({
      account,
      network,
      connect: { transport: (uri) => counter.wrap(httpTransport(uri)), detectReverts: false },
      store: memoryStore(),
    });
    expect((await counter.count(() => wallet.sync())).trips).toHaveLength(4);
    // This command returns once Fog has the new block.
    await runInDataDir("send", "--from", "fog-1", "--to", "devnet-1", "--amount", "1");
    const prepared = await counter.count(() => wallet.prepare({ to: wallet.address, amount: 1n }));
    expect(prepared.trips).toHaveLength(4);
    expect((await counter.count(() => wallet.submit(prepared.result))).trips).toHaveLength(2);
    await prepared.result.confirmed();
  });

  test("search the first 100 subaddresses and the stored ones, whichever of them is paid", async () => {
    const account = devnetFogAccount(1, devnet.fog!.info);
    const readBalance = (...flags: readonly string[]) =>
      runInDataDir("account", "balance", "fog-1", ...flags);
    const readAt = async (index: bigint) => {
      const { out } = await runInDataDir("account", "subaddresses", "fog-1", "--json");
      const rows: readonly { readonly index: string }[] = JSON.parse(out).subaddresses;
      return rows.find((row) => row.index === `${index}`);
    };
    await using payer = await openWallet({ account, network: devnet.ledger });
    const payees = [99n, 100n].map((index) => ({ to: account.subaddress(index), amount: "1 MOB" }));
    await (await payer.pay(payees)).confirmed();
    await expect.poll(() => readAt(99n), { timeout: 60_000 }).toBeDefined();
    // A gap limit would now search index 100 too, and the larger query would show Fog which index was paid.
    expect(await readAt(100n)).toBeUndefined();

    await runInDataDir("account", "address", "fog-1", "--subaddress", "100", "--issued-earlier");
    expect(await readBalance("--subaddress", "100")).toEqual({ out: "1 MOB\n", err: "" });

    await (await payer.pay({ to: payer.address, amount: "1 MOB" }, { changeTo: 5000n })).confirmed();
    await expect
      .poll(async () => (await readBalance()).err, { timeout: 60_000 })
      .toContain("paid at an unknown subaddress");
    await readBalance("--search-subaddresses", "1");
    expect((await readBalance()).err).toBe("");
  });

  test("fall back to the full ledger while Fog is not running", async () => {
    await devnet.close();
    const err = "Fog is not running: scanning the whole ledger instead\n";
    expect(await runInDataDir(...BALANCE)).toEqual({ out: "999 989.4996 MOB\n", err });
  });
});
