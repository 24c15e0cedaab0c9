import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { ReplicationMonitor } from "./replication-monitor.ts";

test("reports the age of the oldest write that a slow standby lacks", async () => {
  const metrics = new MetricsRegistry();
  const monitor = new ReplicationMonitor(silentLogger, metrics);
  /** Returns the reported wait of a primary that writes one byte per second. */
  const observe = async (second: number, lag: number, server = "first") => {
    const position = BigInt(100 + second);
    const standbys = [{ name: "db2", slot: "db2", isSpare: false, position: position - BigInt(lag) }];
    monitor.observe(
      { server, position, standbys, isStandby: false, flushesCommits: true, quorum: undefined },
      second * 1000,
    );
    return Number(/^fog_recovery_db_replication_wait_seconds (\d+)/m.exec(await metrics.text())?.[1]);
  };
  for (let second = 0; second < 100; second += 10)
    expect(await observe(second, 35)).toBe(Math.min(second, 30));
  expect(await observe(100, 35, "promoted")).toBe(0);
  expect(await observe(110, 35, "promoted")).toBe(10);
  expect(await observe(120, 0, "promoted")).toBe(0);
});

test.each([
  ["asynchronous", undefined, ["db_3"]],
  ["quorum", { size: 1, names: ["db-2", "db-3"] }, []],
  ["fully synchronous", { size: 2, names: ["db-2", "db-3"] }, ["db_3"]],
])("names the slots that delay %s replication until they are dropped", async (_name, quorum, expected) => {
  const metrics = new MetricsRegistry();
  const monitor = new ReplicationMonitor(silentLogger, metrics);
  const live = { name: "db-2", slot: "db_2", isSpare: false, position: 100n };
  const dead = { name: undefined, slot: "db_3", isSpare: false, position: 90n };
  const primary = { server: "first", position: 100n, isStandby: false, flushesCommits: true, quorum };
  const readSlots = async () => (await metrics.text()).match(/^fog_recovery_db_slot_wait.*/gm) ?? [];
  for (const now of [0, 30_000]) monitor.observe({ ...primary, standbys: [live, dead] }, now);
  expect(await readSlots()).toEqual(
    expected.map((slot) => `fog_recovery_db_slot_wait_seconds{slot="${slot}"} 30`),
  );
  monitor.observe({ ...primary, standbys: [live] }, 40_000);
  expect(await readSlots()).toEqual([]);
});
