import { expect, test } from "vitest";
import { formatReport, type HealthReport, parseReport } from "./health-report.ts";
import { HostHealth } from "./host-health.ts";

const FIT: HealthReport = { impairment: "none", serving: true };

function createPair() {
  const world = { now: 0, isSecondLoaded: true };
  const now = () => world.now;
  const a = new HostHealth(() => true, now);
  const b = new HostHealth(() => world.isSecondLoaded, now);
  const listServing = () => `${a.report.serving ? "a" : ""}${b.report.serving ? "b" : ""}`;
  /** Lets the hosts poll each other, and returns the distinct sets of hosts that were in service. */
  const run = async (seconds: number) => {
    const seen = new Set<string>();
    for (let i = 0; i < seconds; i++) {
      world.now += 1_000;
      await b.poll("a", async () => parseReport(formatReport(a.report)));
      await a.poll("b", async () => parseReport(formatReport(b.report)));
      seen.add(listServing());
    }
    return [...seen];
  };
  return { world, a, b, run, listServing };
}

async function withdrawFirst() {
  const pair = createPair();
  expect(await pair.run(30)).toEqual(["ab"]);
  pair.a.setImpairment("database");
  expect(await pair.run(30)).toEqual(["ab", "b"]);
  return pair;
}

test("a shared outage removes no host, even if they notice its start and end at different times", async () => {
  const { a, b, run } = createPair();
  for (const impairment of ["chain", "none"] as const) {
    for (const host of [a, b]) {
      host.setImpairment(impairment);
      expect(await run(18)).toEqual(["ab"]);
    }
    expect(await run(60)).toEqual(["ab"]);
  }
});

test("a withdrawn host returns if the other becomes impaired too", async () => {
  const { b, run, listServing } = await withdrawFirst();
  b.setImpairment("chain");
  expect(listServing()).toBe("b");
  expect(await run(60)).toEqual(["ab"]);
});

test("a loading host fails, and replaces no other", async () => {
  const { world, run } = await withdrawFirst();
  world.isSecondLoaded = false;
  expect(await run(60)).toEqual(["a"]);
});

test.for([undefined, "fog_ingest_key_held 1\n"])("a host with the metrics %j is unknown", async (metrics) => {
  const { a, run, listServing } = await withdrawFirst();
  await a.poll("b", async () => parseReport(metrics));
  expect(listServing()).toBe("ab");
  expect(await run(1)).toEqual(["b"]);
});

test("an old report does not count", async () => {
  const { world, run, listServing } = await withdrawFirst();
  world.now += 11_000;
  expect(listServing()).toBe("ab");
  expect(await run(10)).toEqual(["ab"]);
});

test("a report that was requested during an earlier impairment does not count", async () => {
  const { a, listServing } = await withdrawFirst();
  const pending = a.poll("b", async () => FIT);
  a.setImpairment("none");
  a.setImpairment("chain");
  await pending;
  expect(listServing()).toBe("ab");
});
