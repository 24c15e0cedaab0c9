/** The move of a released wallet service store to SQL tables. `released-wallet-service.postgres.test.ts` checks the APIs afterwards. */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type FogAccess, memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { lmdbStore, readLmdbStore } from "@mobilecoin-ts/sdk/files";
import {
  backUpWalletService,
  openEngine,
  startWalletService,
  type WalletEngine,
} from "@mobilecoin-ts/wallet-service";
import { afterAll, beforeAll, expect, test } from "vitest";
import { MemoryFogNetwork } from "../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { describeReleases, extractArchive, listArchive, readExpected } from "./released.ts";

const ARCHIVE = "wallet-data.tar";

async function readAll({ reads, accounts, audit }: WalletEngine) {
  return {
    audit: await audit.read(0, 100),
    deposits: await reads.deposits(),
    logs: await Array.fromAsync(reads.transactionLogs()),
    balances: accounts.map((account) => account.balances()),
    addresses: await Array.fromAsync(reads.addresses(accounts[0]!.id), (address) => ({ ...address })),
    txos: await Array.fromAsync(reads.txos(accounts[0]!.id), (txo) => ({ ...txo })),
  };
}

/** Returns the version in a keyring record. Releases 0.2 and 0.3 reject any other than 1. */
const readKeyringVersion = async (store: Store) => (await store.get("keyring"))?.[1];

describeReleases(
  "Migration of the wallet service store",
  (released) => {
    let directory: string;
    const expected = readExpected(released).service;
    let network: FogAccess;

    beforeAll(async () => {
      // Without the network's height, the service never syncs, so it shows exactly what was stored.
      network = (await MemoryFogNetwork.create()).fog;
      network.networkState = () => Promise.reject(new Error("the network is unreachable"));
      directory = mkdtempSync(join(tmpdir(), "released-"));
      extractArchive(released, ARCHIVE, directory);
    });
    afterAll(() => rmSync(directory, { recursive: true, force: true }));

    async function copyToMemory(): Promise<Store> {
      const store = memoryStore();
      for await (const { name, bytes } of readLmdbStore(join(directory, "service/wallet")))
        await store.update(name, () => bytes);
      return store;
    }

    async function openAndRead(store: Store) {
      await using engine = await openEngine({ store, network, passphrase: expected.passphrase });
      return await readAll(engine);
    }

    test("loses nothing if it stops after any write", async () => {
      const whole = await openAndRead(await copyToMemory());
      expect(whole.logs).toMatchObject([{ id: expected.logId, status: "succeeded" }]);
      expect(whole.balances[0]?.get(0n)).toMatchObject({
        unspent: BigInt(expected.unspent),
        secreted: 3n * 10n ** 12n,
      });
      expect([whole.audit, whole.deposits].map(({ length }) => length > 0)).toEqual([true, true]);

      // Each start applies one more write than the last, and continues from what the earlier ones left.
      const store = await copyToMemory();
      let stops = 0;
      for (let isDone = false; !isDone; stops++) {
        let writes = stops + 1;
        const update: Store["update"] = (name, change) =>
          writes-- > 0 ? store.update(name, change) : Promise.reject(new Error("killed"));
        const dying = {
          get: store.get.bind(store),
          names: store.names.bind(store),
          close: async () => {},
          update,
        };
        isDone = await openAndRead(dying).then(
          () => true,
          (error: unknown) => !String(error).includes("killed") && Promise.reject(error),
        );
        expect(await readKeyringVersion(store)).toBe(2);
      }
      expect(stops).toBeGreaterThan(3);
      expect(await openAndRead(store)).toEqual(whole);
    });

    test("moves a directory to SQLite only with the right passphrase, and leaves it unusable for older releases", async () => {
      const folder = join(directory, "copy");
      cpSync(join(directory, "service"), folder, { recursive: true });
      const start = (passphrase: string) =>
        startWalletService({ folder, passphrase, network, port: 0, noApiKey: true });
      const readOldStore = async () => {
        const store = lmdbStore(join(folder, "wallet"));
        const found = { version: await readKeyringVersion(store), records: (await store.names("")).length };
        await store.close();
        return found;
      };
      const before = await readOldStore();
      await expect(start("wrong")).rejects.toMatchObject({ code: "WrongPassphrase" });
      expect([await readOldStore(), existsSync(join(folder, "wallet/wallet.sqlite"))]).toEqual([
        before,
        false,
      ]);

      writeFileSync(join(folder, "wallet/wallet.sqlite.partial"), "the copy that a killed service left");
      {
        await using service = await start(expected.passphrase);
        expect(await readAll(service.engine)).toEqual(await openAndRead(await copyToMemory()));
      }
      expect(await readOldStore()).toEqual({ version: 2, records: 1 });
      rmSync(join(folder, "wallet/wallet.sqlite"));
      await expect(start(expected.passphrase)).rejects.toMatchObject({ code: "StoreDamaged" });
    });

    test("migrates past an empty SQLite file, and deletes nothing after a rollback has left two stores", async () => {
      const folder = join(directory, "rollback");
      const [released, lmdbFile] = [join(directory, "service"), join(folder, "wallet/data.mdb")];
      cpSync(released, folder, { recursive: true });
      writeFileSync(join(folder, "wallet/wallet.sqlite"), "");
      const start = () =>
        startWalletService({ folder, passphrase: expected.passphrase, network, port: 0, noApiKey: true });
      {
        await using service = await start();
        expect(service.engine.accounts.map(({ id }) => id)).toContain(expected.accountId);
      }
      cpSync(released, folder, { recursive: true });
      const before = readFileSync(lmdbFile);
      const conflict = { code: "FolderTaken", message: expect.stringContaining("two wallet stores") };
      await expect(start()).rejects.toMatchObject(conflict);
      await expect(backUpWalletService(folder, join(directory, "backup"))).rejects.toMatchObject(conflict);
      expect(readFileSync(lmdbFile).equals(before)).toBe(true);
    });
  },
  ARCHIVE,
  (released) => !listArchive(released, ARCHIVE).some((path) => path.endsWith("wallet.sqlite")),
);
