import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { signingQueue } from "../../../packages/wallet/sdk/src/files/thread-signer.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { audit } from "./bookkeeper/audit.ts";
import { Schedule, type Workload } from "./schedule.ts";
import type { Setup } from "./setup.ts";
import { createStorage } from "./world/storage.ts";
import type { Faults } from "./world/unreliable-network.ts";
import { type Property, Stuck, type Violation, World } from "./world/world.ts";

/** A sample workload that exercises every operation and runs in a few seconds. */
export const SAMPLE: Workload = { customers: 12, deposits: 60, withdrawals: 20, kills: 4 };

const WATCH_INTERVAL_MS = 4_000;

export interface ExchangeDayOptions extends Workload {
  readonly seed: number;
  readonly setup: Setup;
  /**
   * A property whose violation ends the simulation immediately. If it is set, the books are audited during the run as
   * well as at the end.
   */
  readonly stopsAt?: Property | undefined;
  readonly onProgress?: (done: { readonly deposits: number; readonly withdrawals: number }) => void;
}

export interface ExchangeDay {
  readonly setup: Setup;
  readonly violations: readonly Violation[];
  readonly kills: number;
  readonly blocks: number;
  /** The duration of the run, in simulated seconds. */
  readonly duration: number;
  /** The number of requests that the exchange had to repeat. */
  readonly repeats: number;
  readonly faults: Faults;
  /** How often each operation occurred. */
  readonly counts: Readonly<Record<string, number>>;
}

/**
 * Simulates an exchange whose wallet service crashes repeatedly, and then audits the exchange's books against the
 * ledger.
 */
export async function exchangeDay({
  seed,
  setup,
  stopsAt,
  onProgress,
  ...workload
}: ExchangeDayOptions): Promise<ExchangeDay> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "exchange-test-"));
  await using resources = new AsyncDisposableStack();
  const storage = resources.adopt(await createStorage(setup.database, directory.path), (one) => one.remove());
  const fog = ["fog", "verified"].includes(setup.network) ? await MemoryFogNetwork.create() : undefined;
  const world = new World(seed, directory.path, storage, setup.network, fog);
  const { clock, network, service, records } = world;
  const schedule = new Schedule(world, workload);
  const stop = new AbortController();
  const findViolations = (isFinal: boolean) => [
    ...world.violations,
    ...audit(
      network.ledger.entries,
      records,
      (account) => schedule.operator.countUsedAddresses(account),
      isFinal,
    ),
  ];
  /** Resolves when the run should end early. */
  const watch = async (): Promise<false> => {
    do {
      await clock.sleep(WATCH_INTERVAL_MS);
      const withdrawals = records.orders.filter(({ status }) => status !== undefined).length;
      onProgress?.({ deposits: records.deposits.size, withdrawals });
    } while (stopsAt === undefined || findViolations(false).every(({ property }) => property !== stopsAt));
    return false;
  };
  const background = Promise.all([
    clock.runInSteps(stop.signal, () => signingQueue.isIdle),
    network.run(stop.signal),
  ]);
  let isComplete = false;
  try {
    isComplete = await Promise.race([schedule.run().then(() => true), watch()]);
  } catch (error) {
    if (!(error instanceof Stuck)) throw error;
    world.report("unavailable", error.message);
  } finally {
    schedule.program.stop();
    stop.abort();
    await background;
    await service.stop();
  }
  const violations = findViolations(isComplete);
  const { retries = 0, ...counts } = world.counts;
  return {
    setup,
    violations,
    kills: (counts.restarts ?? 0) + (counts.failovers ?? 0) + (counts.restores ?? 0),
    blocks: network.ledger.entries.length,
    duration: Math.round(clock.now() / 1_000),
    repeats: retries,
    faults: network.faults,
    counts: { deposits: records.deposits.size, uncertainOutputs: records.uncertain.size, ...counts },
  };
}
