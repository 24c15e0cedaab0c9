import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { FuzzRandom } from "../fuzz/random.ts";
import { findViolations } from "./oracle.ts";
import { readLedger } from "./read-ledger.ts";
import { describeEvent, type FinalView } from "./record.ts";
import { Walker } from "./walker.ts";
import { World } from "./world.ts";

export interface WalkResult {
  readonly seed: number;
  readonly seconds: number;
  /** The number of confirmed transactions by kind, and of sightings by status. */
  readonly counts: Readonly<Record<string, number>>;
  /** The violations followed by the trace, or undefined if the walk passed. */
  readonly failure: string | undefined;
}

/** Runs one walk on a new devnet. The seed fixes the users' choices, but not the timing of the browser or network. */
export async function runWalk(
  chromiumPath: string,
  seed: number,
  steps: number | "script",
): Promise<WalkResult> {
  const startedAt = performance.now();
  await using apps = await RunningApps.start(chromiumPath);
  const random = new FuzzRandom(seed, 0);
  const world = new World(apps, random);
  const walk = async () => {
    await world.setUp();
    const walker = new Walker(world, random);
    await (steps === "script" ? walker.followScript() : walker.walk(steps));
    for (const actor of world.actors) await world.settle(actor);
    // Opening an account can resume a payment that a reload interrupted, so repeat until the ledger stays the same.
    for (;;) {
      const { lastBlock, coins } = await readLedger(apps.dataDir, world.phrases);
      const views: FinalView[] = [];
      for (const actor of world.actors) views.push(await world.finalView(actor, lastBlock));
      if ((await readLedger(apps.dataDir, new Map())).lastBlock !== lastBlock) continue;
      const statements = await world.readStatements(lastBlock);
      return findViolations({ events: world.events, views, statements, coins });
    }
  };
  const violations = await walk().catch((error: unknown) => [`the walk could not continue: ${error}`]);
  const counts: Record<string, number> = {};
  for (const event of world.events) {
    const name =
      event.type === "confirm" ? event.intent.kind : event.type === "status" ? event.status : event.type;
    counts[name] = (counts[name] ?? 0) + 1;
  }
  const report = [...violations, "", ...world.events.map(describeEvent)];
  const failure = violations.length > 0 ? report.join("\n") : undefined;
  return { seed, seconds: (performance.now() - startedAt) / 1000, counts, failure };
}
