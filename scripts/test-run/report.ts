import { appendFileSync, existsSync, readFileSync } from "node:fs";
import type { Duration } from "./durations.ts";

/** A failure in a test, in a file's setup, or in code that no test awaited. */
export interface Failure {
  readonly where: string;
  readonly reason: string;
}

/** A skipped test. */
export interface Skip {
  readonly file: string;
  readonly reason: string;
}

/** A top-level suite of the upstream tier, whose name states what its files prove. */
export interface Evidence {
  readonly claim: string;
  readonly isProven: boolean;
}

/** A test run event. Events are appended one per line as they occur, so an interrupted run still leaves a report. */
export type TestEvent =
  | { readonly kind: "planned"; readonly files: number }
  | { readonly kind: "begun"; readonly file: string }
  | {
      readonly kind: "ended";
      readonly file: string;
      readonly tier: string;
      readonly seconds: number;
      readonly passed: number;
      readonly skipped: readonly Skip[];
      readonly failures: readonly Failure[];
      readonly evidence: readonly Evidence[];
    }
  /** An error thrown or rejected outside any test. */
  | { readonly kind: "stray"; readonly failure: Failure };

export interface TestReport {
  readonly totalFiles: number;
  readonly finishedFiles: number;
  readonly passed: number;
  readonly skipped: readonly Skip[];
  readonly failures: readonly Failure[];
  readonly evidence: readonly Evidence[];
  readonly durations: readonly Duration[];
  /** The files that had started but not finished when the run ended. */
  readonly unfinished: readonly string[];
}

export function tell(report: string, event: TestEvent): void {
  appendFileSync(report, `${JSON.stringify(event)}\n`);
}

export function readReport(path: string): TestReport {
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n").slice(0, -1) : [];
  const events = lines.map((line): TestEvent => JSON.parse(line));
  const ended = events.filter((event) => event.kind === "ended");
  const files = new Set(ended.map(({ file }) => file));
  return {
    totalFiles: events.find((event) => event.kind === "planned")?.files ?? 0,
    finishedFiles: ended.length,
    passed: ended.reduce((sum, { passed }) => sum + passed, 0),
    skipped: ended.flatMap(({ skipped }) => skipped),
    failures: events.flatMap((event) => {
      if (event.kind === "planned" || event.kind === "begun") return [];
      return event.kind === "ended" ? event.failures : [event.failure];
    }),
    evidence: ended.toSorted((a, b) => a.file.localeCompare(b.file)).flatMap(({ evidence }) => evidence),
    durations: ended.map(({ tier, file, seconds }) => ({ tier, name: file, seconds })),
    unfinished: events.flatMap((event) =>
      event.kind === "begun" && !files.has(event.file) ? [event.file] : [],
    ),
  };
}
