import { fork } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createDevelopmentRoot } from "@mobilecoin-ts/attestation";
import { startFogView } from "@mobilecoin-ts/fog-view";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { TestIngest } from "../../packages/fog/view/src/testing/test-fog.ts";
import { waitUntil } from "../../test/testkit/time/wait-until.ts";
import type { CallLoad } from "./call-client.ts";
import type { Figure } from "./figure.ts";
import { readOwnCpuTime } from "./process-usage.ts";

/**
 * Measures the CPU time that Fog view and its enclave spend on a query without search keys, and on a new connection with
 * its attestation handshake. Both are measured without TLS, over gRPC and over the HTTP protocol of the phone SDKs.
 */
export async function callFigures(connections: number): Promise<Figure[]> {
  await using database = await RecoveryDatabase.embedded();
  await (await TestIngest.start(database)).scan(10);
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-calls-"));
  const authority = await createDevelopmentRoot({ now: new Date() });
  await using server = await startFogView({
    site: { kind: "process", authority, sealFolder: directory.path },
    database,
    mapCapacity: 1024,
    // The embedded database runs in this process, so its polls would be charged to the calls.
    pollIntervalMs: 5000,
    listen: new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/"),
    logger: silentLogger,
    metrics: new MetricsRegistry(),
    onFatal(error) {
      throw error;
    },
  });
  await waitUntil("the server", () => server.isReady());
  using client = fork(new URL("./call-client.ts", import.meta.url), { serialization: "advanced" });
  const address = {
    responderId: server.responderId,
    mrEnclave: server.measurement!.mrEnclave,
    rootDer: authority.root.der,
  };
  const exited = new Promise((_, reject) =>
    client.once("exit", () => reject(new Error("the client exited"))),
  );
  const run = (load: CallLoad) => {
    client.send(load);
    return Promise.race([exited, new Promise((resolve) => client.once("message", resolve))]);
  };
  const figures: Figure[] = [];
  for (const protocol of ["grpc", "http"] as const) {
    for (const kind of ["call", "connection"] as const) {
      const load = { address, protocol, kind, count: kind === "call" ? 4 * connections : connections };
      // The first run lets V8 optimize the code.
      await run(load);
      const before = readOwnCpuTime(client.pid);
      await run(load);
      const value = (readOwnCpuTime(client.pid) - before) / load.count;
      figures.push({ name: `calls.${protocol}.${kind}`, value, unit: "µs" });
    }
  }
  return figures;
}
