import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { SHOT_KINDS } from "./hostile/attacks/index.ts";
import { hostileRequests } from "./hostile/run.ts";
import { hostileWalletService, PROBE_KINDS } from "./hostile/wallet-service/run.ts";

test("a node withstands hostile requests while a wallet pays", async () => {
  const report = await hostileRequests({
    requests: 800,
    seed: 7,
    patienceMs: 60_000,
    log: () => {},
    signal: new AbortController().signal,
  });
  expect(report.failures).toEqual([]);
  expect(report.requests).toBe(800);
  const common = SHOT_KINDS.filter(({ weight }) => weight >= 20).map(({ name }) => name);
  expect(Object.keys(report.answers)).toEqual(expect.arrayContaining(common));
  expect(report.answers.unauthenticated).toEqual({ "grpc:16": expect.any(Number) });
  // Expect one payment before the hostile requests and at least one during them.
  expect(report.payments.confirmed).toBeGreaterThanOrEqual(2);
  expect(report.payments.handshakes).toBe(1);
});

test("wallet services withstand hostile requests on every port while clients read and pay", async () => {
  const report = await hostileWalletService({
    requests: 500,
    seed: 7,
    patienceMs: 60_000,
    log: () => {},
    signal: new AbortController().signal,
  });
  expect(report.failures).toEqual([]);
  expect(report.requests).toBe(500);
  const common = PROBE_KINDS.filter(({ weight }) => weight >= 15).map(({ name }) => name);
  expect(Object.keys(report.answers)).toEqual(expect.arrayContaining(common));
  // Each service makes one payment before the hostile requests and at least one during them.
  expect(report.payments.confirmed).toBeGreaterThanOrEqual(4);
});

test("reports an invalid argument", () => {
  const script = fileURLToPath(new URL("./hostile-requests.ts", import.meta.url));
  for (const args of [["--requests", "0"], ["--seed", "x"], ["--from=-1"], ["--target", "x"]]) {
    const { status, stderr } = spawnSync(process.execPath, [script, ...args], { encoding: "utf8" });
    expect(status).toBe(2);
    expect(stderr).toContain("usage: npm run -s simulate -- hostile");
  }
});
