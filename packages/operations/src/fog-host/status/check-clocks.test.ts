import { expect, test } from "vitest";
import { Findings } from "../../doctor/findings.ts";
import { checkClock } from "./check-clocks.ts";

test.each<[string, number[], number | undefined, string | undefined]>([
  [
    "a slow clock on an idle chain",
    [12, 12, 0],
    -9_000,
    "12 minutes behind the network's nodes and archives",
  ],
  ["a fast clock", [-12, -12], -12, "12 minutes ahead of the network's nodes and archives"],
  ["a slow clock without servers' dates", [], 12, "12 minutes behind the newest block's time"],
  ["a correct clock on an idle chain", [0, 0], -9_000, undefined],
  ["a single server", [12], undefined, undefined],
  ["half of the servers", [12, 12, 0, 0], 0, undefined],
  ["servers that are wrong in both directions", [12, -12, 0], 0, undefined],
  ["small differences", [0.9, 0.9], 9, undefined],
])("judges %s", (_, servers, block, expected) => {
  const findings = new Findings();
  const toOffset = (minutes: number) => 1e12 + minutes * 60_000;
  checkClock(findings, "b:8090", toOffset(0), {
    servers: servers.map(toOffset),
    newestBlock: block === undefined ? undefined : toOffset(block),
  });
  expect(findings.all.map(({ about, what }) => `${about}: ${what}`)).toEqual(
    expected === undefined ? [] : [`b:8090: its clock is about ${expected}`],
  );
});
