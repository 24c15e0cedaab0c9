import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { startJsonRpc } from "../../api/json-rpc/start-json-rpc.ts";
import { ScriptedEngine } from "../../testing/scripted-engine.ts";
import { startStandbyServer } from "./standby-server.ts";
import { statusPages } from "./status-routes.ts";

const syncStatus = {
  ...({ state: "ledgerBehind", isSynced: false, isReady: false, lagSeconds: 60 } as const),
  ...{ networkBlockCount: 9n, syncedBlockCount: 2n, blocksBehind: 7n, unservedAccountIds: [] },
};
const guard = { admit: async () => new ScriptedEngine().engine };

test("a service that is behind is alive but not ready", async () => {
  const pages = statusPages({ syncStatus }, new MetricsRegistry(), silentLogger);
  await using server = await startJsonRpc({ guard, pages, port: 0 });
  const ready = await fetch(`${server.url}/ready`);
  expect(ready.status).toBe(503);
  expect(await ready.json()).toEqual({ is_ready: false, state: "ledgerBehind", blocks_behind: "7" });
  expect((await fetch(`${server.url}/health`)).status).toBe(200);
});

test.each([
  ["ledgerBehind", { cause: "noQuorum", reason: "no response from a:1" }, "noQuorum"],
  ["unreachable", undefined, "unreachable"],
] as const)(
  "a service that cannot follow the ledger is alive but unhealthy (%s)",
  async (state, stall, cause) => {
    const engine = { syncStatus: { ...syncStatus, state } };
    const pages = statusPages(engine, new MetricsRegistry(), silentLogger, {
      syncStall: stall && (() => stall),
    });
    await using server = await startJsonRpc({ guard, pages, port: 0 });
    const health = await fetch(`${server.url}/health`);
    expect([health.status, await health.json()]).toMatchObject([503, { cause, ...stall }]);
    expect((await fetch(`${server.url}/live`)).status).toBe(200);
    expect((await fetch(`${server.url}/active`)).status).toBe(200);
  },
);

test.each([
  ["an old block", 1n, [], ""],
  ["an old block during a stalled scan", 1n, [{ accountId: "a", blockIndex: 0n, reason: "" }], "scanStalled"],
  ["the next block", 2n, [], "archivesUnreadable"],
] as const)("only a new block stalls the whole service: %s", async (_, blockIndex, stalledScans, cause) => {
  const engine = { syncStatus: { ...syncStatus, scannedBlockCount: 2n, stalledScans } };
  const stall = { cause: "archivesUnreadable", reason: "", blockIndex };
  const pages = statusPages(engine, new MetricsRegistry(), silentLogger, { syncStall: () => stall });
  await using server = await startJsonRpc({ guard, pages, port: 0 });
  const health = await fetch(`${server.url}/health`);
  expect(health.ok ? "" : await health.json()).toEqual(cause && { cause, reason: "" });
});

test("a standby is alive but not active", async () => {
  await using server = await startStandbyServer({ port: 0 }, new MetricsRegistry(), () => "starting");
  expect((await fetch(`${server.url}/active`)).status).toBe(503);
  expect((await fetch(`${server.url}/live`)).status).toBe(200);
});
