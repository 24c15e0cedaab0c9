import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { beforeEach, describe, expect, test } from "vitest";
import { mainnet } from "../network/mainnet.ts";
import { signNetwork } from "../network/signed-network.ts";
import type { NetworkUpdate } from "../network/stored-network.ts";
import { testnet } from "../network/testnet.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { updatedNetwork } from "../worker/index.ts";
import { serveWallets } from "../worker/serve-wallets.ts";
import { updateNetworkOn } from "./open-wallet.ts";
import { SimulatedPhone } from "./testing/simulated-phone.ts";

const OPERATOR = new Uint8Array(32).fill(1);
const STRANGER = new Uint8Array(32).fill(2);
const OLD = { ...mainnet, asOf: "2099-01-01" };
const NEW = { ...mainnet, asOf: "2099-01-02", consensus: ["mc://new.example.com/"] };
const sign = (network = mainnet, key = OPERATOR) =>
  signNetwork(network, { privateKeys: [key], expires: "2099-12-31" });

let store: Store;
beforeEach(() => {
  store = memoryStore();
});

function inWorker({ network, signedFile, keys, options }: NetworkUpdate) {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ store }, port2);
  port2.start();
  return updatedNetwork(network, signedFile, keys, { ...options, store: "network", worker: port1 }).finally(
    () => port1.close(),
  );
}

const inWebView = (update: NetworkUpdate) =>
  updateNetworkOn(new SimulatedPhone(new MemoryLedger()).platform, update, store);

describe.each([
  ["worker", inWorker],
  ["WebView", inWebView],
])("updatedNetwork in a %s", (_, run) => {
  const apply = (signedFile?: string, changes: Partial<NetworkUpdate> = {}) =>
    run({ network: mainnet, signedFile, keys: [ed25519PublicKey(OPERATOR)], options: {}, ...changes });

  test("keeps the newest description after a race, after a replay and offline", async () => {
    expect(await apply()).toEqual(mainnet);
    await Promise.all([apply(sign(NEW)), apply(sign(OLD))]);
    expect(await apply(sign(OLD))).toEqual(NEW);
    await apply(sign({ ...testnet, asOf: "2099-05-05" }), { network: testnet });
    expect(await apply()).toEqual(NEW);
    const network = { ...mainnet, asOf: "2099-02-01" };
    expect(await apply(undefined, { network })).toEqual(network);
  });

  test("rejects invalid files, and keeps an accepted file after it expires", async () => {
    const later = { options: { time: new Date("2100-01-01") } };
    await apply(sign(OLD));
    await expect(apply(sign(NEW), later)).rejects.toMatchObject({ data: { reason: "expired" } });
    await expect(apply(sign(NEW, STRANGER))).rejects.toMatchObject({ code: "NetworkNotTrusted" });
    await expect(apply("<html>")).rejects.toMatchObject({ code: "InvalidNetwork" });
    await expect(apply(undefined, { keys: [new Uint8Array(31)] })).rejects.toThrow("invalid keys");
    expect(await apply(undefined, later)).toEqual(OLD);
  });

  test("ignores a stored file whose signer is no longer pinned", async () => {
    await apply(sign(NEW, STRANGER), { keys: [ed25519PublicKey(STRANGER)] });
    expect(await apply()).toEqual(mainnet);
    expect(await apply(sign(OLD))).toEqual(OLD);
  });
});
