import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test, vi } from "vitest";
import { fileStore } from "../files/file-store.ts";
import { lmdbStore } from "../files/lmdb-store.ts";
import { mainnet } from "../network/mainnet.ts";
import { sqliteStore } from "../react-native/sqlite-store.ts";
import { SimulatedPhone } from "../react-native/testing/simulated-phone.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import { type OwnOptions, serveWallets } from "../worker/serve-wallets.ts";
import { indexedDbStore } from "./indexed-db-store.ts";
import { memoryStore } from "./memory-store.ts";
import type { Store } from "./store.ts";

test.each([
  ["memoryStore", () => memoryStore()],
  ["fileStore", fileStore],
  ["lmdbStore", lmdbStore],
  ["indexedDbStore", indexedDbStore],
  ["sqliteStore", (name: string) => sqliteStore(name)],
])("`await using` closes a %s", async (_name, create) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "store-"));
  const store = create(directory.path);
  const close = vi.spyOn(store, "close");
  {
    await using _declared = store;
  }
  expect(close).toHaveResolvedTimes(1);
});

const account = generateMnemonic();
const network = new MemoryLedger();

function openOnPage(own: OwnOptions, options: { readonly store?: Store }) {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  serveWallets({ network, ...own }, port2);
  port2.start();
  return openInWorker({ account, network: mainnet, worker: port1, ...options });
}

test.each([
  ["a direct wallet", (store: Store) => openWallet({ account, network, store })],
  ["a worker wallet with the page's store", (store: Store) => openOnPage({}, { store })],
  ["a worker wallet with the worker's store", (store: Store) => openOnPage({ store }, {})],
  ["a React Native wallet", (store: Store) => new SimulatedPhone(network).open({ account, store })],
])("%s accepts a store with only four methods, and never closes it", async (_name, open) => {
  const { get, update, names } = memoryStore();
  const close = vi.fn(async () => {});
  await (await open({ get, update, names, close })).close();
  await expect(
    open({ get: () => Promise.reject(new Error("unreadable")), update, names, close }),
  ).rejects.toThrow();
  expect(close).not.toHaveBeenCalled();
});
