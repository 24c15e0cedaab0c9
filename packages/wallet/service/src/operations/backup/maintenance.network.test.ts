import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { readLmdbStore } from "@mobilecoin-ts/sdk/files";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { keyImagesOf } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test } from "vitest";
import { createSqliteFile } from "../../storage/database/sqlite.ts";
import { databaseFileOf, storeDirectoryOf } from "../../storage/service-directory.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, synced } from "../../testing/test-engine.ts";
import { openDirectory } from "../startup/open-directory.ts";
import { startWalletService } from "../startup/start-wallet-service.ts";
import { writeBackupFile } from "./backup-file.ts";
import {
  backUpWalletService,
  changeWalletServicePassphrase,
  markWalletServiceRestored,
  restoreWalletService,
} from "./maintenance.ts";

const exchange = AccountKey.random();
const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];

let parent: string;
let network: MemoryLedger;

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "keep-"));
  network = ledgerOfStrangers();
  network.fund(exchange.defaultSubaddress, [4n * MOB, 4n * MOB, 4n * MOB]);
});
afterEach(() => rmSync(parent, { recursive: true }));

/** Returns the account's balance after this many payments. */
const left = (payments: bigint) => 12n * MOB - payments * (MOB + FEE);

async function openOn(directory: string, passphrase = "correct horse") {
  const parts = new AsyncDisposableStack();
  const engine = await openDirectory(
    directory,
    { network, passphrase, pollInterval: 5, scryptCostLog2: 4 },
    parts,
  );
  return { engine, [Symbol.asyncDispose]: () => parts.disposeAsync() };
}

test("an outdated copy never repeats a payment, even while the original is running", async () => {
  const [original, copy, backup] = ["original", "copy", "backup"].map((name) => join(parent, name));
  await using one = await openOn(original!);
  const account = await one.engine.importAccount({ accountKey: exchange });
  await inStep(one.engine, network);
  await backUpWalletService(original!, backup!);
  await account.pay({ payees, idempotencyKey: "withdrawal 1" });
  await restoreWalletService(backup!, copy!);
  await expect(restoreWalletService(backup!, copy!)).rejects.toMatchObject({ code: "FolderTaken" });
  await using other = await openOn(copy!);
  const same = other.engine.account(account.id);
  await same.pay({ payees, idempotencyKey: "withdrawal 1" });
  await Promise.all([account, same].map((each) => each.pay({ payees, idempotencyKey: "withdrawal 2" })));
  for (const each of [account, same]) {
    while (each.balances().get(0n)?.unspent !== left(2n)) await new Promise(setImmediate);
  }
});

test("a backup opens only with its passphrase, and a damaged one is rejected", async () => {
  const [directory, backup] = [join(parent, "folder"), join(parent, "backup")];
  await (await openOn(directory))[Symbol.asyncDispose]();
  await backUpWalletService(directory, backup);
  await changeWalletServicePassphrase(directory, "correct horse", "next");
  await expect(openOn(directory)).rejects.toMatchObject({ code: "WrongPassphrase" });
  await (await openOn(directory, "next"))[Symbol.asyncDispose]();
  await restoreWalletService(backup, join(parent, "restored"));
  await (await openOn(join(parent, "restored")))[Symbol.asyncDispose]();
  const bytes = readFileSync(backup);
  bytes[bytes.length - 100]! ^= 1;
  writeFileSync(backup, bytes);
  const target = join(parent, "other");
  await expect(restoreWalletService(backup, target)).rejects.toMatchObject({ code: "BackupDamaged" });
  await expect(backUpWalletService(target, backup)).rejects.toMatchObject({ code: "FolderEmpty" });
});

test("a standby waits, then resumes the pending payment", async () => {
  const options = {
    folder: join(parent, "folder"),
    passphrase: "correct horse",
    network,
    port: 0,
    noApiKey: true,
  };
  const active = await startWalletService({ ...options, scryptCostLog2: 4 });
  const account = await active.engine.importAccount({ accountKey: exchange });
  await inStep(active.engine, network);
  await expect(startWalletService(options)).rejects.toMatchObject({ code: "InUse" });
  const standby = startWalletService({ ...options, standby: {} });
  network.fates.push("forgotten");
  const { id } = await account.pay({ payees, idempotencyKey: "withdrawal 1" });
  await active.close();
  await using next = await standby;
  await next.engine.account(account.id).pay({ payees, idempotencyKey: "withdrawal 1" });
  while ((await next.engine.reads.transactionLog(id)).status !== "succeeded") await new Promise(setImmediate);
  await inStep(next.engine, network);
  expect(next.engine.account(account.id).balances().get(0n)?.unspent).toBe(left(1n));
});

test("the backup that an older release makes of a migrated directory is rejected", async () => {
  const [directory, backup] = [join(parent, "folder"), join(parent, "backup")];
  await (await openOn(directory))[Symbol.asyncDispose]();
  await writeBackupFile(backup, readLmdbStore(storeDirectoryOf(directory)));
  await expect(restoreWalletService(backup, join(parent, "restored"))).rejects.toMatchObject({
    code: "BackupDamaged",
  });
});

test("a move to SQLite that was killed before it removed the old file is finished", async () => {
  const [original, restored] = [join(parent, "original"), join(parent, "restored")];
  await using one = await openOn(original);
  const { id } = await one.engine.importAccount({ accountKey: exchange });
  await backUpWalletService(original, join(parent, "backup"));
  await restoreWalletService(join(parent, "backup"), restored);
  const directory = storeDirectoryOf(restored);
  await createSqliteFile(databaseFileOf(directory), readLmdbStore(directory));
  await using other = await openOn(restored);
  expect(other.engine.accounts).toMatchObject([{ id }]);
});

test("a copied payment whose input was spent stays pending while a replacement may still land", async () => {
  const [original, restored] = [join(parent, "original"), join(parent, "restored")];
  const pay = async () => {
    await using one = await openOn(original);
    const account = await one.engine.importAccount({ accountKey: exchange });
    await inStep(one.engine, network);
    network.fate = "forgotten";
    return await account.pay({ payees });
  };
  const { id, submittedBlockIndex, tombstoneBlockIndex } = await pay();
  const appendBlock = (keyImages: readonly Uint8Array[] = []) => network.append([], keyImages);
  appendBlock(keyImagesOf(network.proposed[0]!.signature));
  cpSync(original, restored, { recursive: true });
  await using other = await openOn(restored);
  const readStatus = async () => {
    await synced(other.engine, network);
    return (await other.engine.reads.transactionLog(id)).status;
  };
  expect(await readStatus()).toBe("pending");
  await other.engine.accounts[0]!.resync();
  for (let block = submittedBlockIndex!; block < tombstoneBlockIndex! - 1n; block++) appendBlock();
  expect(await readStatus()).toBe("pending");
  appendBlock();
  await expect.poll(readStatus).toBe("failed");
});

test.each(["restored", "marked"])("a %s store shows no failure while a lost retry can land", async (kind) => {
  const [original, copy, backup] = [join(parent, "original"), join(parent, "copy"), join(parent, "backup")];
  const readStatus = async ({ engine }: Awaited<ReturnType<typeof openOn>>) => {
    await synced(engine, network);
    return (await Array.fromAsync(engine.reads.transactionLogs()))[0]?.status;
  };
  const withdrawal = { payees, idempotencyKey: "withdrawal 1" };
  {
    await using service = await openOn(original);
    const account = await service.engine.importAccount({ accountKey: exchange });
    await synced(service.engine, network);
    await account.build({ ...withdrawal, tombstoneBlock: account.nextBlockIndex + 1n });
    network.append([]);
  }
  if (kind === "marked") {
    cpSync(original, copy, { recursive: true });
    await markWalletServiceRestored(copy, { transactionLifetime: 61n });
  } else {
    await backUpWalletService(original, backup);
    await restoreWalletService(backup, copy, { transactionLifetime: 61n });
  }
  {
    await using restarted = await openOn(original);
    await expect.poll(() => readStatus(restarted)).toBe("failed");
    network.fate = "forgotten";
    const account = restarted.engine.accounts[0]!;
    await account.pay({ ...withdrawal, tombstoneBlock: account.nextBlockIndex + 61n });
    await using service = await openOn(copy);
    expect(await readStatus(service)).toBe("pending");
  }
  network.readTime = () => BigInt(Date.now()) / 1000n;
  for (let i = 0; i < 60; i++) network.append([]);
  await using service = await openOn(copy);
  expect(await readStatus(service)).toBe("pending");
  const events = new Set<string>();
  service.engine.watch((event) => event.type === "transactionLog" && events.add(event.log.status));
  const { prefix, signature } = network.proposed[0]!;
  if (kind === "marked") network.append([]);
  else network.append(prefix.outputs, keyImagesOf(signature));
  const outcome = kind === "marked" ? "failed" : "succeeded";
  await expect.poll(() => [...events]).toEqual([outcome]);
  expect(await readStatus(service)).toBe(outcome);
});
