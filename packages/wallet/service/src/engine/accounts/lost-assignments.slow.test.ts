import { AccountKey, encodePrintable, generateMnemonic, mnemonicFromEntropy } from "@mobilecoin-ts/account";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { METHODS_V2 } from "../../api/json-rpc/methods-v2.ts";
import { claimGift } from "../../api/json-rpc/v1/claim-gift.ts";
import { METHODS_V1 } from "../../api/json-rpc/v1/methods-v1.ts";
import type { Connection } from "../../storage/database/program.ts";
import { RecordStore } from "../../storage/database/record-store.ts";
import { createMark } from "../../storage/restore-mark.ts";
import { ApiClient } from "../../testing/api-client.ts";
import { copyDatabase, memoryDatabase } from "../../testing/test-database.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";

const REMEDY = "set_next_subaddress_index";
const accountKey = AccountKey.random();

let network: MemoryLedger;

beforeEach(() => {
  network = ledgerOfStrangers();
});

async function open(database: Connection = memoryDatabase()) {
  const engine = await testEngine({ network, database });
  onTestFinished(() => engine.close());
  const account = engine.accounts[0] ?? (await engine.importAccount({ accountKey }));
  await synced(engine, network);
  const v2 = new ApiClient(engine, [...METHODS_V2]);
  return {
    engine,
    account,
    v2,
    setNext: (next: number, account_id = account.id) =>
      v2.call(REMEDY, { account_id, next_subaddress_index: `${next}` }),
    assignNext: async (id = account.id) => (await engine.account(id).assignAddress("new")).subaddressIndex,
    backUp: () => copyDatabase(database),
    async restart() {
      await engine.close();
      return open(database);
    },
  };
}

async function restore(backup: Connection) {
  const database = await copyDatabase(backup);
  const { name, bytes } = createMark({});
  await new RecordStore(database).update(name, () => bytes);
  return open(database);
}

/** Returns the backup of a service that has assigned addresses to these customers. */
async function createBackup(customers: readonly string[]) {
  const service = await open();
  for (const customer of customers) await service.account.assignAddress(customer);
  return service.backUp();
}

test("no API assigns sequentially after a restore until the next index is set, even after a restart", async () => {
  const service = await (await restore(await createBackup(["Zoe"]))).restart();
  const account_id = service.account.id;
  for (const api of [service.v2, new ApiClient(service.engine, [...METHODS_V1])])
    expect((await api.refusal("assign_address_for_account", { account_id })).data.details).toContain(REMEDY);

  network.fund(accountKey.subaddress(4n), [MOB]);
  expect((await service.setNext(6)).account.next_subaddress_index).toBe("6");
  await expect.poll(() => service.engine.reads.deposits()).toMatchObject([{ subaddressIndex: 4n }]);
  const restarted = await service.restart();
  expect(await restarted.assignNext()).toBe(6n);
  await restarted.setNext(6);
  expect(await restarted.assignNext()).toBe(7n);
});

test.each([[["Zoe"]], [[]]])("lost assignments can be repeated in any order, after %j", async (earlier) => {
  const first = await restore(await createBackup(earlier));
  await first.account.assignAddress("Eve", 6n);
  const service = await first.restart();
  await service.account.assignAddress("Ann", 3n);
  await service.account.assignAddress(undefined, 3n);
  await expect(service.account.assignAddress("Bob", 3n)).rejects.toThrow("different metadata");
  await expect(service.assignNext()).rejects.toThrow(REMEDY);
  await expect(service.account.setNextSubaddressIndex(6n)).rejects.toThrow("must be at least 7");
  await expect(service.account.setNextSubaddressIndex(10_000_001n)).rejects.toThrow("must be between");

  await service.setNext(7);
  expect(await service.assignNext()).toBe(7n);
  const { engine, account, assignNext } = await service.restart();
  expect(await assignNext()).toBe(8n);
  await expect(account.assignAddress("Bob", 20n)).rejects.toThrow("sequentially");
  const addresses = await Array.fromAsync(engine.reads.addresses(account.id));
  const comments = addresses.slice(2, -1).map(({ comment }) => comment);
  expect(comments).toEqual([earlier[0] ?? "", "Ann", "", "", "Eve", "new", "new"]);
});

test("each account needs its own index, and needs it again after every restore", async () => {
  const lost = await open();
  const other = await lost.engine.createAccount();
  const first = await restore(await lost.backUp());
  await first.setNext(3);
  await expect(first.assignNext(other.id)).rejects.toThrow(REMEDY);
  const created = await first.engine.createAccount();
  expect(await first.assignNext(created.id)).toBe(2n);

  const second = await restore(await first.backUp());
  for (const { id } of second.engine.accounts) await expect(second.assignNext(id)).rejects.toThrow(REMEDY);
});

test("an account that is imported into a restored store may have been lost, so it needs its next index", async () => {
  const service = await restore(await createBackup([]));
  const importAccount = async (params: object) =>
    (await service.v2.call("import_account", { mnemonic: generateMnemonic(), ...params })).account.id;
  await expect(service.assignNext(await importAccount({}))).rejects.toThrow(REMEDY);
  expect(await service.assignNext(await importAccount({ next_subaddress_index: "5" }))).toBe(5n);

  const migrated = await service.engine.takeOver({
    keys: { mnemonic: generateMnemonic() },
    options: { nextSubaddressIndex: 5n },
    comments: new Map(),
    transactions: [],
  });
  await expect(service.assignNext(migrated.id)).rejects.toThrow(REMEDY);
});

test("an account with named indices needs no step, and cannot be made sequential", async () => {
  const lost = await open();
  await lost.account.assignAddress("Zoe", 1042n);
  await expect(lost.account.setNextSubaddressIndex(2000n)).rejects.toThrow("caller-named");
  const { account } = await restore(await lost.backUp());
  await expect(account.setNextSubaddressIndex(2000n)).rejects.toThrow("caller-named");
  await expect(account.assignAddress("Bob")).rejects.toThrow("caller-named");
  await account.assignAddress("Ann", 9_000_000n);
  expect(account.namedAddresses).toEqual({ count: 2, indexLimit: 9_000_001n });
});

test.each([[["Zoe"]], [[]]])(
  "a gift claim gets no new address, but regains its own, after %j",
  async (earlier) => {
    const fundGift = async (byte: number) => {
      const entropy = { kind: "bip39Entropy", bytes: new Uint8Array(32).fill(byte) } as const;
      const index = BigInt(60 + byte);
      network.fund(AccountKey.fromMnemonic(mnemonicFromEntropy(entropy.bytes)).defaultSubaddress, [MOB]);
      const txOutPublicKey = (await network.provenTxOuts([index]))[0]!.txOut.publicKey;
      return encodePrintable({ kind: "transferPayload", payload: { entropy, txOutPublicKey, memo: "" } });
    };
    const claimed = await fundGift(0);
    const unclaimed = await fundGift(1);
    const backup = await createBackup(earlier);
    const lost = await open(await copyDatabase(backup));
    await lost.assignNext();
    const index = lost.account.nextSubaddressIndex;
    const txoId = await claimGift(lost.engine, lost.account, claimed, undefined);

    const { engine, account, setNext } = await restore(backup);
    await expect(claimGift(engine, account, unclaimed, undefined)).rejects.toThrow(REMEDY);
    await account.assignAddress("Ann", index + 1n);
    const repeated = claimGift(engine, account, claimed, undefined);
    await expect(repeated).rejects.toMatchObject({ data: { outcome: "paid", txoId } });
    expect(await engine.reads.address(account.id, index)).toMatchObject({ comment: '{"gift_code_memo":""}' });
    await setNext(10);
    const id = await claimGift(engine, account, unclaimed, undefined);
    expect(await engine.reads.txo({ id })).toMatchObject({ subaddressIndex: 10n });
  },
);
