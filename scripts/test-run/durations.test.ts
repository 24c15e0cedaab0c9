import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { formatSlowest, readDurations, recordDurations } from "./durations.ts";

test("lists the latest duration of each file in each tier, slowest first", () => {
  const directory = mkdtempSync(join(tmpdir(), "durations-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, "durations.json");
  expect(formatSlowest(readDurations(path))).toContain("No durations");

  const sample = { tier: "unit", name: "a.soak.test.ts", seconds: 9 };
  recordDurations([sample, { tier: "unit", name: "b.test.ts", seconds: 2 }], path);
  recordDurations([{ ...sample, seconds: 1.5 }], path);
  recordDurations([{ ...sample, tier: "long", seconds: 60 }], path);
  expect(formatSlowest(readDurations(path))).toBe(`    60.0 s  long      a.soak.test.ts
     2.0 s  unit      b.test.ts
     1.5 s  unit      a.soak.test.ts

     3.5 s  unit      sum of 2
    60.0 s  long      sum of 1
`);
});
