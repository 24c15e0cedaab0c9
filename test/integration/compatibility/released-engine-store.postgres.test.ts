/** The import of stores that `openEngine({ store })` wrote. Each has a paid and a pending withdrawal: see ../releases/README.md. */
import { mkdtempDisposableSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { fileStore, lmdbStore } from "@mobilecoin-ts/sdk/files";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { txCodec } from "@mobilecoin-ts/transaction";
import {
  importEngineStore,
  startWalletService,
  type WalletEngine,
  walletServiceExists,
} from "@mobilecoin-ts/wallet-service";
import { describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { openDatabase } from "../../../packages/wallet/service/src/operations/startup/open-directory.ts";
import { FEE, MOB, synced } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { createLedger } from "../record-release/ledger-vectors.ts";
import { dumpStore, loadStore, storeOnChainSchema } from "../record-release/store-records.ts";
import { describeReleases, PREVIOUS_RELEASE, readCompressedJson } from "./released.ts";
import { createDatabase, killAtEachWrite } from "./service-stores.ts";

const FILE = "engine-store.json.zst";
const POSTGRES = process.env.MOBILECOIN_TEST_POSTGRES;
const KINDS = POSTGRES ? ["SQLite", "PostgreSQL"] : ["SQLite"];
const PASSPHRASE = "released";
const PAYEE = AccountKey.fromRootEntropy(new Uint8Array(32).fill(2)).defaultSubaddress;

const fixtureSchema = storeOnChainSchema.extend({
  cursors: z.array(z.string()),
  logIds: z.tuple([z.string(), z.string()]),
  pendingTx: z.base64(),
});
type Fixture = z.infer<typeof fixtureSchema>;

const readFixture = (released: string) => fixtureSchema.parse(readCompressedJson(released, FILE));

/** Returns an empty location, which is removed when the test has finished. */
async function createTarget(kind: string) {
  const cleanup = new AsyncDisposableStack();
  onTestFinished(() => cleanup.disposeAsync());
  const folder = cleanup.use(mkdtempDisposableSync(join(tmpdir(), "imported-"))).path;
  const url = kind === "PostgreSQL" && POSTGRES ? await createDatabase(POSTGRES, cleanup) : undefined;
  const options = { folder, passphrase: PASSPHRASE, scryptCostLog2: 4, port: 0, noApiKey: true };
  return {
    folder,
    cleanup,
    location: url === undefined ? folder : { databaseUrl: url },
    start: (network: MemoryLedger) =>
      startWalletService({ ...options, network, ...(url && { database: { url } }) }),
  };
}

/** Checks that an engine has all the recorded data, and that the pending withdrawal ends up in exactly one block. */
async function expectWhole(engine: WalletEngine, ledger: MemoryLedger, { blocks, cursors, logIds }: Fixture) {
  const { reads, accounts } = engine;
  expect(accounts.map(({ name }) => name)).toEqual(["hot", "cold"]);
  const account = accounts[0]!;
  await expect.poll(() => reads.transactionLog(logIds[1])).toMatchObject({ status: "succeeded" });

  for (const [i, id] of logIds.entries()) {
    const idempotencyKey = `withdrawal-${i + 1}`;
    const payees = [{ to: PAYEE, amount: { value: BigInt(i + 1) * MOB, tokenId: 0n } }];
    expect(await account.pay({ payees, idempotencyKey })).toMatchObject({
      id,
      status: "succeeded",
      comment: idempotencyKey,
    });
  }
  await synced(engine, ledger);
  expect((await ledger.networkState()).blockCount).toBe(BigInt(blocks.length + 1));
  expect(account.balances().get(0n)?.unspent).toBe(15n * MOB - 2n * FEE);

  const deposits = [5n, 6n, 7n].map((mob) => ({ comment: "customer 7", amount: { value: mob * MOB } }));
  for (const [received, cursor] of [undefined, ...cursors].entries())
    expect(await reads.deposits(cursor)).toMatchObject(deposits.slice(received));
}

describeReleases(
  "An imported engine store",
  (released) => {
    const fixture = readFixture(released);

    test.for(KINDS)("in %s pays its pending withdrawal once, and ignores a repeated import", async (kind) => {
      const { location, start } = await createTarget(kind);
      const store = await loadStore(fixture.records);
      const ledger = createLedger(fixture.blocks);
      for (let starts = 0; starts < 2; starts++) {
        await importEngineStore(store, location);
        await importEngineStore(store, location);
        await using service = await start(ledger);
        await expectWhole(service.engine, ledger, fixture);
      }
      expect(await dumpStore(store)).toEqual(fixture.records);
    });

    test("does not repeat a withdrawal that landed before the import", async () => {
      const { location, start } = await createTarget("SQLite");
      const ledger = createLedger(fixture.blocks);
      await ledger.propose(txCodec.decode(new Uint8Array(Buffer.from(fixture.pendingTx, "base64"))));
      expect((await ledger.networkState()).blockCount).toBe(BigInt(fixture.blocks.length + 1));
      await importEngineStore(await loadStore(fixture.records), location);
      await using service = await start(ledger);
      await expectWhole(service.engine, ledger, fixture);
    });

    test("loses nothing if its first start stops after any write", async () => {
      const { folder, cleanup } = await createTarget("SQLite");
      await importEngineStore(await loadStore(fixture.records), folder);
      const options = { passphrase: PASSPHRASE, pollInterval: 5 };
      const imported = await openDatabase(folder, options, cleanup);
      const unreachable = createLedger(fixture.blocks);
      unreachable.networkState = () => Promise.reject(new Error("the network is unreachable"));

      for await (const database of killAtEachWrite(imported, { ...options, network: unreachable })) {
        const network = createLedger(fixture.blocks);
        await using engine = await openEngineOn(database, { ...options, network });
        await expectWhole(engine, network, fixture);
      }
    });
  },
  FILE,
);

describe.for(KINDS)("An import into %s", (kind) => {
  const fixture = readFixture(join(PREVIOUS_RELEASE, "../0.11"));
  const names = Object.keys(fixture.records);

  /** Returns the recorded store, which runs `onRead` with the number of each read before it responds. */
  async function watchReads(onRead: (count: number, store: Store) => unknown): Promise<Store> {
    const store = await loadStore(fixture.records);
    let count = 0;
    async function get(name: string) {
      await onRead(++count, store);
      return store.get(name);
    }
    return { ...store, get };
  }

  test.for([fileStore, lmdbStore])("reads a store on disk: %#", async (openStore) => {
    const { folder, location, start } = await createTarget(kind);
    const store = openStore(join(folder, "old"));
    onTestFinished(() => store.close());
    for (const [name, value] of Object.entries(fixture.records))
      await store.update(name, () => new Uint8Array(Buffer.from(value, "base64")));
    await importEngineStore(store, location);
    const ledger = createLedger(fixture.blocks);
    await using service = await start(ledger);
    await expectWhole(service.engine, ledger, fixture);
  });

  test("leaves no wallet if it stops at any record, and can be repeated", async () => {
    const { location, start } = await createTarget(kind);
    for (let limit = 1, isDone = false; !isDone; limit++) {
      const dying = await watchReads((count) => count === limit && Promise.reject(new Error("killed")));
      isDone = await importEngineStore(dying, location).then(
        () => true,
        (error: unknown) => !String(error).includes("killed") && Promise.reject(error),
      );
      expect(await walletServiceExists(location)).toBe(isDone);
    }
    const ledger = createLedger(fixture.blocks);
    await using service = await start(ledger);
    await expectWhole(service.engine, ledger, fixture);
  });

  test("rejects a location that has another wallet, and leaves it unchanged", async () => {
    const { location, start } = await createTarget(kind);
    const ledger = createLedger(fixture.blocks);
    await using service = await start(ledger);
    await service.engine.createAccount({ name: "other" });
    await expect(importEngineStore(await loadStore(fixture.records), location)).rejects.toMatchObject({
      code: "FolderTaken",
    });
    await service.close();
    await using restarted = await start(ledger);
    expect(restarted.engine.accounts).toMatchObject([{ name: "other" }]);
  });

  test("rejects a store that has changed since its import", async () => {
    const { location } = await createTarget(kind);
    const store = await loadStore(fixture.records);
    await importEngineStore(store, location);
    await store.update(names[0]!, (bytes) => bytes?.toReversed());
    await expect(importEngineStore(store, location)).rejects.toMatchObject({ code: "FolderTaken" });
  });

  test("rejects a store that is empty, incomplete or in use", async () => {
    const { location } = await createTarget(kind);
    const incomplete = await loadStore(fixture.records);
    await incomplete.update((await incomplete.names("rows-"))[1]!, () => undefined);
    const inUse = await watchReads(
      (count, store) => count === names.length + 5 && store.update("new", () => Uint8Array.of(1)),
    );
    const rejected = { FolderEmpty: memoryStore(), StoreDamaged: incomplete, InUse: inUse };
    for (const [code, store] of Object.entries(rejected)) {
      await expect(importEngineStore(store, location)).rejects.toMatchObject({ code });
      expect(await walletServiceExists(location)).toBe(false);
    }
  });
});

test("An import writes nothing to a store that is in the service's own subdirectory", async () => {
  const { folder } = await createTarget("SQLite");
  const directory = join(folder, "wallet");
  const store = fileStore(directory);
  await store.update("keyring", () => Uint8Array.of(1));
  const files = readdirSync(directory);
  await expect(importEngineStore(store, folder)).rejects.toMatchObject({ code: "FolderTaken" });
  expect(readdirSync(directory)).toEqual(files);
});
