import { setTimeout } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { openWallet } from "@mobilecoin-ts/sdk";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { Mobilecoind, type WalletEngine } from "@mobilecoin-ts/wallet-service";
import { assert, expect, onTestFinished, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { accountKeyToApi } from "../../../packages/wallet/service/src/api/shared/proposals/api-messages.ts";
import { ManagedAccount } from "../../../packages/wallet/service/src/engine/accounts/managed-account.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { ApiClient } from "../../../packages/wallet/service/src/testing/api-client.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";

const PATIENTLY = { timeout: 30_000, interval: 10 };
const MOB = 10n ** 12n;

async function setUp() {
  const network = await MemoryFogNetwork.create();
  const hintFor = network.hintFor.bind(network);
  network.hintFor = (address) => (address.fogReportUrl === "" ? fakeFogHint() : hintFor(address));
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(30).fill(1n));
  const accountKey = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const database = memoryDatabase();
  const open = (access: MemoryFogNetwork | MemoryFogNetwork["fog"] = network.fog) =>
    openEngineOn(database, {
      passphrase: "correct horse",
      scryptCostLog2: 4,
      pollInterval: 10,
      network: access,
    });
  const connect = (engine: WalletEngine) => {
    const { client } = new Mobilecoind({ engine, chainId: "local" });
    const monitor = (firstSubaddress: bigint, numSubaddresses: bigint, firstBlock = 0n) =>
      client.addMonitor({
        accountKey: accountKeyToApi(accountKey),
        firstSubaddress,
        numSubaddresses,
        firstBlock,
      });
    return { client, monitor };
  };
  return { network, accountKey, open, connect };
}

const synced = (engine: WalletEngine) => expect.poll(() => engine.syncStatus.isSynced, PATIENTLY).toBe(true);

test("adjacent monitors find their payments after a restart", async () => {
  const { network, accountKey, open, connect } = await setUp();
  const first = await open();
  const { monitor } = connect(first);
  await monitor(0n, 510n);
  const { monitorId } = await monitor(510n, 510n);
  await first.close();
  network.fund(accountKey.subaddress(1019n), [7n]);
  await using engine = await open();
  await synced(engine);
  expect(await connect(engine).client.getBalance({ monitorId, subaddressIndex: 1019n })).toMatchObject({
    balance: 7n,
  });
});

test.for(["Fog", "a ledger"])(
  "too many subaddresses over %s are rejected, and leave no trace",
  async (source) => {
    const { network, open, connect } = await setUp();
    const access = source === "Fog" ? network.fog : network;
    const first = await open(access);
    const { monitor } = connect(first);
    await expect(monitor(0n, 1n << 40n)).rejects.toThrow(/can track at most/);
    expect(first.accounts).toEqual([]);
    await monitor(0n, 2n, 1n);
    await expect(monitor(2n, 1n << 40n)).rejects.toThrow(/can track at most/);
    await first.close();
    await using engine = await open(access);
    expect(engine.accounts).toMatchObject([{ firstBlockIndex: 1n, tracksAllAddresses: true }]);
  },
);

test("an import with too many addresses is rejected over Fog", async () => {
  const { accountKey, open } = await setUp();
  await using engine = await open();
  await expect(engine.importAccount({ accountKey }, { nextSubaddressIndex: 10_001n })).rejects.toThrow(
    /at most 10000 subaddresses over Fog/,
  );
  expect(engine.accounts).toEqual([]);
});

test("a monitor that Fog cannot serve fails its own calls, and works again over a ledger", async () => {
  const { network, accountKey, open, connect } = await setUp();
  const first = await open(network);
  const { monitorId } = await connect(first).monitor(0n, 1_000_000n);
  await first.close();

  const overFog = await open();
  const request = { monitorId, subaddressIndex: 1500n };
  expect(overFog.syncStatus.unservedAccountIds).toHaveLength(1);
  await expect(connect(overFog).client.getBalance(request)).rejects.toThrow(/at most 10000/);
  await synced(overFog);
  await overFog.close();

  network.fund(accountKey.subaddress(1500n), [7n]);
  await using engine = await open(network);
  await synced(engine);
  expect(engine.syncStatus.unservedAccountIds).toEqual([]);
  expect(await connect(engine).client.getBalance(request)).toMatchObject({ balance: 7n });
});

test("over Fog, the service tracks only the invoices whose addresses name its Fog service", async () => {
  const { network, accountKey, open } = await setUp();
  const create = async (engine: WalletEngine, accountId: string, idempotencyKey: string) => {
    const terms = {
      accountId,
      idempotencyKey,
      amount: { value: 1n, tokenId: 0n },
      expiresAt: 9,
      reference: "",
    };
    return (await engine.invoices.create(terms, 0)).id;
  };
  const first = await open(network);
  const plain = await first.importAccount({ accountKey: accountKey.withFog(undefined) });
  const ids = [await create(first, plain.id, "without Fog")];
  await first.close();

  await using engine = await open();
  const readCoverage = () => Promise.all(ids.map(async (id) => (await engine.invoices.find(id))?.coverage));
  await synced(engine);
  expect(await readCoverage()).toEqual(["untracked"]);
  await engine.removeAccount(plain.id);
  ids.push(await create(engine, (await engine.importAccount({ accountKey })).id, "with Fog"));
  await expect.poll(readCoverage, PATIENTLY).toEqual(["untracked", "complete"]);
});

test("over Fog, an invoice without funds is retired a day after it ends, until it is rechecked", async () => {
  const { network, accountKey, open } = await setUp();
  const DAY = 86_400;
  let engine = await open();
  onTestFinished(() => engine.close());
  const { id: accountId } = await engine.importAccount({ accountKey });
  const amount = { value: MOB, tokenId: 0n };
  const create = (idempotencyKey: string, expiresAt: number) =>
    engine.invoices.create({ accountId, idempotencyKey, amount, expiresAt, reference: "" }, 0);
  const [abandoned, paid, cancelled] = [
    await create("a", 10),
    await create("b", 10),
    await create("c", 9 * DAY),
  ];
  const settle = async () => {
    await engine.networkState();
    await synced(engine);
  };
  const read = async (now: number) => {
    await settle();
    await engine.invoices.updateWatches(now);
    const found = await Promise.all([abandoned, paid, cancelled].map(({ id }) => engine.invoices.find(id)));
    return found.map(
      (invoice) => `${invoice?.isUnwatched ? "retired" : "watched"} ${invoice?.deposits.length}`,
    );
  };
  await engine.invoices.cancel(cancelled.id, 5);
  network.fund(paid.address, [MOB]);
  expect(await read(DAY + 9)).toEqual(["watched 0", "watched 1", "retired 0"]);
  expect(await read(DAY + 10)).toEqual(["retired 0", "watched 1", "retired 0"]);
  // The clock was ahead, and has been corrected.
  expect(await read(9)).toEqual(["watched 0", "watched 1", "retired 0"]);

  await engine
    .account(accountId)
    .pay({ payees: [{ to: accountKey.defaultSubaddress, amount: { value: 1n, tokenId: 0n } }] });
  const allRetired = ["retired 0", "retired 1", "retired 0"];
  await expect.poll(() => read(2 * DAY), PATIENTLY).toEqual(allRetired);
  network.fund(abandoned.address, [MOB]);
  expect(await read(2 * DAY)).toEqual(allRetired);
  await engine.close();
  engine = await open();
  expect(await read(2 * DAY)).toEqual(allRetired);
  for (const { id } of [abandoned, paid]) await engine.invoices.recheck(id, 2 * DAY);
  const rechecked = ["watched 1", "retired 1", "retired 0"];
  expect(await read(2 * DAY)).toEqual(rechecked);

  await engine.account(accountId).resync();
  await expect.poll(() => read(2 * DAY), PATIENTLY).toEqual(rechecked);
  const spent = await Array.fromAsync(engine.reads.txos(accountId, { status: "spent" }));
  expect(spent).toMatchObject([{ subaddressIndex: paid.subaddressIndex }]);
});

test("a service notices that its devnet was reverted before the chain grows again", async () => {
  const { network, accountKey, open } = await setUp();
  const { client } = network.ledgerService;
  const [state, reply] = [await network.networkState(), await client.checkKeyImages([])];
  network.fund(accountKey.defaultSubaddress, [MOB]);
  const revertibleBlockCount = async () => (await network.networkState()).blockCount;
  await using engine = await open(Object.assign(network.fog, { revertibleBlockCount }));
  await engine.importAccount({ accountKey });
  await synced(engine);
  // Let the account become idle.
  await setTimeout(100);
  vi.spyOn(network, "networkState").mockResolvedValue(state);
  vi.spyOn(client, "checkKeyImages").mockResolvedValue(reply);
  vi.spyOn(client, "blocks").mockResolvedValue([]);
  await expect.poll(() => engine.syncStatus.state, PATIENTLY).toBe("ledgerMismatch");
  const [account] = engine.accounts;
  assert(account !== undefined);
  for (const discard of [() => account.resync(), () => engine.removeAccount(account.id)])
    await expect(discard()).rejects.toThrow("the devnet was reverted");
});

test("a view-only Fog account hands out only its main address", async () => {
  const { network, accountKey, open } = await setUp();
  await using engine = await open(network);
  const keys = { viewAccountKey: accountKey.viewAccountKey(), mainAddress: accountKey.defaultSubaddress };
  const { id: account_id } = await engine.importAccount(keys, { nextSubaddressIndex: 4n });
  const api = new ApiClient(engine);
  await api.call("get_address_for_account", { account_id, index: 0 });
  for (const [method, params] of [
    ["assign_address_for_account", {}],
    ["get_address_for_account", { index: 3 }],
    ["create_payment_request", { subaddress_index: 3, amount: { value: "1", token_id: "0" } }],
  ] as const)
    expect((await api.refusal(method, { account_id, ...params })).data.details).toMatch(
      /cannot sign the Fog address/,
    );
});

test("outputs are looked up over Fog, and whole blocks are rejected", async () => {
  const { network, accountKey, open, connect } = await setUp();
  network.fund(accountKey.defaultSubaddress, [MOB]);
  const { publicKey, eFogHint } = network.newest;
  await using engine = await open();
  const { client, monitor } = connect(engine);
  const { monitorId } = await monitor(0n, 1n);
  await synced(engine);
  expect(await client.getLedgerInfo({})).toMatchObject({ blockCount: 2n, txoCount: 31n });
  const { results } = await client.getTxOutResultsByPubKey({ txOutPublicKeys: [{ data: publicKey }] });
  expect(results).toMatchObject([{ blockIndex: 1n, txOutGlobalIndex: 30n }]);
  const outputs = (await client.getAllUnspentTxOut({ monitorId })).outputList.flatMap(
    ({ txOut }) => txOut ?? [],
  );
  expect((await client.getMembershipProofs({ outputs })).outputList).toHaveLength(1);
  const { id: txo_id } = await engine.reads.txo({ publicKey });
  const { txo } = await new ApiClient(engine).call("get_mc_protocol_txo", { txo_id });
  expect(txo.e_fog_hint).toBe(bytesToHex(eFogHint));

  await expect(client.getBlockInfo({ block: 1n })).rejects.toThrow(/uses Fog/);
  const indices = Array<bigint>(2001).fill(0n);
  await expect(client.getMembershipProofs({ indices })).rejects.toThrow(/at most 2000/);
});

test("a recovery scan survives a restart and a rescan, and its funds reach balances, lists and the feed", async () => {
  const { network, accountKey, open } = await setUp();
  const withoutFog = accountKey.viewAccountKey().subaddress(3n);
  network.fund(withoutFog, [5n * MOB]);
  const first = await open();
  const { id: account_id } = await first.importAccount({ accountKey });
  await synced(first);
  expect(await new ApiClient(first).call("get_account_status", { account_id })).toMatchObject({
    balance_per_token: {},
    coverage: { kind: "fogOnly", recovery: null },
  });
  const blocks = vi.spyOn(network.ledgerService.client, "blocks").mockRejectedValue(new Error("unreachable"));
  expect((await new ApiClient(first).call("recover_account", { account_id })).coverage.recovery).toEqual({
    scanned_block_count: "0",
    target_block_count: "2",
  });
  await first.close();
  blocks.mockRestore();

  await using engine = await open();
  const account = engine.account(account_id);
  for (const start of [async () => {}, () => account.resync()]) {
    await start();
    await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
    await synced(engine);
    expect(account.coverage).toEqual({ kind: "recovered", firstBlock: 0n, blockCount: 2n });
    expect(account.balances().get(0n)?.unspent).toBe(5n * MOB);
    expect(await Array.fromAsync(engine.reads.txos(account_id))).toHaveLength(1);
    expect(await engine.reads.deposits()).toMatchObject([{ subaddressIndex: 3n }]);
  }
});

/** Returns an output for the account that is in no block. */
function inventOutput(network: MemoryFogNetwork, { defaultSubaddress: recipient }: AccountKey) {
  const amount = { value: 5n, tokenId: 0n };
  return createTxOut({
    blockVersion: blockVersion(4),
    amount,
    recipient,
    eFogHint: network.hintFor(recipient),
  }).txOut;
}

test("a recovery removes stale rows if the service stopped after saving only the wallet's state", async () => {
  const { network, accountKey, open } = await setUp();
  const append = network.view.append.bind(network.view);
  vi.spyOn(network.view, "append").mockImplementationOnce((_, time) =>
    append([inventOutput(network, accountKey)], time),
  );
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const first = await open();
  const account = await first.importAccount({ accountKey });
  await synced(first);
  expect(await Array.fromAsync(first.reads.txos(account.id))).toHaveLength(1);

  assert(account instanceof ManagedAccount);
  vi.spyOn(account.opened.index, "add").mockReturnValue();
  vi.spyOn(account.opened, "recover").mockReturnValue();
  await account.recover();
  await account.opened.wallet.recover();
  await first.close();

  await using engine = await open();
  await expect.poll(() => engine.account(account.id).recovery, PATIENTLY).toBeUndefined();
  await synced(engine);
  expect(await Array.fromAsync(engine.reads.txos(account.id))).toEqual([]);
});

test("a recovery repairs a view-only account", async () => {
  const { network, accountKey, open } = await setUp();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const { client } = network.ledgerService;
  const blocks = client.blocks.bind(client);
  const outputs = [inventOutput(network, accountKey)];
  const altered = vi
    .spyOn(client, "blocks")
    .mockImplementation(async (...call) =>
      (await blocks(...call)).map((block) => (block.index === 1n ? { ...block, outputs } : block)),
    );
  await using engine = await open();
  const account = await engine.importAccount({ viewAccountKey: accountKey.viewAccountKey() });
  await synced(engine);
  expect(await Array.fromAsync(engine.reads.txos(account.id))).toHaveLength(1);

  altered.mockRestore();
  await account.recover();
  await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
  await synced(engine);
  expect(await Array.fromAsync(engine.reads.txos(account.id))).toEqual([]);
});

test("an outage of Fog ledger does not prevent logs from being rebuilt later", async () => {
  const { network, accountKey, open } = await setUp();
  network.fund(accountKey.defaultSubaddress, [MOB]);
  const payee = { to: AccountKey.random().defaultSubaddress, amount: { value: 5n, tokenId: 0n } };
  await using device = await openWallet({ account: accountKey, network });
  await device.pay(payee, { idempotencyKey: "paid" });
  const first = await open();
  const account = await first.importAccount({ accountKey });
  await synced(first);
  const { id } = await account.pay({ payees: [payee], idempotencyKey: "paid" });
  // A store of an earlier release has no logs in its tables either.
  assert(account instanceof ManagedAccount);
  account.opened.index.add({ totals: { hasLogs: false } });
  await first.close();

  const readBlock = vi.spyOn(network.fog, "readBlock").mockRejectedValue(new Error("unreachable"));
  await using engine = await open();
  expect(readBlock).toHaveBeenCalled();
  readBlock.mockRestore();
  await synced(engine);
  expect(await engine.reads.transactionLog(id)).toMatchObject({ outputs: [{ amount: payee.amount }] });
});
