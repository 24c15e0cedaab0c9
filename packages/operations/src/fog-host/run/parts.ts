import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { VERSION } from "@mobilecoin-ts/runtime/version";
import { createLogger, type Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { PartName } from "../parts/host-parts.ts";
import { mergeMetrics } from "../parts/merge-metrics.ts";
import { servePart } from "../parts/part-process.ts";
import type { StartPart } from "../parts/supervised-part.ts";
import type { PartContext, PartSettings, StartedPart } from "./part-context.ts";

/** Ingest has a connection for each of its heartbeat, its scan, its reports and its key records. */
const CONNECTIONS = { read: 1, write: 4 };

/** Each part's program name in metrics, and its module, which only the process that runs it loads. */
const PARTS = {
  chain: ["mc_watcher", async () => (await import("./chain-part.ts")).startChain],
  ingest: ["fog_ingest_server", async () => (await import("./ingest-part.ts")).startIngest],
  report: ["report_server", async () => (await import("./client-parts.ts")).startReportPart],
  view: ["fog_view_router", async () => (await import("./client-parts.ts")).startViewPart],
  ledger: ["ledger_router", async () => (await import("./client-parts.ts")).startLedgerPart],
} as const satisfies Record<
  PartName,
  readonly [string, () => Promise<(context: PartContext) => Promise<StartedPart>>]
>;

interface Host {
  readonly logger: Logger;
  readonly isOwnProcess: boolean;
  /** The embedded database of a trial. */
  readonly embedded?: RecoveryDatabase | undefined;
}

/** Returns a function that starts a part in this process. */
export function inThisProcess(
  name: PartName,
  settings: PartSettings,
  { logger, isOwnProcess, embedded }: Host,
): StartPart {
  return async (signal, onFatal) => {
    const [program, load] = PARTS[name];
    const metrics = new MetricsRegistry({ program, processMetrics: isOwnProcess, labels: { part: name } });
    await using resources = new AsyncDisposableStack();
    const databases: RecoveryDatabase[] = [];
    const openDatabase = async (access: "read" | "write"): Promise<RecoveryDatabase> => {
      if (embedded !== undefined) return embedded;
      if (settings.database === undefined)
        throw new TypeError("only the supervisor can use the embedded database");
      const recovery = await import("@mobilecoin-ts/recovery");
      const pool = {
        url: settings.database.url,
        writable: access === "write",
        maxConnections: CONNECTIONS[access],
      };
      const database = resources.use(recovery.RecoveryDatabase.onServer({ ...pool, logger, metrics }));
      databases.push(database);
      return database;
    };
    const part = await (await load())({
      settings,
      resources,
      openDatabase,
      logger,
      metrics,
      signal,
      onFatal,
    });
    const running = resources.move();
    return {
      readState: () => ({
        ...part.readState(),
        isDatabaseUnreachable: databases.some(({ isReachable }) => !isReachable),
      }),
      readMetrics: async () => mergeMetrics([await metrics.text(), (await part.readMetrics?.()) ?? ""]),
      [Symbol.asyncDispose]: () => running.disposeAsync(),
    };
  };
}

/** The message with which the supervisor starts a part's process. */
export interface PartOrder {
  readonly version: string;
  readonly name: PartName;
  readonly settings: PartSettings;
}

/** Runs the part that the supervisor names, in a process that it has started. */
export function runPartProcess(
  module: string,
  level: string,
  describeFailure: (error: unknown) => string,
): Promise<never> {
  const logger = createLogger({ name: "mc_fog", level }).child({ module });
  const prepare = async (order: unknown): Promise<StartPart> => {
    if (isOwnOrder(order)) return inThisProcess(order.name, order.settings, { logger, isOwnProcess: true });
    throw new Error("another release was installed while Fog was running; restart fog run");
  };
  return servePart(prepare, logger, describeFailure);
}

/** Only the parent process can write to the pipe, so a message from the same release has the expected type. */
function isOwnOrder(message: unknown): message is PartOrder {
  return (
    typeof message === "object" && message !== null && "version" in message && message.version === VERSION
  );
}
