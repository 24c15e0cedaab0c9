/** The migration of released wallet service stores. `released-wallet-service.postgres.test.ts` checks the APIs afterwards. */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Store } from "@mobilecoin-ts/sdk";
import { lmdbStore } from "@mobilecoin-ts/sdk/files";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { backUpWalletService, startWalletService, type WalletEngine } from "@mobilecoin-ts/wallet-service";
import { afterAll, beforeAll, expect, test } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { openDatabase } from "../../../packages/wallet/service/src/operations/startup/open-directory.ts";
import type { Connection } from "../../../packages/wallet/service/src/storage/database/program.ts";
import { describeReleases, extractArchive, listArchive, readExpected } from "./released.ts";
import { killAtEachWrite } from "./service-stores.ts";

const ARCHIVE = "wallet-data.tar";

const isInLmdb = (released: string) =>
  !listArchive(released, ARCHIVE).some((path) => path.endsWith("wallet.sqlite"));

// Without the network's height, the service never syncs, so it shows exactly what was stored.
const { fog } = await MemoryFogNetwork.create();
const ledger = new MemoryLedger();
for (const network of [fog, ledger])
  network.networkState = () => Promise.reject(new Error("the network is unreachable"));

async function readAll({ reads, accounts, audit, invoices }: WalletEngine) {
  return {
    audit: await audit.read(0, 100),
    deposits: await reads.deposits(),
    invoices: await invoices.list({}, 100),
    logs: await Array.fromAsync(reads.transactionLogs()),
    balances: accounts.map((account) => account.balances()),
    addresses: await Array.fromAsync(reads.addresses(accounts[0]!.id), (address) => ({ ...address })),
    txos: await Array.fromAsync(reads.txos(accounts[0]!.id), (txo) => ({ ...txo })),
  };
}

/** Returns the version in a keyring record. Releases 0.2 and 0.3 reject any other than 1. */
const readKeyringVersion = async (store: Store) => (await store.get("keyring"))?.[1];

/** Extracts a release's service directory for a suite, and returns what its tests need. */
function useReleasedService(released: string) {
  const expected = readExpected(released).service;
  const directory = mkdtempSync(join(tmpdir(), "released-"));
  const cleanup = new AsyncDisposableStack();
  beforeAll(() => extractArchive(released, ARCHIVE, directory));
  afterAll(async () => {
    await cleanup.disposeAsync();
    rmSync(directory, { recursive: true, force: true });
  });

  // The stores in LMDB were recorded over Fog. Another source of outputs would start a rescan.
  const options = { network: isInLmdb(released) ? fog : ledger, passphrase: expected.passphrase };
  return {
    expected,
    directory,
    options,
    /** Returns a copy of the store that has today's schema, and that no engine has opened. */
    openCopy(): Promise<Connection> {
      const folder = mkdtempSync(join(directory, "copy-"));
      cpSync(join(directory, "service"), folder, { recursive: true });
      return openDatabase(folder, options, cleanup);
    },
    async openAndRead(database: Connection) {
      await using engine = await openEngineOn(database, options);
      return await readAll(engine);
    },
  };
}

describeReleases(
  "Opening the wallet service store",
  (released) => {
    const { expected, options, openCopy, openAndRead } = useReleasedService(released);

    test("loses nothing if it stops after any write", async () => {
      const whole = await openAndRead(await openCopy());
      expect(whole.logs).toContainEqual(expect.objectContaining({ id: expected.logId, status: "succeeded" }));
      expect(whole.balances[0]?.get(0n)).toMatchObject({ unspent: BigInt(expected.unspent) });
      expect([whole.audit, whole.deposits].map(({ length }) => length > 0)).toEqual([true, true]);
      expect(whole.invoices).toHaveLength(expected.invoices?.length ?? 0);

      for await (const database of killAtEachWrite(await openCopy(), options))
        expect(await openAndRead(database)).toEqual(whole);
    });
  },
  ARCHIVE,
);

describeReleases(
  "Migration of the wallet service directory",
  (released) => {
    const { expected, directory, openCopy, openAndRead } = useReleasedService(released);

    test("moves a directory to SQLite only with the right passphrase, and leaves it unusable for older releases", async () => {
      const folder = join(directory, "copy");
      cpSync(join(directory, "service"), folder, { recursive: true });
      const start = (passphrase: string) =>
        startWalletService({ folder, passphrase, network: fog, port: 0, noApiKey: true });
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
        expect(await readAll(service.engine)).toEqual(await openAndRead(await openCopy()));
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
        startWalletService({
          folder,
          passphrase: expected.passphrase,
          network: fog,
          port: 0,
          noApiKey: true,
        });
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
  isInLmdb,
);
