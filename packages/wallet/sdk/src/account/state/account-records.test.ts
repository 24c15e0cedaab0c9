import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { beforeEach, describe, expect, test } from "vitest";
import { parseViewKeys } from "../../signing/view-keys.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import type { Store } from "../../store/store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { FEE, MOB, QUICKLY } from "../../testing/people.ts";
import { type OpenWalletOptions, openWallet, storeSecretOf } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";

let network: MemoryFogNetwork;
let account: AccountKey;
let store: Store;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  const fog = network.reports.fogAt("insecure-fog://127.0.0.1:4");
  account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3), fog);
  store = memoryStore();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
});

type Mode = "Fog" | "a ledger";

const open = (mode: Mode, options: Partial<OpenWalletOptions> = {}) =>
  openWallet({ account, store, network: mode === "Fog" ? network.fog : network, ...options });

/** Opens a wallet, runs `action`, syncs and closes it. Returns the last snapshot. */
async function session(
  mode: Mode,
  action: (wallet: OpenWallet) => unknown = () => {},
  options: Partial<OpenWalletOptions> = {},
) {
  await using wallet = await open(mode, options);
  await action(wallet);
  return await wallet.sync();
}

const recover = (wallet: OpenWallet) => wallet.recover();

/** Pays the account without a Fog hint, and appends empty blocks. */
function payWithoutHint(value: bigint, subaddress = 0n, emptyBlocks = 3): void {
  const { txOut } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value, tokenId: 0n },
    recipient: account.subaddress(subaddress),
    eFogHint: fakeFogHint(),
  });
  network.append([txOut]);
  for (let i = 0; i < emptyBlocks; i++) network.append([]);
}

describe.each<Mode>(["Fog", "a ledger"])("over %s", (mode) => {
  test.each<Mode>(["Fog", "a ledger"])("an issued subaddress survives another tab, over %s", async (next) => {
    const [first, second] = [await open(mode), await open(mode)];
    first.trackSubaddresses(500n);
    await first.close();
    second.trackSubaddresses(700n);
    await second.sync();
    await second.close();
    network.fund(account.subaddress(500n), [5n]);
    network.fund(account.subaddress(700n), [2n]);
    expect((await session(next)).balance().total).toBe(7n);
  });

  test("an earlier firstBlock corrects a late one, and an older tab does not undo that", async () => {
    payWithoutHint(9n);
    expect((await session(mode, recover, { firstBlock: 3n })).balance().total).toBe(0n);
    expect((await session(mode)).coverage).toMatchObject({ firstBlock: 3n });
    const stale = await open(mode);
    {
      await using wallet = await open(mode, { firstBlock: 0n });
      expect(wallet.snapshot.coverage.kind).toBe(mode === "Fog" ? "fogOnly" : "allBlocks");
      expect((await wallet.recover()).balance().total).toBe(9n);
    }
    network.append([]);
    await stale.recover();
    await stale.close();
    expect((await session(mode, undefined, { firstBlock: 3n })).balance().total).toBe(9n);
  });

  test.each([undefined, 3n])("view keys skip no funds if firstBlock is %s", async (firstBlock) => {
    payWithoutHint(9n);
    await using wallet = await open(mode, firstBlock === undefined ? {} : { firstBlock });
    for (const step of [() => wallet.sync(), () => wallet.recover()]) {
      await step();
      await using watcher = await openWallet({ account: parseViewKeys(wallet.viewKeysFile()), network });
      expect((await watcher.sync()).balance().unverified).toBe(9n);
    }
  });
});

test("a recovery survives another tab and a session over a ledger", async () => {
  payWithoutHint(9n);
  const other = await open("Fog");
  await session("Fog", recover);
  await other.sync();
  await other.close();
  await session("a ledger");
  const snapshot = await session("Fog");
  expect([snapshot.coverage.kind, snapshot.balance().total]).toEqual(["recovered", 9n]);
  await session("Fog", undefined, { rescan: true });
  expect((await session("Fog")).coverage.kind).toBe("fogOnly");
});

test("the progress of a recovery survives another tab", async () => {
  payWithoutHint(9n, 0n, 250);
  const other = await open("Fog");
  const stop = new AbortController();
  const reached: bigint[] = [];
  const onProgress = ({ blocks }: { readonly blocks: bigint }) => {
    reached.push(blocks);
    stop.abort();
  };
  await session("Fog", (wallet) => wallet.recover({ signal: stop.signal, onProgress }).catch(() => {}));
  await other.sync();
  await other.close();
  await session("Fog", (wallet) => wallet.recover({ onProgress }));
  expect(reached[1]).toBeGreaterThan(reached[0]!);
});

test("Fog is queried for subaddresses on which a recovery found funds", async () => {
  payWithoutHint(5n, 7n);
  await session("Fog", recover);
  network.fund(account.subaddress(7n), [20n]);
  expect((await session("Fog")).balance().total).toBe(25n);
});

test("subaddresses beyond the Fog limit that a ledger wallet issued are left to recovery", async () => {
  await session("a ledger", (wallet) => wallet.trackSubaddresses({ from: 0n, to: 3000n }));
  network.fund(account.subaddress(999n), [1n]);
  network.fund(account.subaddress(2999n), [2n]);
  await using wallet = await open("Fog");
  expect((await wallet.sync()).balance().total).toBe(1n);
  expect((await wallet.recover()).balance().total).toBe(3n);
}, 60_000);

test.each<Mode>(["Fog", "a ledger"])("a store cannot be used with another ledger, over %s", async (mode) => {
  const pay = (wallet: OpenWallet) =>
    wallet.pay({ to: wallet.address, amount: 1n }, { idempotencyKey: "rent" });
  const first = network;
  first.fund(AccountKey.random().defaultSubaddress, Array(30).fill(1n));
  first.fund(account.defaultSubaddress, [MOB]);
  await session(mode, async (wallet) => (await pay(wallet)).confirmed(QUICKLY));

  network = await MemoryFogNetwork.create();
  for (let block = 0; block < 9; block++) network.fund(AccountKey.random().defaultSubaddress, [1n]);
  {
    await using wallet = await open(mode);
    await expect(wallet.sync()).rejects.toMatchObject({ code: "StoredState" });
    await expect(pay(wallet)).rejects.toMatchObject({ code: "StoredState" });
  }
  network = first;
  expect((await session(mode)).balance().total).toBe(MOB - FEE);
});

test("a store cannot be used with a fork of its ledger", async () => {
  const origin = network.newest;
  network.fund(account.defaultSubaddress, [MOB]);
  await session("a ledger");
  network = await MemoryFogNetwork.create();
  network.append([origin]);
  network.fund(account.defaultSubaddress, [1n]);
  await expect(session("a ledger")).rejects.toMatchObject({ code: "StoredState" });
});

test("key images that one view-only wallet accepted survive another on the same store", async () => {
  network.fund(account.defaultSubaddress, [7n]);
  await using signer = await open("a ledger", { store: memoryStore() });
  const viewOnly = { account: parseViewKeys(signer.viewKeysFile()) };
  {
    await using watcher = await open("a ledger", viewOnly);
    await watcher.sync();
    const accept = async (wallet: OpenWallet) =>
      wallet.acceptKeyImages(signer.fulfillSignerRequest((await wallet.keyImageRequest())!));
    await session("a ledger", accept, viewOnly);
    network.append([]);
    await watcher.sync();
  }
  expect((await session("a ledger", undefined, viewOnly)).balance().total).toBe(7n);
});

test("an open payment identifies the ledger of a store that has no binding", async () => {
  network.fund(AccountKey.random().defaultSubaddress, Array(30).fill(1n));
  network.fund(account.defaultSubaddress, [MOB]);
  await session("Fog", (wallet) => wallet.prepare({ to: wallet.address, amount: 1n }));
  await new SealedStore({ store, secret: storeSecretOf(account) }).update("ledger", "", () => undefined);

  network = await MemoryFogNetwork.create();
  network.fund(AccountKey.random().defaultSubaddress, Array(40).fill(1n));
  await expect(session("Fog")).rejects.toMatchObject({ code: "StoredState" });
});

test("change on another subaddress is found after a crash, and by a tab that was already open", async () => {
  network.fund(AccountKey.random().defaultSubaddress, Array(30).fill(1n));
  network.fund(account.defaultSubaddress, [MOB]);
  await using tab = await open("Fog");
  await using payer = await open("Fog");
  await payer.sync();
  await (await payer.pay({ to: payer.address, amount: 1n }, { changeTo: 7n })).confirmed(QUICKLY);
  // The payer has not been closed, so it has not saved its state since.
  expect((await session("Fog")).balance().total).toBe(MOB - FEE);
  expect((await tab.sync()).balance().total).toBe(MOB - FEE);
});
