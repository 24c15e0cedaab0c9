import { AccountKey } from "@mobilecoin-ts/account";
import { describe, expect, test } from "vitest";
import { SdkError } from "../../error.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { RecordCipher } from "../../store/record-cipher.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import type { Store } from "../../store/store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { type OpenWalletOptions, openWallet, storeSecretOf } from "../../wallet/open-wallet.ts";
import { ACCOUNT_STATE, recordIdOf } from "../state/account-records.ts";
import { decodeStoredState } from "../state/stored-state.ts";

const MOB = 10n ** 12n;
const keys = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const secret = storeSecretOf(keys);
const to = AccountKey.fromRootEntropy(new Uint8Array(32).fill(8)).defaultSubaddress;

describe.each(["a ledger", "Fog"])("a paged wallet over %s", (over) => {
  /** Creates an account that received 1, 2, 3 and 10 MOB in block 1, and spent the first three in block 2. */
  async function setUp() {
    const ledger = await MemoryFogNetwork.create();
    const account = keys.withFog(ledger.reports.fogAt("insecure-fog://127.0.0.1:4"));
    const network = over === "Fog" ? ledger.fog : ledger;
    const store = memoryStore();
    const open = (options: Partial<OpenWalletOptions> = {}) =>
      openWallet({
        account,
        network,
        store,
        gapLimit: 0n,
        verifyBlocks: false,
        history: "paged",
        historyChunkSize: 1,
        ...options,
      });
    const syncAndClose = async (options?: Partial<OpenWalletOptions>) => {
      await using wallet = await open(options);
      return await wallet.sync();
    };
    const countEntries = async () => {
      const bytes = await new SealedStore({ store, secret }).get(ACCOUNT_STATE, recordIdOf(over === "Fog"));
      const { archived, chunks, spent } = decodeStoredState(account.viewAccountKey(), bytes!).history;
      return { archived: archived.length, inline: chunks.length + spent.length };
    };
    const removeRecords = async (kind: string) => {
      const names = await store.names(new RecordCipher(secret).prefix(kind));
      expect(names).not.toEqual([]);
      for (const name of names) await store.update(name, () => undefined);
    };
    ledger.fund(to, new Array(8).fill(MOB));
    ledger.fund(account.defaultSubaddress, [MOB, 2n * MOB, 3n * MOB, 10n * MOB]);
    const spent = (await syncAndClose()).unspent.slice(0, 3);
    ledger.append(
      [],
      spent.map(({ keyImage }) => keyImage),
    );
    return { ledger, account, store, spent, open, syncAndClose, countEntries, removeRecords };
  }

  test("holds only unspent outputs, and shares its store with the default mode", async () => {
    const { ledger, open, syncAndClose, countEntries } = await setUp();
    await syncAndClose();
    expect(await countEntries()).toEqual({ archived: 3, inline: 0 });
    await using wallet = await open();
    const { snapshot } = wallet;
    expect(snapshot.unspent.map(({ amount }) => amount.value)).toEqual([10n * MOB]);
    expect(snapshot.at(3n).balancesBySubaddress().get(0n)?.get(0n)?.total).toBe(10n * MOB);
    for (const read of [() => snapshot.outputs, () => snapshot.paidRequests(), () => snapshot.at(2n)]) {
      expect(read).toThrow(expect.objectContaining({ code: "HistoryPaged" }));
    }
    const watched: unknown[] = [];
    wallet.watch({ output: ({ output }) => watched.push(output), payment: () => {} });
    ledger.append([], [snapshot.unspent[0]!.keyImage]);
    const full = await syncAndClose({ history: "full" });
    expect(full.outputs.map(({ spentIn }) => spentIn)).toEqual([2n, 2n, 2n, 3n]);
    expect(await countEntries()).toEqual({ archived: 0, inline: 4 });
    await syncAndClose();
    expect((await countEntries()).archived).toBeGreaterThanOrEqual(3);
    await wallet.sync();
    expect(watched).toMatchObject([{ spentIn: undefined }, { spentIn: 3n }]);
  });

  test("recognizes an archived lock and input, even after the key index is lost", async () => {
    const { ledger, spent, open, syncAndClose, removeRecords } = await setUp();
    await using other = await open({ store: memoryStore() });
    await other.pay({ to, amount: MOB }, { idempotencyKey: "order" });
    await syncAndClose();
    await removeRecords("history-keys");
    await using wallet = await open();
    await expect(wallet.pay({ to, amount: 2n * MOB }, { idempotencyKey: "order" })).rejects.toMatchObject({
      code: "IdempotencyKeyReused",
    });
    expect(await (await wallet.pay({ to, amount: MOB }, { idempotencyKey: "order" })).confirmed()).toBe(3n);
    await expect(
      wallet.pay({ to, amount: 1n }, { inputs: [spent[0]!.txOut.publicKey] }),
    ).rejects.toMatchObject({
      code: "SpentByAnotherPayment",
    });
    expect(ledger.proposed).toHaveLength(1);
  });

  test("reports a lost chunk, and rebuilds it by rescanning", async () => {
    const { open, syncAndClose, removeRecords } = await setUp();
    await syncAndClose();
    await removeRecords("history-chunk");
    await using wallet = await open();
    await expect(wallet.gifts.list()).rejects.toMatchObject({ code: "StoreDamaged" });
    await using full = await open({ history: "full" });
    expect([full.rebuilt, full.blockCount]).toEqual([[ACCOUNT_STATE], 0n]);
    await syncAndClose({ rescan: true });
    expect(await wallet.gifts.list()).toEqual([]);
  });

  if (over === "Fog") {
    test.each(["a recovery scan", "another Fog provider"])(
      "ignores archived outputs that %s reports",
      async (by) => {
        const { ledger, account, open, syncAndClose, countEntries } = await setUp();
        await syncAndClose();
        const moved = keys.withFog(ledger.reports.fogAt("insecure-fog://127.0.0.1:5"));
        const wallet = await open({
          account: by === "a recovery scan" ? account : moved,
          moveToFog: moved.fog,
        });
        if (by === "a recovery scan") await wallet.recover();
        expect((await wallet.sync()).balance().total).toBe(10n * MOB);
        await wallet.close();
        expect(await countEntries()).toEqual({ archived: 3, inline: 0 });
      },
    );
    return;
  }

  test("loses nothing if it is killed after any write", async () => {
    const { store, open } = await setUp();
    const copies: Store[] = [];
    const wallet = await open({
      store: {
        ...store,
        update: async (name, change) => {
          const value = await store.update(name, change);
          copies.push(await copyStore(store));
          return value;
        },
      },
    });
    await wallet.sync();
    await wallet.close();
    expect(copies.length).toBeGreaterThan(6);
    for (const copy of copies) {
      await using reopened = await open({ store: copy, history: "full" });
      expect(reopened.rebuilt).toEqual([]);
      expect((await reopened.sync()).outputs.map(({ spentIn }) => spentIn)).toEqual([2n, 2n, 2n, undefined]);
    }
  });

  test("saves its whole state if the archive cannot be written", async () => {
    const { store, open, countEntries } = await setUp();
    const prefix = new RecordCipher(secret).prefix("history-chunk");
    const update: Store["update"] = (name, change) =>
      name.startsWith(prefix)
        ? Promise.reject(new SdkError("StoreFull", "full"))
        : store.update(name, change);
    const wallet = await open({ store: { ...store, update } });
    await wallet.sync();
    await expect(wallet.close()).rejects.toMatchObject({ code: "StoreFull" });
    expect(await countEntries()).toEqual({ archived: 0, inline: 3 });
  });
});

async function copyStore(store: Store): Promise<Store> {
  const copy = memoryStore();
  for (const name of await store.names("")) {
    const value = await store.get(name);
    await copy.update(name, () => value);
  }
  return copy;
}
