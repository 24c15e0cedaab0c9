import { userPath } from "@mobilecoin-ts/operations";
import { type EnclaveOptions, enclaveSite } from "@mobilecoin-ts/operations/enclaves";
import { readAdminToken, requireAdminToken } from "@mobilecoin-ts/service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { logOption } from "../../../options/environment.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { examples, parseSeconds, parseWholeNumber } from "../../../options/shared-options.ts";
import {
  addBlockSourceOptions,
  type BlockSourceOptions,
  openBlockSource,
} from "../../../server/block-source-options.ts";
import { addDatabaseOptions, type DatabaseOptions, openDatabase } from "../../../server/database-options.ts";
import { addEnclaveOptions } from "../../../server/enclave-options.ts";
import { ADMIN_TOKEN_HELP, adminOption, numberOptions, runServer } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

interface IngestServerOptions extends BlockSourceOptions, DatabaseOptions, EnclaveOptions {
  readonly localNodeId: string;
  readonly clientListenUri: ServiceUri;
  readonly peerListenUri: ServiceUri;
  readonly peers: readonly ServiceUri[];
  readonly adminListenUri?: ServiceUri;
  readonly fogReportId: string;
  readonly userCapacity: number;
  readonly maxTransactions: number;
  readonly pubkeyExpiryWindow: number;
  readonly peerCheckupPeriod: number;
  readonly watcherTimeout: number;
  readonly stateFile: string;
  readonly automaticFailover: boolean;
  /** The polling interval, in milliseconds. The name uses underscores to match the reference program's flag. */
  readonly poll_interval_ms: number;
  readonly enclaveWorkers: number;
  readonly log: string;
}

const HELP = `
The servers of a cluster share one ingress key. One is active and scans blocks. The others are idle backups, which add
no throughput. An active server resumes after a restart unless a backup has taken over. Without --automatic-failover,
it first waits until it can use the database and all peers confirm that they are idle.

For --automatic-failover, give all servers the same database role, with SELECT, INSERT and UPDATE on Fog's tables, and
UPDATE on their sequences. To turn it on in a running cluster, restart the backups with it, and then the
active server.

A larger --pubkey-expiry-window lets a payment stay pending longer, but slows rotations, and makes wallets scan more
blocks if a key is lost. Wallets normally allow 50 blocks for a payment, so use 50 to 100 in production. The flag applies
only without a state file. To change the stored value, run fog-ingest-client set-pubkey-expiry-window on every server.`;

/**
 * Adds `mobilecoin fog-ingest-server`. Its option and variable names match the reference implementation (06 section
 * 2.7.1).
 */
export function addFogIngestServerCommand(program: Command, { terminal }: CommandContext): void {
  const number = numberOptions(0);
  const command = program
    .command("fog-ingest-server")
    .description(
      "run a Fog ingest server, whose enclave identifies each output's recipient and stores a record that only the recipient can find; idle until activated",
    )
    .addOption(
      required(
        "--local-node-id <host:port>",
        "address that peers use for this server, as listed in --peers",
        "MC_LOCAL_NODE_ID",
      ),
    )
    .addOption(
      required(
        "--client-listen-uri <uri>",
        `URI to listen on for operators; ${ADMIN_TOKEN_HELP}`,
        "MC_CLIENT_LISTEN_URI",
      ).argParser(uriOf("fogIngest")),
    )
    .addOption(
      required("--peer-listen-uri <uri>", "URI to listen on for peers", "MC_PEER_LISTEN_URI").argParser(
        uriOf("ingestPeer"),
      ),
    )
    .addOption(
      required(
        "--peers <uri...>",
        "all servers in the cluster, including this one; comma-separated or repeated",
        "MC_PEERS",
      ).argParser(collectPeers),
    )
    .addOption(adminOption());
  addBlockSourceOptions(command)
    .addOption(
      new Option("--fog-report-id <id>", "report id that appears in users' addresses")
        .env("MC_FOG_REPORT_ID")
        .default(""),
    )
    .addOption(
      number(
        "--user-capacity <n>",
        "number of outputs after which the egress key is rotated; each needs 160 bytes of memory",
        "MC_USER_CAPACITY",
        2 ** 24,
      ),
    )
    .addOption(
      number(
        "--max-transactions <n>",
        "maximum number of outputs per enclave call",
        "MC_MAX_TRANSACTIONS",
        100_000,
      ),
    )
    .addOption(
      number(
        "--pubkey-expiry-window <n>",
        "number of blocks for which a report stays valid",
        "MC_PUBKEY_EXPIRY_WINDOW",
        10,
      ),
    )
    .addOption(
      new Option(
        "--automatic-failover",
        "hold a lease in the database while active, and take over within 30 seconds if the active server fails; set it on every server",
      )
        .env("MC_AUTOMATIC_FAILOVER")
        .default(false),
    )
    .addOption(
      seconds(
        "--peer-checkup-period <s>",
        "seconds between peer health checks, in which the active server also sends its key to any backup that lacks it",
        "MC_PEER_CHECKUP_PERIOD",
        60,
      ),
    )
    .addOption(
      seconds(
        "--watcher-timeout <s>",
        "seconds to wait for a block timestamp before logging a warning",
        "MC_WATCHER_TIMEOUT",
        5,
      ),
    )
    .addOption(
      new Option("--state-file <file>", "file that stores the sealed ingress key and the server's state")
        .env("MC_STATE_FILE")
        .default(userPath("~/.mc-fog-ingest-state"), "~/.mc-fog-ingest-state"),
    )
    .addOption(
      number(
        "--poll_interval_ms <ms>",
        "milliseconds between checks for a new block",
        "MC_POLL_INTERVAL_MS",
        50,
      ),
    )
    .addOption(
      new Option("--enclave-workers <n>", "extra enclave threads for processing outputs")
        .default(0)
        .argParser(parseWholeNumber(0, 256)),
    )
    .addOption(logOption());
  addEnclaveOptions(addDatabaseOptions(command))
    .addHelpText("after", HELP)
    .addHelpText(
      "after",
      examples(
        "export MC_ADMIN_TOKEN=$(cat admin-token)",
        "mobilecoin fog-ingest-server --local-node-id ingest1:8090 --peers insecure-igp://ingest1:8090/,insecure-igp://ingest2:8090/ \\\n" +
          "      --client-listen-uri insecure-fog-ingest://0.0.0.0:3226/ --peer-listen-uri insecure-igp://0.0.0.0:8090/ \\\n" +
          "      --ledger-db ledger --watcher-db watcher --database-url postgres://fog@localhost/recovery \\\n" +
          "      --state-file state --development-root attestation --seal-folder seal",
        "mobilecoin fog-ingest-client --uri insecure-fog-ingest://ingest1:3226/ activate",
      ),
    )
    .action((options: IngestServerOptions) => run(options, (line) => printLine(terminal, line)));
}

function seconds(flags: string, description: string, env: string, value: number): Option {
  return new Option(flags, description).env(env).default(value).argParser(parseSeconds);
}

function collectPeers(text: string, before: readonly ServiceUri[] = []): readonly ServiceUri[] {
  return [...before, ...text.split(",").map((part) => uriOf("ingestPeer")(part.trim()))];
}

async function run(options: IngestServerOptions, print: (line: string) => void): Promise<void> {
  const { startIngestServer } = await import("@mobilecoin-ts/fog-ingest");
  const { localNodeId, clientListenUri, peerListenUri, peers, fogReportId, stateFile } = options;
  const adminToken = readAdminToken();
  requireAdminToken(adminToken, [clientListenUri.host, peerListenUri.host]);
  const enclave = await enclaveSite(options, "");
  await runServer({
    logName: "mc_fog_ingest",
    name: "Fog Ingest",
    program: "fog_ingest_server",
    id: localNodeId,
    options,
    config: {
      local_node_id: localNodeId,
      client_listen_uri: clientListenUri.href,
      peer_listen_uri: peerListenUri.href,
      peers: peers.map(String),
      fog_report_id: fogReportId,
      user_capacity: options.userCapacity,
      max_transactions: options.maxTransactions,
      pubkey_expiry_window: options.pubkeyExpiryWindow,
      state_file: stateFile,
      automatic_failover: options.automaticFailover,
    },
    async start({ keep, stop, logger, metrics, onFatal }) {
      const database = await openDatabase(options, "write", { keep, logger, metrics });
      const server = keep(
        await startIngestServer({
          localNodeId,
          clientListen: clientListenUri,
          peerListen: peerListenUri,
          peers,
          adminToken,
          blocks: keep(await openBlockSource(options, { metrics, logger, stop })),
          database,
          enclave,
          enclaveWorkers: options.enclaveWorkers,
          stateFile,
          fogReportId,
          automaticFailover: options.automaticFailover,
          userCapacity: options.userCapacity,
          maxTransactions: options.maxTransactions,
          pubkeyExpiryWindow: BigInt(options.pubkeyExpiryWindow),
          peerCheckupPeriodMs: options.peerCheckupPeriod * 1_000,
          watcherTimeoutMs: options.watcherTimeout * 1_000,
          pollIntervalMs: options.poll_interval_ms,
          logger,
          metrics,
          onFatal,
          signal: stop,
        }),
      );
      print(`Fog ingest server ${localNodeId}: operator API at ${server.clientUri.href} (Ctrl-C to stop)`);
      return undefined;
    },
  });
}
