import { basename } from "node:path";
import type { Evidence, Failure, Skip, TestReport } from "./report.ts";

/** Returns one line per skip reason, then every failure, then the counts. `runProgram` and `.ci/run` parse it. */
export function formatSummary({
  passed,
  skipped,
  failures,
}: Pick<TestReport, "passed" | "skipped" | "failures">): string {
  return [
    ...formatSkips(skipped),
    ...failures.map(formatFailure),
    `\n${passed} passed, ${failures.length} failed, ${skipped.length} skipped\n`,
  ].join("");
}

/** Returns one line for each claim that the upstream tier has checked. */
export function formatEvidence(evidence: readonly Evidence[]): string {
  return evidence.map(({ claim, isProven }) => `${isProven ? "  passed" : "  failed"}  ${claim}\n`).join("");
}

function formatSkips(skipped: readonly Skip[]): string[] {
  return [...new Set(skipped.map(({ reason }) => reason))].sort().map((reason) => {
    const files = skipped
      .filter((skip) => skip.reason === reason)
      .map(({ file }) => basename(file, ".test.ts"));
    return `skipped ${files.length}, ${reason}: ${[...new Set(files)].sort().join(", ")}\n`;
  });
}

function formatFailure({ where, reason }: Failure): string {
  return `\nFAILED ${where}\n${reason.replace(/^/gm, "  ")}\n`;
}
