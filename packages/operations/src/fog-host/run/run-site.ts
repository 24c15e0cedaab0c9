import { existsSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { RecoveryDatabase, RecoveryError } from "@mobilecoin-ts/recovery";
import { abortable, sleep } from "@mobilecoin-ts/runtime";
import {
  createLogger,
  gracefulRun,
  ServiceError,
  startAdminServer,
  watchResources,
} from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { ROOT_KEY_METRIC } from "../../health/fog-parts.ts";
import { UserError } from "../../user-error.ts";
import { countOutputs } from "../config/count-outputs.ts";
import { selectManifests } from "../config/manifest-sets.ts";
import { measureMemory, readMapCosts } from "../config/map-costs.ts";
import { readStartupSettings } from "../config/read-settings.ts";
import { requireTrustedEnclaves, updateWalletDescription } from "../config/wallet-description.ts";
import { HostMaps } from "../growth/host-maps.ts";
import { HostHealth } from "../health/host-health.ts";
import { checkSealedKeys } from "../keys/check-sealed-keys.ts";
import { HostParts } from "../parts/host-parts.ts";
import { countRecords } from "../planning/count-contents.ts";
import { startPublicPort } from "../ports/public-port.ts";
import { Availability, watchAvailability } from "./availability.ts";
import { launchPart } from "./launch-part.ts";
import { printReloads, waitForParts } from "./print-progress.ts";
import type { Run } from "./run-context.ts";
import { checkMemory, startServers } from "./start-servers.ts";

const DATABASE_RETRY_MS = 2_000;
/** The supervisor reconnects often, because only a new connection shows that the password has changed. */
const CONNECTION_SECONDS = 10;
const SERVERS = ["ingest", "report", "view", "ledger"] as const;

/** Runs a Fog host until Ctrl-C. @throws UserError; SiteError */
export async function runSite(directory: string, level: string, print: Run["print"]): Promise<void> {
  if (await selectManifests(directory)) print("Switched fog.toml to this release's manifests.");
  const site = await readStartupSettings(directory);
  await requireTrustedEnclaves(site);
  const logger = createLogger({ name: "mc_fog", level });
  const parts = new HostParts(logger);
  // A trial on the embedded database has no users to protect.
  if (site.database !== undefined) {
    parts.gauge({
      name: ROOT_KEY_METRIC,
      help: "1 if the root key is in this host's directory, or else 0.",
      collect: (gauge) => gauge.set(Number(existsSync(site.files.rootKey))),
    });
  }
  mkdirSync(dirname(site.files.ledger), { recursive: true });
  using _resources = watchResources({ paths: [site.files.keys, site.files.ledger], logger, metrics: parts });
  await gracefulRun(
    async (close, signal) => {
      const keep: Run["keep"] = (resource) => {
        close({ close: async () => resource[Symbol.asyncDispose]() });
        return resource;
      };
      try {
        await startHost({ site, parts, keep, print, logger, signal });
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
  const health = new HostHealth(() => parts.canServe);
  const availability = new Availability();
  let maps: HostMaps | undefined;
  // The admin port opens first, so that a second run in this directory fails before it opens any data.
  const adminServer = startAdminServer(
    ServiceUri.fromResponderId("admin", `${admin.host}:${admin.port}`, false),
    {
      name: "Fog",
      id: site.peerAddress,
      config: () => ({
        url,
        directory: files.directory,
        chain_id: site.chain.id,
        parts: parts.describe(),
        health: health.report,
        oblivious_outputs: maps?.hasOutputMap,
        reloads: maps
          ?.forecast()
          .flatMap(({ part, daysUntilReload }) =>
            daysUntilReload === undefined ? [] : { part, days: Math.ceil(daysUntilReload) },
          ),
      }),
      status: () => (parts.canServe ? "SERVING" : "NOT_SERVING"),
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

  const costs = await readMapCosts(site.enclaves);
  const outputs = await countOutputs(site, print, signal);
  if (await updateWalletDescription(site))
    print(`Updated ${files.wallets}. Publish it to your users' wallets.`);
  const database = keep(await openDatabase(run));
  // A failed count must not stop ingest, and view counts again when it starts.
  const view = await abortable(
    countRecords(database, outputs).catch(() => 0),
    signal,
  );
  const contents = { ledger: outputs, view, recentOutputs: 0 };
  maps = new HostMaps(costs, contents, () => measureMemory(site.enclaves));
  const settings = { ...site, capacities: checkMemory(run, maps) };
  await checkSealedKeys(site, database);

  keep(parts);
  const publicPort = startPublicPort({
    listen: { ...site.listen, kind: "fogReport" },
    cors: site.cors,
    chainId: site.chain.id,
    clientSecrets: site.clientSecrets,
    limitMetrics: parts,
    report: () => parts.readState("report").port,
    view: () => parts.readState("view").port,
    ledger: () => parts.readState("ledger").port,
    isReady: () => health.report.serving,
    isAvailable: () => availability.isAvailable,
    logger,
  });
  keep(
    await explainListener(
      publicPort,
      `check listen and the TLS files in ${files.config}; a port below 1024 needs root or the systemd unit`,
    ),
  );

  parts.start("chain", (log) => launchPart("chain", settings, log));
  await waitForParts(run, ["chain"], "Syncing the ledger");
  startServers(run, settings, health, maps, database);
  keep(watchAvailability(availability, { parts, health, database, logger }));
  await waitForParts(run, SERVERS, "Starting the servers");
  print(
    `Fog is ready at ${url}, and ${files.wallets} describes it to wallets. Check it with fog status (Ctrl-C to stop).`,
  );
  printReloads(run);
}

async function explainListener<T>(starting: Promise<T>, advice: string): Promise<T> {
  try {
    return await starting;
  } catch (error) {
    throw error instanceof ServiceError ? new UserError(error.message, { advice }) : error;
  }
}

/** Opens and migrates the database. Waits for one that is unreachable, because it may start after this host. */
async function openDatabase({ site, logger, signal }: Run): Promise<RecoveryDatabase> {
  if (site.database === undefined) {
    mkdirSync(site.files.database, { recursive: true });
    return RecoveryDatabase.embedded({ folder: site.files.database });
  }
  await using opening = new AsyncDisposableStack();
  const database = opening.use(
    RecoveryDatabase.onServer({
      url: site.database.url,
      writable: true,
      maxLifetime: CONNECTION_SECONDS,
      logger,
    }),
  );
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
