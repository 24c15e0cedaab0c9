/** The parts behind the public port. */

import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import { enclaveSite } from "../../enclaves/enclave-site.ts";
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
  const { port } = resources.use(await startReport({ database, signer, chainId: chain.id, logger, metrics }));
  return { readState: () => ({ isReady: database.isReachable, port }) };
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
