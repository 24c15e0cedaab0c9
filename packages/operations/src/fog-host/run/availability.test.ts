import { expect, test } from "vitest";
import { parseSamples } from "../../health/samples.ts";
import { Availability } from "./availability.ts";

/** Returns the facts of a working host on an idle chain, at a check's number. */
const createFacts = (step: number) => ({
  isWorking: true,
  network: 500,
  view: 500,
  ledger: 500,
  hasReport: true,
  expiry: 100_000n,
  heartbeat: BigInt(step),
  expiredKind: "ca",
});
type Change = (step: number) => Partial<ReturnType<typeof createFacts>>;

/** Returns a function that checks a host every 5 seconds for a time, and returns the distinct results. */
function createHost() {
  let step = 0;
  const availability = new Availability(() => step * 5_000);
  return (seconds: number, change: Change | "hangs" = () => ({})) => {
    const results = new Set<boolean>();
    for (let i = 0; i < seconds / 5; i++) {
      step++;
      if (change !== "hangs") {
        const facts = { ...createFacts(step), ...change(i) };
        const { isWorking, expiry, heartbeat } = facts;
        const samples = parseSamples(`chain_network_blocks{role="ledger-sync"} ${facts.network}
chain_served_blocks{role="fog-view"} ${facts.view}
chain_served_blocks{role="fog-ledger"} ${facts.ledger}
certificate_expiry_timestamp_seconds{kind="report_chain",source="valid"} 1001
certificate_expiry_timestamp_seconds{kind="${facts.expiredKind}",source="expired"} 999`);
        const report = facts.hasReport ? { expiry, heartbeat } : undefined;
        availability.observe({ isWorking, samples, report, unixSeconds: 1_000 });
      }
      results.add(availability.isAvailable);
    }
    return [...results];
  };
}

const lagBy = (lag: number) => (i: number) => ({ network: 501 + lag + i, view: 501 + i, ledger: 501 + i });

test.for<[string, Change | "hangs"]>([
  ["the host is impaired or loading", () => ({ isWorking: false })],
  ["no key in use has a report", () => ({ hasReport: false })],
  ["the report has expired", () => ({ expiry: 500n })],
  ["no ingest server is active", () => ({ heartbeat: 0n })],
  ["the report certificate has expired", () => ({ expiredKind: "report_chain" })],
  ["the TLS certificate has expired", () => ({ expiredKind: "tls_server" })],
  ["the collateral has expired", () => ({ expiredKind: "attestation_collateral" })],
  ["view is stuck", () => ({ network: 501, ledger: 501 })],
  ["ledger is stuck", () => ({ network: 501, view: 501 })],
  ["the servers advance far behind", lagBy(101)],
  ["the check hangs", "hangs"],
])("Fog is unavailable while %s", ([, change]) => {
  const run = createHost();
  expect(run(10)).toEqual([false, true]);
  expect(run(55, change)).toEqual([true, false]);
  expect(run(600, change)).toEqual([false]);
  expect(run(10).at(-1)).toBe(true);
});

test.for<[string, Change]>([
  ["the chain is idle", () => ({})],
  ["the chain has only its origin", () => ({ network: 1, view: 0, ledger: 1 })],
  ["the report is valid for one more block", () => ({ expiry: 501n })],
  ["the servers follow at a distance", lagBy(100)],
  ["another host takes 35 seconds to take over", (i) => (i < 7 ? { heartbeat: 2n, network: 500 + i } : {})],
])("Fog stays available if %s", ([, change]) => {
  const run = createHost();
  run(10);
  expect(run(600, change)).toEqual([true]);
});
