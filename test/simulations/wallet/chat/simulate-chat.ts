import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { useVirtualTimers } from "../../../testkit/time/virtual-timers.ts";
import { FuzzRandom } from "../../fuzz/random.ts";
import type { RunReport } from "../describe-run.ts";
import { describePlan, type Plan } from "../plan.ts";
import { produceBlocks } from "../simulate-wallet.ts";
import { useDeterministicGlobals } from "../world/deterministic-globals.ts";
import { World } from "../world/world.ts";
import { countSituations } from "./count-situations.ts";
import { type CrashScenario, playCrash } from "./crash-scenarios.ts";
import { runFinalPhase } from "./final-phase.ts";
import { Messenger } from "./messenger.ts";
import { findViolations } from "./oracle/oracle.ts";
import { Facts } from "./oracle/read-facts.ts";
import { ChatRecord } from "./oracle/record.ts";
import { planChat } from "./plan.ts";
import type { Stage } from "./tab.ts";
import { startTwins } from "./twins.ts";
import { Users } from "./users.ts";

/** The time limit for a run, in virtual time. Exceeding it indicates that a call never returned. */
const TIME_LIMIT_MS = 600_000;

/**
 * Runs the chat simulation for `seed`. Runs must not overlap in one thread, because each run replaces the global clocks.
 *
 * @param scenario Replaces the seed's actions and faults with one operation that crashes at a chosen step.
 */
export async function simulateChat(seed: number, scenario?: CrashScenario): Promise<RunReport> {
  const seedPlan = planChat(seed);
  const plan: Plan = scenario
    ? { ...seedPlan, features: new Set(), faults: [], tombstoneDistance: 30n }
    : seedPlan;
  const clock = new VirtualClock();
  using _globals = useDeterministicGlobals(clock, new FuzzRandom(seed, 4));
  using _timers = useVirtualTimers(clock);
  const world = new World(seed, plan, clock);
  const record = new ChatRecord();
  try {
    const played = play({ world, record, messenger: new Messenger(world, record) }, scenario);
    if (!(await clock.run(Promise.race([played, produceBlocks(world)]), TIME_LIMIT_MS)))
      record.violations.push({
        property: "neverEnds",
        message: "a call is still pending long after faults stopped",
      });
  } catch (error) {
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    record.violations.push({ property: "unexpectedError", message });
  }

  const facts = new Facts(record, world.ledger.blocks);
  const failed = record.views
    .flatMap(({ conversation }) => conversation.bubbles)
    .filter(({ status }) => status === "failed");
  return {
    seed,
    isChat: true,
    violations: findViolations(facts),
    trace: [describePlan(plan), ...world.trace],
    counts: {
      transactions: world.ledger.blocks.flatMap(({ transactions }) => transactions).length,
      payments: facts.transfers.length,
      paidRequests: facts.transfers.filter(({ requestId }) => requestId !== undefined).length,
      failedBubbles: new Set(failed.map(({ id }) => id)).size,
      ...countSituations(facts),
      ...record.counts,
      views: record.views.length,
      comparisons: record.comparisons.length,
      comparedCalls: record.traffic.informed.length,
      faults: world.faults.count,
    },
  };
}

async function play(stage: Stage, scenario: CrashScenario | undefined): Promise<void> {
  const users = new Users(stage);
  if (scenario === undefined) {
    await startTwins(stage, stage.world.random.pick(users.devices).account);
    await users.play();
    return runFinalPhase(stage, users.devices, users.payouts);
  }
  const [payer, , payee] = users.devices;
  if (payer === undefined || payee === undefined) throw new Error("the scenario needs two users");
  await playCrash(stage, payer, payee, scenario);
  await runFinalPhase(stage, [payer, payee]);
}
