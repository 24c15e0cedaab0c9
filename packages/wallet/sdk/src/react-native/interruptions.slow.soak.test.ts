import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, inject, test } from "vitest";
import type { SqliteLibrary } from "./peer-types.ts";
import { sqliteStore } from "./sqlite-store.ts";
import { account, expectPaid, fundedLedger, invoice } from "./testing/funded-ledger.ts";
import { nodeSqlite } from "./testing/native-libraries.ts";
import { SimulatedPhone } from "./testing/simulated-phone.ts";

const directory = mkdtempSync(join(tmpdir(), "react-native-"));
const sqlite = nodeSqlite(directory);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/**
 * Runs a scenario once for each step at which it can be interrupted, until it finishes before that step. The slow
 * tier samples the steps, and the long tier runs them all.
 *
 * @param scenario Must call `isDue` at each step, and interrupt the payment when it returns true.
 */
async function atEachStep(scenario: (isDue: () => boolean, step: number) => Promise<void>): Promise<void> {
  const stride = inject("isFullSize") ? 1 : 9;
  for (let target = 0; ; target += stride) {
    let steps = 0;
    await scenario(() => steps++ === target, target).catch((cause: unknown) => {
      throw new Error(`the interruption at step ${target} failed`, { cause });
    });
    if (steps <= target) return;
  }
}

test("a payment without an idempotency key is made once, whenever the WebView stops", async () => {
  const proposalsAtCrash = new Set<number>();
  await atEachStep(async (isDue) => {
    const ledger = fundedLedger();
    const phone = new SimulatedPhone(ledger);
    await using wallet = await phone.open({ account });
    phone.onStep = () => {
      if (!isDue()) return;
      proposalsAtCrash.add(ledger.proposed.length);
      phone.view.terminate();
    };
    const payment = await wallet.pay(invoice);
    expect(await payment.confirmed()).toBe(1n);
    phone.onStep = () => {};
    expect(payment.status).toEqual({ state: "paid", blockIndex: 1n });
    await expectPaid(ledger, wallet);
  });
  expect([...proposalsAtCrash]).toEqual([0, 1]);
});

test("after the app is killed at any step, its payment either completes or was never sent", async () => {
  const outcomes = new Set<string>();
  await atEachStep(async (isDue, step) => {
    const ledger = fundedLedger();
    const phone = new SimulatedPhone(ledger);
    const name = `killed-at-${step}`;
    const first = killable(sqlite);
    const doomed = await phone.open({ account, store: sqliteStore(name, first) });
    const killed = Promise.withResolvers<void>();
    phone.onStep = () => {
      if (!isDue()) return;
      phone.view.stop();
      killed.resolve();
    };
    const paying = doomed.pay(invoice, { idempotencyKey: "order" }).then((payment) => payment.confirmed());
    await Promise.race([paying, killed.promise]);
    phone.view.stop();
    await first.kill();
    const wasProposed = ledger.proposed.length > 0;

    const store = sqliteStore(name, sqlite);
    const wallet = await new SimulatedPhone(ledger).open({ account, store });
    const found = await wallet.payment("order");
    outcomes.add(`${found ? "stored" : "not stored"}, ${wasProposed ? "proposed" : "not proposed"}`);
    await found?.confirmed();
    await expectPaid(ledger, wallet, found ? 1n : 0n);
    if (found) {
      await wallet.pay(invoice, { idempotencyKey: "order" });
      await expectPaid(ledger, wallet);
    }
    await wallet.close();
    await store.close();
  });
  expect(outcomes).toContain("not stored, not proposed");
  expect(outcomes).toContain("stored, proposed");
  // This state lasts for only a few steps, so a sample can miss it.
  if (inject("isFullSize")) expect(outcomes).toContain("stored, not proposed");
});

/** Returns a library for one database, which stops executing statements when its process is killed. */
function killable(library: SqliteLibrary): SqliteLibrary & { kill(): Promise<void> } {
  let kill = async () => {};
  return {
    kill: () => kill(),
    async openDatabaseAsync(...args) {
      const database = await library.openDatabaseAsync(...args);
      kill = () => {
        const never = () => new Promise<never>(() => {});
        return Object.assign(database, { runAsync: never, getAllAsync: never }).closeAsync();
      };
      return database;
    },
  };
}
