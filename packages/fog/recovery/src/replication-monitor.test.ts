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
