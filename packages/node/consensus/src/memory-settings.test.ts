import { expect, test } from "vitest";
import { withNodeMemorySettings } from "./memory-settings.ts";

test("adds the settings once, so that a restarted process does not restart again", () => {
  const tuned = withNodeMemorySettings({ execArgv: ["--enable-source-maps"], env: { HOME: "/home" } });
  expect(tuned.execArgv.join(" ")).toMatch(/^--max-semi-space-size=\d+ .* --enable-source-maps$/);
  expect(tuned.env).toMatchObject({ HOME: "/home", MALLOC_ARENA_MAX: "2" });
  expect(withNodeMemorySettings(tuned)).toBe(tuned);
});

test("keeps the operator's values", () => {
  const env = { NODE_OPTIONS: "--max_semi_space_size=64", MALLOC_ARENA_MAX: "8" };
  const tuned = withNodeMemorySettings({ execArgv: [], env });
  expect(tuned.execArgv.join(" ")).not.toContain("semi-space");
  expect(tuned.env).toMatchObject(env);
});

test("can be turned off", () => {
  const settings = { execArgv: [], env: { MC_TUNE_MEMORY: "0" } };
  expect(withNodeMemorySettings(settings)).toBe(settings);
});
