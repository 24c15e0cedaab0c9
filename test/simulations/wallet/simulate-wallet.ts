import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { useVirtualTimers } from "../../testkit/time/virtual-timers.ts";
import { FuzzRandom } from "../fuzz/random.ts";
import { Cast } from "./actors/cast.ts";
import { cancelDuringTakeover, payAndCloseTab, planTwoTabs, SLOW_HANDSHAKE_MS } from "./actors/closed-tab.ts";
import { payWithOldRelease } from "./actors/old-release.ts";
import { runFinalPhase } from "./final-phase.ts";
import { runMainPhase } from "./main-phase.ts";
import type { History, Violation } from "./oracle/history.ts";
import { findViolations } from "./oracle/oracle.ts";
import { describePlan, planOf } from "./plan.ts";
import { countFollowing } from "./world/count-following.ts";
import { useDeterministicGlobals } from "./world/deterministic-globals.ts";
import { World } from "./world/world.ts";

/** The time limit for a run, in virtual time. Exceeding it indicates that a call never returned. */
const TIME_LIMIT_MS = 300_000;

export interface WalletSimulation {
  readonly seed: number;
  readonly hasRealProofs: boolean;
  /** The violations that were found. Empty if the run passed. */
  readonly violations: readonly Violation[];
  readonly trace: readonly string[];
  /** How often each kind of event occurred. If a count stays at zero for a whole sweep, that case was not tested. */
  readonly counts: Readonly<Record<string, number>>;
}

interface RunOptions {
  readonly hasRealProofs?: boolean;
  /** Replaces the seed's operations with one payment, whose tab closes at this step while another tab stays open. */
  readonly closesTabAt?: number | undefined;
  /** Replaces them with one payment that is cancelled after this many milliseconds, while another tab takes it over. */
  readonly cancelsAfter?: number | undefined;
}

/** Runs the simulation for `seed`. Runs must not overlap in one thread, because each run replaces the global clocks. */
export async function simulateWallet(
  seed: number,
  { hasRealProofs = false, closesTabAt, cancelsAfter }: RunOptions = {},
): Promise<WalletSimulation> {
  const seedPlan = planOf(seed, hasRealProofs);
  const handshake = cancelsAfter === undefined ? {} : { handshakeMs: SLOW_HANDSHAKE_MS };
  const plan =
    (closesTabAt ?? cancelsAfter) === undefined ? seedPlan : { ...planTwoTabs(seedPlan), ...handshake };
  const clock = new VirtualClock();
  using _globals = useDeterministicGlobals(clock, new FuzzRandom(seed, 4));
  using _timers = useVirtualTimers(clock);
  using following = countFollowing();
  const world = new World(seed, plan, clock);
  const { history, ledger } = world;
  try {
    const cast = new Cast(world);
    const played = play(cast, { closesTabAt, cancelsAfter });
    if (!(await clock.run(Promise.race([played, produceBlocks(world)]), TIME_LIMIT_MS))) {
      history.violations.push({
        property: "neverEnds",
        message: "a call is still pending long after faults stopped",
      });
    }
  } catch (error) {
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    history.violations.push({ property: "unexpectedError", message });
  }
  return {
    seed,
    hasRealProofs,
    violations: findViolations(history, ledger),
    trace: [describePlan(plan), ...world.trace],
    counts: {
      built: new Set(history.exposures.map(({ fingerprint }) => fingerprint)).size,
      landed: ledger.blocks.flatMap(({ transactions }) => transactions).length,
      validated: ledger.proofs?.results.size ?? 0,
      paidReports: history.paid.length,
      voidReports: history.voids.length,
      keyErrors: history.keyErrors.length,
      forgeries: history.forgeries.length,
      summaries: history.summaries.length,
      entries: history.listings.flatMap(({ entries }) => entries).length,
      lookups: history.lookups.length,
      discardedWaiting: history.discarded.length,
      cancelled: history.cancelled.size,
      ...countViews(history),
      authorizations: history.authorizations.length,
      verifiedReads: history.reads.filter(({ hasSucceeded }) => hasSucceeded).length,
      stalledReads: history.reads.filter(({ hasSucceeded }) => !hasSucceeded).length,
      crashes: history.crashes,
      faults: world.faults.count,
      ...following.counts,
    },
  };
}

/** Counts the views by status, as `paidViews` and so on. */
function countViews({ reviewed }: History): Record<string, number> {
  const shown = reviewed.flatMap(({ views }) => views.map(({ status }) => status));
  const statuses = ["absent", "pending", "unknown", "unpaid", "cancelling", "cancelled", "paid"];
  return Object.fromEntries(
    statuses.map((name) => [`${name}Views`, shown.filter((one) => one === name).length]),
  );
}

async function play(cast: Cast, { closesTabAt, cancelsAfter }: RunOptions): Promise<void> {
  if (closesTabAt !== undefined) return payAndCloseTab(cast, closesTabAt);
  if (cancelsAfter !== undefined) return cancelDuringTakeover(cast, cancelsAfter);
  await payWithOldRelease(cast.world, cast.invoices);
  await runMainPhase(cast);
  await runFinalPhase(cast);
}

export async function produceBlocks(world: World): Promise<never> {
  for (;;) {
    await world.clock.sleep(world.blockMs);
    world.closeBlock();
  }
}
