import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createClient } from "@connectrpc/connect";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { grpcTransport, sleep } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus } from "@mobilecoin-ts/wire/gen/health_pb";
import { freePorts } from "../../packages/node/service/src/run/free-ports.ts";
import { startCommand } from "../../test/testkit/cli/running-command.ts";
import { readServerMemory } from "./process-usage.ts";

const MAIN = join(import.meta.dirname, "../../apps/cli/src/main.ts");
const CHAIN_ID = "bench";
const POLL_INTERVAL_MS = 50;

export type ServerKind = "view" | "ledger";

export type StartedServer = Awaited<ReturnType<typeof startServer>>;

/** Runs `mobilecoin fog-view` or `mobilecoin fog-ledger`, and resolves when its health check reports that it is ready. */
export async function startServer(kind: ServerKind, flags: readonly string[]) {
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(mkdtempDisposableSync(join(tmpdir(), "fog-startup-"))).path;
  const { root } = await loadOrCreateDevelopmentAuthority(join(directory, "attestation"));
  const [port] = await freePorts(1);
  const responderId = `127.0.0.1:${port}`;
  const uri = ServiceUri.fromResponderId(kind === "view" ? "fogView" : "fogLedger", responderId, false);
  const words = [
    `fog-${kind}`,
    `--chain-id=${CHAIN_ID}`,
    `--client-listen-uri=${uri}`,
    `--client-responder-id=${responderId}`,
    `--development-root=${join(directory, "attestation")}`,
    `--seal-folder=${join(directory, "seal")}`,
    ...(kind === "view" ? [] : ["--oblivious-outputs=off"]),
    ...flags,
  ];
  const startedAt = performance.now();
  const child = startCommand(process.execPath, [MAIN, ...words], {});
  stack.defer(async () => {
    child.kill("SIGTERM");
    process.stderr.write((await child.ended).err);
  });
  const transport = stack.use(grpcTransport(uri, { chainId: CHAIN_ID }));
  const health = createClient(Health, transport);
  const pid = child.pid!;
  let peakMemory = 0;
  for (;;) {
    if (child.pid === undefined) throw new Error(`the ${kind} server failed; see its output above`);
    peakMemory = Math.max(peakMemory, readServerMemory(pid));
    // The call fails until the server is listening.
    const response = await health.check({}).catch(() => undefined);
    if (response?.status === HealthCheckResponse_ServingStatus.SERVING) break;
    await sleep(POLL_INTERVAL_MS);
  }
  const readySeconds = (performance.now() - startedAt) / 1000;
  const running = stack.move();
  return {
    pid,
    responderId,
    root,
    transport,
    readySeconds,
    peakMemory,
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}
