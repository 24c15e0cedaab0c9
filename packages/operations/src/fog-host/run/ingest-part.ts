import { openLedgerBlocks } from "@mobilecoin-ts/fog-blocks";
import { readNetworkHeight } from "../../chain/network-height.ts";
import { replaceWildcard } from "../../chain/wildcard-host.ts";
import { enclaveSite } from "../../enclaves/enclave-site.ts";
import { exchangeFiles } from "../config/shared-files.ts";
import { identifyEnclaves } from "../config/site-enclaves.ts";
import { updateWalletDescription } from "../config/wallet-description.ts";
import { fetchOwnReport } from "../health/health-report.ts";
import { HostRegistry } from "../keys/host-registry.ts";
import { startIngestPart } from "../keys/start-ingest-part.ts";
import { LedgerWritePacer } from "../servers/ledger-write-pacer.ts";
import type { PartContext, StartedPart } from "./part-context.ts";
import { launchPreviousIngest } from "./previous-ingest.ts";

export async function startIngest(context: PartContext): Promise<StartedPart> {
  const { settings, resources, openDatabase, logger, signal, onFatal } = context;
  const { files, admin, chain, enclaves, capacities } = settings;
  const database = await openDatabase("write");
  const blocks = resources.use(
    openLedgerBlocks({ ledgerFolder: files.ledger, watcherFolder: files.watcher }),
  );
  const required = chain.threshold ?? Math.floor(chain.peers.length / 2) + 1;
  return resources.use(
    await startIngestPart({
      address: settings.peerAddress,
      enclaveIds: await identifyEnclaves(settings),
      startPreviousServer: launchPreviousIngest(settings),
      async finishUpgrade() {
        if (await updateWalletDescription(settings, "finish"))
          logger.warn(
            { file: files.wallets },
            "the previous enclaves are no longer needed; publish the new description",
          );
      },
      directory: files.keys,
      firstStartFile: files.firstStart,
      controlFile: files.control,
      readHostMetrics: () => fetchOwnReport(`${replaceWildcard(admin.host)}:${admin.port}`),
      registry: settings.database && new HostRegistry(database, settings.database.token),
      server: {
        blocks,
        database,
        enclave: await enclaveSite(enclaves.ingest, chain.id),
        pollSleep: resources.use(new LedgerWritePacer(files.ledger)).sleep,
        ...capacities.ingest,
      },
      readNetworkBlockCount: (deadline) => readNetworkHeight(chain.peers, required, deadline),
      exchangeFiles: (others) => exchangeFiles(files, others),
      logger,
      signal,
      onFatal,
    }),
  );
}
