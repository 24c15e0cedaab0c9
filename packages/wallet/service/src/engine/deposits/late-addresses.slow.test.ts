/**
 * A service that recovers with late addresses lists exactly the deposits of one that knew them from the start. The feed
 * only grows, so comparing the final feeds also detects an output that was credited while its inputs were unknown.
 */
import { setImmediate } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { blockVersion, createTxOut, fakeFogHint, keyImagesOf } from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { sumValues } from "../../model/amounts.ts";
import type { Deposit, WalletEngine } from "../../model/engine.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import {
  createLocalBareSigner,
  FEE,
  hurriedClock,
  ledgerOfStrangers,
  MOB,
  synced,
  testEngine,
  verifyingEngine,
} from "../../testing/test-engine.ts";
import { appendOtherSpends, VerifiedView } from "../../testing/verified-view.ts";
import { ManagedAccount } from "../accounts/managed-account.ts";

/** The seeds of histories in which the scan reaches a paused block. */
const SEEDS = [3, 4, 5, 6, 7, 10, 11, 12, 14, 16, 19, 24];

const accountKey = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(8)).defaultSubaddress;
/** The subaddresses that an import does not find. */
const CUSTOMERS = [1042n, 2042n, 3042n];

const step = <const Kind extends string>(kind: Kind) => fc.constant(kind);
const between = (min: bigint, max: bigint) => fc.noBias(fc.bigInt({ min, max }));
const address = fc.constantFrom(0n, ...CUSTOMERS);
const deposit = fc.record({ kind: step("deposit"), to: address, value: between(MOB, 50n * MOB) });
const withdrawal = fc.record({
  kind: step("withdrawal"),
  from: fc.option(address, { nil: undefined, freq: 3 }),
  /** One of the account's own addresses, or undefined for a stranger. */
  to: fc.option(address, { nil: undefined, freq: 2 }),
  /** The share of the available funds. A large one needs several inputs, and 100 leaves no change. */
  percent: fc.constantFrom(5n, 40n, 90n, 100n),
  /** A deposit that lands in the same block. */
  alongside: fc.option(deposit, { nil: undefined, freq: 2 }),
});
const otherSpends = fc.record({ kind: step("otherSpends") });
const ledgerStep = fc.oneof(deposit, withdrawal, withdrawal, otherSpends);
const recoveryStep = fc.oneof(
  ledgerStep,
  fc.record({ kind: step("restart") }),
  // The scan advances to this share of the blocks that precede the import.
  fc.record({ kind: step("pause"), percent: between(0n, 99n) }),
);
const history = fc.record({
  funding: fc.array(deposit, { minLength: 3, maxLength: 4 }),
  beforeImport: fc.array(ledgerStep, { minLength: 4, maxLength: 7 }),
  order: fc.shuffledSubarray(CUSTOMERS, { minLength: CUSTOMERS.length }),
  /** Whether the first address is assigned without waiting for the import. */
  assignsEarly: fc.nat(3).map((n) => n === 0),
  pausePercent: between(0n, 60n),
  /** The steps that follow each assignment. */
  afterAssignment: fc.tuple(...CUSTOMERS.map(() => fc.array(recoveryStep, { maxLength: 2 }))),
});

type Generated<T> = T extends fc.Arbitrary<infer Value> ? Value : never;

function createDeposit({ to, value }: Generated<typeof deposit>) {
  const recipient = accountKey.subaddress(to);
  const amount = { value, tokenId: 0n };
  return createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint: fakeFogHint() }).txOut;
}

/** Opens the service that has a ledger, knows every address from the start, and makes the withdrawals. */
async function openOriginal() {
  const ledger = ledgerOfStrangers(120);
  // The test appends each transaction, so that a deposit can share its block.
  ledger.fate = "forgotten";
  const engine = await testEngine({ network: ledger, signerFor: createLocalBareSigner, clock: hurriedClock });
  const account = await engine.importAccount({ accountKey });
  for (const index of CUSTOMERS) await account.assignAddress("", index);
  /** The number of outputs that brought funds to an address from elsewhere. */
  let depositCount = 0;

  async function withdraw({ from, to, percent, alongside }: Generated<typeof withdrawal>): Promise<void> {
    await synced(engine, ledger);
    const available = sumValues(
      await Array.fromAsync(
        engine.reads.txos(account.id, {
          status: "unspent",
          ...(from !== undefined && { subaddressIndex: from }),
        }),
      ),
    );
    const value = ((available - FEE) * percent) / 100n;
    if (value <= 0n) return;
    const payee = {
      to: to === undefined ? stranger : accountKey.subaddress(to),
      amount: { value, tokenId: 0n },
    };
    await account.pay({ payees: [payee], ...(from !== undefined && { spendSubaddress: from }) });
    const { prefix, signature } = ledger.proposed.at(-1)!;
    const deposits = alongside === undefined ? [] : [createDeposit(alongside)];
    ledger.append([...prefix.outputs, ...deposits], keyImagesOf(signature));
    depositCount += deposits.length;
    if (to !== undefined && to !== (from ?? 0n)) depositCount++;
  }

  async function run(next: Generated<typeof ledgerStep>): Promise<void> {
    if (next.kind === "withdrawal") return withdraw(next);
    if (next.kind === "otherSpends") return appendOtherSpends(ledger);
    ledger.append([createDeposit(next)]);
    depositCount++;
  }

  return {
    ledger,
    engine,
    run,
    countDeposits: () => depositCount,
    [Symbol.asyncDispose]: () => engine.close(),
  };
}

/** Returns a service's deposits and uncertain entries. They are sorted, because late deposits are appended. */
async function readBooks(engine: WalletEngine) {
  const describe = ({ blockIndex, subaddressIndex, amount, publicKey }: Deposit) =>
    `block ${blockIndex}, subaddress ${subaddressIndex}: ${amount.value} (${bytesToHex(publicKey)})`;
  return {
    deposits: (await engine.reads.deposits()).map(describe).sort(),
    uncertain: (await engine.reads.uncertainDeposits()).map(describe).sort(),
  };
}

/** Waits until a service has nothing left to do, other than a scan that is paused. */
function settle(engine: WalletEngine, ledger: MemoryLedger, network: VerifiedView): Promise<boolean> {
  const [account] = engine.accounts;
  if (!(account instanceof ManagedAccount)) throw new Error("expected a managed account");
  const isSettled = async () => {
    const { blockCount } = await ledger.networkState();
    const { opened, nextBlockIndex } = account;
    const isIdle = opened.isIdle && engine.syncStatus.hasCompleteFeeds && nextBlockIndex >= blockCount;
    return isIdle && (!opened.isScanning || network.isWaiting);
  };
  return vi.waitUntil(isSettled, { timeout: 60_000, interval: 2 });
}

test.for(SEEDS)("late addresses yield the same deposits as known ones (seed %i)", async (seed) => {
  const plan = (await fc.sample(fc.noBias(history), { seed, numRuns: 1 }))[0]!;
  await using original = await openOriginal();
  const { ledger } = original;
  for (const next of [...plan.funding, ...plan.beforeImport]) await original.run(next);
  // A scan is needed only for the blocks whose key images the service has dropped.
  appendOtherSpends(ledger);
  const { blockCount } = await ledger.networkState();
  appendOtherSpends(ledger);

  const database = memoryDatabase();
  let network = new VerifiedView(ledger);
  let recovered = await verifyingEngine({ database, network });
  await using _ = { [Symbol.asyncDispose]: () => recovered.close() };
  const { id } = await recovered.importAccount({ accountKey });
  if (plan.assignsEarly) await recovered.account(id).assignAddress("", plan.order[0]);
  await settle(recovered, ledger, network);

  let pausePercent = plan.pausePercent;
  const pause = () => network.pauseAt(1n + ((blockCount - 1n) * pausePercent) / 100n);
  async function run(next: Generated<typeof recoveryStep>): Promise<void> {
    if (next.kind === "pause") pausePercent = next.percent;
    else if (next.kind === "restart") {
      await recovered.close();
      network = new VerifiedView(ledger);
      pause();
      recovered = await verifyingEngine({ database, network });
    } else await original.run(next);
    pause();
    await settle(recovered, ledger, network);
  }

  // The restart empties the cache of blocks, from which a scan would finish without pausing.
  await run({ kind: "restart" });
  let hasPaused = false;
  for (const [position, index] of plan.order.entries()) {
    if (position > 0 || !plan.assignsEarly) await recovered.account(id).assignAddress("", index);
    await settle(recovered, ledger, network);
    hasPaused ||= network.isWaiting;
    for (const next of plan.afterAssignment[position]!) await run(next);
  }
  await synced(original.engine, ledger);
  network.pauseAt();
  // The feed must be complete as soon as the status says so.
  while (!recovered.syncStatus.isSynced) await setImmediate();

  const expected = await readBooks(original.engine);
  expect(expected.deposits.length + expected.uncertain.length).toBe(original.countDeposits());
  expect(await readBooks(recovered)).toEqual(expected);
  const { unspent } = original.engine.account(id).balances().get(0n)!;
  expect(recovered.account(id).balances().get(0n)).toMatchObject({ unspent, unverified: 0n, orphaned: 0n });
  expect(hasPaused, "this seed's history needs no scan, so choose another").toBe(true);
});
