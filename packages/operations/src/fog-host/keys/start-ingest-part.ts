import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isOutstanding } from "@mobilecoin-ts/fog-ingest";
import { ProcedureError } from "@mobilecoin-ts/fog-ingest/internal";
import { RecoveryError } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import { PeriodicTask } from "@mobilecoin-ts/service";
import { SiteError } from "../error.ts";
import type { Part } from "../parts/supervised-part.ts";
import { fetchHostMetrics } from "../ports/private-port.ts";
import { type ControlCommand, type Dialog, serveControl } from "./control.ts";
import { KeyKeeper, type KeyKeeperOptions } from "./key-keeper.ts";
import type { KeyStatus } from "./key-status.ts";
import { countRemainingBlocks, restoreSite, rotateSite } from "./site-procedures.ts";

const ROUND_INTERVAL_MS = 2_000;
const PROCEDURE_TIMEOUT_MS = 60_000;

/** The advice that replaces that of ingest's procedures, which names the options of the separate servers. */
const ADVICE: Partial<Record<ProcedureError["code"], string>> = {
  NotConfirmed:
    "start any other host that has the key, or repeat the command and confirm; scripts can pass --yes",
  OtherDatabase: "set the same database in the fog.toml of every host, and restart them",
  NetworkBehind: "check the network in fog.toml, and the block that you passed, if any",
};
const DEFAULT_ADVICE =
  "run mobilecoin fog status on each host, and repeat the command once they are running and current";

/** Starts a host's ingest servers, and accepts the commands of `sendControl`. */
export async function startIngestPart(
  options: KeyKeeperOptions & { readonly controlFile: string },
): Promise<Part> {
  await using parts = new AsyncDisposableStack();
  const closing = new AbortController();
  const keeper = parts.use(new KeyKeeper({ ...options, signal: closing.signal }));
  const reconcile = (signal: AbortSignal) =>
    abortable(keeper.reconcile(), signal).catch((error: unknown) => {
      // A database outage has its own log message and alert.
      if (!(error instanceof RecoveryError && error.retryable)) throw error;
    });
  parts.defer(() => closing.abort());
  parts.use(
    new PeriodicTask(reconcile, {
      name: "ingress keys",
      intervalMs: ROUND_INTERVAL_MS,
      logger: options.logger,
    }),
  );

  let isBusy = false;
  parts.use(
    await serveControl(options.controlFile, async (command, dialog) => {
      if (command.name === "status") return readStatus(keeper);
      if (isBusy)
        throw new SiteError("Procedure", "another rotation or restore is running", "wait for it to end");
      isBusy = true;
      try {
        await runProcedure(keeper, command, dialog);
      } finally {
        keeper.isOffering = false;
        isBusy = false;
      }
      await keeper.reconcile();
      return readStatus(keeper);
    }),
  );

  const running = parts.move();
  return {
    readState() {
      const [problem] = keeper.problems;
      const servers = [...keeper.slots.running.values()];
      return {
        isReady: keeper.isReady,
        detail: problem && `${problem.message}; ${problem.advice}`,
        isEnclaveSilent: servers.some((server) => server.isEnclaveSilent),
        isOnWrongChain: servers.some((server) => server.isOnWrongChain),
      };
    },
    readMetrics: () => keeper.readMetrics(),
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

async function runProcedure(
  keeper: KeyKeeper,
  command: ControlCommand,
  { print, confirm, signal }: Dialog,
): Promise<void> {
  const procedure = {
    database: keeper.options.server.database,
    print: (line: string, subject?: string) => subject === undefined && print(line),
    signal,
    timeoutMs: PROCEDURE_TIMEOUT_MS,
  };
  const unknownKeySince = command.unknownKeySince === undefined ? undefined : BigInt(command.unknownKeySince);
  try {
    if (command.name === "rotate") await rotateSite(keeper, procedure, command);
    else await restoreSite(keeper, procedure, { unknownKeySince, confirm });
  } catch (error) {
    if (!(error instanceof ProcedureError)) throw error;
    throw new SiteError("Procedure", error.message, ADVICE[error.code] ?? DEFAULT_ADVICE);
  }
}

async function readStatus(keeper: KeyKeeper): Promise<KeyStatus> {
  const { records, hosts, problems, options } = keeper;
  return {
    keys: records.filter(isOutstanding).map((record) => {
      const key = bytesToHex(record.ingressPublicKey);
      return {
        key,
        remainingBlocks: record.retired ? countRemainingBlocks(record) : undefined,
        isActiveHere: keeper.isActive(key),
        isOutdated: keeper.isOutdated(key),
        isStranded: keeper.isStranded(key),
        isMissing: keeper.listHolders(key).length === 0,
      };
    }),
    hosts: await Promise.all(
      hosts.map(async ({ address, isRunning }) => ({
        address,
        isRunning,
        // A host that has lost the database cannot record that it is running.
        metrics: await fetchHostMetrics(address, options.registry?.password ?? ""),
      })),
    ),
    problems: [...problems],
  };
}
