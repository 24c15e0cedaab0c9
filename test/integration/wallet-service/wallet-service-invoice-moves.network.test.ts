import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { openWallet } from "@mobilecoin-ts/sdk";
import { silentLogger } from "@mobilecoin-ts/service";
import {
  blockVersion,
  createTxOut,
  fakeFogHint,
  formatMemo,
  keyImagesOf,
  type Tx,
} from "@mobilecoin-ts/transaction";
import type { EngineOptions, WalletEngine } from "@mobilecoin-ts/wallet-service";
import { expect, onTestFinished, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { ApiClient } from "../../../packages/wallet/service/src/testing/api-client.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";
import {
  createInlineSigner,
  FEE,
  MOB,
  synced,
} from "../../../packages/wallet/service/src/testing/test-engine.ts";

const PATIENTLY = { interval: 10 };
const DELAY_MS = 600_000;
const EUSD_FEE = 1_024n;
const CUSTOMER = AccountKey.random().defaultSubaddress;

const ONE_MOVE_A_DAY = {
  invoiceMoves: {
    dailyFees: new Map([
      [0n, FEE],
      [1n, EUSD_FEE],
    ]),
  },
};

async function openShop(
  source: "fog" | "ledger",
  options: Pick<EngineOptions, "invoiceMoves"> = ONE_MOVE_A_DAY,
) {
  const network = await MemoryFogNetwork.create();
  network.fund(CUSTOMER, Array<bigint>(40).fill(1n));
  const fog = network.reports.fogAt("insecure-fog://localhost");
  const key = AccountKey.fromMnemonic(generateMnemonic(), 0, fog);
  const database = memoryDatabase();
  const warn = vi.fn();
  let skippedMs = 0;
  let sleeps = 0;
  const open = () =>
    openEngineOn(database, {
      passphrase: "correct horse",
      scryptCostLog2: 4,
      pollInterval: 5,
      signerFor: createInlineSigner,
      network: source === "fog" ? network.fog : network,
      ...options,
      logger: Object.assign(Object.create(silentLogger), { warn }),
      clock: {
        now: () => systemClock.now() + skippedMs,
        sleep: (ms, signal) => systemClock.sleep(Math.min(ms, 20), signal).finally(() => sleeps++),
      },
    });
  let engine: WalletEngine = await open();
  onTestFinished(() => engine.close());
  const { id: accountId } = await engine.importAccount({ accountKey: key });
  /** Resolves once the service has polled several times with all blocks. */
  const idle = async () => {
    await synced(engine, network);
    const target = sleeps + 20;
    await expect.poll(() => sleeps, PATIENTLY).toBeGreaterThan(target);
  };
  await idle();
  return {
    network,
    key,
    warn,
    idle,
    engine: () => engine,
    account: () => engine.account(accountId),
    async sell(idempotencyKey: string, value: bigint, tokenId = 0n) {
      const terms = { accountId, idempotencyKey, amount: { value, tokenId }, expiresAt: 4e9, reference: "" };
      const { id, address } = await engine.invoices.create(terms, 0);
      network.fund(address, [value], tokenId);
      await idle();
      return id;
    },
    async readBackupOnly() {
      const status = await new ApiClient(engine).call("get_account_status", { account_id: accountId });
      return status.backup_only_per_token ?? {};
    },
    skipDelay() {
      skippedMs += DELAY_MS;
      return idle();
    },
    async restart() {
      await engine.close();
      engine = await open();
      await idle();
    },
  };
}

test("the recovery phrase finds a quiet shop's funds after the delay, and no feed changes", async () => {
  const shop = await openShop("fog");
  const { network } = shop;
  const ids = [
    await shop.sell("1", 7n * MOB),
    await shop.sell("2", 2n * MOB),
    await shop.sell("3", 5_000_000n, 1n),
  ];
  const readBooks = async () => [
    shop.engine().lastDepositCursor,
    await Promise.all(ids.map((id) => shop.engine().invoices.find(id))),
  ];
  const books = await readBooks();
  expect(await shop.readBackupOnly()).toEqual({ 0: `${9n * MOB}`, 1: "5000000" });

  await shop.skipDelay();
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({});
  await shop.idle();
  expect(network.proposed).toHaveLength(2);
  expect(await readBooks()).toEqual(books);
  const moved = [
    { value: 9n * MOB - FEE, tokenId: 0n },
    { value: 5_000_000n - EUSD_FEE, tokenId: 1n },
  ];
  for (const access of [network.fog, network]) {
    await using wallet = await openWallet({ account: shop.key, network: access });
    const snapshot = await wallet.sync();
    expect(moved.map(({ tokenId }) => snapshot.amounts(tokenId).total)).toEqual(moved);
    const { entries } = await wallet.history();
    expect(entries).toMatchObject([{ isIncomplete: true }, { isIncomplete: true }]);
    expect(new Set(entries.flatMap(({ balanceChanges }) => balanceChanges))).toEqual(new Set(moved));
  }
});

test("a service with a ledger moves every token by default", async () => {
  const shop = await openShop("ledger", {});
  await shop.sell("1", MOB);
  await shop.sell("2", 5_000_000n, 1n);
  await shop.skipDelay();
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({});
  expect(shop.warn).not.toHaveBeenCalled();
});

test.for([
  ["fog", {}],
  ["ledger", { invoiceMoves: false }],
] as const)("a service over %s with the options %j moves nothing", async ([source, options]) => {
  const shop = await openShop(source, options);
  await shop.sell("1", MOB);
  await shop.restart();
  await shop.skipDelay();
  expect(shop.network.proposed).toEqual([]);
});

test("a higher fee pauses moves, unless the operator has set a budget", async () => {
  const options: { invoiceMoves?: { dailyFees: Map<bigint, bigint> } } = {};
  const shop = await openShop("ledger", options);
  await shop.sell("1", MOB);
  shop.network.minimumFees = new Map([[0n, FEE + 1n]]);
  await shop.restart();
  await expect.poll(() => shop.warn.mock.lastCall?.[1], PATIENTLY).toMatch(/fee is unusually high/);
  expect(shop.network.proposed).toEqual([]);

  options.invoiceMoves = { dailyFees: new Map([[0n, FEE + 1n]]) };
  await shop.restart();
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({});
});

test("the default budget is 200 minimum fees", async () => {
  const shop = await openShop("ledger", {});
  await shop.sell("1", MOB);
  await shop.restart();
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({});

  // After the fee has dropped this far, the first move cost just over 199 fees.
  shop.network.minimumFees = new Map([[0n, FEE / 199n]]);
  await shop.sell("2", MOB);
  await shop.restart();
  await expect.poll(() => shop.warn.mock.lastCall?.[1], PATIENTLY).toMatch(/budget is used up/);
  shop.network.minimumFees = new Map([[0n, FEE / 199n + 1n]]);
  await shop.restart();
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({});
});

test("a restart ends the delay but keeps the budget, and a late payment moves a day later", async () => {
  const shop = await openShop("ledger");
  await shop.sell("1", MOB);
  await shop.restart();
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({});
  await shop.sell("1", MOB);
  await shop.restart();
  await expect.poll(() => shop.warn.mock.lastCall?.[1], PATIENTLY).toMatch(/budget is used up/);
  expect(await shop.readBackupOnly()).toEqual({ 0: `${MOB}` });

  vi.setSystemTime(vi.getRealSystemTime() + 86_400_000);
  onTestFinished(() => void vi.useRealTimers());
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({});
});

test("a pending move still needs a backup, and neither a refund nor a payment in its block is lost", async () => {
  const shop = await openShop("ledger");
  const { network } = shop;
  // Funds on an untracked subaddress make the deposit rules stricter.
  network.fund(shop.key.subaddress(500n), [9n * MOB]);
  const id = await shop.sell("1", 3n * MOB);
  const proposed = Promise.withResolvers<Tx>();
  const propose = vi.spyOn(network, "propose").mockImplementation(async (tx) => {
    proposed.resolve(tx);
    return { accepted: true, blockCount: (await network.networkState()).blockCount };
  });
  await shop.skipDelay();
  const move = await proposed.promise;
  const refund = shop.account().pay({ payees: [{ to: CUSTOMER, amount: { value: 2n * MOB, tokenId: 0n } }] });
  await shop.idle();
  expect(await shop.readBackupOnly()).toEqual({ 0: `${3n * MOB}` });

  const readInvoice = async () => (await shop.engine().invoices.find(id))!;
  const { txOut: late } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value: MOB, tokenId: 0n },
    recipient: (await readInvoice()).address,
    eFogHint: fakeFogHint(),
    memo: () => formatMemo({ kind: "unused" }),
  });
  propose.mockRestore();
  network.append([...move.prefix.outputs, late], keyImagesOf(move.signature));
  await refund;
  await shop.idle();
  expect(shop.account().balances().get(0n)?.unspent).toBe(2n * MOB - 2n * FEE);
  expect((await readInvoice()).deposits).toHaveLength(2);
});

test("a move spares an account that requires a spend subaddress, and the input of a built transaction", async () => {
  const shop = await openShop("ledger");
  await shop.sell("1", 2n * MOB);
  await shop.account().build({ payees: [{ to: CUSTOMER, amount: { value: MOB, tokenId: 0n } }] });
  await shop.sell("2", 3n * MOB);
  await shop.account().requireSpendSubaddress(true);
  await shop.skipDelay();
  expect(shop.network.proposed).toEqual([]);
  await shop.account().requireSpendSubaddress(false);
  await expect.poll(shop.readBackupOnly, PATIENTLY).toEqual({ 0: `${2n * MOB}` });
});
