import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { beforeEach, expect, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { FEE, MOB } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { FogNetwork } from "./fog-network.ts";

const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const SPENDS: [string, (wallet: OpenWallet) => Promise<unknown>][] = [
  ["a payment", (wallet) => wallet.prepareUnsigned(invoice)],
  ["an offer", (wallet) => wallet.swaps.offer(MOB, { value: 5000n, tokenId: 1n })],
];

let network: MemoryFogNetwork;
let account: AccountKey;
let fog: FogNetwork;
let now: number;
/** Runs before the next Fog view query, once the prefetched responses have arrived. */
let duringSync: (() => unknown) | undefined;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.fund(invoice.to, Array<bigint>(10).fill(1n));
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  now = 0;
  fog = new FogNetwork({
    isDevnet: true,
    async queryView(request) {
      await new Promise(setImmediate);
      await duringSync?.();
      duringSync = undefined;
      return network.view.query(request);
    },
    fogLedger: network.ledgerService.client,
    consensus: {
      propose: (tx) => network.propose(tx),
      async lastBlockInfo() {
        const state = await network.networkState();
        return { ...state, blockIndex: state.blockCount - 1n };
      },
    },
    reports: { resolverFor: (addresses, tombstoneBlock) => network.fogResolver(addresses, tombstoneBlock) },
    clock: { ...systemClock, now: () => now },
  });
});

const open = () => openWallet({ account, network: fog });
const fund = () => network.fund(account.defaultSubaddress, [5n * MOB]);

test.each(SPENDS)("the mixins of %s include outputs that arrived during its sync", async (_, spend) => {
  await using wallet = await open();
  fund();
  await wallet.sync();
  duringSync = () => network.fund(invoice.to, Array<bigint>(30).fill(1n));
  const rings = vi.spyOn(fog, "provenTxOuts");
  await spend(wallet);
  // The input has index 10. Only one of 847 million possible rings has no newer member.
  expect(rings.mock.lastCall?.[0].some((index) => index > 10n)).toBe(true);
});

test.each(SPENDS)("the requests of %s do not reveal that its input has just arrived", async (_, spend) => {
  network.fund(invoice.to, [1n]);
  const queries = vi.spyOn(network.ledgerService.client, "checkKeyImages");
  const observe = async (before: () => unknown, during: () => unknown) => {
    account = AccountKey.random(undefined, account.fog);
    await using wallet = await open();
    before();
    await wallet.sync();
    duringSync = during;
    queries.mockClear();
    await spend(wallet);
    return queries.mock.calls.map(([keyImages]) => keyImages.length);
  };
  const fundOther = () => network.fund(invoice.to, [1n]);
  expect(await observe(fundOther, fund)).toEqual(await observe(fund, fundOther));
});

test.each(SPENDS)("%s requests no ring if a Fog key is unavailable", async (_, spend) => {
  await using wallet = await open();
  fund();
  await wallet.sync();
  network.reports.reports = [];
  const rings = vi.spyOn(fog, "provenTxOuts");
  await expect(spend(wallet)).rejects.toMatchObject({ code: "FogKeyUnavailable" });
  expect(rings).not.toHaveBeenCalled();
});

test("a failed prefetch does not hide a lack of funds", async () => {
  await using wallet = await open();
  network.reports.reports = [];
  await expect(wallet.prepare(invoice)).rejects.toMatchObject({ code: "InsufficientFunds" });
});

test("the fees and Fog keys are requested again after a slow sync", async () => {
  await using wallet = await open();
  fund();
  await network.publishKey(5n);
  duringSync = () => {
    now += 10_001;
    network.minimumFees = new Map([[0n, 2n * FEE]]);
    return network.publishKey(20n);
  };
  expect(await wallet.prepareUnsigned(invoice)).toMatchObject({ fee: 2n * FEE, tombstoneBlock: 20n });
});

test("the height is requested again if blocks were downloaded after the sync", async () => {
  await using wallet = await open();
  fund();
  await wallet.prepare(invoice, { idempotencyKey: "first" });
  const built = await wallet.transaction("first");
  if (built !== undefined && "tx" in built) await network.propose(built.tx);
  const { client } = network.ledgerService;
  vi.spyOn(client, "blocks").mockImplementationOnce((...call) => {
    for (let block = 0; block < 5; block++) network.fund(invoice.to, [1n]);
    return client.blocks(...call);
  });
  const { tombstoneBlock } = await wallet.prepareUnsigned(invoice, {
    idempotencyKey: "second",
    tombstoneDistance: 3n,
  });
  expect(tombstoneBlock).toBe((await network.networkState()).blockCount + 3n);
});

test("the Fog keys are requested again if several blocks arrived during the sync", async () => {
  await using wallet = await open();
  await network.publishKey(5n);
  duringSync = () => {
    for (let block = 0; block < 4; block++) fund();
    return network.publishKey(20n);
  };
  expect(await wallet.prepareUnsigned(invoice)).toMatchObject({ tombstoneBlock: 20n });
});

test.each(["full", "view-only"])("a %s wallet sends no keys to the Fog of another ledger", async (kind) => {
  const options = { account: kind === "full" ? account : account.viewAccountKey(), store: memoryStore() };
  {
    await using wallet = await openWallet({ ...options, network: fog });
    await wallet.sync();
  }
  const other = await MemoryFogNetwork.create();
  for (let block = 0; block < 3; block++) other.fund(account.defaultSubaddress, [MOB]);
  const { client } = other.ledgerService;
  const queries = vi.spyOn(client, "checkKeyImages");
  // The ledger check finishes after all other requests.
  vi.spyOn(other.fog, "provenTxOuts").mockImplementation(async (indices) => {
    await new Promise(setImmediate);
    return client.provenTxOuts(indices);
  });
  await using wallet = await openWallet({ ...options, network: other.fog });
  await expect(wallet.sync()).rejects.toMatchObject({ code: "StoredState" });
  expect([...other.view.queries, ...queries.mock.calls.map(([keyImages]) => keyImages.length)]).toEqual([0]);
  expect(wallet.blockCount).toBe(1n);
});
