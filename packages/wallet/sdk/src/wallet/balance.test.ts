import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { mainnet } from "../network/mainnet.ts";
import { SimulatedPhone } from "../react-native/testing/simulated-phone.ts";
import { parseViewKeys } from "../signing/view-keys.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { MOB } from "../testing/people.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import { serveWallets } from "../worker/serve-wallets.ts";
import { openWallet } from "./open-wallet.ts";
import { WalletCore } from "./wallet-core.ts";

const account = { rootEntropy: new Uint8Array(32).fill(1) };
const address = AccountKey.fromRootEntropy(account.rootEntropy).defaultSubaddress;
/** With this interval, a stream syncs only once during a test. */
const ONCE = { pollInterval: 3_600_000 };
const mob = (count: bigint) => ({ value: count * MOB, tokenId: 0n });

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = new MemoryLedger();
  ledger.fund(address, [3n * MOB]);
});

function spyOnSyncs() {
  const syncs = vi.spyOn(WalletCore.prototype, "syncAndCompare");
  onTestFinished(() => syncs.mockRestore());
  return syncs;
}

function openWorker() {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ network: ledger }, port2);
  port2.start();
  onTestFinished(() => port1.close());
  return openInWorker({ account, network: mainnet, worker: port1 });
}

const KINDS = [
  { kind: "direct", open: () => openWallet({ account, network: ledger }) },
  { kind: "worker", open: openWorker },
  { kind: "React Native", open: () => new SimulatedPhone(ledger).open({ account }) },
];

test.each(KINDS)("a $kind wallet syncs before it reports a balance", async ({ open }) => {
  await using wallet = await open();
  expect(await wallet.balance()).toEqual({ total: mob(3n), spendable: mob(3n), unverified: mob(0n) });
  ledger.fund(address, [7n], 1n);
  expect((await wallet.balance(1n)).total).toEqual({ value: 7n, tokenId: 1n });
  expect(wallet.snapshot.blockCount).toBe(2n);
});

test.each(KINDS)("a $kind wallet adds no sync inside an event loop, and syncs after it", async ({ open }) => {
  await using wallet = await open();
  const syncs = spyOnSyncs();
  for await (const _ of wallet.events(ONCE)) {
    ledger.fund(address, [MOB]);
    expect((await wallet.balance()).total).toEqual(mob(3n));
    expect(syncs).toHaveBeenCalledTimes(1);
    break;
  }
  expect((await wallet.balance()).total).toEqual(mob(4n));
});

test("the hooks' stream, which runs its syncs in the page, also keeps the balance current", async () => {
  await using wallet = await openWorker();
  const syncs = spyOnSyncs();
  for await (const _ of wallet.events({ runSync: async () => void (await wallet.sync()) })) {
    expect((await wallet.balance()).total).toEqual(mob(3n));
    break;
  }
  expect(syncs).toHaveBeenCalledTimes(1);
});

test("a restarted engine does not report its unsynced state", async () => {
  const phone = new SimulatedPhone(ledger);
  await using wallet = await phone.open({ account });
  for await (const _ of wallet.events(ONCE)) {
    phone.view.terminate();
    expect((await wallet.balance()).total).toEqual(mob(3n));
    break;
  }
});

test("a view-only wallet reports its funds as unverified", async () => {
  await using owner = await openWallet({ account, network: ledger });
  await using wallet = await openWallet({ account: parseViewKeys(owner.viewKeysFile()), network: ledger });
  expect(await wallet.balance()).toMatchObject({ total: mob(0n), unverified: mob(3n) });
});

test("streams that do not sync the wallet do not count", async () => {
  await using wallet = await openWallet({ account, network: ledger });
  wallet.events();
  void wallet.events({ pollInterval: Number.POSITIVE_INFINITY }).next();
  await wallet.events({ signal: AbortSignal.abort() }).next();
  expect((await wallet.balance()).total).toEqual(mob(3n));

  const stop = new AbortController();
  await wallet.events({ ...ONCE, signal: stop.signal }).next();
  await wallet.balance();
  ledger.fund(address, [MOB]);
  stop.abort();
  expect((await wallet.balance()).total).toEqual(mob(4n));
});

test("waits for a stream's first sync instead of reporting an older snapshot", async () => {
  await using wallet = await openWallet({ account, network: ledger });
  await wallet.sync();
  ledger.fund(address, [MOB]);
  const syncs = spyOnSyncs();
  void wallet.events(ONCE).next();
  expect((await wallet.balance()).total).toEqual(mob(4n));
  expect(syncs).toHaveBeenCalledTimes(1);
});

test("syncs if the stream ends before its first sync has finished", async () => {
  await using wallet = await openWallet({ account, network: ledger });
  const stop = new AbortController();
  void wallet.events({ signal: stop.signal }).next();
  const balance = wallet.balance();
  stop.abort();
  expect((await balance).total).toEqual(mob(3n));
});

test("throws the error of a stream's failed sync, until a sync succeeds", async () => {
  await using wallet = await openWallet({ account, network: ledger });
  const failure = new Error("offline");
  const reads = vi.spyOn(ledger, "blocks").mockImplementation(() => {
    throw failure;
  });
  const syncs = spyOnSyncs();
  void wallet.events(ONCE).next();
  await expect(wallet.balance()).rejects.toBe(failure);
  await expect(wallet.balance()).rejects.toBe(failure);
  expect(syncs).toHaveBeenCalledTimes(1);
  reads.mockRestore();
  await wallet.sync();
  expect((await wallet.balance()).total).toEqual(mob(3n));
});

test("does not report zero for a ledger that has no blocks yet", async () => {
  await using wallet = await openWallet({ account, network: new MemoryLedger() });
  await expect(wallet.balance()).rejects.toMatchObject({ code: "ServiceUnavailable", retryable: true });
});

test.each(KINDS)("a $kind wallet rejects an invalid token id before it syncs", async ({ open }) => {
  await using wallet = await open();
  await expect(wallet.balance(-1n)).rejects.toMatchObject({ code: "InvalidPayment" });
  expect(wallet.blockCount).toBe(0n);
});
