/** The process of a measured wallet service. It responds to each `Command` with numbers that it measures itself. */
import { existsSync, readFileSync } from "node:fs";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { systemRandom } from "@mobilecoin-ts/curve";
import { sleep } from "@mobilecoin-ts/runtime";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { checkOutputs } from "../../packages/wallet/sdk/src/scan/check-outputs.ts";
import { EXCHANGE, MOB, STRANGER, startService, waitUntilSynced } from "./bench-service.ts";
import { HIGHEST_TOKEN_ID, StoredLedger } from "./stored-ledger.ts";

/** The time after a block that counts towards its cost, so that the cost includes polling and background saves. */
const IDLE_MS = 1_000;

const [directory = ""] = process.argv.slice(2);
const ledger = new StoredLedger(directory);
const startedAt = performance.now();
const service = await startService(directory, ledger);
const { engine } = service;
await waitUntilSynced(engine, ledger);
const openMs = performance.now() - startedAt;
const delays = monitorEventLoopDelay({ resolution: 1 });
delays.enable();

const commands = {
  /** Returns the time from the start until the service was synced, in milliseconds. */
  open: async () => [openMs],

  /** Returns the time from reading a block to publishing its deposit, in milliseconds. */
  async deposit() {
    await waitUntilSynced(engine, ledger);
    const published = engine.nextDeposit(engine.lastDepositCursor);
    let readAt: number | undefined;
    ledger.onRead = () => {
      readAt ??= performance.now();
    };
    ledger.fund(EXCHANGE.subaddress(7n), [10n * MOB]);
    await published;
    return [performance.now() - readAt!];
  },

  /** Returns the CPU time of a block with one unrelated payment, and that of its bare view-key checks, in milliseconds. */
  async block() {
    const scratch = new MemoryLedger();
    const outputs = [MOB, MOB].map((value) => {
      scratch.fund(STRANGER, [value]);
      return scratch.newest;
    });
    const keys = engine.accounts.map((account) => account.secrets().viewAccountKey.viewPrivateKey);
    const bare = await measureCpu(async () => {
      for (const key of keys) checkOutputs(key, outputs, HIGHEST_TOKEN_ID);
    });
    // The bare checks block the event loop, and are not part of the service.
    await sleep(10);
    delays.reset();
    const block = await measureCpu(async () => {
      ledger.append(outputs, [systemRandom(32), systemRandom(32)]);
      await waitUntilSynced(engine, ledger, 100);
      await sleep(IDLE_MS);
    });
    return [block, bare];
  },

  /** Returns the longest event loop delay since the last call, in milliseconds. */
  async delay() {
    await sleep(10);
    const longest = delays.max / 1e6;
    delays.reset();
    return [longest];
  },

  /** Returns the private memory and the heap after garbage collection, in MB. Only Linux can exclude mapped files. */
  async memory() {
    // The second collection frees what finalizers released in the first.
    for (let i = 0; i < 2; i++) {
      gc?.();
      await sleep(50);
    }
    delays.reset();
    const status = existsSync("/proc/self/status") ? readFileSync("/proc/self/status", "utf8") : "";
    const fileBacked = Number(/^RssFile:\s+(\d+) kB/m.exec(status)?.[1] ?? 0) * 1024;
    const { rss, heapUsed } = process.memoryUsage();
    return [(rss - fileBacked) / 1e6, heapUsed / 1e6];
  },
};

export type Command = keyof typeof commands;

async function measureCpu(work: () => Promise<void>): Promise<number> {
  const start = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

process.on("message", async (command: Command) => process.send?.(await commands[command]()));
process.on("disconnect", () => void service.close().finally(() => process.exit()));
process.send?.(service.url);
