import { sleep } from "@mobilecoin-ts/runtime";
import { expect } from "vitest";
import type { Haproxy, LoggedRequest } from "./haproxy.ts";
import { ROUND_TRIP_MS } from "./slow-link.ts";

/** The limits on a client's traffic. `requests` and `kilobytes` exclude polls. */
export interface Budget {
  readonly requests: number;
  readonly kilobytes: number;
  readonly pollsPerSecond: number;
  /** The size limit of one poll. Defaults to 32. */
  readonly pollKilobytes?: number;
}

/**
 * The methods that a client repeats while it waits. Their count grows on a slow machine, so they are limited by rate
 * and by size instead.
 */
const POLL = /\/(GetLastBlockInfo|Query|CheckKeyImages|GetTxOuts)$/;
/** The number of polls that a client may send in addition to its rate. */
const INITIAL_POLLS = 20;

/** Runs a client, logs its traffic, and fails the test if it exceeds the budget or the ingress rejects a call. */
export async function expectWithinBudget(
  haproxy: Haproxy,
  budget: Budget,
  run: () => Promise<void>,
): Promise<void> {
  const readSettledLog = () => sleep(ROUND_TRIP_MS).then(haproxy.readLog);
  const earlier = (await readSettledLog()).length;
  const started = performance.now();
  await run();
  const seconds = Math.ceil((performance.now() - started) / 1000);
  const log = (await readSettledLog()).slice(earlier);
  const { polls = [], others = [] } = Object.groupBy(log, (request) =>
    isPoll(request) ? "polls" : "others",
  );

  const summary = [
    `${others.length} of ${budget.requests} requests, ${sumKilobytes(others)} of ${budget.kilobytes} KB, and ${polls.length} polls in ${seconds} s`,
    ...Array.from(
      Map.groupBy(log, nameRequest),
      ([name, group]) => `  ${name}: ${group.length}, ${sumKilobytes(group)} KB`,
    ).sort(),
  ].join("\n");
  process.stdout.write(`${expect.getState().currentTestName}\n${summary}\n`);

  expect(others.length, "logged requests").toBeGreaterThan(0);
  expect.soft(others.length, "requests").toBeLessThanOrEqual(budget.requests);
  expect.soft(sumKilobytes(others), "kilobytes").toBeLessThanOrEqual(budget.kilobytes);
  expect.soft(polls.length, "polls").toBeLessThanOrEqual(INITIAL_POLLS + budget.pollsPerSecond * seconds);
  expect
    .soft(
      polls.filter(({ bytes }) => bytes > 1000 * (budget.pollKilobytes ?? 32)),
      "large polls",
    )
    .toEqual([]);
  // The public ingresses do not route the optional held requests. Each attempt still counts against the budget.
  const rejected = log
    .filter(({ path, status }) => !(status === 404 && path.endsWith("/WaitForBlock")))
    .filter(({ path, status }) => !path.endsWith(".pb") && [404, 429].includes(status));
  expect.soft(rejected, "unrouted or rate-limited calls").toEqual([]);
}

function isPoll({ path, bytes }: LoggedRequest): boolean {
  // A client with a ledger periodically compares its newest header with each node's.
  const isSingleHeader = path.endsWith(".BlockchainAPI/GetBlocks") && bytes < 1000;
  return isSingleHeader || POLL.test(path);
}

function sumKilobytes(requests: readonly LoggedRequest[]): number {
  return Math.ceil(requests.reduce((sum, { bytes }) => sum + bytes, 0) / 1000);
}

function nameRequest({ path, status }: LoggedRequest): string {
  const name = path.endsWith(".pb") ? `archive ${/merged-\d+/.exec(path)?.[0] ?? "block"}` : path;
  return status === 200 ? name : `${name} (status ${status})`;
}
