import { expect, test } from "vitest";
import { CALLERS } from "./callers.ts";
import { hostileResponses } from "./run.ts";

test("clients withstand responses that are costly to decode, within a memory limit and a limit on CPU time", async () => {
  const report = await hostileResponses({
    requests: 6 * CALLERS.length,
    seed: 7,
    patienceMs: 60_000,
    log: () => {},
    signal: new AbortController().signal,
  });
  expect(report.failures).toEqual([]);
  expect(Object.keys(report.answers)).toEqual(CALLERS.map(({ name }) => name));
});
