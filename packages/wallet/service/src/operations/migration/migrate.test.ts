import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { WalletEngine } from "../../model/engine.ts";
import { writeFullServiceDatabase } from "../../testing/full-service-database.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { readFullService } from "./full-service/read-full-service.ts";
import { takeOver } from "./migrate.ts";
import { readMobilecoind } from "./mobilecoind/read-mobilecoind.ts";

const FIXTURES = join(import.meta.dirname, "testing");

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "take-over-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Returns the contents of all files in a directory. */
const contentOf = (path: string) => readdirSync(path).map((name) => [name, readFileSync(join(path, name))]);

describe("full-service", () => {
  test("migrates accounts, addresses, history and pending payments exactly once", async () => {
    const network = ledgerOfStrangers();
    const bob = AccountKey.random();
    const payees = [{ to: bob.defaultSubaddress, amount: { value: MOB / 2n, tokenId: 0n } }];
    const path = join(directory, "wallet.db");
    let id = "";
    {
      await using old = await testEngine({ network });
      const account = await old.importAccount({ mnemonic: generateMnemonic() }, { name: "hot" });
      id = account.id;
      await old.importAccount({ rootEntropy: new Uint8Array(32).fill(5) });
      await old.importAccount({ viewAccountKey: bob.viewAccountKey() }, { name: "cold" });
      const customer = await account.assignAddress("customer 7");
      network.fund(customer.address, [MOB, 2n * MOB, 3n * MOB]);
      await inStep(old, network);
      const paid = await account.pay({ payees, comment: "paid" });
      while ((await old.reads.transactionLog(paid.id)).status !== "succeeded")
        await new Promise(setImmediate);
      network.fates.push("forgotten");
      await account.pay({ payees, comment: "under way" });
      await writeFullServiceDatabase(path, old);
    }
    const before = contentOf(directory);
    const database = memoryDatabase();
    await using engine = await testEngine({ network, database });
    for (const temporaryDirectory of [directory, undefined]) {
      using wallet = readFullService(path, "", temporaryDirectory);
      expect(wallet.accounts[0]!.summary).toMatchObject({ transactionCount: 2, openCount: 1, name: "hot" });
      expect(wallet.accounts[0]!.summary.unspent).toEqual(new Map([[0n, 6n * MOB - MOB / 2n - FEE]]));
      const [account, older, cold] = await takeOver(engine, wallet);
      expect(older).toMatchObject({ kind: "full", keyDerivationVersion: 1 });
      expect(cold).toMatchObject({ kind: "viewOnly", name: "cold" });
      expect(account).toMatchObject({ id, name: "hot", nextSubaddressIndex: 3n });
      expect(account!.secrets().mnemonic).toBeDefined();
      expect((await engine.reads.address(id, 2n)).comment).toBe("customer 7");
    }
    expect(contentOf(directory)).toEqual(before);
    const logs = () => Array.fromAsync(engine.reads.transactionLogs({ accountId: id }));
    while ((await logs()).some(({ status }) => status !== "succeeded")) await new Promise(setImmediate);
    await inStep(engine, network);
    expect(
      (await logs()).map(({ comment, outputs, values }) => [comment, outputs[0]!.recipient, values]),
    ).toEqual([
      ["under way", bob.defaultSubaddress, new Map([[0n, MOB / 2n]])],
      ["paid", bob.defaultSubaddress, new Map([[0n, MOB / 2n]])],
    ]);
    // There are exactly two payments.
    const { unspent, secreted } = engine.account(id).balances().get(0n)!;
    expect([unspent, secreted]).toEqual([5n * MOB - 2n * (await logs())[0]!.fee.value, MOB]);
  });

  test("rejects a later copy of a migrated database, whose deposits would be reported twice", async () => {
    const network = ledgerOfStrangers();
    const accountKey = AccountKey.random();
    await using old = await testEngine({ network });
    await old.importAccount({ accountKey });
    await using engine = await testEngine({ network });
    const migrateCopy = async (name: string) => {
      network.fund(accountKey.defaultSubaddress, [MOB]);
      await synced(old, network);
      await writeFullServiceDatabase(join(directory, name), old);
      using wallet = readFullService(join(directory, name));
      return await takeOver(engine, wallet);
    };
    expect(await migrateCopy("rehearsal.db")).toHaveLength(1);
    await expect(migrateCopy("final.db")).rejects.toThrow(/scanned \d+, so both could report.*a new store/);
  });

  test("lists only the deposits that full-service has not reported, even after a restart and an import", async () => {
    const network = ledgerOfStrangers();
    const accountKey = AccountKey.random();
    const path = join(directory, "wallet.db");
    {
      await using old = await testEngine({ network });
      await old.importAccount({ accountKey }, { nextSubaddressIndex: 3n });
      for (const index of [0n, 3n, 2n]) network.fund(accountKey.subaddress(index), [MOB + index]);
      await synced(old, network);
      await writeFullServiceDatabase(path, old);
    }
    network.fund(accountKey.subaddress(2n), [5n * MOB]);
    const database = memoryDatabase();
    const listDeposits = async (engine: WalletEngine) => {
      await synced(engine, network);
      return (await engine.reads.deposits()).map(({ amount }) => amount.value);
    };
    {
      await using engine = await testEngine({ network, database });
      using wallet = readFullService(path);
      const [account] = await takeOver(engine, wallet);
      expect(await listDeposits(engine)).toEqual([5n * MOB]);
      await engine.removeAccount(account!.id);
    }
    await using engine = await testEngine({ network, database });
    await engine.importAccount({ accountKey }, { nextSubaddressIndex: 4n });
    // full-service had the payment to index 3 only as an orphaned output.
    expect(await listDeposits(engine)).toEqual([5n * MOB, MOB + 3n]);
  });

  /**
   * This fixture was written by SQLCipher 4.5.3, which full-service embeds. The second gift is only in the write-ahead
   * log.
   */
  test("is decrypted with its passphrase", () => {
    const path = join(FIXTURES, "full-service.db");
    using wallet = readFullService(path, "it's a secret");
    expect(wallet.gifts).toEqual([
      { code: "first", value: 6n },
      { code: "second", value: 2n ** 64n - 1n },
    ]);
    expect(() => readFullService(path, "another")).toThrow(
      expect.objectContaining({ code: "WrongPassphrase" }),
    );
  });

  test("finds the write-ahead log next to the target of a symbolic link", ({ skip }) => {
    skip(process.platform === "win32", "symbolic links need a privilege on Windows");
    symlinkSync(join(FIXTURES, "full-service.db"), join(directory, "current.db"));
    using wallet = readFullService(join(directory, "current.db"), "it's a secret");
    expect(wallet.gifts.map(({ code }) => code)).toEqual(["first", "second"]);
  });
});

describe("mobilecoind", () => {
  const password = new Uint8Array(32).fill(7);

  /**
   * This fixture was written by LMDB 0.9 with mobilecoind's tables. It has 60 monitors, one with a 4,000-character
   * name. Its format version, 20200805, was edited in afterwards.
   */
  beforeEach(() => {
    mkdirSync(join(directory, "db"));
    writeFileSync(
      join(directory, "db", "data.mdb"),
      gunzipSync(readFileSync(join(FIXTURES, "mobilecoind.mdb.gz"))),
    );
  });

  test("migrates its monitors and spend attempts", async () => {
    const wallet = readMobilecoind(join(directory, "db"), password);
    expect(wallet.monitors).toHaveLength(60);
    expect(wallet.monitors[7]!.name).toHaveLength(4_000);
    expect(wallet.monitors[59]).toMatchObject({ firstSubaddress: 59n, numSubaddresses: 10n, firstBlock: 1n });
    expect(wallet.attempts).toMatchObject([{ height: 40n, tombstone: 50n }]);
    const network = ledgerOfStrangers();
    await using engine = await testEngine({ network });
    const few = { ...wallet, monitors: wallet.monitors.slice(0, 2) };
    const accounts = await takeOver(engine, few);
    expect(await takeOver(engine, few)).toEqual(accounts);
    expect(engine.accounts).toHaveLength(2);
    await engine.removeAccount(accounts[0]!.id);
    expect(await takeOver(engine, few)).toEqual([accounts[1]]);
    expect(engine.accounts).toHaveLength(1);
    expect(readdirSync(join(directory, "db"))).toEqual(["data.mdb"]);
  });

  test("lists only the deposits that a monitor has not found", async () => {
    const network = ledgerOfStrangers();
    const wallet = readMobilecoind(join(directory, "db"), password);
    const source = wallet.monitors[0]!;
    expect(source.blockCount).toBeGreaterThan(0n);
    const address = source.accountKey.subaddress(source.firstSubaddress);
    network.fund(address, [MOB]);
    const { blockCount } = await network.networkState();
    network.fund(address, [2n * MOB]);
    await using engine = await testEngine({ network });
    await takeOver(engine, { ...wallet, monitors: [{ ...source, blockCount, snapshot: undefined }] });
    await synced(engine, network);
    expect(await engine.reads.deposits()).toMatchObject([{ amount: { value: 2n * MOB } }]);
  });

  test("is rejected if it is damaged or its password is missing", () => {
    const read = (key?: Uint8Array) => () => readMobilecoind(join(directory, "db"), key);
    expect(read()).toThrow(expect.objectContaining({ code: "WrongPassphrase" }));
    const file = join(directory, "db", "data.mdb");
    writeFileSync(file, readFileSync(file).subarray(0, 20_000));
    expect(read(password)).toThrow(expect.objectContaining({ code: "SourceDamaged" }));
    writeFileSync(file, "something else");
    expect(read(password)).toThrow(expect.objectContaining({ code: "SourceUnsupported" }));
  });
});
