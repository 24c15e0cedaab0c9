import { createVitest, type TestProject } from "vitest/node";

/** Opens the Vitest project whose tests are run against mutants. It excludes the slow and end-to-end tests. */
export async function openTestProject(): Promise<TestProject> {
  const vitest = await createVitest({ watch: false, project: "parts", reporters: [{}], maxWorkers: 1 });
  return vitest.getProjectByName("parts");
}
