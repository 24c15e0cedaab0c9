import { fork } from "node:child_process";
import { setTimeout } from "node:timers/promises";
import { startFogView } from "@mobilecoin-ts/fog-view";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { TestIngest } from "../../packages/fog/view/src/testing/test-fog.ts";
import { testSite } from "../../packages/fog/view/src/testing/test-site.ts";
import { waitUntil } from "../../testkit/time/wait-until.ts";
import type { Figure } from "./figure.ts";
import { readOwnCpuTime } from "./process-usage.ts";

/** Measures what waiting wallets cost Fog view, and how long after a block reaches the database they learn of it. */
export async function waitingFigures(wallets: number): Promise<Figure[]> {
  await using database = await RecoveryDatabase.embedded();
  const ingest = await TestIngest.start(database);
  await ingest.scan();
  using site = await testSite();
  const { pollIntervalMs: _, ...options } = site;
  const listen = new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/");
  await using server = await startFogView({ ...options, database, listen });
  await waitUntil("the server", () => server.isReady());

  const heapBefore = process.memoryUsage().heapUsed;
  using client = fork(new URL("./waiting-client.ts", import.meta.url), [server.uri.address, `${wallets}`]);
  const cpuBefore = readOwnCpuTime(client.pid);
  const woken = new Promise<number[]>((resolve, reject) => {
    client.once("message", resolve).once("exit", () => reject(new Error("the client exited")));
  });
  while (!(await site.metrics.text()).includes(`held_requests ${wallets}\n`)) {
    await Promise.race([woken, setTimeout(200)]);
  }
  const heap = process.memoryUsage().heapUsed - heapBefore;

  await ingest.scan();
  const storedAt = Date.now();
  const times = await woken;
  return [
    { name: "waiting.heap", value: heap / wallets / 1000, unit: "KB" },
    { name: "waiting.cpu", value: (readOwnCpuTime(client.pid) - cpuBefore) / wallets, unit: "µs" },
    { name: "waiting.first", value: times[0]! - storedAt, unit: "ms" },
    { name: "waiting.last", value: times.at(-1)! - storedAt, unit: "ms" },
  ];
}
