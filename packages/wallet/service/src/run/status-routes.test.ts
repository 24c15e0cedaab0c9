import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { startJsonRpc } from "../json-rpc/start-json-rpc.ts";
import { ScriptedEngine } from "../testing/scripted-engine.ts";
import { statusPages } from "./status-routes.ts";

test("a service that is behind is alive but not ready", async () => {
  const syncStatus = {
    ...({ state: "ledgerBehind", isSynced: false, isReady: false, lagSeconds: 60 } as const),
    ...{ networkBlockCount: 9n, syncedBlockCount: 2n, blocksBehind: 7n, unservedAccountIds: [] },
  };
  const pages = statusPages({ syncStatus }, new MetricsRegistry(), silentLogger);
  const guard = { admit: async () => new ScriptedEngine().engine };
  await using server = await startJsonRpc({ guard, pages, port: 0 });
  const ready = await fetch(`${server.url}/ready`);
  expect(ready.status).toBe(503);
  expect(await ready.json()).toEqual({ is_ready: false, state: "ledgerBehind", blocks_behind: "7" });
  expect((await fetch(`${server.url}/health`)).status).toBe(200);
});
