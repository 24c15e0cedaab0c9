import { setImmediate } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { LedgerClient, ReportSource } from "@mobilecoin-ts/fog/client";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { afterEach, expect, test, vi } from "vitest";
import { FogNetwork } from "../fog/fog-network.ts";
import { memoryStore } from "../store/memory-store.ts";
import { connectConsensus, MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";

const alice = AccountKey.random();
const to = AccountKey.random().defaultSubaddress;
const amount = 11n * MOB + MOB / 2n;

afterEach(() => vi.restoreAllMocks());

/** Returns a ledger with 44 outputs, so that a transaction has four inputs, and `amount` needs one round of three merges. */
function fragment(outputs = 12) {
  const ledger = ledgerOfStrangers(44 - outputs);
  ledger.fund(alice.defaultSubaddress, Array<bigint>(outputs).fill(MOB));
  return ledger;
}

function withdraw(wallet: OpenWallet, { key = "key", check = async () => {}, merges = 3 } = {}) {
  const savesCall = { merges, check, onSaved: () => {} };
  return wallet.pay({ to, amount }, { idempotencyKey: key, savesCall, ...QUICKLY });
}

/** Returns a check that passes `count` times, and then fails. */
function failAfter(count: number) {
  return async () => {
    if (count-- <= 0) throw new Error("withdrawn");
  };
}

const readTotal = async (wallet: OpenWallet) => (await wallet.sync()).balance().total;

/** Pays a stranger from another device, with the selected outputs. */
async function spendElsewhere(ledger: MemoryLedger, select: (value: bigint, i: number) => boolean) {
  await using other = await walletOf(alice, ledger);
  const spent = (await other.sync()).unspent.filter(({ amount: { value } }, i) => select(value, i));
  const value = spent.reduce((sum, output) => sum + output.amount.value, -FEE);
  const inputs = spent.map(({ txOut }) => txOut.publicKey);
  await (await other.pay({ to, amount: value }, { inputs })).confirmed(QUICKLY);
}

/** Opens a wallet with 100 outputs over Fog, and counts its round trips. Requests from one turn of the event loop share one. */
async function openCounted() {
  const chain = await MemoryFogNetwork.create();
  const link = { roundTrips: 0 };
  let turn: Promise<void> | undefined;
  const delay =
    <Args extends unknown[], Result>(call: (...args: Args) => Promise<Result>) =>
    async (...args: Args) => {
      turn ??= setImmediate().then(() => {
        turn = undefined;
        link.roundTrips++;
      });
      await turn;
      return call(...args);
    };
  const { services } = chain.ledgerService;
  const nodes = connectConsensus(chain);
  const network = new FogNetwork({
    queryView: delay((...call: Parameters<typeof chain.view.query>) => chain.view.query(...call)),
    fogLedger: new LedgerClient({
      checkKeyImages: delay(services.checkKeyImages),
      getOutputs: delay(services.getOutputs),
      transport: {
        ...services.transport,
        unary: (...call) => delay(() => services.transport.unary(...call))(),
      },
    }),
    consensus: {
      propose: delay(nodes.propose),
      lastBlockInfo: delay(nodes.lastBlockInfo),
      readLedgerSizes: delay((offset: bigint, limit: number) => chain.readLedgerSizes(offset, limit)),
    },
    reports: new ReportSource({ ...chain.reports.trust, connect: () => chain.reports.transport }),
  });
  const account = alice.withFog(chain.reports.fogAt("insecure-fog://127.0.0.1:4"));
  chain.fund(to, Array<bigint>(100).fill(1n));
  chain.fund(account.defaultSubaddress, Array<bigint>(100).fill(MOB));
  // Time stands still, so that a slow machine adds no polls.
  const clock: Clock = { now: () => 0, sleep: (_, signal) => systemClock.sleep(1_000_000, signal) };
  const wallet = await openWallet({ account, network, clock, store: memoryStore() });
  await wallet.sync();
  link.roundTrips = 0;
  return { wallet, link, chain };
}

const large = 99n * MOB + MOB / 2n;

test.each<[string, (wallet: OpenWallet) => Promise<unknown>]>([
  [
    "merge",
    async (wallet) => {
      for await (const step of wallet.merge({ amount: large })) await step.approve();
    },
  ],
  ["sweep", (wallet) => wallet.sweep(to, { idempotencyKey: "key" })],
  [
    "pay",
    (wallet) =>
      wallet.pay({ to, amount: large }, { idempotencyKey: "key", savesCall: { merges: 6, onSaved() {} } }),
  ],
])("%s merges 100 outputs in at most 25 round trips", async (name, run) => {
  const { wallet, link, chain } = await openCounted();
  await using _ = wallet;
  const propose = chain.propose.bind(chain);
  let untilProposal = 0;
  vi.spyOn(chain, "propose").mockImplementation((tx) => {
    untilProposal = link.roundTrips;
    return propose(tx);
  });
  await run(wallet);
  // The payment after the merges takes four round trips of its own.
  expect(name === "merge" ? link.roundTrips : untilProposal - 4).toBeLessThanOrEqual(25);
  expect(listTransactions(chain)).toHaveLength(name === "merge" ? 6 : 7);
  expect(wallet.openPayments.filter(({ id }) => id !== "key")).toEqual([]);
});

test("a round's steps are pending together, and a later call finishes them after a crash", async () => {
  const ledger = fragment();
  const store = memoryStore();
  const first = await walletOf(alice, ledger, store);
  ledger.fate = "forgotten";
  const seen: unknown[] = [];
  for await (const { stepsLeft, outputs, approve } of first.merge({ amount })) {
    seen.push([stepsLeft, outputs, (await approve()).status.state]);
    if (stepsLeft === 2) break;
  }
  expect(seen).toEqual([
    [3, 4, "underWay"],
    [2, 4, "underWay"],
  ]);
  await first.close();
  ledger.fate = fragment().fate;

  await using second = await walletOf(alice, ledger, store);
  for await (const step of second.merge({ amount }, QUICKLY)) await step.approve();
  expect((await second.quote({ to, amount })).merges).toBe(0);
  expect(await readTotal(second)).toBe(12n * MOB - 3n * FEE);
});

test.each([1, 2, 3])("a retry after %d merges sends only the rest", async (count) => {
  const ledger = fragment();
  const store = memoryStore();
  const first = await walletOf(alice, ledger, store);
  await expect(withdraw(first, { check: failAfter(count) })).rejects.toThrow("withdrawn");
  expect(listTransactions(ledger)).toHaveLength(count);
  await first.close();
  await using second = await walletOf(alice, ledger, store);
  await (await withdraw(second, { merges: 3 - count })).confirmed(QUICKLY);
  expect(await readTotal(second)).toBe(12n * MOB - amount - 4n * FEE);
});

test("a retry sends only the merges of its own review", async () => {
  const ledger = fragment(20);
  await using wallet = await walletOf(alice, ledger);
  await expect(withdraw(wallet, { check: failAfter(2) })).rejects.toThrow("withdrawn");
  await spendElsewhere(ledger, (value) => value > MOB);
  const before = listTransactions(ledger).length;
  await expect(withdraw(wallet, { merges: 1 })).rejects.toMatchObject({
    code: "WouldNeedDefragmentation",
  });
  expect(listTransactions(ledger)).toHaveLength(before);
  await (await withdraw(wallet)).confirmed(QUICKLY);
});

test("a merge whose input another device has spent is never proposed", async () => {
  const ledger = fragment(20);
  await using wallet = await walletOf(alice, ledger);
  const steps = wallet.merge({ amount }, QUICKLY);
  const { value: step } = await steps.next();
  await spendElsewhere(ledger, (_, i) => i === 0);
  const refusals = vi.spyOn(ledger, "refusalOf");
  await step!.approve();
  for await (const next of steps) await next.approve();
  expect(refusals.mock.results[0]?.value).toBeUndefined();
  expect((await wallet.quote({ to, amount })).merges).toBe(0);
});

test("a merge that loses an input during its round uses up no approval", async () => {
  const ledger = fragment(20);
  await using wallet = await walletOf(alice, ledger);
  let checks = 0;
  const check = async () => {
    if (++checks === 2) await spendElsewhere(ledger, (_, i) => i === 4);
  };
  await (await withdraw(wallet, { check })).confirmed(QUICKLY);
  expect(await readTotal(wallet)).toBeGreaterThanOrEqual(19n * MOB - amount - 4n * FEE);
});

test("an abort during a round starts no further merge, and the sent ones land", async () => {
  const ledger = fragment();
  await using wallet = await walletOf(alice, ledger);
  const aborted = new AbortController();
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementation((tx) => {
    aborted.abort(new Error("aborted"));
    return propose(tx);
  });
  await expect(wallet.sweep(to, { idempotencyKey: "key", signal: aborted.signal })).rejects.toThrow(
    "aborted",
  );
  expect((await wallet.sync()).balance()).toMatchObject({
    total: 12n * MOB - FEE,
    spendable: 12n * MOB - FEE,
  });
  expect(wallet.openPayments).toEqual([]);
});

test("a rejected merge ends its round", async () => {
  const ledger = fragment();
  await using wallet = await walletOf(alice, ledger);
  ledger.fate = "rejected";
  await expect(withdraw(wallet)).rejects.toMatchObject({ code: "Rejected", data: { outcome: "unpaid" } });
  expect(listTransactions(ledger).length).toBeLessThan(3);
});

test.each([1, 2])("concurrent withdrawals each get their round (wallets: %d)", async (count) => {
  const ledger = ledgerOfStrangers(176);
  ledger.fund(alice.defaultSubaddress, Array<bigint>(66).fill((MOB * 11n) / 30n));
  const store = memoryStore();
  await using first = await walletOf(alice, ledger, store);
  await using second = await walletOf(alice, ledger, store);
  const before = await readTotal(first);
  expect((await first.quote({ to, amount })).merges).toBe(2);
  const wallets = [first, count === 1 ? first : second];
  await Promise.all(
    wallets.map(async (wallet, i) =>
      (await withdraw(wallet, { key: `key ${i}`, merges: 2 })).confirmed(QUICKLY),
    ),
  );
  expect(await readTotal(first)).toBeGreaterThanOrEqual(before - 2n * (amount + 3n * FEE));
});

test("two calls with one key share one round", async () => {
  await using wallet = await walletOf(alice, fragment(24));
  const payments = await Promise.all([withdraw(wallet), withdraw(wallet)]);
  await payments[0].confirmed(QUICKLY);
  expect(await readTotal(wallet)).toBe(24n * MOB - amount - 4n * FEE);
});
