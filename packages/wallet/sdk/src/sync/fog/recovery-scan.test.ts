import { Code, ConnectError } from "@connectrpc/connect";
import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { KeyImagePoller } from "@mobilecoin-ts/fog/client";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { listRestorableOutputs } from "../../wallet/restorable-outputs.ts";
import { openSource } from "../open-source.ts";

const MOB = 10n ** 12n;
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(8));

let network: MemoryFogNetwork;
let account: AccountKey;
let store: Store;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    network.reports.fogAt("insecure-fog://127.0.0.1:4"),
  );
  store = memoryStore();
  network.fund(stranger.defaultSubaddress, new Array(60).fill(MOB));
});

const open = () => openWallet({ account, network: network.fog, store });

function payWithoutHint(subaddress: bigint, value: bigint, memo = new Uint8Array(66)): Uint8Array {
  const { txOut } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value, tokenId: 0n },
    recipient: account.subaddress(subaddress),
    eFogHint: fakeFogHint(),
    memo: () => memo,
  });
  network.append([txOut]);
  return txOut.publicKey;
}

function appendEmptyBlocks(count: number): void {
  for (let i = 0; i < count; i++) network.append([]);
}

async function byLedger() {
  await using wallet = await openWallet({ account, network });
  return await wallet.sync();
}

test("a snapshot reports what it covers", async () => {
  for (const [options, coverage] of [
    [{ network }, { kind: "allBlocks" }],
    [
      { network, firstBlock: 1n },
      { kind: "fromBlock", firstBlock: 1n },
    ],
    [{ network: network.fog }, { kind: "fogOnly" }],
  ] as const) {
    const store = memoryStore();
    network.append([]);
    {
      await using wallet = await openWallet({ account, store, ...options });
      network.append([]);
      expect(await wallet.sync()).toMatchObject({ coverage, freshness: { coverage: coverage.kind } });
    }
    await using reopened = await openWallet({ account, store, network: options.network });
    expect(reopened.snapshot.coverage).toEqual(coverage);
  }
});

test("recovery finds what a ledger scan finds, and the funds can be spent after a restart", async () => {
  for (const index of [0n, 190n, 99n, CHANGE_SUBADDRESS, 5000n]) payWithoutHint(index, MOB);
  network.fund(account.defaultSubaddress, [MOB]);
  network.append([], [(await byLedger()).outputs[0]!.keyImage]);
  await using scanning = await openWallet({ account, network });
  await scanning.sync();
  {
    await using wallet = await open();
    expect((await wallet.sync()).balance().total).toBe(MOB);
    const snapshot = await wallet.recover();
    expect(snapshot.coverage).toEqual({ kind: "recovered", firstBlock: 0n, blockCount: 8n });
    expect(snapshot.at(3n).coverage).toMatchObject({ blockCount: 3n });
    expect(snapshot.balance()).toEqual({ total: 4n * MOB, spendable: 4n * MOB, unverified: 0n });
    expect(await wallet.history()).toEqual(await scanning.history());
  }
  await using wallet = await open();
  expect(wallet.snapshot.coverage.kind).toBe("recovered");
  network.validates = true;
  const amount = 3n * MOB + MOB / 2n;
  await (await wallet.pay({ to: stranger.defaultSubaddress, amount })).confirmed({ pollInterval: 1 });
  expect((await wallet.sync()).balance()).toEqual((await byLedger()).balance());
  expect(wallet.snapshot.balance().total).toBeLessThan(MOB);
});

test("an aborted recovery shows nothing, and continues after a restart", async () => {
  payWithoutHint(7n, 1n);
  appendEmptyBlocks(250);
  payWithoutHint(0n, 2n);
  const reads = vi.spyOn(network.ledgerService.client, "blocks");
  const polls = vi.spyOn(KeyImagePoller.prototype, "query");
  let stoppedAt = 0n;
  {
    await using wallet = await open();
    await wallet.sync();
    await wallet.save();
    const stop = new AbortController();
    const recovery = wallet.recover({
      signal: stop.signal,
      onProgress: ({ blocks }) => {
        stoppedAt = blocks;
        stop.abort(new Error("stopped"));
      },
    });
    await expect(recovery).rejects.toThrow("stopped");
    expect(await wallet.sync()).toMatchObject({ coverage: { kind: "fogOnly" }, outputs: [] });
    expect(polls.mock.calls.flatMap(([keyImages]) => keyImages)).toEqual([]);
  }
  await using wallet = await open();
  const onProgress = vi.fn();
  expect((await wallet.recover({ onProgress })).balance().total).toBe(3n);
  expect(onProgress).toHaveBeenLastCalledWith({ blocks: 253n, of: 253n });
  expect(reads.mock.calls.map(([[range]]) => range?.startBlock)).toEqual([
    0n,
    100n,
    200n,
    stoppedAt,
    stoppedAt + 100n,
  ]);
});

test("a later recovery continues the last one, and claims earlier outputs that come within the gap limit", async () => {
  payWithoutHint(150n, 1n);
  {
    await using wallet = await open();
    expect((await wallet.recover()).balance().total).toBe(0n);
  }
  payWithoutHint(60n, 2n);
  const reads = vi.spyOn(network.ledgerService.client, "blocks");
  await using wallet = await open();
  expect((await wallet.sync()).coverage).toMatchObject({ blockCount: 2n });
  expect((await wallet.recover()).balance().total).toBe(3n);
  expect(reads.mock.calls.map(([ranges]) => ranges)).toEqual([[{ startBlock: 2n, endBlock: 3n }]]);
});

test("recovered outputs are not shown until they are known to be unspent, even after a restart", async () => {
  payWithoutHint(0n, 1n);
  network.fund(account.defaultSubaddress, [2n]);
  network.append([], [(await byLedger()).outputs[0]!.keyImage]);
  const { client } = network.ledgerService;
  const check = client.checkKeyImages.bind(client);
  const before = { blockCount: 4n, coverage: { kind: "fogOnly" }, outputs: [{ amount: { value: 2n } }] };
  {
    await using wallet = await open();
    await wallet.sync();
    const polls = vi.spyOn(client, "checkKeyImages").mockImplementation(() => check([]));
    await expect(wallet.recover()).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
    expect(wallet.snapshot).toMatchObject(before);
    polls.mockRestore();
  }
  await using wallet = await open();
  expect(wallet.snapshot).toMatchObject(before);
  const snapshot = await wallet.sync();
  expect([snapshot.coverage.kind, snapshot.balance().total, snapshot.outputs.length]).toEqual([
    "recovered",
    2n,
    2,
  ]);
});

test("recovery respects the server's size limit, and fails if the server is behind", async () => {
  appendEmptyBlocks(40);
  payWithoutHint(0n, 1n);
  const { client } = network.ledgerService;
  const blocks = client.blocks.bind(client);
  let available = 20n;
  vi.spyOn(client, "blocks").mockImplementation(async (ranges) => {
    const response = await blocks(ranges);
    if (response.length > 7) throw new ConnectError("too large", Code.ResourceExhausted);
    return response.filter(({ index }) => index < available);
  });
  await using wallet = await open();
  await expect(wallet.recover()).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
  available = 41n;
  await expect(wallet.recover()).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
  available = 42n;
  expect((await wallet.recover()).balance().total).toBe(1n);
});

test("an unfinished recovery can skip ahead, and a finished one can only start earlier", async () => {
  payWithoutHint(0n, 1n);
  appendEmptyBlocks(250);
  payWithoutHint(0n, 2n);
  {
    await using wallet = await open();
    const interrupt = async (firstBlock: bigint) => {
      const stop = new AbortController();
      const recovery = wallet.recover({ firstBlock, signal: stop.signal, onProgress: () => stop.abort() });
      await expect(recovery).rejects.toMatchObject({ name: "AbortError" });
      await wallet.save();
    };
    await interrupt(2n);
    expect((await wallet.recover({ firstBlock: 200n })).balance().total).toBe(2n);
    appendEmptyBlocks(5);
    expect((await wallet.recover({ firstBlock: 256n })).coverage).toMatchObject({ firstBlock: 200n });
    await interrupt(1n);
    expect((await wallet.sync()).coverage.kind).toBe("fogOnly");
  }
  await using wallet = await open();
  const snapshot = await wallet.recover();
  expect(snapshot.coverage).toEqual({ kind: "recovered", firstBlock: 1n, blockCount: 258n });
  expect(snapshot.balance().total).toBe(3n);
});

test("recovered funds survive a restore once they are paid to the Fog address", async () => {
  const inputs = [payWithoutHint(7n, MOB)];
  network.fund(account.defaultSubaddress, [MOB]);
  await using wallet = await open();
  await wallet.recover();
  const listMissing = async () => {
    const { publicKeys } = await listRestorableOutputs({ account, network: network.fog });
    const unspent = (await wallet.sync()).unspent.map(({ txOut }) => txOut.publicKey);
    return unspent.filter((key) => !publicKeys.map(String).includes(String(key)));
  };
  expect(await listMissing()).toEqual(inputs);
  await (await wallet.pay({ to: wallet.address, amount: MOB / 2n }, { inputs })).confirmed({
    pollInterval: 1,
  });
  expect(await listMissing()).toEqual([]);
});

test("recovery remembers locks without a Fog hint", async () => {
  const lock = payWithoutHint(CHANGE_SUBADDRESS, 0n, new Uint8Array(66).with(65, 1));
  const source = openSource(network.fog, {
    account,
    subaddresses: [],
    gapLimit: undefined,
    stored: undefined,
  });
  await source.recover?.({});
  await source.sync({});
  expect([source.outputs.blockOf(lock), source.outputs.outputs]).toEqual([1n, []]);
});

test("closing the wallet stops a recovery", async () => {
  appendEmptyBlocks(250);
  const wallet = await open();
  const recovery = wallet.recover({ onProgress: () => void wallet.close() });
  await expect(recovery).rejects.toMatchObject({ name: "AbortError" });
});

test("over a ledger, recovery is a sync", async () => {
  payWithoutHint(0n, 1n);
  await using wallet = await openWallet({ account, network });
  expect(await wallet.recover()).toMatchObject({ coverage: { kind: "allBlocks" }, blockCount: 2n });
});
