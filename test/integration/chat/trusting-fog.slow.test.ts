import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import { AccountKey } from "@mobilecoin-ts/account";
import { mainnet, memoryStore, openChat, openWallet } from "@mobilecoin-ts/client";
import type { FogAccess, LedgerAccess } from "@mobilecoin-ts/sdk";
import { openWallet as openInWorker } from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import { expect, onTestFinished, test, vi } from "vitest";
import { startScan } from "../../../packages/wallet/sdk/src/files/verified-wallet.ts";
import { SimulatedPhone } from "../../../packages/wallet/sdk/src/react-native/testing/simulated-phone.ts";
import { SealedStore } from "../../../packages/wallet/sdk/src/store/sealed-store.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { storeSecretOf } from "../../../packages/wallet/sdk/src/wallet/open-wallet.ts";
import { openVerifiedBlocks } from "../../../packages/wallet/sdk/src/wallet/verified-blocks.ts";
import { connectVerified } from "../../testkit/network/verified-blocks.ts";
import { DOMAIN, KINDS, ROOM } from "./messenger.ts";

async function readRoom(kind: (typeof KINDS)[number], network: FogAccess | LedgerAccess, extra: object = {}) {
  const options = { account: { rootEntropy: new Uint8Array(32) }, ...extra };
  const store = memoryStore();
  const openers = {
    direct: () => openWallet({ ...options, network, store }),
    "React Native": () => new SimulatedPhone(network).open({ ...options, store }),
    worker() {
      const { port1, port2 } = new MessageChannel();
      serveWallets({ network, store }, port2);
      port2.start();
      onTestFinished(() => port1.close());
      return openInWorker({ ...options, network: mainnet, worker: port1 });
    },
  };
  const wallet = await openers[kind]();
  const chat = openChat(wallet, { domain: DOMAIN, user: "bot", send() {} });
  onTestFinished(() => chat.close().then(() => wallet.close()));
  const room = await chat.read(ROOM, []);
  expect(await chat.read(ROOM, [])).toBe(room);
  return room;
}

test.each(KINDS)(
  "a %s wallet lists payments from Fog only if the app has chosen to trust it",
  async (kind) => {
    const ledger = await MemoryFogNetwork.create();
    const room = await readRoom(kind, ledger.fog);
    expect(() => room.received).toThrow(/`verifyBlocks: true`.*`verifyBlocks: false`/);
    expect(() => room.unattributed).toThrow("cannot read `unattributed`");
    expect(inspect(room, { showHidden: true })).toContain("payees");
    expect(JSON.parse(JSON.stringify(room))).toEqual({ bubbles: [], payees: [], isAddressShared: false });
    expect({ ...room }).not.toHaveProperty("received");
    deepStrictEqual({ ...room }, room);

    expect((await readRoom(kind, ledger.fog, { verifyBlocks: false })).received).toEqual([]);
    expect((await readRoom(kind, ledger)).received).toEqual([]);
  },
);

test("verifyBlocks accepts a ledger, and rejects other values and other runtimes", async () => {
  const ledger = await MemoryFogNetwork.create();
  expect((await readRoom("direct", ledger, { verifyBlocks: true })).received).toEqual([]);
  await expect(readRoom("direct", ledger, { verifyBlocks: "false" })).rejects.toThrow("verifyBlocks");
  await expect(readRoom("React Native", ledger, { verifyBlocks: true })).rejects.toThrow("needs Node.js");
  const { account, records } = await createStore();
  const options = { account, records, network: mainnet, connect: {}, rescan: false };
  await expect(openVerifiedBlocks(options)).rejects.toThrow("needs Node.js");
});

async function createStore() {
  const ledger = await MemoryFogNetwork.create();
  const account = AccountKey.random();
  for (let i = 0; i < 3; i++) ledger.fund(AccountKey.random().defaultSubaddress, [1n]);
  const store = memoryStore();
  const records = new SealedStore({ store, secret: storeSecretOf(account), onDamage() {} });
  const access = connectVerified(ledger, ledger.fog);
  const start = (firstBlock?: bigint, rescan = false) =>
    startScan(access, { account, records, firstBlock, rescan });
  return { ledger, account, store, records, access, start };
}

test("a long chain needs a first block once, and only a rescan moves it forward", async () => {
  const { access, start } = await createStore();
  const state = await access.networkState();
  vi.spyOn(access, "networkState").mockResolvedValue({ ...state, blockCount: 4_000_000n });
  await expect(start()).rejects.toThrow("`firstBlock: 4000000n` if it has never been paid");
  expect(await start(9_000_000n)).toBe(4_000_000n);
  expect([await start(), await start(undefined, true)]).toEqual([4_000_000n, 4_000_000n]);
  expect([await start(7n), await start(8n), await start(9n, true), await start()]).toEqual([7n, 7n, 9n, 9n]);

  vi.spyOn(access, "networkState").mockRejectedValue(new Error("a restart must not need the nodes"));
  expect(await start(9n)).toBe(9n);
});

test("a short chain is scanned whole", async () => {
  expect(await (await createStore()).start()).toBe(0n);
});

test("a state that a view-only wallet read from Fog is discarded, and its oldest output starts the scan", async () => {
  const { ledger, account, store, access, start } = await createStore();
  const { blockCount } = await access.networkState();
  expect(await start(1n)).toBe(1n);
  ledger.fund(account.defaultSubaddress, [5n]);
  ledger.fund(AccountKey.random().defaultSubaddress, [1n]);
  const options = { account: account.viewAccountKey(), store };
  const overFog = await openWallet({ ...options, network: ledger.fog });
  expect((await overFog.sync()).balance().unverified).toBe(5n);
  await overFog.close();

  expect(await start(blockCount + 2n)).toBe(blockCount);
  await using wallet = await openWallet({ ...options, network: access });
  expect(wallet.snapshot.balance().unverified).toBe(0n);
  expect((await wallet.sync()).balance().unverified).toBe(5n);
});
