// These tests count polls instead of waiting for an outcome, so a wrong decision fails immediately.

import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { silentLogger } from "@mobilecoin-ts/service";
import { assert, expect, onTestFinished, test, vi } from "vitest";
import { memoryDatabase } from "../../testing/test-database.ts";
import { FEE, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { ManagedAccount } from "./managed-account.ts";

const HIGH_FEE = /fee is unusually high/;
const NO_BUDGET = /budget is used up/;

async function openShop(budget?: bigint) {
  const network = ledgerOfStrangers(20);
  const warn = vi.fn();
  let skippedMs = 0;
  let sleeps = 0;
  const options = {
    network,
    database: memoryDatabase(),
    invoiceMoves: budget === undefined ? undefined : { dailyFees: new Map([[0n, budget]]) },
    logger: Object.assign(Object.create(silentLogger), { warn }),
    clock: {
      now: () => systemClock.now() + skippedMs,
      sleep: (_: number, signal?: AbortSignal) => systemClock.sleep(2, signal).finally(() => sleeps++),
    },
  };
  let engine = await testEngine(options);
  onTestFinished(() => engine.close());
  const { id: accountId } = await engine.importAccount({ accountKey: AccountKey.random() });
  const idle = async () => {
    await synced(engine, network);
    const target = sleeps + 40;
    while (sleeps < target) await systemClock.sleep(2);
  };

  /** Pays an invoice, and returns the number of moves or the warning. `lateFee` applies once a move has started. */
  return async (fee: bigint, { tokenId = 0n, lateFee = fee } = {}) => {
    await engine.close();
    network.minimumFees = new Map([[tokenId, fee]]);
    engine = await testEngine(options);
    await idle();
    const account = engine.account(accountId);
    assert(account instanceof ManagedAccount);
    const { wallet } = account.opened;
    const moveOutputs = wallet[INTERNALS].moveOutputs.bind(wallet[INTERNALS]);
    const moves = vi.spyOn(wallet[INTERNALS], "moveOutputs").mockImplementation((...request) => {
      network.minimumFees = new Map([[tokenId, lateFee]]);
      return moveOutputs(...request);
    });

    const before = network.proposed.length;
    warn.mockClear();
    const amount = { value: MOB, tokenId };
    const terms = { accountId, idempotencyKey: crypto.randomUUID(), amount, expiresAt: 4e9, reference: "" };
    network.fund((await engine.invoices.create(terms, 0)).address, [MOB], tokenId);
    await idle();
    skippedMs += 600_000;
    await idle();
    await Promise.allSettled(moves.mock.results.map(({ value }) => value));
    await idle();
    expect(moves.mock.settledResults.filter(({ type }) => type === "rejected")).toEqual([]);
    return network.proposed.length - before || warn.mock.lastCall?.[1];
  };
}

test("without a budget, a move pays at most the usual fee, if the token has one", async () => {
  const sell = await openShop();
  expect(await sell(FEE)).toBe(1);
  expect(await sell(FEE + 1n, { tokenId: 7n })).toBe(1);
  expect(await sell(FEE + 1n)).toMatch(HIGH_FEE);
});

test("a budget accepts a higher fee, and can be spent exactly", async () => {
  const sell = await openShop(3n * FEE);
  expect(await sell(2n * FEE)).toBe(1);
  expect(await sell(FEE)).toBe(1);
  expect(await sell(1n)).toMatch(NO_BUDGET);
});

test.for([
  [199_000n, 1],
  [199_001n, expect.stringMatching(NO_BUDGET)],
] as const)("the default budget is 200 fees of 1,000, of which %s is spent", async ([spent, outcome]) => {
  const sell = await openShop();
  expect(await sell(spent)).toBe(1);
  expect(await sell(1_000n)).toEqual(outcome);
});

test.for([undefined, FEE])(
  "a fee that rises during a move is checked against the budget %s",
  async (budget) => {
    const sell = await openShop(budget);
    expect(await sell(FEE, { lateFee: FEE + 1n })).not.toBe(1);
  },
);
