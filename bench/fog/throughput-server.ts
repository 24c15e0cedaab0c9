/** The Fog view deployment that `throughputFigures` measures. It runs until its parent process disconnects. */

import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createDevelopmentRoot } from "@mobilecoin-ts/attestation";
import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import { startFogView, startViewRouter, startViewStore } from "@mobilecoin-ts/fog-view";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { TestIngest } from "../../packages/fog/view/src/testing/test-fog.ts";
import { waitUntil } from "../../test/testkit/time/wait-until.ts";

/** The details that a client needs to connect to the deployment. */
export interface ServerAddress {
  readonly responderId: string;
  readonly mrEnclave: Uint8Array;
  readonly rootDer: Uint8Array;
}

const RECORDS_PER_BLOCK = 1000;

const [records = 0, capacity = 0, partitions = 1, replicas = 0] = process.argv.slice(2).map(Number);
const stopped = once(process, "disconnect");
// Ctrl-C also reaches the parent, whose exit then stops this process gracefully.
process.on("SIGINT", () => undefined);

await using parts = new AsyncDisposableStack();
const database = parts.use(await RecoveryDatabase.embedded());
const ingest = await TestIngest.start(database);
for (let left = records; left > 0 && process.connected; left -= RECORDS_PER_BLOCK) {
  await ingest.scan(Math.min(left, RECORDS_PER_BLOCK));
}
const sealFolder = mkdtempSync(join(tmpdir(), "fog-throughput-"));
parts.defer(() => rmSync(sealFolder, { recursive: true }));
const authority = await createDevelopmentRoot({ now: new Date() });
const options = () =>
  ({
    site: { kind: "process", authority, sealFolder },
    database,
    mapCapacity: capacity,
    partitions,
    listen: new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/"),
    logger: silentLogger,
    metrics: new MetricsRegistry(),
    onFatal(error: unknown) {
      throw error;
    },
  }) as const;

async function ready(starting: Promise<ShardServer>): Promise<ShardServer> {
  const server = parts.use(await starting);
  await waitUntil("the server", () => server.isReady() || !process.connected);
  return server;
}

const shardUris: string[] = [];
while (shardUris.length < replicas) {
  const listen = new ServiceUri("fogViewStore", "insecure-fog-view-store://127.0.0.1:0/");
  shardUris.push(`${(await ready(startViewStore({ ...options(), listen }))).uri}`);
}
const { responderId, measurement } = await ready(
  replicas === 0 ? startFogView(options()) : startViewRouter({ ...options(), shardUris }),
);
const address: ServerAddress = {
  responderId,
  mrEnclave: measurement!.mrEnclave,
  rootDer: authority.root.der,
};
if (process.connected) process.send?.(address);
await stopped;
