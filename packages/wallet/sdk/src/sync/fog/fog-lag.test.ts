import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { fakeFogHint } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import type { TransactionSigner } from "../../signing/transaction-signer.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const bob = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4));
const BEHIND = { code: "FogUnavailable", retryable: true };

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(bob.defaultSubaddress, Array<bigint>(25).fill(MOB));
});

const open = (store = memoryStore()) => openWallet({ account, network: network.fog, store });

/** Returns a function that makes Fog ledger report the size that it has now, until the returned mock is restored. */
async function captureLedger() {
  const { client } = network.ledgerService;
  const stale = await client.checkKeyImages([]);
  const checkKeyImages = client.checkKeyImages.bind(client);
  return () =>
    vi.spyOn(client, "checkKeyImages").mockImplementation(async (...call) => ({
      ...stale,
      spendings: (await checkKeyImages(...call)).spendings,
    }));
}

test.for([0n, MOB])(
  "a sync fails while Fog is too far behind to search a new subaddress with %s",
  async (value) => {
    const fallBehind = await captureLedger();
    network.fund((value > 0n ? account : bob).subaddress(5n), [MOB]);
    const store = memoryStore();
    const wallet = await open(store);
    await wallet.sync();
    const lag = fallBehind();
    expect((await wallet.sync()).freshness.ledger).toBe(1n);
    wallet.trackSubaddresses(5n);
    await expect(wallet.sync()).rejects.toMatchObject(BEHIND);
    await wallet.close();
    await using reopened = await open(store);
    await expect(reopened.sync()).rejects.toMatchObject(BEHIND);
    lag.mockRestore();
    expect((await reopened.sync()).balance().total).toBe(value);
  },
);

test("a reopened wallet keeps its balance while Fog ledger is behind", async () => {
  const fallBehind = await captureLedger();
  network.fund(account.defaultSubaddress, [MOB]);
  const store = memoryStore();
  {
    await using wallet = await open(store);
    await wallet.sync();
  }
  fallBehind();
  await using reopened = await open(store);
  expect((await reopened.sync()).balance().total).toBe(MOB);
});

test("a payment that reveals an older output's subaddress is synced if Fog ledger has its block first", async () => {
  await using giver = await walletOf(bob, network);
  const { code } = await giver.gifts.create({ value: MOB / 2n, tokenId: 0n });
  await using other = await open();
  await (await other.gifts.claim(code, { subaddress: 150n })).confirmed(QUICKLY);
  network.fund(bob.defaultSubaddress, [1n]);
  await using wallet = await openWallet({ account, network: network.fog, subaddresses: [60n] });
  const { blockCount } = await wallet.sync();
  network.isHeldBack = true;
  network.fund(account.subaddress(60n), [MOB]);
  network.feed("ledger");
  await wallet.sync();
  network.feed("view");
  const snapshot = await wallet.sync();
  expect([snapshot.blockCount, snapshot.outputs.length]).toEqual([blockCount + 1n, 2]);
});

test("a recovery waits for Fog view, and fails if it stays behind", async () => {
  network.isHeldBack = true;
  const hint = vi.spyOn(network, "hintFor").mockImplementation(() => fakeFogHint());
  network.fund(account.defaultSubaddress, [MOB]);
  hint.mockRestore();
  network.feed("ledger");
  const sleep = vi.fn(async () => {});
  await using wallet = await openWallet({ account, network: network.fog, clock: { ...systemClock, sleep } });
  await expect(wallet.recover()).rejects.toMatchObject(BEHIND);
  sleep.mockImplementation(async () => network.feed("view"));
  expect((await wallet.recover()).balance().total).toBe(MOB);
});

test.for(["before", "after"])(
  "a payment waits for Fog ledger if its input arrived %s the lag",
  async (when) => {
    network.fund((when === "before" ? account : bob).defaultSubaddress, [MOB]);
    const fallBehind = await captureLedger();
    network.fund((when === "after" ? account : bob).defaultSubaddress, [MOB]);
    await using wallet = await open();
    await wallet.sync();
    const lag = fallBehind();
    let waits = 0;
    network.onWait = () => {
      if (++waits === 3) lag.mockRestore();
    };
    await wallet.prepare({ to: bob.defaultSubaddress, amount: 1n });
    expect(waits).toBe(3);
  },
);

test.for([false, true])(
  "a view-only wallet with a signer sends the same queries (paid: %s)",
  async (isPaid) => {
    await using full = await walletOf(account, network);
    const signer: TransactionSigner = {
      sign: () => Promise.reject(new Error("not used")),
      keyImages: async () => (await full.sync()).outputs.map(({ keyImage }) => keyImage),
    };
    await using wallet = await openWallet({
      account: account.viewAccountKey(),
      network: network.fog,
      signer,
    });
    await wallet.sync();
    await wallet.sync();
    network.fund((isPaid ? account : bob).defaultSubaddress, [MOB]);
    const queries = vi.spyOn(network.ledgerService.client, "checkKeyImages");
    await wallet.sync();
    expect((await wallet.sync()).balance().total).toBe(isPaid ? MOB : 0n);
    expect(queries.mock.calls.map(([keyImages]) => keyImages.length)).toEqual([0, 32, 32, 0]);
  },
);
