/**
 * Measures how the cost of using a wallet depends on its number of past payments, over a ledger and a Fog in memory.
 *
 * Each past payment has a journal record, index entries, a spent output and a lock, but no stored transaction. A
 * session opens the wallet, reads the newest 100 history entries, and confirms a payment with a key. Memory is what
 * closing and releasing the wallet then frees, not the peak. Each result is the median of seven sessions. In paged
 * mode, the command fails if the time or the memory is more than 1.5 times as high with the longer history. `--full`
 * measures the default mode instead.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { parseArgs } from "node:util";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { AccountKey } from "@mobilecoin-ts/account";
import { type OpenWalletOptions, openWallet } from "@mobilecoin-ts/sdk";
import { fileStore, lmdbStore } from "@mobilecoin-ts/sdk/files";
import { MemoryFogNetwork } from "../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { median } from "../../test/testkit/runs/median.ts";
import { copyToDisk, createPastPayments, MOB } from "./past-payments.ts";

const BASELINE = 1000;
const ROUNDS = 7;
const MAX_RATIO = 1.5;
const TOTAL = "open, first page and pay (ms)";
const MEMORY = "memory held by the wallet (KB)";
const STORES = [fileStore, lmdbStore];

const { values } = parseArgs({
  options: { payments: { type: "string", default: "100000" }, full: { type: "boolean", default: false } },
});
const payments = Number(values.payments);
if (!Number.isSafeInteger(payments) || payments <= BASELINE) {
  throw new RangeError(`expected --payments to be an integer above ${BASELINE}, got ${values.payments}`);
}

setFlagsFromString("--expose-gc");
// Discarding unused bytecode would count as memory that the wallet released.
setFlagsFromString("--no-flush-bytecode");
const collectGarbage: () => void = runInNewContext("gc");

const payee = AccountKey.random().defaultSubaddress;
const ledger = await MemoryFogNetwork.create();
ledger.fund(payee, new Array(20).fill(MOB));
for (let i = 0; i < payments; i++) ledger.append([]);

/** Returns the size of all reachable objects and buffers, in kilobytes. */
async function measureMemory(): Promise<number> {
  for (let i = 0; i < 2; i++) {
    await setImmediate();
    collectGarbage();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1000;
}

/** Uses a wallet once, and returns the time of each step and the process's memory before the wallet is closed. */
async function runSession(options: OpenWalletOptions): Promise<Map<string, number>> {
  const results = new Map<string, number>();
  const time = async <T>(step: string, run: () => Promise<T>): Promise<T> => {
    const start = performance.now();
    const result = await run();
    results.set(`${step} (ms)`, performance.now() - start);
    return result;
  };
  const wallet = await time("open", () => openWallet(options));
  await time("first page", async () => {
    const { entries } = await wallet.history({ limit: 100 });
    if (!entries[99]?.paymentId?.startsWith("payment-")) throw new Error("the page lacks the past payments");
  });
  await time("pay", async () => {
    const payment = await wallet.pay({ to: payee, amount: MOB }, { idempotencyKey: crypto.randomUUID() });
    await payment.confirmed({ pollInterval: 1 });
  });
  results.set(
    TOTAL,
    [...results.values()].reduce((sum, ms) => sum + ms),
  );
  results.set(MEMORY, await measureMemory());
  await wallet.close();
  await options.store?.close();
  return results;
}

async function prepareStores(root: string, size: number) {
  const { account, store } = await createPastPayments(ledger, payee, size);
  const directory = join(root, `${size}-`);
  for (const storeAt of STORES) await copyToDisk(store, directory + storeAt.name, storeAt === lmdbStore);
  return { account, directory };
}

const root = mkdtempSync(join(tmpdir(), "wallet-history-"));
try {
  const wallets = [await prepareStores(root, BASELINE), await prepareStores(root, payments)];
  const history = values.full ? "full" : "paged";
  console.log(
    `| Source | Store | Measurement | 1,000 payments | ${payments.toLocaleString("en")} payments | Ratio |`,
  );
  console.log("|---|---|---|---|---|---|");
  for (const [source, network] of [
    ["ledger", ledger],
    ["Fog", ledger.fog],
  ] as const) {
    for (const storeAt of STORES) {
      const sessions = wallets.map((): Map<string, number>[] => []);
      // Alternating between the sizes exposes both to the same machine load. The first round warms up.
      for (let round = 0; round <= ROUNDS; round++) {
        for (const [i, { account, directory }] of wallets.entries()) {
          const results = await runSession({
            account,
            network,
            history,
            store: storeAt(directory + storeAt.name),
          });
          results.set(MEMORY, results.get(MEMORY)! - (await measureMemory()));
          if (round > 0) sessions[i]!.push(results);
        }
      }
      for (const name of sessions[0]![0]!.keys()) {
        const [small = 0, large = 0] = sessions.map((all) =>
          median(all.map((results) => results.get(name)!)),
        );
        const isMissed = !values.full && [TOTAL, MEMORY].includes(name) && large > MAX_RATIO * small;
        if (isMissed) process.exitCode = 1;
        const ratio = `${(large / small).toFixed(2)}${isMissed ? ` (above ${MAX_RATIO})` : ""}`;
        console.log(
          `| ${source} | \`${storeAt.name}\` | ${name} | ${small.toFixed(1)} | ${large.toFixed(1)} | ${ratio} |`,
        );
      }
    }
  }
} finally {
  rmSync(root, { recursive: true, force: true });
}
