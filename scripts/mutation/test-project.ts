import { createVitest, type TestProject } from "vitest/node";

/** Opens the Vitest project whose tests are run against mutants. It has the unit tests. */
export async function openTestProject(): Promise<TestProject> {
  const vitest = await createVitest({ watch: false, project: "unit", reporters: [{}], maxWorkers: 1 });
  return vitest.getProjectByName("unit");
}
