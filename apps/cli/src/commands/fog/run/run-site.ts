import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { startPublicPort } from "@mobilecoin-ts/fog-site/internal";
import { checkSealedKeys } from "@mobilecoin-ts/fog-site/internal/keys";
import { RecoveryDatabase, RecoveryError } from "@mobilecoin-ts/recovery";
import { abortable, sleep } from "@mobilecoin-ts/runtime";
import {
  createLogger,
  gracefulRun,
  type Logger,
  ServiceError,
  startAdminServer,
  watchResources,
} from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { CliError } from "../../../core/cli-error.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { planCapacities } from "../site/capacities.ts";
import { readSiteSettings } from "../site/read-settings.ts";
import type { SiteSettings } from "../site/site-settings.ts";
import { updateWalletDescription } from "../site/wallet-description.ts";
import { describeIngestEnclave } from "./enclave-upgrade.ts";
import { HostParts } from "./host-parts.ts";
import type { PartName } from "./parts.ts";

const POLL_MS = 100;
const PROGRESS_INTERVAL_MS = 5_000;
const DATABASE_RETRY_MS = 2_000;
const SERVERS = ["ingest", "report", "view", "ledger"] as const;

interface Run {
  readonly site: SiteSettings;
  readonly parts: HostParts;
  /** Closes a resource at shutdown, before those that were kept earlier. */
  readonly keep: <T extends AsyncDisposable>(resource: T) => T;
  readonly print: (line: string) => void;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}

/** Runs a Fog host until Ctrl-C. @throws CliError; SiteError */
export async function runSite(directory: string, level: string, terminal: Terminal): Promise<void> {
  const site = await readSiteSettings(directory);
  const logger = createLogger({ name: "mc_fog", level });
  const parts = new HostParts(logger);
  mkdirSync(dirname(site.files.ledger), { recursive: true });
  using _resources = watchResources({ paths: [site.files.keys, site.files.ledger], logger, metrics: parts });
  await gracefulRun(
    async (close, signal) => {
      const keep: Run["keep"] = (resource) => {
        close({ close: async () => resource[Symbol.asyncDispose]() });
        return resource;
      };
      try {
        await startHost({ site, parts, keep, print: (line) => printLine(terminal, line), logger, signal });
      } catch (error) {
        // Ctrl-C also ends the start.
        if (!signal.aborted) throw error;
      }
    },
    { logger },
  );
}

async function startHost(run: Run): Promise<void> {
  const { site, parts, keep, print, logger, signal } = run;
  const { files, admin, url } = site;
  // A database outage stops reports on every host, but wallets can still sync.
  const isReady = () => parts.readState("view").isReady && parts.readState("ledger").isReady;
  // The admin port opens first, so that a second run in this directory fails before it opens any data.
  const adminServer = startAdminServer(
    ServiceUri.fromResponderId("admin", `${admin.host}:${admin.port}`, false),
    {
      name: "Fog",
      id: site.peerAddress,
      config: () => ({ url, directory: files.directory, chain_id: site.chain.id, parts: parts.describe() }),
      status: () => (isReady() ? "SERVING" : "NOT_SERVING"),
      metrics: parts,
      logger,
    },
  );
  keep(
    await explainListener(
      adminServer,
      `Fog may already be running, which fog status shows; otherwise, change admin in ${files.config}`,
    ),
  );

  const settings = { ...site, capacities: await planCapacities(site, print, signal) };
  if (await updateWalletDescription(site))
    print(`Updated ${files.wallets}. Publish it to your users' wallets.`);
  const database = keep(await openDatabase(run));
  await checkSealedKeys(files.keys, database, await describeIngestEnclave(settings));

  keep(parts);
  const publicPort = startPublicPort({
    listen: { ...site.listen, kind: "fogReport" },
    cors: site.cors,
    heldMetrics: parts,
    report: () => parts.readState("report").port,
    view: () => parts.readState("view").port,
    ledger: () => parts.readState("ledger").port,
    isReady,
    logger,
  });
  keep(
    await explainListener(
      publicPort,
      `check listen and the TLS files in ${files.config}; a port below 1024 needs root or the systemd unit`,
    ),
  );

  const embedded = site.database === undefined ? database : undefined;
  parts.start("chain", settings, embedded);
  await waitForParts(run, ["chain"], "Syncing the ledger");
  for (const name of SERVERS) parts.start(name, settings, embedded);
  await waitForParts(run, SERVERS, "Starting the servers");
  print(
    `Fog is ready at ${url}, and ${files.wallets} describes it to wallets. Check it with fog status (Ctrl-C to stop).`,
  );
}

async function explainListener<T>(starting: Promise<T>, advice: string): Promise<T> {
  try {
    return await starting;
  } catch (error) {
    throw error instanceof ServiceError ? new CliError(error.message, { advice }) : error;
  }
}

/** Opens and migrates the database. Waits for one that is unreachable, because it may start after this host. */
async function openDatabase({ site, logger, signal }: Run): Promise<RecoveryDatabase> {
  if (site.database === undefined) {
    mkdirSync(site.files.database, { recursive: true });
    return RecoveryDatabase.embedded({ folder: site.files.database });
  }
  await using opening = new AsyncDisposableStack();
  const database = opening.use(RecoveryDatabase.onServer({ url: site.database.url, writable: true, logger }));
  for (; ; await sleep(DATABASE_RETRY_MS, signal)) {
    try {
      await abortable(database.migrate(), signal);
      opening.move();
      return database;
    } catch (error) {
      // The database logs its outage.
      if (!(error instanceof RecoveryError && error.retryable)) throw error;
    }
  }
}

/** Waits until the parts are ready, and prints what they are doing whenever that has changed. */
async function waitForParts(
  { parts, print, signal }: Run,
  names: readonly PartName[],
  title: string,
): Promise<void> {
  print(`${title}.`);
  let printed = { line: "", at: performance.now() };
  for (; ; await sleep(POLL_MS, signal)) {
    const waiting = parts.describe().filter(({ name, ready }) => names.includes(name) && !ready);
    if (waiting.length === 0) return;
    const line = waiting.map(({ name, detail }) => `  ${name}: ${detail ?? "loading"}`).join("\n");
    if (line === printed.line || performance.now() - printed.at < PROGRESS_INTERVAL_MS) continue;
    printed = { line, at: performance.now() };
    print(line);
  }
}
