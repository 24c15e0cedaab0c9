/** The parts behind the public port. */

import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import type { RecoveryDatabase, StoredReport } from "@mobilecoin-ts/recovery";
import { replaceWildcard } from "../../chain/wildcard-host.ts";
import { enclaveSite } from "../../enclaves/enclave-site.ts";
import { watchHeldKeys } from "../health/held-keys.ts";
import { OtherHosts } from "../health/other-hosts.ts";
import { HostRegistry } from "../keys/host-registry.ts";
import { createClientAuthenticator } from "../ports/client-tokens.ts";
import { startLedger, startReport, startView } from "../servers/client-servers.ts";
import { LedgerWritePacer } from "../servers/ledger-write-pacer.ts";
import { describeLoading } from "./loading-progress.ts";
import type { PartContext, StartedPart } from "./part-context.ts";

export async function startReportPart(context: PartContext): Promise<StartedPart> {
  const {
    settings: { files, chain },
    resources,
    openDatabase,
    logger,
    metrics,
  } = context;
  const database = await openDatabase("read");
  const signer = { chainFile: files.reportChain, keyFile: files.reportKey };
  const outage = await prepareForOutage(context, database);
  const { port } = resources.use(
    await startReport({ ...outage, database, signer, chainId: chain.id, logger, metrics }),
  );
  return { readState: () => ({ isReady: database.isReachable, port }) };
}

/** Returns the report server's options for a database outage, which a trial's embedded database cannot have. */
async function prepareForOutage({ settings, resources, logger }: PartContext, database: RecoveryDatabase) {
  if (settings.database === undefined) return {};
  const { admin, files, peerAddress } = settings;
  const { openLedgerBlocks } = await import("@mobilecoin-ts/fog-blocks");
  const blocks = resources.use(
    openLedgerBlocks({ ledgerFolder: files.ledger, watcherFolder: files.watcher }),
  );
  const others = new OtherHosts(new HostRegistry(database, settings.database.token), peerAddress);
  const adminAddress = `${replaceWildcard(admin.host)}:${admin.port}`;
  const keys = resources.use(watchHeldKeys({ adminAddress, others, database, logger }));
  return { canServeCached: async (report: StoredReport) => keys.canServe(report, await blocks.blockCount()) };
}

export async function startViewPart(context: PartContext): Promise<StartedPart> {
  const options = { ...(await describeServer(context, "view")), ...context.settings.capacities.view };
  return keepServer(
    context,
    options.expectedEntries,
    await startView({ ...options, database: await context.openDatabase("read") }),
  );
}

export async function startLedgerPart(context: PartContext): Promise<StartedPart> {
  const { files, capacities } = context.settings;
  const { openLedgerBlocks } = await import("@mobilecoin-ts/fog-blocks");
  const provider = context.resources.use(
    openLedgerBlocks({ ledgerFolder: files.ledger, watcherFolder: files.watcher }),
  );
  const { watchOptionalSigner } = await import("@mobilecoin-ts/fog-report");
  const signer = context.resources.use(
    watchOptionalSigner({ chainFile: files.reportChain, keyFile: files.reportKey }, context.logger),
  );
  const options = { ...(await describeServer(context, "ledger")), ...capacities.ledger };
  const server = await startLedger({ ...options, provider, findSigner: () => signer.material });
  return keepServer(context, options.expectedEntries, server);
}

async function describeServer(
  { settings, resources, logger, metrics, signal, onFatal }: PartContext,
  program: "view" | "ledger",
) {
  const { chain, enclaves, responderId, clientSecrets } = settings;
  const site = await enclaveSite(enclaves[program], chain.id);
  return {
    site,
    chainId: chain.id,
    responderId,
    authenticator: createClientAuthenticator(clientSecrets),
    growsAutomatically: true,
    pollSleep: resources.use(new LedgerWritePacer(settings.files.ledger)).sleep,
    logger,
    metrics,
    signal,
    onFatal,
  };
}

function keepServer({ resources }: PartContext, expectedEntries: number, server: ShardServer): StartedPart {
  resources.use(server);
  return {
    readState() {
      const progress = server.readLoadingProgress?.();
      return {
        isReady: server.isReady(),
        isEnclaveSilent: server.isEnclaveSilent?.(),
        port: server.uri.port,
        detail: progress && describeLoading(progress, expectedEntries),
      };
    },
  };
}
