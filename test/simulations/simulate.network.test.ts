import { type SpawnSyncReturns, spawn, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

const script = fileURLToPath(new URL("./simulate.ts", import.meta.url));
const simulate = (...args: string[]): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, [script, ...args], { encoding: "utf8" });

/** A module that makes intervals five times shorter, so that the command reports its progress sooner. */
const SHORT_INTERVALS =
  "data:text/javascript,const set = setInterval; globalThis.setInterval = (run, ms) => set(run, ms / 5);";

describe("npm run simulate", () => {
  test("prints the same JSON report for any number of threads", () => {
    const report = (workers: string) => {
      const { stdout, status } = simulate("--seeds", "12", "--from", "14", "--workers", workers, "--json");
      expect(status).toBe(0);
      const { seconds, slowest, ...rest } = JSON.parse(stdout);
      expect(seconds).toBeGreaterThan(0);
      expect(slowest.seed).toBeGreaterThanOrEqual(14);
      return rest;
    };
    const one = report("1");
    expect(one).toMatchObject({
      runs: 12,
      divergences: 0,
      stalls: 0,
      from: 14,
      interrupted: false,
      seeds: [],
    });
    expect(one.slots).toBeGreaterThan(12);
    expect(one.messages).toBeGreaterThan(1000);
    expect(report("3")).toEqual(one);
  });

  test("reports an invalid argument", () => {
    for (const args of [["--seeds", "0"], ["--from", "x"], ["--workers", "0"], ["--what"]]) {
      const { status, stderr } = simulate(...args);
      expect(status).toBe(2);
      expect(stderr).toContain("usage: npm run -s simulate");
    }
  });

  test("reports the completed runs when interrupted", async () => {
    const args = ["--seeds", "100000", "--workers", "1", "--json"];
    const child = spawn(process.execPath, ["--import", SHORT_INTERVALS, script, ...args]);
    let output = "";
    child.stdout.on("data", (chunk) => {
      output += chunk;
    });
    const ended = new Promise((resolve) => child.once("close", resolve));
    // The first progress output shows that the simulation is running.
    child.stderr.once("data", () => child.kill("SIGINT"));
    expect(await ended).toBe(130);
    expect(JSON.parse(output)).toMatchObject({ interrupted: true });
  });
});
