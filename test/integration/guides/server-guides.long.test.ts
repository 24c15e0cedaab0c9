/** Follows the guides for running the wallet service, the explorer and the gateway, on one devnet. */
import { cpSync, existsSync, globSync, mkdtempDisposableSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { localNetwork, requestTestFunds } from "@mobilecoin-ts/client";
import { readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { z } from "zod";
import { SERVICE_PORT_OFFSETS } from "../../../packages/devnet/src/fog/service-urls.ts";
import { isFree } from "../../../packages/node/service/src/run/free-ports.ts";
import { listMissing } from "../../../scripts/test-run/requirements.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { findFreeBasePort } from "../../testkit/network/base-port.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { Machine, readBlocks, type TestedDevnet } from "./machine.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;
const POLL = { interval: 250 };
const PAYEE = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });

const [START_SERVICE, LIST_ACCOUNTS, NO_ACCOUNTS, SERVE_LEDGER] = readBlocks("wallet-service/operate.md", [
  "sh",
  "sh",
  "json",
  "bash",
]);

const resources = new AsyncDisposableStack();
let devnet: TestedDevnet;

/** Returns the fields of a JSON-RPC response's result. Fails with the whole response if it is an error. */
function readResult<Fields extends z.ZodRawShape>(response: unknown, fields: Fields) {
  expect(response, JSON.stringify(response)).toHaveProperty("result");
  return z.object(fields).parse(z.object({ result: z.unknown() }).parse(response).result);
}

async function addAccount(machine: Machine, method = "create_account", params: object = {}) {
  const account = z.object({ id: z.string(), main_address: z.string() });
  return readResult(await machine.call(method, params), { account }).account;
}

async function waitForBalance(machine: Machine, account_id: string, balance: Record<string, string>) {
  await expect
    .poll(() => machine.call("get_account_status", { account_id }), POLL)
    .toMatchObject({ result: { balance_per_token: { 0: balance } } });
}

/** Creates an account, and waits until it has received `mob` MOB. */
async function addFundedAccount(machine: Machine, mob: bigint) {
  const account = await addAccount(machine);
  await requestTestFunds(account.main_address, { url: devnet.url, amount: `${mob} MOB` });
  await waitForBalance(machine, account.id, { unspent: String(mob * MOB) });
  return account;
}

function describePayment(account_id: string, mob: bigint) {
  const amount = { value: String(mob * MOB), token_id: "0" };
  return { account_id, recipient_public_address: PAYEE, amount, idempotency_key: `withdrawal-${mob}` };
}

async function expectAccounts(machine: Machine, account_ids: readonly string[]): Promise<void> {
  expect(await machine.call("get_accounts")).toMatchObject({ result: { account_ids } });
}

describe.skipIf(listMissing(["curl"]).length > 0)("the server guides", { timeout: 900_000 }, () => {
  // This is the rehearsal that operate.md describes: the devnet's URL replaces each public network.
  beforeAll(async () => {
    const dataDir = resources.use(mkdtempDisposableSync(join(tmpdir(), "guide-devnet-"))).path;
    const basePort = await findFreeBasePort();
    const options = ["--nodes", "1", "--base-port", String(basePort), "--data-dir", dataDir, "--no-prompt"];
    await resources.use(startMobilecoin(["devnet", "--no-wallet-service", ...options])).says(/Ctrl-C/);
    devnet = { url: `http://localhost:${basePort}`, dataDir };

    // Without this plan, `--network local` would fall back to the default port.
    expect(readNetworkPlan(dataDir).services?.app).toContain(`:${basePort}`);
    expect(await isFree(basePort + SERVICE_PORT_OFFSETS.walletService)).toBe(true);
  });
  afterAll(() => resources.disposeAsync());

  test("operate.md starts a service that responds, and one that serves only the ledger", async () => {
    using machine = await Machine.create(devnet);
    const service = await machine.start(START_SERVICE);
    expect(service.terminal.output).toContain(machine.url);
    expect(await machine.run(LIST_ACCOUNTS)).toContain(NO_ACCOUNTS);
    for (const route of ["/live", "/active", "/ready", "/health", "/metrics"])
      await expect.poll(() => machine.probe(route), POLL).toBe(200);
    expect(existsSync(machine.locate("/srv/wallet/ledger"))).toBe(true);
    await service.stop();

    await machine.start(`unset MC_PASSWORD\n${SERVE_LEDGER}`);
    await expect
      .poll(() => machine.call("get_block", { block_index: "0" }, ""), POLL)
      .toMatchObject({ result: { block: { index: "0" } } });
    expect(await machine.call("create_account", {})).toHaveProperty("error");
  });

  test("access.md creates a key whose large payment waits for approval", async () => {
    const [createKey] = readBlocks("wallet-service/access.md", ["bash"]);
    using machine = await Machine.create(devnet);
    await machine.start(START_SERVICE);
    const { id } = await addFundedAccount(machine, 7_000n);
    const manage = (command: string) => machine.run(`${command} --url ${machine.url}`);
    const key = await machine.run(`${createKey} --url ${machine.url} 2>/dev/null`);
    const pay = async (mob: bigint) =>
      JSON.stringify(await machine.call("build_and_submit_transaction", describePayment(id, mob), key));

    await expect.poll(() => pay(800n), POLL).toContain("ApprovalNeeded");
    const approvals = await manage("mobilecoin wallet-service approvals");
    const [, approval] = new RegExp(`^(\\S+) .* ${800n * MOB} +0 +${PAYEE}`, "m").exec(approvals) ?? [];
    expect(approval, approvals).toBeDefined();
    await manage(`mobilecoin wallet-service approve ${approval}`);
    await expect.poll(() => pay(800n), POLL).toContain('"status":"succeeded"');
    await waitForBalance(machine, id, { unspent: String(6_200n * MOB - FEE) });

    expect(await pay(4_200n)).toContain("LimitExceeded");
    const auditLog = await manage("mobilecoin wallet-service audit-log");
    expect(auditLog).toContain("build_and_submit_transaction");
    expect(auditLog).not.toContain(key);
  });

  test("without-a-ledger.md finds a deposit and pays, and stores no ledger", async () => {
    const [start] = readBlocks("wallet-service/without-a-ledger.md", ["sh"]);
    using machine = await Machine.create(devnet);
    await machine.start(start);
    const { id } = await addFundedAccount(machine, 10n);
    await machine.call("build_and_submit_transaction", describePayment(id, 1n));
    await waitForBalance(machine, id, { unspent: String(9n * MOB - FEE) });

    expect(await machine.call("get_account_status", { account_id: id })).toMatchObject({
      result: { account: { fog_enabled: true }, coverage: { kind: expect.not.stringMatching("fogOnly") } },
    });
    expect(globSync("wallet-service/{wallet,ledger}", { cwd: machine.locate("/") })).toEqual([
      "wallet-service/wallet",
    ]);
  });

  test("offline-signing.md pays with the signer, and with an offline service", async () => {
    const [signAndSubmit, startOffline] = readBlocks("wallet-service/offline-signing.md", ["sh", "sh"]);
    using online = await Machine.create(devnet);
    await online.start(START_SERVICE);
    await online.run("mobilecoin signer create --output mc_secrets.json");
    await online.run("mobilecoin signer get-account --output account.json");
    const keys = z
      .object({ view_private: z.string(), spend_public: z.string() })
      .parse(JSON.parse(online.read("account.json")));
    const viewOnly = await addAccount(online, "import_view_only_account", {
      view_private_key: keys.view_private,
      spend_public_key: keys.spend_public,
    });
    await requestTestFunds(viewOnly.main_address, { url: devnet.url, amount: "10 MOB" });
    await waitForBalance(online, viewOnly.id, { unverified: String(10n * MOB) });

    const unsigned = await online.call("build_unsigned_transaction", describePayment(viewOnly.id, 1n));
    online.write("response.json", JSON.stringify(unsigned));
    // The test has no terminal on which to confirm.
    expect(await online.run(signAndSubmit.replace("sign-tx", "sign-tx --yes"))).toContain(PAYEE);
    const change = String(9n * MOB - FEE);
    await waitForBalance(online, viewOnly.id, { spent: String(10n * MOB), unverified: change });

    const request = await online.call("create_view_only_account_sync_request", { account_id: viewOnly.id });
    online.write("outputs.json", JSON.stringify(request));
    await online.run("mobilecoin signer sync-txos --input outputs.json --output images.json");
    const { method, params } = z
      .object({ method: z.literal("sync_view_only_account"), params: z.looseObject({}) })
      .parse(JSON.parse(online.read("images.json")));
    await online.call(method, params);
    await waitForBalance(online, viewOnly.id, { unspent: change, unverified: "0" });

    using offline = await Machine.create(devnet);
    const { id } = await addFundedAccount(online, 10n);
    const { account_secrets } = readResult(await online.call("export_account_secrets", { account_id: id }), {
      account_secrets: z.object({ mnemonic: z.string() }),
    });
    await offline.run("mobilecoin ledger-sync --network local --ledger-db /media/usb/ledger --once");
    await offline.start(startOffline);
    await addAccount(offline, "import_account", account_secrets);
    await waitForBalance(offline, id, { unspent: String(10n * MOB) });
    const built = await offline.call("build_transaction", describePayment(id, 1n));
    await online.call("submit_transaction", readResult(built, { tx_proposal: z.unknown() }));
    await waitForBalance(online, id, { unspent: change });
  });

  test("backup.md tests a backup, recovers from a copy, and rebuilds a table", async () => {
    const [backUp, testBackup, markRestored, setNextIndex, dropTable] = readBlocks(
      "wallet-service/backup.md",
      ["sh", "console", "sh", "sh", "sql"],
    );
    using machine = await Machine.create(devnet);
    const original = await machine.start(START_SERVICE);
    const { id } = await addFundedAccount(machine, 10n);
    const assign = () => machine.call("assign_address_for_account", { account_id: id });
    const deposits = { deposits: [{ account_id: id }] };
    expect(await assign()).toMatchObject({ result: { address: { subaddress_index: "2" } } });
    await expect.poll(() => machine.get("/deposits"), POLL).toMatchObject(deposits);
    expect(await machine.run(backUp)).toMatch(
      /^\d+ records in .*wallet\.backup\nrestored to .*srv\/restored/,
    );
    await original.stop();

    const copy = await machine.start(testBackup);
    await expectAccounts(machine, [id]);
    expect(await machine.get("/deposits")).toMatchObject(deposits);
    expect(copy.terminal.output).toContain("test/ledger is empty");
    await copy.stop();

    // `restore` has already marked its store, so only a plain copy shows the effect of `mark-restored`.
    rmSync(machine.locate("/srv/restored"), { recursive: true });
    cpSync(machine.locate("/srv/wallet"), machine.locate("/srv/restored"), { recursive: true });
    await machine.run(markRestored);
    const startRestored = START_SERVICE.replace("/srv/wallet", "/srv/restored");
    const restored = await machine.start(`${startRestored} --no-move-invoice-funds`);
    await expect.poll(() => machine.probe("/ready"), POLL).toBe(200);
    expect(JSON.stringify(await assign())).toContain("set_next_subaddress_index");
    await machine.run(setNextIndex.replace("6c68…d062", id));
    expect(await assign()).toMatchObject({ result: { address: { subaddress_index: "100" } } });
    await restored.stop();

    {
      using database = new DatabaseSync(machine.locate("/srv/restored/wallet/wallet.sqlite"));
      database.exec(dropTable);
    }
    await machine.start(startRestored);
    await expect
      .poll(() => machine.call("get_txos", { account_id: id }), POLL)
      .toMatchObject({ result: { txo_ids: [expect.any(String)] } });
  });

  test.skipIf(!hasPostgres())("standby.md moves a wallet to PostgreSQL, and fails over", async () => {
    using postgres = temporaryPostgres();
    // One server on a Unix socket replaces the page's replicated pair, so neither TLS nor replication is tested.
    const [start = "", move = ""] = readBlocks("wallet-service/standby.md", ["sh", "sh"]).map((commands) =>
      commands.replace(/'?postgres:\/\/\S+/, `'${postgres.url}'`),
    );
    using first = await Machine.create(devnet);
    using second = await Machine.create(devnet);
    const original = await first.start(START_SERVICE);
    const { id } = await addFundedAccount(first, 10n);
    await original.stop();
    await first.run(move);
    renameSync(first.locate("/srv/wallet/wallet"), first.locate("outdated-store"));

    const active = await first.start(start);
    await expectAccounts(first, [id]);
    await second.start(start, "Standby");
    await expect.poll(() => second.probe("/live"), POLL).toBe(200);
    expect(await first.probe("/active")).toBe(200);
    expect(await second.probe("/active")).toBe(503);
    expect((await fetch(`${second.url}/wallet/v2`, { method: "POST" })).status).toBe(503);

    await active.stop();
    await expect.poll(() => second.probe("/active"), POLL).toBe(200);
    await waitForBalance(second, id, { unspent: String(10n * MOB) });
  });

  test("explorer.md serves a ledger copy with signatures, timestamps and the nodes' status", async () => {
    // The nginx blocks are fragments of the reader's own configuration, and are not run.
    const [readStatus, servers] = readBlocks("operators/explorer.md", ["sh", "sh", "nginx", "nginx"]);
    using machine = await Machine.create(devnet);
    expect(await machine.run(readStatus)).toContain('"state":"current"');
    await requestTestFunds(PAYEE, { url: devnet.url });

    const { chainId, consensus } = await localNetwork({ url: devnet.url });
    machine.write("watcher.toml", `[[sources]]\ntx_source_url = "${devnet.url}/archives/node0/"\n`);
    const [syncLedger = "", ...others] = servers
      .replace("--chain-id main", `--chain-id ${chainId}`)
      .replace(/( --peer \S+)+/, ` --peer ${consensus[0]}`)
      .split(/\n(?=mobilecoin )/);
    // The explorer needs an existing ledger, and only the debug log shows when ledger-sync has created it.
    await machine.start(`MC_LOG=debug ${syncLedger}`, "block appended");
    for (const server of others) await machine.start(server);

    await expect
      .poll(() => machine.get("/api/v1/blocks/1"), POLL)
      .toMatchObject({ time: expect.any(String), signatures: [{ signer: expect.any(String) }] });
    await expect
      .poll(() => machine.get("/api/v1/status"), POLL)
      .toMatchObject({ freshness: { state: "current" } });
    expect(await machine.get("/api/v1/network")).toMatchObject({ nodes: [expect.anything()] });
    expect(await machine.probe("/metrics")).toBe(200);
  });

  test("gateway.md serves the web wallet and the devnet's description", async () => {
    // The nginx block is a fragment of the reader's own configuration, and is not run.
    const [start] = readBlocks("operators/gateway.md", ["sh", "nginx"]);
    using machine = await Machine.create(devnet);
    const gateway = await machine.start(start);
    expect(gateway.terminal.output).toContain(`${machine.url}/wallet/`);
    expect(await machine.probe("/wallet/")).toBe(200);
    expect(await machine.probe("/network.json")).toBe(200);
    expect(await machine.probe("/metrics")).toBe(404);
  });
});
