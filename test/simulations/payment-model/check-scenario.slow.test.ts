import { expect, test } from "vitest";
import { checkScenario } from "./check-scenario.ts";
import { SMALL_SCENARIOS } from "./scenarios.ts";

test.each(SMALL_SCENARIOS)("every state of the scenario $name satisfies the invariants", async (scenario) => {
  const { violations, unreached } = await checkScenario(scenario);
  expect(violations.map(({ message }) => message).join("\n")).toBe("");
  expect(unreached).toEqual([]);
});

test("a scenario fails if it does not reach the states that it was written for", async () => {
  const scenario = {
    ...SMALL_SCENARIOS[0]!,
    responses: ["unreached"],
    reaches: ["as prepared", "as paid"],
  } as const;
  expect((await checkScenario(scenario)).unreached).toEqual(["as paid"]);
});
