import { createVitest, type TestProject } from "vitest/node";
import { createGlob, ENDINGS, RELOAD_ENDING } from "../test-run/tiers.ts";

/** Opens the Vitest project whose tests are run against mutants. It has the unit and network tiers. */
export async function openTestProject(): Promise<TestProject> {
  const vitest = await createVitest({ watch: false, project: "network", reporters: [{}], maxWorkers: 1 });
  const project = vitest.getProjectByName("network");
  project.config.include.push(...ENDINGS.unit.filter((ending) => ending !== RELOAD_ENDING).map(createGlob));
  return project;
}
