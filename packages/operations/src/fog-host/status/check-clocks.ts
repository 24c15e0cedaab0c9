import { CLOCK_SKEW_SECONDS } from "@mobilecoin-ts/ledger-sync/internal";
import type { Findings } from "../../doctor/findings.ts";
import type { Sample } from "../../health/samples.ts";
import { CLOCK_METRIC } from "../parts/clock-metric.ts";
import type { ClockOffset, ReferenceClocks } from "./read-clocks.ts";

const MINUTE_MS = 60_000;
const FIX = "synchronize that host's clock, for example with timedatectl set-ntp true";

/** Returns the clocks in the hosts' metrics, which have just been read, by their `job` label. */
export function findClocks(samples: readonly Sample[]): Map<string, ClockOffset> {
  const clocks = samples.filter(({ name }) => name === CLOCK_METRIC);
  return new Map(clocks.map(({ labels, value }) => [labels.job ?? "", value * 1_000 - performance.now()]));
}

/** Records a problem if a host's clock is wrong. No single server can cause one. */
export function checkClock(
  findings: Findings,
  host: string,
  clock: ClockOffset,
  { servers, newestBlock }: ReferenceClocks,
): void {
  const report = (difference: number, reference: string) => {
    const minutes = Math.round(Math.abs(difference) / MINUTE_MS);
    const relation = `minute${minutes === 1 ? "" : "s"} ${difference > 0 ? "behind" : "ahead of"}`;
    findings.problem(host, `its clock is about ${minutes} ${relation} ${reference}`, FIX);
  };

  for (const direction of [1, -1]) {
    const differences = servers
      .map((server) => server - clock)
      .filter((difference) => direction * difference > MINUTE_MS)
      .sort((a, b) => a - b);
    if (differences.length < 2 || differences.length <= servers.length / 2) continue;
    report(differences[differences.length >> 1]!, "the network's nodes and archives");
    return;
  }

  // Up to this limit, the time may be one archive's claim.
  if (newestBlock !== undefined && newestBlock - clock > Number(CLOCK_SKEW_SECONDS) * 1_000)
    report(newestBlock - clock, "the newest block's time");
}
