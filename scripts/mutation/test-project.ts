import { createVitest, type TestProject } from "vitest/node";
import { createGlobs, OFFLINE_TIERS } from "../test-run/tiers.ts";

/** Opens the Vitest project whose tests are run against mutants. It has the unit, slow and network tiers. */
export async function openTestProject(): Promise<TestProject> {
  const vitest = await createVitest({ watch: false, project: "network", reporters: [{}], maxWorkers: 1 });
  const project = vitest.getProjectByName("network");
  // Requests reach the worker through a `BroadcastChannel`, which connects only threads.
  project.config.pool = "threads";
  project.config.include.push(...OFFLINE_TIERS.flatMap((tier) => createGlobs(tier)));
  return project;
}
