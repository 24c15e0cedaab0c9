/** Runs an earlier release's `fog-ingest-server`, whose options are a stable interface, as a child of the ingest part. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { freePorts } from "@mobilecoin-ts/service/ports";
import { EXPIRY_WINDOW } from "../keys/ingest-slots.ts";
import { findPreviousRelease } from "../keys/previous-release.ts";
import type { PreviousServerOrder, StartPreviousServer } from "../keys/previous-server.ts";
import { fetchMetrics } from "../parts/fetch-metrics.ts";
import { createLoopbackUri } from "../servers/client-servers.ts";
import type { PartSettings } from "./part-context.ts";

const METRICS_TIMEOUT_MS = 2_000;
const STOP_TIMEOUT_MS = 10_000;
/** Ends the server if its parent dies, so that the next one finds the state file unused. */
const EXIT_WITH_PARENT = `
  const exit = () => process.kill(process.pid, "SIGKILL");
  if (process.connected === false) exit();
  process.on("disconnect", exit);
  process.channel?.unref();`;

/** Returns a function that starts the ingest server of whichever installed release has an enclave. */
export function launchPreviousIngest(settings: PartSettings): StartPreviousServer {
  return async (order, signal, onFatal) => {
    const { command, gramineManifest } = await findPreviousRelease(settings, order.enclave);
    const [port = 0, adminPort = 0] = await freePorts(2);
    signal.throwIfAborted();
    const flags = formatFlags({
      ...listOptions(settings, order),
      gramineManifest,
      clientListenUri: createLoopbackUri("fogIngest", port).href,
      adminListenUri: createLoopbackUri("admin", adminPort).href,
    });
    // The variables of the separate servers must not change this one's settings.
    const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith("MC_"));
    const guard = `data:text/javascript,${encodeURIComponent(EXIT_WITH_PARENT)}`;
    const child = spawn(process.execPath, ["--import", guard, command, "fog-ingest-server", ...flags], {
      env: {
        ...Object.fromEntries(inherited),
        DATABASE_URL: settings.database?.url,
        MC_AUTOMATIC_FAILOVER: "true",
      },
      stdio: ["ignore", "ignore", "inherit", "ipc"],
      // Ctrl-C reaches the whole process group, but the supervisor decides the order of the shutdown.
      detached: process.platform !== "win32",
    });
    const exited = once(child, "exit").then(
      ([code, name]) =>
        onFatal(new Error(`${command} fog-ingest-server ended with ${name ?? `status ${code}`}`)),
      onFatal,
    );
    return {
      readState: () => ({ isReady: true, port }),
      readMetrics: async () =>
        (await fetchMetrics(createLoopbackUri("admin", adminPort), METRICS_TIMEOUT_MS)) ?? "",
      async [Symbol.asyncDispose]() {
        child.kill("SIGTERM");
        const timer = setTimeout(() => child.kill("SIGKILL"), STOP_TIMEOUT_MS);
        await exited;
        clearTimeout(timer);
      },
    };
  };
}

function listOptions(
  { files, enclaves, capacities }: PartSettings,
  { stateFile, localNodeId }: PreviousServerOrder,
) {
  return {
    stateFile,
    localNodeId,
    peers: `insecure-igp://${localNodeId}/`,
    peerListenUri: "insecure-igp://127.0.0.1:0/",
    ledgerDb: files.ledger,
    watcherDb: files.watcher,
    userCapacity: capacities.ingest.userCapacity,
    pubkeyExpiryWindow: EXPIRY_WINDOW,
    log: "warn",
    ...enclaves.ingest,
  };
}

function formatFlags(options: object): string[] {
  return Object.entries(options).flatMap(([name, value]) =>
    value === undefined
      ? []
      : [`--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`, `${value}`],
  );
}
