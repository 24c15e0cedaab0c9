import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, generateMnemonic, verifyFogAuthority } from "@mobilecoin-ts/account";
import { type SimulatedLedgerDevice, simulatedLedgerDevice } from "@mobilecoin-ts/sdk/ledger-device/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { printableAddress } from "../../model/shapes.ts";
import { backUpWalletService, restoreWalletService } from "../../operations/backup/maintenance.ts";
import { readFullService } from "../../operations/migration/full-service/read-full-service.ts";
import { takeOver } from "../../operations/migration/migrate.ts";
import { startWalletService, type WalletService } from "../../operations/startup/start-wallet-service.ts";
import { type Answer, ApiClient } from "../../testing/api-client.ts";
import { writeFullServiceDatabase } from "../../testing/full-service-database.ts";
import { httpRequest } from "../../testing/http-request.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { MAX_DEVICE_OPERATIONS } from "./hardware-wallet.ts";

const OPERATOR = "the operator's key";
const IMPORT = "import_view_only_account_from_hardware_wallet";
const mnemonic = generateMnemonic();
const owner = AccountKey.fromMnemonic(mnemonic);
const stranger = AccountKey.random().defaultSubaddress;
const device = simulatedLedgerDevice({ mnemonic });
const otherDevice = simulatedLedgerDevice({ mnemonic: generateMnemonic() });
const network = ledgerOfStrangers();
const directory = mkdtempSync(join(tmpdir(), "hardware-wallet-"));

let connected: SimulatedLedgerDevice = device;
let service: WalletService;
let accountId: string;
let payeeId: string;

const start = (name: string) =>
  startWalletService({
    ...{ folder: join(directory, name), passphrase: "p", scryptCostLog2: 4, network, port: 0 },
    ...{ apiKey: OPERATOR, connectLedgerDevice: () => connected.connect() },
  });

async function post(path: string, json: object, apiKey = OPERATOR): Promise<Answer> {
  const { text } = await httpRequest(`${service.url}${path}`, { json, headers: { "x-api-key": apiKey } });
  return JSON.parse(text);
}

const call = (method: string, params: object, apiKey?: string) =>
  post("/wallet/v2", { jsonrpc: "2.0", id: 1, method, params }, apiKey);
const newKey = async (settings: object) => (await post("/keys", { name: "key", ...settings })).secret;
const sync = () => call("sync_view_only_account", { account_id: accountId });
const balance = () => service.engine.account(accountId).balances().get(0n);

const pay = (idempotency_key: string, apiKey?: string, from = accountId, to = payeeId) =>
  call(
    "build_and_submit_transaction",
    {
      ...{ account_id: from, idempotency_key, amount: { value: `${MOB}`, token_id: "0" } },
      recipient_public_address: printableAddress(service.engine.account(to).mainAddress),
    },
    apiKey,
  );

async function expectPaid(response: Answer): Promise<void> {
  expect(response.error).toBeUndefined();
  const { id } = response.result.transaction_log;
  await expect.poll(async () => (await service.engine.reads.transactionLog(id)).status).toBe("succeeded");
  await inStep(service.engine, network);
}

async function fund(value: bigint): Promise<void> {
  network.fund(owner.defaultSubaddress, [value]);
  await inStep(service.engine, network);
}

function restoreDevice(): void {
  connected = device;
  device.isLocked = false;
  Object.assign(device.answers, { sync: "approve", transaction: "approve" });
  device.plugIn();
  device.openApp("MobileCoin");
}

/** Opens a separate engine with its own ledger and device, and imports an account that has one unverified output. */
async function separateEngine(value: bigint) {
  const [ledger, device] = [ledgerOfStrangers(), simulatedLedgerDevice({ mnemonic })];
  const engine = await testEngine({ network: ledger, connectLedgerDevice: device.connect });
  const account = await engine.importFromHardwareWallet();
  const deposit = async (value: bigint) => {
    ledger.fund(owner.defaultSubaddress, [value]);
    await inStep(engine, ledger);
  };
  await deposit(value);
  return { engine, ledger, device, account, deposit, [Symbol.asyncDispose]: () => engine.close() };
}

const orderOf = (value: bigint) => ({ payees: [{ to: stranger, amount: { value, tokenId: 0n } }] });

beforeAll(async () => {
  network.validates = true;
  service = await start("first");
  const payee = await service.engine.createAccount();
  payeeId = payee.id;
  network.fund(payee.mainAddress, [5n * MOB]);
});

afterAll(async () => {
  await service.close();
  rmSync(directory, { recursive: true });
});

test("the import needs the export scope and a device", async () => {
  const forbidden = await call(IMPORT, {}, await newKey({ scopes: ["read", "build", "submit"] }));
  expect(forbidden.error.data.code).toBe("Forbidden");
  expect(device.exchanges).toBe(0);

  device.unplug();
  expect((await call(IMPORT, {})).error.data).toMatchObject({
    code: "DeviceNotConnected",
    server_error: "HardwareWalletService(NoHardwareWalletsFound)",
  });
  restoreDevice();
  const { account } = (await call(IMPORT, { name: "treasury" })).result;
  expect(account).toMatchObject({
    ...{ name: "treasury", view_only: true, managed_by_hardware_wallet: true },
    main_address: printableAddress(owner.defaultSubaddress),
  });
  accountId = account.id;
});

test("deposits do not use the device, and only the account's device supplies key images", async () => {
  const { exchanges } = device;
  await fund(10n * MOB);
  expect(device.exchanges).toBe(exchanges);

  connected = otherDevice;
  expect((await sync()).error.data.server_error).toBe("HardwareWalletService(CredentialMismatch)");
  expect(balance()).toMatchObject({ unverified: 10n * MOB, unspent: 0n });
  restoreDevice();
  expect(await sync()).not.toHaveProperty("error");
  expect(balance()).toMatchObject({ unverified: 0n, unspent: 10n * MOB });
});

test("a device failure reserves no funds and uses neither the limit nor the approval", async () => {
  const limited = await newKey({
    ...{ scopes: ["submit"], daily_limits: { 0: `${MOB + FEE}` }, approval_above: { 0: "1" } },
  });
  const approver = await newKey({ scopes: ["approve"] });
  const approve = async (key: string) => {
    const { data } = (await pay(key, limited)).error;
    expect(data.code).toBe("ApprovalNeeded");
    await post("/approvals", { id: Number(data.facts.approval), approve: true }, approver);
  };
  await approve("first");
  expect(device.prompts).not.toContain("transaction");

  const faults: readonly (readonly [string, () => unknown])[] = [
    ["DeviceLocked", () => Object.assign(device, { isLocked: true })],
    ["DeviceWrongApp", () => device.openApp("Bitcoin")],
    ["DeviceWrongAccount", () => (connected = otherDevice)],
    ["DeviceRejected", () => Object.assign(device.answers, { transaction: "reject" })],
    ["DeviceNotConnected", () => device.unplug(40)],
  ];
  for (const [code, cause] of faults) {
    cause();
    expect((await pay("first", limited)).error.data.code).toBe(code);
    expect(balance()).toMatchObject({ unspent: 10n * MOB, pending: 0n });
    expect(await Array.fromAsync(service.engine.reads.transactionLogs({ accountId }))).toEqual([]);
    restoreDevice();
  }
  // The device was unplugged after the user had approved the transaction.
  expect(device.prompts.filter((prompt) => prompt === "transaction")).toHaveLength(2);
  // A different payment is still within the limit.
  await approve("second");
  await expectPaid(await pay("first", limited));
  expect((await pay("second", limited)).error.data.code).toBe("LimitExceeded");

  const payee = service.engine.account(payeeId);
  expect(
    payee.isSenderOf(
      (await Array.fromAsync(service.engine.reads.txos(payee.id))).at(-1)!,
      owner.defaultSubaddress,
    ),
  ).toBe(true);
});

test("repeating a payment does not need the device", async () => {
  device.unplug();
  expect((await pay("first")).result.transaction_log.status).toBe("succeeded");
  restoreDevice();
});

test("while the device waits, the service scans and pays from other accounts", async () => {
  device.answers.transaction = "wait";
  // The account has a single output, so the second payment has to wait for the change of the first.
  const payments = [pay("third"), pay("fourth")];
  await expect.poll(() => device.prompt).toBe("transaction");
  await expectPaid(await pay("refund", OPERATOR, payeeId, payeeId));
  await fund(7n);
  expect(balance()).toMatchObject({ unverified: 7n });

  device.answers.transaction = "approve";
  for (const payment of payments) await expectPaid(await payment);
  await sync();
  expect(balance()).toMatchObject({ unspent: 7n * MOB + 7n - 3n * FEE, secreted: 3n * MOB });
  expect(device.connections).toBe(0);
});

test("an expired payment fails without a prompt, and repeating the call signs it again", async () => {
  network.fate = "forgotten";
  const { id, tombstone_block_index } = (await pay("lost")).result.transaction_log;
  const { exchanges } = device;
  while ((await network.networkState()).blockCount <= BigInt(tombstone_block_index))
    network.fund(stranger, [1n]);
  await expect.poll(async () => (await service.engine.reads.transactionLog(id)).status).toBe("failed");
  expect(device.exchanges).toBe(exchanges);
  network.fate = "appended";
  await expectPaid(await pay("lost"));
});

test("a retry during the prompt joins the first call", async () => {
  device.answers.transaction = "wait";
  device.prompts.length = 0;
  const first = pay("retried");
  await expect.poll(() => device.prompt).toBe("transaction");
  const retry = pay("retried");
  await inStep(service.engine, network);
  device.answers.transaction = "approve";
  await expectPaid(await first);
  expect((await retry).result.transaction_log.id).toBe((await first).result.transaction_log.id);
  expect(device.prompts).toEqual(["transaction"]);
});

test("a resync during the prompt abandons the payment and reserves no funds", async () => {
  await sync();
  const [before, proposed] = [balance(), network.proposed.length];
  device.answers.transaction = "wait";
  const payment = pay("resynced");
  await expect.poll(() => device.prompt).toBe("transaction");
  await service.engine.account(accountId).resync();
  expect((await payment).error.data.code).toBe("OutcomeUnknown");
  await expect.poll(() => device.prompt).toBeUndefined();
  restoreDevice();
  await inStep(service.engine, network);
  await sync();
  expect(balance()).toEqual(before);
  expect(network.proposed).toHaveLength(proposed);
  await expectPaid(await pay("resynced"));
});

test("a shutdown during the prompt responds to the caller and releases the limit", async () => {
  await fund(2n * MOB);
  const limited = await newKey({ scopes: ["submit"], daily_limits: { 0: `${MOB + FEE}` } });
  device.answers.transaction = "wait";
  const payment = pay("shut down", limited).catch((error: unknown) => ({ error }));
  await expect.poll(() => device.prompt).toBe("transaction");
  await service.close();
  restoreDevice();
  service = await start("first");
  expect(await payment).toMatchObject({ error: { data: { code: "Closed" } } });
  await synced(service.engine, network);
  await expectPaid(await pay("after the shutdown", limited));
});

test("after a restart, a signed payment completes without the device", async () => {
  network.fate = "forgotten";
  const pending = await pay("before the restart");
  await service.close();
  device.unplug();
  network.fate = "appended";
  service = await start("first");
  await expectPaid(pending);
  restoreDevice();
});

test("a restored backup finds later payments, and signs with the device", async () => {
  await backUpWalletService(join(directory, "first"), join(directory, "backup"));
  await expectPaid(await pay("after the backup"));
  await service.close();
  await restoreWalletService(join(directory, "backup"), join(directory, "second"));
  service = await start("second");
  await inStep(service.engine, network);

  const proposed = network.proposed.length;
  await expectPaid(await pay("after the backup"));
  expect(network.proposed).toHaveLength(proposed);
  const amount = { value: `${MOB}`, token_id: "0" };
  const { tx_proposal } = (await call("build_burn_transaction", { account_id: accountId, amount })).result;
  await expectPaid(await call("submit_transaction", { tx_proposal, account_id: accountId }));
});

test("migration from full-service keeps the account on its hardware wallet", async () => {
  const path = join(directory, "wallet.db");
  await using old = await testEngine({ network: ledgerOfStrangers(1), connectLedgerDevice: device.connect });
  await old.importFromHardwareWallet();
  await writeFullServiceDatabase(path, old);
  await using engine = await testEngine({ network: ledgerOfStrangers(1) });
  using wallet = readFullService(path);
  expect(await takeOver(engine, wallet)).toMatchObject([{ id: accountId, isManagedByHardwareWallet: true }]);
});

test("an import with fog_info has a Fog address that the account has signed", async () => {
  await using engine = await testEngine({
    network: ledgerOfStrangers(1),
    connectLedgerDevice: device.connect,
  });
  const spki = generateKeyPairSync("ed25519").publicKey.export({ format: "der", type: "spki" });
  const fog_info = { report_url: "fog://fog.example.com", authority_spki: spki.toString("base64") };
  const { account } = await new ApiClient(engine).call(IMPORT, { fog_info });
  const { mainAddress } = engine.account(account.id);
  expect(account.fog_enabled).toBe(true);
  expect(mainAddress).toMatchObject({
    fogReportUrl: fog_info.report_url,
    spendPublicKey: owner.defaultSubaddress.spendPublicKey,
  });
  expect(() => verifyFogAuthority(mainAddress, spki)).not.toThrow();
});

test("concurrent payments from one output each spend the change of the previous one", async () => {
  await using setup = await separateEngine(20n * MOB);
  const { account, ledger } = setup;
  await Promise.all(Array.from({ length: 8 }, () => account.pay(orderOf(MOB))));
  expect(ledger.proposed).toHaveLength(8);
  await expect(account.pay(orderOf(12n * MOB))).rejects.toMatchObject({ code: "InsufficientFunds" });
});

test("a sync or payment that joins an earlier sync also covers the outputs that arrived in between", async () => {
  await using setup = await separateEngine(MOB);
  const { account, device, deposit } = setup;
  // Reopening the app makes it prompt again.
  device.openApp("MobileCoin");
  device.answers.sync = "wait";
  const first = account.syncWithHardwareWallet();
  await expect.poll(() => device.prompt).toBe("sync");
  await deposit(100n * MOB);
  const unverified = account.syncWithHardwareWallet().then(() => account.balances().get(0n)?.unverified);
  const payment = account.pay(orderOf(50n * MOB));
  device.answers.sync = "approve";
  const [, remaining] = await Promise.all([first, unverified, payment]);
  expect(remaining).toBe(0n);
});

test.for(["resync", "removal"])("a %s of the account withdraws the prompt of a build", async (action) => {
  await using setup = await separateEngine(2n * MOB);
  const { engine, account, device } = setup;
  device.answers.transaction = "wait";
  const build = account.build(orderOf(MOB)).then(
    () => "signed",
    (error: unknown) => error,
  );
  await expect.poll(() => device.prompt).toBe("transaction");
  await (action === "resync" ? account.resync() : engine.removeAccount(account.id));
  device.answers.transaction = "approve";
  expect(await build).toMatchObject({ code: "Closed" });
  await expect.poll(() => device.connections).toBe(0);
  expect(await Array.fromAsync(engine.reads.transactionLogs())).toEqual([]);
});

test("closing the engine during a prompt abandons the payment", async () => {
  const options = {
    network: ledgerOfStrangers(),
    database: memoryDatabase(),
    connectLedgerDevice: device.connect,
  };
  const engine = await testEngine(options);
  const account = await engine.importFromHardwareWallet();
  options.network.fund(owner.defaultSubaddress, [2n * MOB]);
  await inStep(engine, options.network);
  device.answers.transaction = "wait";
  // The code depends on whether the device or the account's wallet reports the shutdown first.
  const code = expect.stringMatching(/^(Closed|OutcomeUnknown)$/);
  const payment = expect(account.pay(orderOf(MOB))).rejects.toMatchObject({ code });
  await expect.poll(() => device.prompt).toBe("transaction");
  await engine.close();
  await payment;

  restoreDevice();
  await using restarted = await testEngine(options);
  await inStep(restarted, options.network);
  expect(restarted.account(account.id).balances().get(0n)).toMatchObject({ unspent: 2n * MOB, pending: 0n });
  expect([await Array.fromAsync(restarted.reads.transactionLogs()), options.network.proposed]).toEqual([
    [],
    [],
  ]);
});

test("the queue for the device is bounded, and closing the engine empties it", async () => {
  const waiting = simulatedLedgerDevice({ mnemonic });
  waiting.answers.sync = "wait";
  const engine = await testEngine({ network: ledgerOfStrangers(1), connectLedgerDevice: waiting.connect });
  const imports = Array.from({ length: MAX_DEVICE_OPERATIONS }, () =>
    expect(engine.importFromHardwareWallet()).rejects.toMatchObject({ code: "Closed" }),
  );
  await expect(engine.importFromHardwareWallet()).rejects.toMatchObject({ code: "DeviceBusy" });
  await expect.poll(() => waiting.prompt).toBe("sync");
  await engine.close();
  await Promise.all(imports);
  expect([waiting.prompts, waiting.connections]).toEqual([["sync"], 0]);
});

test("a new account at another index skips old blocks, and pays after a restart", async () => {
  restoreDevice();
  await service.close();
  service = await start("indices");
  for (let i = 0; i < 110; i++) network.fund(stranger, [1n]);
  for (const invalid of [
    { account_index: 2 ** 31 },
    { since: "March" },
    { since: "new", first_block_index: "1" },
  ])
    expect((await call(IMPORT, invalid)).error.data.code).toMatch(/^Invalid/);
  const { account } = (await call(IMPORT, { account_index: "4", since: "new" })).result;
  expect(Number(account.first_block_index)).toBeGreaterThan(10);
  await service.close();
  service = await start("indices");
  network.fund(AccountKey.fromMnemonic(mnemonic, 4).defaultSubaddress, [2n * MOB]);
  await inStep(service.engine, network);
  await expectPaid(await pay("fourth", OPERATOR, account.id, account.id));
});
