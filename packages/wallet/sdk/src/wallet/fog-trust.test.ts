import { AccountKey } from "@mobilecoin-ts/account";
import { describe, expect, onTestFinished, test } from "vitest";
import { mainnet } from "../network/mainnet.ts";
import { SimulatedPhone } from "../react-native/testing/simulated-phone.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import { serveWallets } from "../worker/serve-wallets.ts";
import { openWallet } from "./open-wallet.ts";
import type { OpenWallet } from "./opened-wallet.ts";
import * as outsideNode from "./verified-blocks.ts";

const REMEDY = /trusts Fog.*`verifyBlocks: true`.*`verifyBlocks: false`/;
const INVALID = { state: "invalid", why: "encoding" };

const network = await MemoryFogNetwork.create();
const account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
network.fund(account.defaultSubaddress, [5n]);

const READS: Readonly<Record<string, (wallet: OpenWallet) => Promise<unknown>>> = {
  paidRequests: async (wallet) => wallet.snapshot.paidRequests(),
  receivedOutputs: (wallet) => Array.fromAsync(wallet.receivedOutputs()),
  verifyReceipt: (wallet) => wallet.verifyReceipt("not a receipt"),
};

describe.each(Object.entries(READS))("%s", (name, read) => {
  test.each([
    ["a spend key", account],
    ["a view key", account.viewAccountKey()],
  ])("throws in Node.js if a wallet with %s trusts Fog by default", async (_kind, keys) => {
    await using wallet = await openWallet({ account: keys, network: network.fog });
    await wallet.sync();
    await expect(read(wallet)).rejects.toThrow(TypeError);
    await expect(read(wallet)).rejects.toThrow(`cannot call \`${name}\``);
    await expect(read(wallet)).rejects.toThrow(REMEDY);
  });

  test("works if the app has chosen to trust Fog, or reads a ledger", async () => {
    for (const options of [{ network: network.fog, verifyBlocks: false }, { network }]) {
      await using wallet = await openWallet({ account, ...options });
      await wallet.sync();
      await expect(read(wallet)).resolves.toBeDefined();
    }
  });
});

test("an earlier snapshot needs the same choice", async () => {
  await using wallet = await openWallet({ account, network: network.fog });
  const earlier = (await wallet.sync()).at(0n);
  expect(() => earlier.paidRequests()).toThrow(REMEDY);
});

test("a worker in Node.js needs the same choice", async () => {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ account, network: network.fog, store: memoryStore() }, port2);
  port2.start();
  onTestFinished(() => port1.close());
  const options = { account: "the worker's", network: mainnet, worker: port1 };

  await using wallet = await openInWorker(options);
  await expect(wallet.verifyReceipt("not a receipt")).rejects.toThrow(REMEDY);
  await expect(wallet.snapshot.paidRequests()).rejects.toThrow(REMEDY);

  await using trusting = await openInWorker({ ...options, verifyBlocks: false });
  expect(await trusting.verifyReceipt("not a receipt")).toEqual(INVALID);
});

test("a React Native wallet needs no choice, even if its tests run in Node.js", async () => {
  await using wallet = await new SimulatedPhone(network.fog).open({
    account: { rootEntropy: new Uint8Array(32) },
    store: memoryStore(),
  });
  expect(await wallet.verifyReceipt("not a receipt")).toEqual(INVALID);
});

test("no other runtime counts as a server", () => {
  expect(outsideNode.CAN_VERIFY_BLOCKS).toBe(false);
});
