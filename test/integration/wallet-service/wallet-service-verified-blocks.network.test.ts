import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, decodePrintable, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { createServiceClient } from "@mobilecoin-ts/client/service";
import { LedgerSyncError, networkOfPeers } from "@mobilecoin-ts/ledger-sync";
import { VerifiedChain } from "@mobilecoin-ts/ledger-sync/internal";
import { type FogAccess, type LedgerAccess, memoryStore, openWallet, type Store } from "@mobilecoin-ts/sdk";
import { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import { VerifiedAccess } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { blockVersion, createTxOut, fakeFogHint, MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { expect, onTestFinished, test, vi } from "vitest";
import { fakeArchive, fakePeer } from "../../../packages/node/ledger-sync/src/testing/fake-sources.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { findNextBlock } from "../../../packages/wallet/service/src/api/mobilecoind/monitor-outputs.ts";
import { Monitors } from "../../../packages/wallet/service/src/api/mobilecoind/monitors.ts";
import { ManagedAccount } from "../../../packages/wallet/service/src/engine/accounts/managed-account.ts";
import { connectVerified } from "../../testkit/network/verified-blocks.ts";
import { TestFog } from "../fog/test-fog.ts";

const MOB = 10n ** 12n;
const PATIENTLY = { interval: 20, timeout: 60_000 };
const apiKey = "the shop's admin key";

/** Returns a function that starts a service on one new store. */
function createStore(options: Pick<Parameters<typeof startWalletService>[0], "invoiceMoves"> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "verified-blocks-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return async (network: FogAccess | LedgerAccess, signal = new AbortController().signal) => {
    const service = await startWalletService({
      ...options,
      signal,
      folder,
      network,
      apiKey,
      passphrase: "test",
      scryptCostLog2: 4,
      port: 0,
    });
    const { engine, url } = service;
    const listDeposits = async () => {
      await engine.networkState();
      await expect.poll(() => engine.syncStatus.isSynced, PATIENTLY).toBe(true);
      return (await engine.reads.deposits()).map(({ amount }) => amount.value);
    };
    return { ...service, listDeposits, api: createServiceClient({ url, apiKey }) };
  };
}

async function setUp() {
  const network = await MemoryFogNetwork.create();
  network.validates = true;
  const stranger = AccountKey.random().defaultSubaddress;
  network.fund(stranger, Array<bigint>(40).fill(1n));
  const accountKey = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  /** Adds a block whose output Fog view records as 500 MOB for the recipient. A real payment keeps its public key. */
  const forge = (recipient: PublicAddress, realValue?: bigint) => {
    const txPrivateKey = accountKey.viewPrivateKey;
    const create = (value: bigint, to: PublicAddress) =>
      createTxOut({
        blockVersion: blockVersion(4),
        amount: { value, tokenId: 0n },
        recipient: to,
        eFogHint: network.hintFor(to),
        txPrivateKey,
      }).txOut;
    const { view } = network;
    const append = view.append.bind(view);
    view.append = (_, time) => append([create(500n * MOB, recipient)], time);
    network.append([realValue === undefined ? create(1n, stranger) : create(realValue, recipient)]);
    view.append = append;
  };
  return {
    network,
    stranger,
    accountKey,
    forge,
    verified: connectVerified(network, network.fog),
    start: createStore(),
  };
}

function withholdRecords({ view }: MemoryFogNetwork): void {
  const append = view.append.bind(view);
  view.append = (outputs, time) =>
    append(
      outputs.map((txOut) => ({ ...txOut, eFogHint: fakeFogHint() })),
      time,
    );
}

/** Stalls the downloads that include a block, until `release` is called. */
function stallBlock(verified: VerifiedAccess, index: bigint) {
  const reached = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const blocks = verified.blocks.bind(verified);
  verified.blocks = async function* (from, to) {
    if (from <= index && index < to) {
      reached.resolve();
      await released.promise;
    }
    yield* blocks(from, to);
  };
  return { reached: reached.promise, release: released.resolve };
}

const ORDER = { idempotency_key: "order", amount: "1 MOB", expires_in: 900 } as const;

/** Returns the request for a withdrawal of 1 MOB. */
function describeWithdrawal(account_id: string, address: PublicAddress, idempotency_key = "refund") {
  const recipient_public_address = encodePrintable({ kind: "publicAddress", address });
  return { account_id, idempotency_key, recipient_public_address, amount: "1 MOB" } as const;
}

test.for([
  ["verified blocks", "open"],
  ["Fog", "paid"],
])("over %s, an invoice with an invented payment is %s", async ([source, expected]) => {
  const { network, accountKey, forge, verified, start } = await setUp();
  await using service = await start(source === "Fog" ? network.fog : verified);
  const { id: account_id } = await service.engine.importAccount({ accountKey });
  await service.listDeposits();
  const { invoices } = service.api;
  const order = async (idempotency_key: string) => {
    const { id, address } = await invoices.create({
      account_id,
      idempotency_key,
      amount: "500 MOB",
      expires_in: 900,
    });
    const decoded = decodePrintable(address);
    if (!("address" in decoded)) throw new Error("the invoice has no address");
    return { address: decoded.address, readState: async () => (await invoices.get(id)).state };
  };
  const unpaid = await order("order-1");
  const paid = await order("order-2");
  forge(unpaid.address);
  network.fund(paid.address, [500n * MOB]);
  await expect.poll(paid.readState, PATIENTLY).toBe("paid");
  await expect.poll(unpaid.readState, PATIENTLY).toBe(expected);
});

test("a store with a true history adopts verified blocks, repeats nothing, and pays with Fog's rings", async () => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  network.fund(accountKey.defaultSubaddress, [10n * MOB]);
  for (const [i, access] of [network.fog, verified, verified].entries()) {
    await using service = await start(access);
    const { id } = service.engine.accounts[0] ?? (await service.engine.importAccount({ accountKey }));
    expect(await service.listDeposits()).toEqual([10n * MOB]);
    for (const idempotency_key of ["refund-0", `refund-${i}`])
      await service.api.withdrawals.settle(describeWithdrawal(id, stranger, idempotency_key));
    expect((await network.networkState()).blockCount).toBe(BigInt(3 + i));
  }
});

test.for([
  ["an invented deposit", undefined],
  ["a false amount for a real key", MOB],
] as const)("a store is rejected after a run over Fog that added %s", async ([, realValue]) => {
  const { network, accountKey, forge, verified, start } = await setUp();
  {
    await using service = await start(verified);
    await service.engine.importAccount({ accountKey });
  }
  forge(accountKey.defaultSubaddress, realValue);
  {
    await using service = await start(network.fog);
    expect(await service.listDeposits()).toEqual([500n * MOB]);
  }
  await verified.networkState();
  for (let attempt = 0; attempt < 2; attempt++)
    await expect(start(verified)).rejects.toThrow("contradict 1 of");
});

test("a lookup is found, absent in its range, or unknown, whatever Fog responds", async () => {
  const { network, stranger, verified } = await setUp();
  network.fund(stranger, [1n]);
  const { publicKey } = network.newest;
  network.fund(stranger, [1n]);
  expect(await verified.txOutIndex(publicKey)).toBe(40n);
  for (const hint of [undefined, 2n, 99n]) {
    network.fog.findTxOutBlock = async () => hint;
    expect(await verified.findTxOutBlock(publicKey, undefined, { from: 0n })).toBe(1n);
    expect(await verified.findTxOutBlock(publicKey, undefined, { from: 2n })).toBeUndefined();
    await expect(verified.txOutIndex(publicKey)).rejects.toThrow("does not prove its absence");
  }
  network.fog.findTxOutBlock = () => Promise.reject(new Error("Fog is down"));
  expect(await verified.findTxOutBlock(publicKey, undefined, { from: 0n })).toBe(1n);
});

test("a forged record in a real Fog database is a deposit only without verified blocks", async () => {
  const { network, accountKey } = await setUp();
  await using servers = await TestFog.start(Array.from({ length: 5 }, () => AccountKey.random()));
  const blocks = servers.addWithForgery(1, accountKey, 500n * MOB);
  await using connection = servers.connect();
  const nodes = {
    lastBlockInfo: async () => ({ blockIndex: 1n, blockVersion: 2, minimumFees: network.minimumFees }),
    propose: network.propose.bind(network),
  };
  const fog = new FogNetwork({
    isDevnet: true,
    ...connection,
    consensus: nodes,
    reports: { resolverFor: network.fogResolver.bind(network) },
  });
  const chain = new VerifiedChain({
    network: networkOfPeers(["node:1"]),
    peers: [fakePeer("node:1", blocks)],
    archives: [fakeArchive("archive", blocks)],
    signal: new AbortController().signal,
  });
  const listDeposits = async (access: FogAccess | LedgerAccess) => {
    await using service = await createStore()(access);
    await service.engine.importAccount({ accountKey });
    return await service.listDeposits();
  };
  expect(await listDeposits(fog)).toEqual([500n * MOB]);
  expect(await listDeposits(new VerifiedAccess({ chain, nodes, fog }))).toEqual([]);
});

test("an import whose Fog withholds a cancellation's input reports an unknown outcome, not a conflict", async () => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  withholdRecords(network);
  network.fund(accountKey.defaultSubaddress, [10n * MOB]);
  await using first = await start(verified);
  const { id: account_id } = await first.engine.importAccount({ accountKey });
  const request = describeWithdrawal(account_id, stranger);
  await first.listDeposits();
  await first.api.withdrawals.settle(request, { cancel: true });

  await using second = await createStore()(verified);
  await second.engine.importAccount({ accountKey }, { firstBlockIndex: 2n });
  await second.listDeposits();
  const stop = new AbortController();
  let message = "";
  const settling = second.api.withdrawals.settle(request, {
    signal: stop.signal,
    onRetry(error) {
      message = error.message;
      stop.abort();
    },
  });
  await expect(settling).rejects.toThrow();
  expect(message).toContain("lower first_block_index");
});

test.for([
  ["an invented record", undefined, [10n * MOB]],
  ["a false amount for a real key", 2n * MOB, [10n * MOB, 2n * MOB]],
] as const)(
  "an import starts at the oldest output that Fog names, despite %s",
  async ([, realValue, deposits]) => {
    const { network, stranger, accountKey, forge, verified, start } = await setUp();
    network.fund(accountKey.defaultSubaddress, [10n * MOB]);
    await using first = await start(verified);
    const original = await first.engine.importAccount({ accountKey });
    await first.listDeposits();
    await first.api.withdrawals.settle(describeWithdrawal(original.id, stranger));
    forge(accountKey.defaultSubaddress, realValue);
    for (let i = 0; i < 40; i++) network.fund(stranger, [1n]);
    const { blockCount } = await network.networkState();
    await first.listDeposits();

    network.fog.findTxOutBlock = async () => undefined;
    const startSecond = createStore();
    for (const isRestart of [false, true]) {
      await using second = await startSecond(connectVerified(network, network.fog));
      if (!isRestart) await second.engine.importAccount({ accountKey }, { firstBlockIndex: blockCount + 0n });
      expect(await second.listDeposits()).toEqual(deposits);
      expect(second.engine.account(original.id).coverage).toEqual({ kind: "fromBlock", firstBlock: 1n });
      const [balance, expected] = [second.engine.account(original.id), original].map((one) =>
        one.balances().get(0n),
      );
      expect(balance?.unspent).toBe(expected?.unspent);
      await second.api.withdrawals.settle(describeWithdrawal(original.id, stranger));
    }
    expect((await network.networkState()).blockCount).toBe(blockCount);
  },
);

test("an import without a first block scans a chain that is longer than a transaction's lifetime", async () => {
  const { network, stranger, accountKey, start } = await setUp();
  network.fund(accountKey.subaddress(1042n), [MOB]);
  for (let i = 0n; i <= MAX_TOMBSTONE_BLOCKS; i++) network.append([]);
  network.fund(stranger, [1n]);
  // The other tests cover the comparison with headers, which is slow for this many blocks.
  const state = await network.networkState();
  const chain = { blocks: network.blocks.bind(network), readHeights: async () => state };
  const nodes = { lastBlockInfo: async () => ({ ...state, blockIndex: state.blockCount - 1n }) };
  await using service = await start(new VerifiedAccess({ chain, nodes, fog: network.fog }));
  const account = await service.engine.importAccount({ accountKey });
  await account.assignAddress("", 1042n);

  expect(await service.listDeposits()).toEqual([MOB]);
  expect(await account.mayLand("refund")).toBe(false);
  await service.api.invoices.create({ ...ORDER, account_id: account.id });
});

test("an import from release 0.8 stays ready, and proves no absence until its history is complete", async () => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  for (const value of [MOB / 8n, MOB / 4n]) network.fund(accountKey.defaultSubaddress, [value]);
  network.fund(stranger, [1n]);
  {
    const withoutFog = Object.assign(connectVerified(network, network.fog), { openFogAccount: undefined });
    await using released = await start(withoutFog);
    const account = await released.engine.importAccount({ accountKey }, { firstBlockIndex: 2n });
    // Release 0.8 stored a starting block after the first block.
    if (account instanceof ManagedAccount) Object.assign(account.record, { firstBlockIndex: 0n });
    await account.rename("released");
    expect(await released.listDeposits()).toEqual([MOB / 4n]);
  }
  const { release } = stallBlock(verified, 1n);
  for (const isInterrupted of [true, false]) {
    await using service = await start(verified);
    const account = service.engine.accounts[0]!;
    const order = () => service.api.invoices.create({ ...ORDER, account_id: account.id });
    expect(await service.listDeposits()).toEqual([MOB / 4n]);
    expect(service.engine.syncStatus.isReady).toBe(true);
    expect(account.balances().get(0n)?.unspent).toBe(MOB / 4n);
    expect(await account.mayLand("refund")).toBe(true);
    await expect(order()).rejects.toThrow("wait until the service has scanned");
    if (isInterrupted) continue;

    release();
    await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
    expect(await service.listDeposits()).toEqual([MOB / 4n, MOB / 8n]);
    expect(await account.mayLand("refund")).toBe(false);
    await order();
  }
  await using service = await start(verified);
  expect(service.engine.accounts[0]?.coverage).toEqual({ kind: "allBlocks" });
});

test("an adoption stops on a signal, and the scans of old accounts do not delay a new one", async () => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  for (let i = 0; i < 10; i++) network.fund(stranger, [1n]);
  {
    await using service = await start(network);
    for (let i = 0; i < 4; i++) await service.engine.importAccount({ accountKey: AccountKey.random() });
    await service.engine.importAccount({ accountKey }, { firstBlockIndex: 11n });
    await service.listDeposits();
  }
  const newest = stallBlock(verified, 10n);
  const stop = new AbortController();
  void newest.reached.then(() => stop.abort());
  await expect(start(verified, stop.signal)).rejects.toThrow("aborted");
  newest.release();

  stallBlock(verified, 1n);
  network.fund(accountKey.defaultSubaddress, [MOB]);
  await using service = await start(verified);
  await expect.poll(() => service.engine.reads.deposits(), PATIENTLY).toHaveLength(1);
  await expect
    .poll(() => service.engine.syncStatus, PATIENTLY)
    .toMatchObject({ state: "scanning", isReady: false, isServing: true });
});

/** Adds more key images than a wallet keeps in memory, so that the earlier outputs need a spend check. */
function ageOutputs(network: MemoryFogNetwork, stranger: PublicAddress): void {
  const createKeyImage = () => crypto.getRandomValues(new Uint8Array(32));
  network.append([], Array.from({ length: 2048 }, createKeyImage));
  network.fund(stranger, [1n]);
}

/** Calls a method of JSON-RPC v1, and returns its result. */
async function callV1(url: string, method: string, params: object): Promise<unknown> {
  const response = await fetch(`${url}/wallet`, {
    method: "POST",
    headers: { "content-type": "application/json", "x-api-key": apiKey },
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
  });
  return response.json();
}

test("a view-only account's output is not spendable or unspent while its key image is checked", async () => {
  const { network, stranger, verified, start } = await setUp();
  const key = AccountKey.random();
  network.fund(key.defaultSubaddress, [30n * MOB]);
  ageOutputs(network, stranger);
  await using signer = await openWallet({ account: key, network });
  await signer.sync();
  const { txOut, keyImage } = signer[INTERNALS].outputs.unspent()[0]!;
  {
    await using service = await start(verified);
    await service.engine.importAccount({ viewAccountKey: key.viewAccountKey() });
    await service.listDeposits();
  }
  // The restart empties the service's cache of recent blocks.
  await using service = await start(verified);
  const account = service.engine.accounts[0]!;
  await service.listDeposits();
  const readV1 = (method: string) => callV1(service.url, method, { account_id: account.id });
  const expectV1 = async (status: "unspent" | "pending") => {
    const balance = { unspent_pmob: "0", pending_pmob: "0", [`${status}_pmob`]: `${30n * MOB}` };
    expect(await readV1("get_balance_for_account")).toMatchObject({ result: { balance } });
    expect(JSON.stringify(await readV1("get_txos_for_account"))).toContain(`txo_status_${status}`);
  };
  await expectV1("unspent");

  const { reached, release } = stallBlock(verified, 2n);
  await account.acceptKeyImages([{ txOutPublicKey: txOut.publicKey, keyImage }]);
  await reached;
  expect(account.unsyncedTxos()).toEqual([]);
  expect(account.balances().get(0n)).toMatchObject({ maxSpendable: 0n, unverified: 30n * MOB });
  await expectV1("pending");
  const payees = [{ to: stranger, amount: { value: MOB, tokenId: 0n } }];
  const [txo] = await Array.fromAsync(service.engine.reads.txos(account.id, {}));
  await expect(account.build({ payees })).rejects.toMatchObject({ code: "NotSynced" });
  await expect(account.build({ payees, inputs: [txo!.id] })).rejects.toMatchObject({ code: "NotSynced" });

  release();
  await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
  await expectV1("unspent");
});

test("a monitor with an earlier first block joins the background scan, also after a restart", async () => {
  const { network, stranger, verified, start } = await setUp();
  const accountKey = AccountKey.random();
  network.fund(accountKey.subaddress(7n), [30n * MOB]);
  network.fund(stranger, [1n]);
  network.fund(accountKey.defaultSubaddress, [2n * MOB]);
  const { release } = stallBlock(verified, 1n);
  for (const isRestart of [false, true]) {
    await using service = await start(verified);
    const { engine } = service;
    const account =
      engine.accounts[0] ?? (await engine.importAccount({ accountKey }, { firstBlockIndex: 3n }));
    await expect.poll(() => account.nextBlockIndex, PATIENTLY).toBe(4n);
    const monitors = await Monitors.load(engine);
    await monitors.add(accountKey, { firstSubaddress: 7n, numSubaddresses: 1n, firstBlock: 1n }, "");
    const readNextBlock = () => findNextBlock(engine, monitors.list[0]!);
    expect(account.isResyncing).toBe(false);
    expect(await readNextBlock()).toBe(1n);
    if (!isRestart) continue;

    await service.api.withdrawals.settle(describeWithdrawal(account.id, stranger));
    release();
    await expect.poll(readNextBlock, PATIENTLY).toBe(5n);
    expect((await service.listDeposits()).sort()).toEqual([2n * MOB, 30n * MOB]);
  }
});

test("a recreated invoice's funds are not moved, and a key that spent them has no verdict, until their check ends", async () => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  {
    await using lost = await start(verified);
    const { id: account_id } = await lost.engine.importAccount({ accountKey });
    await lost.listDeposits();
    const decoded = decodePrintable((await lost.api.invoices.create({ account_id, ...ORDER })).address);
    if (!("address" in decoded)) throw new Error("the invoice has no address");
    network.fund(decoded.address, [30n * MOB]);
    network.fund(stranger, [1n]);
    await lost.listDeposits();
    await lost.api.withdrawals.settle(describeWithdrawal(account_id, stranger));
    network.fund(decoded.address, [50n * MOB]);
  }
  ageOutputs(network, stranger);
  const invoiceMoves = { delayMs: 0, dailyFees: new Map([[0n, MOB]]) };
  const startRecovered = createStore({ invoiceMoves });
  {
    await using service = await startRecovered(verified);
    await service.engine.importAccount({ accountKey });
    await service.listDeposits();
  }
  // The restart empties the service's cache of recent blocks.
  await using service = await startRecovered(verified);
  const [account] = service.engine.accounts;
  if (!(account instanceof ManagedAccount)) throw new Error("expected a managed account");
  await service.listDeposits();
  const move = vi.spyOn(account.opened.wallet[INTERNALS], "moveOutputs");
  const { reached, release } = stallBlock(verified, 2n);
  await service.api.invoices.create({ account_id: account.id, ...ORDER });
  await reached;
  // With other terms, the ledger has no matching payee output, so only the spend shows that the key was used.
  const payees = [{ to: stranger, amount: { value: 2n * MOB, tokenId: 0n } }];
  const repeat = () => account.pay({ payees, idempotencyKey: "refund" });
  await expect(repeat()).rejects.toMatchObject({ code: "OutcomeUnknown" });
  expect(move).not.toHaveBeenCalled();

  release();
  await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
  await expect(repeat()).rejects.toMatchObject({ code: "IdempotencyKeyReused" });
  await expect.poll(() => network.proposed, PATIENTLY).toHaveLength(2);
});

test("a late address is checked in the background, while its account and the others keep working", async () => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  const other = AccountKey.random();
  network.fund(accountKey.defaultSubaddress, [2n * MOB]);
  network.fund(accountKey.subaddress(1042n), [30n * MOB]);
  ageOutputs(network, stranger);
  {
    await using service = await start(verified);
    for (const key of [accountKey, other]) await service.engine.importAccount({ accountKey: key });
    await service.listDeposits();
  }
  const { reached, release } = stallBlock(verified, 3n);
  {
    await using service = await start(verified);
    await service.listDeposits();
    await service.engine.accounts[0]?.assignAddress("", 1042n);
    await expect.poll(() => service.engine.reads.deposits(), PATIENTLY).toHaveLength(2);
  }
  await using service = await start(verified);
  await expect.poll(() => service.engine.syncStatus.isReady, PATIENTLY).toBe(true);
  stallBlock(verified, 2n);
  await reached;
  const account = service.engine.accounts[0]!;
  expect(account.recovery).toBeDefined();
  expect(service.engine.syncStatus).toMatchObject({ state: "scanning", isReady: true });
  expect(account.balances().get(0n)).toMatchObject({ unspent: 2n * MOB, unverified: 30n * MOB });
  expect(await callV1(service.url, "get_balance_for_account", { account_id: account.id })).toMatchObject({
    result: { balance: { unspent_pmob: `${2n * MOB}` } },
  });
  const monitors = await Monitors.load(service.engine);
  await monitors.add(accountKey, { firstSubaddress: 1042n, numSubaddresses: 1n, firstBlock: 0n }, "");
  expect(await findNextBlock(service.engine, monitors.list[0]!)).toBe(2n);
  await expect(account.sweep({ to: stranger, tokenId: 0n, idempotencyKey: "sweep" })).rejects.toMatchObject({
    code: "NotSynced",
  });

  // The smaller payment could be the old output's change, if its block had that output's key image.
  network.fund(accountKey.subaddress(1042n), [3n * MOB]);
  network.fund(other.defaultSubaddress, [4n * MOB]);
  const deposits = [2n * MOB, 30n * MOB, 3n * MOB, 4n * MOB];
  const listValues = async () => (await service.engine.reads.deposits()).map(({ amount }) => amount.value);
  await expect.poll(async () => (await listValues()).sort(), PATIENTLY).toEqual(deposits.sort());
  const withdraw = (key: string, amount: `${number} MOB`) =>
    service.api.withdrawals.create({ ...describeWithdrawal(account.id, stranger, key), amount });
  await expect(withdraw("uncovered", "40 MOB")).rejects.toMatchObject({ code: "InsufficientFunds" });
  await expect(withdraw("large", "20 MOB")).rejects.toMatchObject({ code: "NotSynced", retryable: true });
  await withdraw("small", "1 MOB");
  await expect.poll(() => network.proposed, PATIENTLY).toHaveLength(1);

  release();
  await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
  expect(account.balances().get(0n)?.unverified).toBe(0n);
  await withdraw("large", "20 MOB");
  await expect.poll(() => network.proposed, PATIENTLY).toHaveLength(2);
  expect((await service.listDeposits()).sort()).toEqual(deposits);
});

test("an adoption waits for the archive, and scans the deposits before the account's first block", async () => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  network.fund(accountKey.defaultSubaddress, [10n * MOB]);
  network.fund(stranger, [1n]);
  {
    await using service = await start(network.fog);
    await service.engine.importAccount({ accountKey }, { firstBlockIndex: 2n });
    expect(await service.listDeposits()).toEqual([10n * MOB]);
  }
  vi.spyOn(verified, "heights").mockResolvedValueOnce({ blockCount: 1n, txOutCount: 40n });
  await using service = await start(verified);
  expect(await service.listDeposits()).toEqual([10n * MOB]);
  const [account] = service.engine.accounts;
  expect(account?.coverage).toEqual({ kind: "fromBlock", firstBlock: 1n });
  expect(account?.balances().get(0n)?.unspent).toBe(10n * MOB);
});

test("an archive that lacks the newest block delays only that block", async () => {
  const { network, accountKey, verified, start } = await setUp();
  for (const value of [MOB, 2n * MOB]) network.fund(accountKey.defaultSubaddress, [value]);
  await verified.networkState();
  const read = network.readContents.bind(network);
  const lagging = vi
    .spyOn(network, "readContents")
    .mockImplementation((index) => read(index < 2n ? index : 0n));
  await using service = await start(verified);
  await service.engine.importAccount({ accountKey });
  await expect.poll(() => service.engine.reads.deposits(), PATIENTLY).toHaveLength(1);
  expect(service.engine.syncStatus.state).toBe("ledgerBehind");
  lagging.mockRestore();
  expect(await service.listDeposits()).toEqual([MOB, 2n * MOB]);
});

test("a sweep waits for the block that the archive lacks, while a withdrawal needs only enough funds", async () => {
  const { network, stranger, accountKey, start } = await setUp();
  for (const value of [5n * MOB, 7n * MOB]) network.fund(accountKey.defaultSubaddress, [value]);
  let published = 2n;
  const lacksBlock = (index: bigint) => index >= published;
  await using service = await start(connectVerified(network, network.fog, { lacksBlock }));
  const account = await service.engine.importAccount({ accountKey });
  await expect.poll(() => service.engine.reads.deposits(), PATIENTLY).toHaveLength(1);
  const sweep = () => account.sweep({ to: stranger, tokenId: 0n, idempotencyKey: "sweep" });
  await expect(sweep()).rejects.toMatchObject({ code: "NotSynced", retryable: true });
  await service.api.withdrawals.create(describeWithdrawal(account.id, stranger));
  await expect.poll(() => network.proposed, PATIENTLY).toHaveLength(1);

  published = 100n;
  await sweep();
  await expect.poll(() => account.balances().get(0n), PATIENTLY).toMatchObject({ unspent: 0n, pending: 0n });
});

test("an output on an unknown subaddress does not make the store grow with the chain", async () => {
  const { network, stranger, accountKey, verified } = await setUp();
  network.fund(accountKey.subaddress(50_000n), [MOB]);
  const stored = memoryStore();
  const sizes = new Map<string, number>();
  const store: Store = {
    ...stored,
    update: (key, change) =>
      stored.update(key, (old) => {
        const value = change(old);
        sizes.set(key, value?.length ?? 0);
        return value;
      }),
  };
  await using wallet = await openWallet({ account: accountKey, network: verified, store });
  const keyImageBytes = 20 * 500 * 32;
  for (let block = 0; block < 20; block++) {
    const amount = { value: 1n, tokenId: 0n };
    const { txOut } = createTxOut({
      blockVersion: blockVersion(4),
      amount,
      recipient: stranger,
      eFogHint: fakeFogHint(),
      txPrivateKey: AccountKey.random().viewPrivateKey,
    });
    network.append(
      [txOut],
      Array.from({ length: 500 }, () => crypto.getRandomValues(new Uint8Array(32))),
    );
  }
  await verified.networkState();
  expect((await wallet.sync()).blockCount).toBe(22n);
  await wallet.save();
  const size = [...sizes.values()].reduce((sum, one) => sum + one, 0);
  expect(size).toBeGreaterThan(0);
  expect(size).toBeLessThan(keyImageBytes / 3);
});

test.for(["background", "import"])("a missing old block stalls only its account's %s scan", async (kind) => {
  const { network, stranger, accountKey, verified, start } = await setUp();
  network.fund(accountKey.defaultSubaddress, [MOB]);
  network.fund(stranger, [1n]);
  {
    await using released = await start(
      Object.assign(connectVerified(network, network.fog), { openFogAccount: undefined }),
    );
    await released.engine.createAccount();
    if (kind === "background") {
      const account = await released.engine.importAccount({ accountKey }, { firstBlockIndex: 2n });
      if (account instanceof ManagedAccount) Object.assign(account.record, { firstBlockIndex: 0n });
      await account.rename("released");
    }
    await released.listDeposits();
  }
  const blocks = verified.blocks.bind(verified);
  const missing = vi.spyOn(verified, "blocks").mockImplementation(async function* (from, to) {
    for await (const block of blocks(from, to)) {
      if (block.index === 1n)
        throw new LedgerSyncError("sync", "NoTransactionData", "no archive has it", {
          data: { blockIndex: 1n },
        });
      yield block;
    }
  });
  await using service = await start(verified);
  const { api, engine, url } = service;
  if (kind === "import") await engine.importAccount({ accountKey });
  const [other, scanning] = engine.accounts.map(({ id }) => id);
  const readStall = async (account_id = "") => (await api.accounts.get(account_id)).stalled_scan;
  const reason = expect.stringMatching(/block 1: add an archive/);
  await expect.poll(() => readStall(scanning), PATIENTLY).toEqual({ block_index: "1", reason });
  expect(await readStall(other)).toBeUndefined();
  expect(await (await fetch(`${url}/health`)).json()).toEqual({ cause: "scanStalled", reason });
  await expect
    .poll(() => engine.syncStatus, PATIENTLY)
    .toMatchObject({ isServing: true, isReady: kind === "background" });
  await expect(Array.fromAsync(api.deposits.list({ after: `1.${"0".repeat(32)}` }))).rejects.toMatchObject({
    data: { recovery: "wait", account_id: scanning },
  });

  missing.mockRestore();
  await expect.poll(() => engine.reads.deposits(), PATIENTLY).toHaveLength(1);
  await expect.poll(async () => (await fetch(`${url}/health`)).status, PATIENTLY).toBe(200);
});
