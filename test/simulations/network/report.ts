import { median } from "../../testkit/runs/median.ts";
import { sum } from "../../testkit/runs/process-tree.ts";
import type { RunResult } from "./measure-network.ts";

/** The medians of one program's runs. See `RunResult`. */
export interface Summary {
  readonly program: string;
  readonly perSecond: number | undefined;
  readonly cpuMs: number | undefined;
  readonly mainThreadMs: number | undefined;
  readonly loneMs: number | undefined;
  readonly memory: number | undefined;
  readonly meanBlock: number | undefined;
  readonly largestBlock: number | undefined;
  readonly clientCpuMs: number | undefined;
  readonly retries: number | undefined;
  readonly runs: readonly RunResult[];
}

/** The results for one network size. */
export interface NetworkReport {
  readonly nodes: number;
  readonly ours: Summary;
  readonly theirs?: Summary;
  /** Our results divided by the baseline's. */
  readonly ratios?: Readonly<
    Record<"perSecond" | "cpu" | "mainThread" | "lone" | "memory", number | undefined>
  >;
}

type Measurement = Exclude<keyof Summary, "program" | "runs">;

const ROWS: readonly (readonly [title: string, key: Measurement, digits: number, unit?: number])[] = [
  ["Throughput (payments/s)", "perSecond", 1],
  ["CPU time per payment and node (ms)", "cpuMs", 2],
  ["  On the node's main thread (ms)", "mainThreadMs", 2],
  ["Latency of a single payment (ms)", "loneMs", 1],
  ["Peak private memory (MB)", "memory", 0, 1e6],
  ["Payments per block, mean", "meanBlock", 1],
  ["Payments per block, maximum", "largestBlock", 0],
  ["Client CPU time per payment (ms)", "clientCpuMs", 2],
  ["Retried submissions", "retries", 0],
];

export function summarize(program: string, runs: readonly RunResult[]): Summary {
  const findMedian = (select: (run: RunResult) => number | undefined): number | undefined => {
    const known = runs.flatMap((run) => select(run) ?? []);
    return known.length === 0 ? undefined : median(known);
  };
  return {
    program,
    perSecond: findMedian((run) => run.perSecond),
    cpuMs: findMedian((run) => run.cpuMs),
    mainThreadMs: findMedian((run) => run.mainThreadMs),
    loneMs: findMedian((run) => run.loneMs),
    memory: findMedian((run) => run.memory),
    meanBlock: findMedian(({ blockSizes }) => blockSizes && sum(blockSizes) / blockSizes.length),
    largestBlock: findMedian(({ blockSizes }) => blockSizes && Math.max(...blockSizes)),
    clientCpuMs: findMedian((run) => run.clientCpuMs),
    retries: findMedian((run) => run.retries),
    runs,
  };
}

function divide(ours: number | undefined, theirs: number | undefined): number | undefined {
  return ours === undefined || theirs === undefined || theirs === 0 ? undefined : ours / theirs;
}

export function buildReport(nodes: number, ours: Summary, theirs: Summary | undefined): NetworkReport {
  if (theirs === undefined) return { nodes, ours };
  const ratio = (key: Measurement) => divide(ours[key], theirs[key]);
  const ratios = {
    perSecond: ratio("perSecond"),
    cpu: ratio("cpuMs"),
    mainThread: ratio("mainThreadMs"),
    lone: ratio("loneMs"),
    memory: ratio("memory"),
  };
  return { nodes, ours, theirs, ratios };
}

export function describeSize(nodes: number): string {
  return `${nodes} ${nodes === 1 ? "node" : "nodes"}`;
}

/** Formats a report as a table. `previous` is the report for the previous network size. */
export function formatReport({ nodes, ours, theirs }: NetworkReport, previous?: NetworkReport): string {
  const line = (title: string, cells: readonly string[]): string =>
    `${title.padEnd(38)}${cells.map((cell) => cell.padStart(20)).join("")}`.trimEnd();
  const columns = theirs === undefined ? [ours] : [ours, theirs];
  const lines = [
    line(describeSize(nodes), [...columns.map(({ program }) => program), theirs ? "ratio" : ""]),
  ];
  for (const [title, key, digits, unit = 1] of ROWS) {
    const values = columns.flatMap((column) => column[key] ?? []);
    const ratio = divide(ours[key], theirs?.[key])?.toFixed(2) ?? "";
    if (values.length > 0)
      lines.push(line(`  ${title}`, [...values.map((value) => (value / unit).toFixed(digits)), ratio]));
  }
  if (previous !== undefined) {
    const growth = [
      divide(ours.loneMs, previous.ours.loneMs),
      divide(theirs?.loneMs, previous.theirs?.loneMs),
    ];
    lines.push(
      line(
        `  Latency relative to ${describeSize(previous.nodes)}`,
        growth.map((factor) => factor?.toFixed(2) ?? ""),
      ),
    );
  }
  return lines.join("\n");
}
