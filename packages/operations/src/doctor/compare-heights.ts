import { MAX_LAG } from "../health/conditions.ts";
import type { Findings } from "./findings.ts";
import type { ServerState } from "./server-check.ts";

/** The time that a server gets to process a new block before it is checked again. */
export const CATCH_UP_MS = 2_000;

/** Returns the highest block count that any of the servers knows about. */
export function networkBlockCount(states: readonly ServerState[]): bigint {
  const counts = states.flatMap(({ height }) => [height?.blockCount ?? 0n, height?.knownBlockCount ?? 0n]);
  const [highest = 0n] = counts.sort((a, b) => (a > b ? -1 : 1));
  return highest;
}

/** Returns whether a server lags behind the network or publishes an expired report. */
export function isBehind(state: ServerState, blockCount: bigint): boolean {
  return lagOf(state, blockCount) > MAX_LAG || expiredReports(state, blockCount).length > 0;
}

/** Reports a server that lags behind a network with `blockCount` blocks, or that publishes an expired report. */
export function checkHeight(findings: Findings, about: string, state: ServerState, blockCount: bigint): void {
  const { height, reportExpiries } = state;
  const lag = lagOf(state, blockCount);
  if (height !== undefined && lag > MAX_LAG) {
    findings.problem(
      about,
      `${height.subject} is ${lag} blocks behind the others, at block ${height.blockCount - 1n}`,
      height.advice,
    );
  }
  const expired = expiredReports(state, blockCount);
  // A server keeps publishing the last report of an id that is no longer in use.
  const kind = expired.length === reportExpiries?.size ? "problem" : "warning";
  for (const [id, expiry] of expired) {
    findings[kind](
      about,
      `the report with the id "${id}" expired at block ${expiry} and the network has ${blockCount} blocks, so its users cannot be paid`,
      {
        code: "checkIngest",
        text: "check that an ingest server is active, has the latest blocks and can write to the recovery database",
      },
    );
  }
}

function lagOf({ height }: ServerState, blockCount: bigint): bigint {
  return height === undefined || height.hasConditions ? 0n : blockCount - height.blockCount;
}

function expiredReports({ reportExpiries }: ServerState, blockCount: bigint): [string, bigint][] {
  return [...(reportExpiries ?? [])].filter(([, expiry]) => expiry <= blockCount);
}
