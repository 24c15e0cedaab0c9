import { ContentsVerifier } from "@mobilecoin-ts/fog/client";
import { MemoryLedgerService, MemoryReports } from "@mobilecoin-ts/fog/testing";
import { systemClock } from "@mobilecoin-ts/runtime";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { BlockWatcher, type HeldRequest } from "../../network/block-watcher.ts";
import { SyncScheduler } from "./sync-scheduler.ts";

const reports = await MemoryReports.create();

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

type Probe = "is idle" | "sends the next block" | "withholds the next block's contents" | "fails";

/** Returns the times of a wallet's requests, if a server announces a block after a second and then probes the wallet. */
async function observe(scanMs: number, probe: Probe, addsSubaddress = false): Promise<string[]> {
  const startedAt = performance.now();
  const requests: string[] = [];
  const log = (request: string) => void requests.push(`${performance.now() - startedAt} ${request}`);
  const ledger = new MemoryLedgerService();
  let blockCount = 0n;
  const append = () => {
    ledger.append([]);
    blockCount++;
  };
  append();

  const service: HeldRequest = async (request, signal) => {
    log(`hold ${request.blockCount}`);
    const isProbe = request.blockCount === 2n && probe !== "is idle";
    if (isProbe && probe === "fails") throw new Error("unavailable");
    if (!isProbe) await systemClock.sleep(request.blockCount === 1n ? 1_000 : 25_000, signal);
    if (isProbe || request.blockCount === 1n) append();
    const response = ledger.announce(request, "test", reports.signer);
    return isProbe && probe !== "sends the next block" ? { ...response, blocks: [] } : response;
  };
  const verifier = new ContentsVerifier({ chainId: "test", authoritySpki: reports.fogAt("").authoritySpki });
  const blocks = new BlockWatcher([service], systemClock, { service, verifier });
  let synced = 0n;
  let isSyncNeeded = false;
  const wallet = {
    clock: systemClock,
    blocks,
    readSyncedCount: () => synced,
    isSyncNeeded: () => isSyncNeeded,
    async sync() {
      log("query");
      synced = blockCount;
      isSyncNeeded = false;
    },
    async follow() {
      const count = BigInt(blocks.findContents(synced)?.length ?? 0);
      isSyncNeeded = addsSubaddress;
      await systemClock.sleep(scanMs);
      synced += count;
    },
    // The height check sends its requests from here.
    onIdle: async () => log("idle"),
  };
  const activity = { readPace: () => ({ interval: 5_000, mayHold: true }), setWake() {} };
  const stop = new AbortController();
  const running = new SyncScheduler(wallet, activity, stop.signal).run();
  await vi.advanceTimersByTimeAsync(310_000);
  stop.abort();
  await running;
  return requests;
}

test.for<Probe>(["is idle", "sends the next block", "withholds the next block's contents", "fails"])(
  "the times of requests do not show how long a scan took, if the server then %s",
  async (probe) => {
    const quick = await observe(1, probe);
    expect(quick.slice(0, 3)).toEqual(["0 query", "0 hold 1", "1000 hold 2"]);
    expect(quick.filter((request) => request.endsWith("query")).length).toBeGreaterThan(1);
    expect(await observe(200, probe)).toEqual(quick);
  },
);

test("the search for a subaddress that the app added during a scan does not show how long the scan took", async () => {
  const quick = await observe(1, "is idle", true);
  const [, search = ""] = quick.filter((request) => request.endsWith("query"));
  // The block arrives after a second, and the search is due one poll interval later.
  expect(Number.parseInt(search, 10)).toBeLessThan(1_000 + 2 * 5_000);
  expect(await observe(200, "is idle", true)).toEqual(quick);
});
