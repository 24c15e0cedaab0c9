import { UserError, userPath } from "@mobilecoin-ts/operations";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { DEFAULT_QUORUM_HELP } from "../../../network/quorum-help.ts";
import { networkOption, pinEnclavesOption, trustedNetwork } from "../../../network/trusted-network.ts";
import { collectList, logOption, withEnvironment } from "../../../options/environment.ts";
import { IgnoredOption } from "../../../options/ignored-option.ts";
import { noApiKeyOption } from "../../../options/opt-out-option.ts";
import { proxyOption } from "../../../options/proxy-option.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { examples, parseSeconds, parseWholeNumber } from "../../../options/shared-options.ts";
import { allowedHostOption } from "../../../server/allowed-callers.ts";
import { runServer } from "../../../server/server-options.ts";
import { normalizeApiKey } from "../../../terminal/secret-text.ts";
import { printLine } from "../../../terminal/terminal.ts";

const MAX_THREADS = 1_024;

interface MobilecoindOptions {
  readonly ledgerDb: string;
  readonly ledgerDbBootstrap?: string;
  readonly watcherDb?: string;
  readonly chainId: string;
  readonly peer: readonly string[];
  readonly quorumSet?: string;
  readonly txSourceUrl: readonly string[];
  readonly pollInterval: number;
  readonly mobilecoindDb?: string;
  readonly listenUri?: ServiceUri;
  readonly noApiKey?: boolean;
  readonly allowedHost: readonly string[];
  readonly numWorkers?: number;
  readonly offline?: boolean;
  readonly fogIngestEnclaveCss?: string;
  readonly t3Uri?: ServiceUri;
  readonly t3ApiKey?: string;
  readonly network?: string;
  readonly pinEnclaves?: boolean;
  readonly log: string;
}

/**
 * Adds `mobilecoind`, which serves the mobilecoind API from its own copy of the ledger. It accepts the reference
 * program's options and environment variables.
 */
export function addMobilecoindCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("mobilecoind"), {
    "--ledger-db": "MC_LEDGER_DB",
    "--ledger-db-bootstrap": "MC_LEDGER_DB_BOOTSTRAP",
    "--watcher-db": "MC_WATCHER_DB",
    "--peer": "MC_PEER",
    "--quorum-set": "MC_QUORUM_SET",
    "--tx-source-url": "MC_TX_SOURCE_URL",
    "--poll-interval": "MC_POLL_INTERVAL",
    "--mobilecoind-db": "MC_MOBILECOIND_DB",
    "--num-workers": "MC_NUM_WORKERS",
    "--offline": "MC_OFFLINE",
    "--fog-ingest-enclave-css": "MC_FOG_INGEST_ENCLAVE_CSS",
    "--t3-api-key": "T3_API_KEY",
  })
    .description(
      "sync a local ledger with a network and serve the mobilecoind API; for more features, see: mobilecoin wallet-service",
    )
    .addOption(required("--chain-id <id>", "chain id of the network", "MC_CHAIN_ID"))
    .option("--ledger-db <folder>", "ledger directory; created if missing", "/tmp/ledgerdb")
    .option(
      "--ledger-db-bootstrap <folder>",
      "if the ledger is empty, initialize it with a copy of the ledger at this path",
    )
    .option(
      "--peer <uri...>",
      "consensus node to use instead of the network's defaults; may be repeated",
      collectList(),
      [],
    )
    .option("--quorum-set <json>", `the nodes that must agree on a block (${DEFAULT_QUORUM_HELP})`)
    .option(
      "--tx-source-url <archive...>",
      "block archive, which need not be trusted; may be repeated (default: the network's)",
      collectList(userPath),
      [],
    )
    .option("--poll-interval <seconds>", "seconds between checks for new blocks", parseSeconds, 5)
    .option(
      "--watcher-db <folder>",
      "record the block signatures and timestamps of each archive in this directory, and return them with blocks",
    )
    .option(
      "--mobilecoind-db <folder>",
      "directory for accounts and payments; any monitors left there by the reference mobilecoind are migrated",
    )
    .addOption(
      new Option(
        "--listen-uri <uri>",
        "URI to serve the API on; clients send the key in MC_API_KEY as x-api-key (default: no API, so no key is needed)",
      )
        .env("MC_LISTEN_URI")
        .argParser(uriOf("mobilecoind")),
    )
    .addOption(noApiKeyOption())
    .addOption(allowedHostOption())
    .option(
      "--num-workers <n>",
      "number of threads that scan for payments (default: the number of cores)",
      parseWholeNumber(1, MAX_THREADS),
    )
    .option("--offline", "run without a network, using the ledger as it is")
    .option("--fog-ingest-enclave-css <file>", "for Fog recipients: SIGSTRUCT of the ingest enclave to trust")
    .addOption(
      new IgnoredOption("--ledger-db-migrate", "this program's ledger format needs no migration").env(
        "MC_LEDGER_DB_MIGRATE",
      ),
    )
    .addOption(
      new IgnoredOption("--ip-info-token <token>", "this program does not look up the machine's country").env(
        "MC_IP_INFO_TOKEN",
      ),
    )
    .addOption(
      new Option("--t3-uri <uri>", "report received payments to this T3 server")
        .env("T3_URI")
        .argParser(uriOf("t3")),
    )
    .option("--t3-api-key <key>", "API key for the T3 server")
    .addOption(networkOption())
    .addOption(pinEnclavesOption())
    .addOption(proxyOption())
    .addOption(logOption())
    .addHelpText(
      "after",
      examples(
        "mobilecoin mobilecoind --chain-id test --ledger-db /srv/ledger --mobilecoind-db /srv/mobilecoind \\\n" +
          "      --listen-uri insecure-mobilecoind://127.0.0.1:4444/ \\\n" +
          "      --tx-source-url https://s3-us-west-1.amazonaws.com/mobilecoin.chain/node1.test.mobilecoin.com/",
      ),
    )
    .action((options: MobilecoindOptions) => run(options, (line) => printLine(terminal, line)));
}

async function run(options: MobilecoindOptions, print: (line: string) => void): Promise<void> {
  const { copyOriginLedger } = await import("@mobilecoin-ts/ledger-store");
  const { startMobilecoindService } = await import("@mobilecoin-ts/wallet-service");
  const { requireApiKey } = await import("@mobilecoin-ts/wallet-service/internal");
  const { watchArchives, archivesOf } = await import("@mobilecoin-ts/operations/chain");
  const { openNetworkSource } = await import("../../../network/network-source.ts");
  const { OfflineLedger } = await import("../../../network/offline-ledger.ts");
  const { warnIfSyncUnfinished } = await import("../../../terminal/kept-blocks.ts");
  const { chainId, ledgerDb, mobilecoindDb: directory, listenUri: listen, offline = false } = options;
  validateOptionCombinations(options);
  const keyOptions = {
    apiKey: normalizeApiKey(process.env.MC_API_KEY, "MC_API_KEY"),
    noApiKey: options.noApiKey,
  };
  // `startMobilecoindService` checks this too, but only after the ledger has been created or converted.
  if (listen !== undefined) requireApiKey(keyOptions);
  const network = offline ? undefined : await trustedNetwork(options);
  const syncOptions = {
    ...options,
    walletDb: ledgerDb,
    txSourceUrl: offline ? [] : archivesOf(network, options.txSourceUrl),
  };
  await runServer({
    logName: "mc_mobilecoind",
    name: "mobilecoind",
    program: "mobilecoind",
    id: directory ?? ledgerDb,
    options,
    config: {},
    async start({ keep, stop, logger, metrics }) {
      if (options.ledgerDbBootstrap !== undefined) {
        await copyOriginLedger(ledgerDb, options.ledgerDbBootstrap, { signal: stop });
      }
      const access =
        network === undefined
          ? keep(new OfflineLedger(ledgerDb))
          : keep(openNetworkSource(network, syncOptions, logger, metrics));
      if (access instanceof OfflineLedger) warnIfSyncUnfinished(access.store, logger);
      const ledger = "ledger" in access ? access.ledger : undefined;
      const watching =
        options.watcherDb &&
        keep(watchArchives(options.watcherDb, syncOptions, { log: logger, metrics, ledger }));
      if (directory === undefined || listen === undefined) {
        print(`Syncing ${ledgerDb} with ${chainId} (Ctrl-C to stop)`);
        return undefined;
      }
      const { t3Uri: uri } = options;
      const apiKey = normalizeApiKey(options.t3ApiKey, "--t3-api-key");
      const service = keep(
        await startMobilecoindService({
          ...{
            folder: directory,
            listen,
            chainId,
            allowedHosts: options.allowedHost,
            logger,
            metrics,
            network: "access" in access ? access.access : access,
          },
          ...keyOptions,
          status: () => ("access" in access && access.syncStall?.() ? "NOT_SERVING" : "SERVING"),
          ...(watching && { watcher: watching.db }),
          peers: (network?.consensus ?? []).map((peer) => new ServiceUri("consensusClient", peer)),
          ...(uri === undefined || apiKey === undefined
            ? {}
            : { t3: { uri, apiKey, intervalMs: options.pollInterval * 1_000 } }),
        }),
      );
      print(
        `mobilecoind at ${service.uri.href}${service.isLocked ? ", locked until UnlockDb" : ""} (Ctrl-C to stop)`,
      );
      return undefined;
    },
  });
}

/**
 * Checks the dependencies between options, as the reference implementation does.
 * @throws UserError if a combination is invalid
 */
function validateOptionCombinations(options: MobilecoindOptions): void {
  const fail = (message: string): never => {
    throw new UserError(message, { exitCode: 2 });
  };
  if ((options.mobilecoindDb === undefined) !== (options.listenUri === undefined)) {
    fail("the API requires both --mobilecoind-db and --listen-uri");
  }
  if (options.offline && options.watcherDb !== undefined)
    fail("--watcher-db reads from archives and cannot be used with --offline");
  if ((options.t3Uri === undefined) !== (options.t3ApiKey === undefined)) {
    fail("--t3-uri and --t3-api-key must be used together");
  }
  if (options.t3Uri !== undefined && options.mobilecoindDb === undefined)
    fail("--t3-uri requires --mobilecoind-db");
  if (options.t3Uri !== undefined && options.offline) fail("--t3-uri cannot be used with --offline");
}
