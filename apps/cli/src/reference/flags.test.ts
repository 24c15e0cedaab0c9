import { describe, expect, test } from "vitest";
import { buildProgram } from "../program.ts";
import { REFERENCE_PROGRAMS } from "./programs.ts";
import { context, FLAGS, programs, rowsOf } from "./testing/flag-rows.ts";

const rows = programs.flatMap(({ program, tool }) => rowsOf(program, tool));

describe("the reference programs", () => {
  test("are all implemented", () => {
    expect(Object.keys(REFERENCE_PROGRAMS).sort()).toEqual(Object.keys(FLAGS).sort());
  });

  test("have all their options, with the same variables and short names", () => {
    const missing = rows.filter(({ found, isShortRight }) => found === undefined || !isShortRight);
    expect(missing.map(({ name, expected: [, variable] }) => `${name} ${variable}`)).toEqual([]);
  });

  test("print usage help", () => {
    for (const { tool } of programs) {
      for (const command of [tool, ...tool.commands]) expect(command.helpInformation()).toContain("Usage: ");
    }
  });

  test("have the same defaults", () => {
    const others = rows.filter(
      ({ defaultValue, expected: [, , expectedDefault] }) => (defaultValue ?? "") !== (expectedDefault ?? ""),
    );
    expect(others.map(({ name, defaultValue }) => `${name}: ${defaultValue}`)).toEqual([]);
  });

  test("ignore variables meant for a consensus node in the same environment", () => {
    const nodeVariables = variablesOf("consensus-service");
    const leaks = programs.flatMap(({ program, tool }) => {
      const variables = variablesOf(program);
      return tool.options
        .filter(({ envVar }) => envVar !== undefined && nodeVariables.has(envVar) && !variables.has(envVar))
        .map(({ envVar }) => `${program} ${envVar}`);
    });
    expect(leaks).toEqual([]);
  });

  test.for(["explorer", "gateway", "wallet-service"])(
    "%s, which is not a reference program, also ignores them",
    async (name) => {
      const nodeVariables = variablesOf("consensus-service");
      const command = (await buildProgram([name], context)).commands.find((one) => one.name() === name)!;
      const shared = command.options.flatMap(({ envVar }) =>
        nodeVariables.has(envVar ?? "") ? [envVar] : [],
      );
      expect(shared.filter((variable) => variable !== "MC_CHAIN_ID")).toEqual([]);
    },
  );
});

/** Returns the variables that the named reference program reads. */
function variablesOf(program: string): ReadonlySet<string | null> {
  return new Set(
    Object.values(FLAGS[program]!)
      .flat()
      .map(([, variable]) => variable),
  );
}
