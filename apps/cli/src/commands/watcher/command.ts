import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import {
  archiveSource,
  convertWatcherDb,
  type EvidenceJudge,
  type EvidenceSource,
  grpcEvidenceSource,
  readWatcherConfig,
  type SignerRecord,
  type Violation,
  Watcher,
  type WatcherConfig,
  WatcherDb,
  type WatcherOptions,
} from "@mobilecoin-ts/ledger-sync";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { describeProgress, toProgressJson } from "@mobilecoin-ts/runtime/internal";
import {
  buildInfoRoutes,
  createLogger,
  type GrpcTransport,
  grpcTransport,
  healthRoutes,
  serviceMetrics,
  startServer,
  tokenCredentials,
} from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../context/command-context.ts";
import { CliError } from "../../core/cli-error.ts";
import { interruptible } from "../../core/interruptible.ts";
import { describeBlock } from "../../network/describe-block.ts";
import { logOption, withEnvironment } from "../../options/environment.ts";
import { addJsonOption, examples, parseBlockIndex, parseSeconds } from "../../options/shared-options.ts";
import { adminOption, runServer } from "../../server/server-options.ts";
import { Progress } from "../../terminal/progress.ts";
import { runConversion } from "../../terminal/run-conversion.ts";
import { printJson, printLine, printTable, type Terminal } from "../../terminal/terminal.ts";
import { FollowedLedger } from "./followed-ledger.ts";

/**
 * The exit status if the watcher finds a rule violation. A dedicated status lets scripts distinguish this result from a
 * failure of the command itself.
 */
const VIOLATIONS_FOUND = 3;
/** The exit status when an archive could not be read completely. */
const SOURCE_FAILED = 1;
const RESUME_ADVICE = "progress is saved; run the same command again to resume";

const CONFIG_HELP = `
Configuration (TOML; paths are relative to its directory):
  metadata_signers = "metadata-signers.toml"        allowed metadata signers (default: any)
  [[sources]]                                       one per node
  tx_source_url = "https://archive1.example/"       archive URL or directory
  consensus_client_url = "mc://node1.example:443/"  if omitted, evidence comes only from metadata
  [attestation]                                     if omitted, evidence is stored but not verified
  trusted_identities = "trusted-identities.json"    trusted enclave measurements
  root = "development-root.pem"                     attestation root (default: Intel's)
  chain_id = "main"                                 main and test reject a development root
`;

const ENVIRONMENT = {
  "--watcher-db": "MC_WATCHER_DB",
  "--sources-path": "MC_SOURCES_PATH",
  "--max-block-height": "MC_MAX_BLOCK_HEIGHT",
  "--poll-interval": "MC_POLL_INTERVAL",
  "--ledger-db": "MC_WATCHER_LEDGER_DB",
  "--store-block-data": "MC_STORE_BLOCK_DATA",
};

interface WatchOptions {
  readonly sourcesPath: string;
  readonly watcherDb: string;
  readonly maxBlockHeight?: bigint;
  readonly storeBlockData?: boolean;
  readonly log: string;
}

/**
 * Adds `mobilecoin watcher`, which verifies the data that nodes publish against the trusted enclave identities (03
 * section 2.13).
 */
export function addWatcherCommands(program: Command, { terminal }: CommandContext): void {
  const watcher = program
    .command("watcher")
    .description(
      "monitor node archives: check that their blocks agree and that signatures, evidence and metadata come from trusted signers",
    )
    .addHelpText(
      "after",
      examples(
        "mobilecoin watcher sync --sources-path watcher.toml --watcher-db ./watcher",
        "mobilecoin watcher report --watcher-db ./watcher",
      ) + CONFIG_HELP,
    );
  const add = (name: string): Command => withEnvironment(watcher.command(name), ENVIRONMENT);

  addJsonOption(addWatchOptions(add("sync")))
    .description(
      `check all existing blocks and exit; the exit status is ${VIOLATIONS_FOUND} if a rule is violated, or ${SOURCE_FAILED} if an archive cannot be read completely`,
    )
    .addHelpText("after", CONFIG_HELP)
    .action((options: WatchOptions & { readonly json?: boolean }) => sync(options, terminal));

  addWatchOptions(add("serve"))
    .description("continuously check new blocks, and serve the gRPC health service")
    .option("--poll-interval <seconds>", "seconds between checks for new blocks", parseSeconds, 1)
    .option(
      "--ledger-db <dir>",
      "fetch each block as soon as this local ledger has it, without waiting for the next check",
    )
    .addOption(
      new Option("--client-listen-uri <uri>", "URI to listen on for health checks")
        .env("MC_CLIENT_LISTEN_URI")
        .default(
          new ServiceUri("watcher", "insecure-watcher://0.0.0.0:3226/"),
          "insecure-watcher://0.0.0.0:3226/",
        )
        .argParser(parseWatcherUri),
    )
    .addOption(adminOption("MC_WATCHER_ADMIN_LISTEN_URI"))
    .addHelpText("after", CONFIG_HELP)
    .action((options: Parameters<typeof serve>[0]) => serve(options, terminal));

  addJsonOption(add("report"))
    .description(
      `print the sync progress of each archive and all rule violations; the exit status is ${VIOLATIONS_FOUND} if a violation is recorded`,
    )
    .requiredOption("--watcher-db <folder>", "watcher database; a watcher may be writing to it")
    .addHelpText("after", examples("mobilecoin watcher report --watcher-db ./watcher --json"))
    .action((options: { readonly watcherDb: string; readonly json?: boolean }) => report(options, terminal));

  add("block")
    .description(
      "print each archive's copy of a block as JSON (the watcher must have run with --store-block-data)",
    )
    .argument("<index>", "block index to print", parseBlockIndex)
    .requiredOption("--watcher-db <folder>", "watcher database; a watcher may be writing to it")
    .addHelpText("after", examples("mobilecoin watcher block 12 --watcher-db ./watcher"))
    .action((index: bigint, options: { readonly watcherDb: string }) =>
      printBlock(index, options.watcherDb, terminal),
    );

  add("dump")
    .description("print the sync progress and block signers of each archive, in the reference tool's format")
    .requiredOption("--watcher-db <folder>", "watcher database; a watcher may be writing to it")
    .action((options: { readonly watcherDb: string }) => dump(options.watcherDb, terminal));

  addJsonOption(addConfigOptions(add("verify")))
    .description(
      `verify all stored evidence against the current configuration; the exit status is ${VIOLATIONS_FOUND} if a signing key is not attested by a trusted enclave`,
    )
    .addHelpText("after", CONFIG_HELP)
    .action((options: Pick<WatchOptions, "sourcesPath" | "watcherDb"> & { readonly json?: boolean }) =>
      verify(options, terminal),
    );

  add("convert <path> <folder>")
    .description(
      "convert a watcher database written by the reference programs, leaving the original unchanged; stop those programs first",
    )
    .addHelpText("after", examples("mobilecoin watcher convert /var/lib/watcher/db ./watcher"))
    .action((source: string, directory: string) => convert(source, directory, terminal));
}

function addConfigOptions(command: Command): Command {
  return command
    .requiredOption(
      "--sources-path <file>",
      "configuration file with the archives to watch and the trusted identities",
    )
    .requiredOption("--watcher-db <folder>", "directory of the watcher database");
}

function addWatchOptions(command: Command): Command {
  return addConfigOptions(command)
    .option("--max-block-height <n>", "last block to read", parseBlockIndex)
    .option("--store-block-data", "store full blocks (print them with: mobilecoin watcher block)")
    .addOption(logOption(command.name() === "serve" ? "info" : "warn"));
}

/** The connections to nodes that can supply evidence, keyed by their archive URL. */
class EvidenceNodes {
  readonly sources: ReadonlyMap<string, EvidenceSource>;
  readonly #transports: readonly GrpcTransport[];

  constructor({ sources }: WatcherConfig) {
    const nodes = sources.flatMap(({ txSourceUrl, consensusClientUrl: uri, authTokenSecret: secret }) => {
      if (uri === undefined) return [];
      // If no token secret is configured, the transport sends the username and password from the URI instead.
      const token = secret && { credentials: tokenCredentials({ username: uri.username, secret }) };
      const transport = grpcTransport(uri, token ?? {});
      return [{ txSourceUrl, transport, ask: grpcEvidenceSource(uri.responderId, transport) }];
    });
    this.sources = new Map(nodes.map(({ txSourceUrl, ask }) => [txSourceUrl, ask]));
    this.#transports = nodes.map(({ transport }) => transport);
  }

  close(): void {
    for (const transport of this.#transports) transport.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

async function sync(options: WatchOptions & { readonly json?: boolean }, terminal: Terminal): Promise<void> {
  const config = await readConfig(options.sourcesPath, terminal);
  await using db = openDb(options.watcherDb, config);
  using nodes = new EvidenceNodes(config);
  const found: Violation[] = [];
  const log = createLogger({ name: "mc_watcher", level: options.log });
  const onViolation = (violation: Violation) => found.push(violation);
  const watcher = watcherOf(options, config, { db, nodes, log, onViolation });
  using progress = new Progress();
  const read = await interruptible(RESUME_ADVICE, async (signal) => {
    let total = 0;
    for (;;) {
      const blocks = await watcher.syncOnce(signal);
      total += blocks;
      const current = watcher.progress;
      progress.show(current === undefined ? `${total} blocks read` : `reading: ${describeProgress(current)}`);
      if (blocks === 0) return total;
    }
  });
  progress.done();
  const failures = [...watcher.failures].map(([source, reason]) => ({ source, reason }));
  if (failures.length > 0) process.exitCode = SOURCE_FAILED;
  if (found.length > 0) process.exitCode = VIOLATIONS_FOUND;
  if (options.json) return printJson(terminal, { read, sources: sourcesOf(db), violations: found, failures });
  printLine(terminal, `${read} blocks read.`);
  printSources(terminal, db);
  const none =
    failures.length === 0
      ? "No rule violations found."
      : "No rule violations found in the blocks that were read.";
  printViolations(terminal, found, none);
  if (config.judgeEvidence === undefined) {
    printLine(terminal, "Evidence was not verified: the configuration has no [attestation] section.");
  }
  for (const { reason } of failures)
    terminal.err.write(`error: could not read an archive completely: ${reason}\n`);
}

interface ServeOptions extends WatchOptions {
  readonly pollInterval: number;
  readonly ledgerDb?: string;
  readonly clientListenUri: ServiceUri;
  readonly adminListenUri?: ServiceUri;
}

async function serve(options: ServeOptions, terminal: Terminal): Promise<void> {
  const config = await readConfig(options.sourcesPath, terminal);
  let watcher: Watcher | undefined;
  await runServer({
    logName: "mc_watcher",
    name: "Watcher",
    id: options.clientListenUri.href,
    program: "mc_watcher",
    options,
    config: () => ({
      watcher_db: options.watcherDb,
      sources: config.sources.map(({ txSourceUrl }) => txSourceUrl),
      sync_progress: toProgressJson(watcher?.progress),
    }),
    async start({ keep, stop, logger, metrics }) {
      const db = keep(openDb(options.watcherDb, config));
      keep(
        await startServer({
          listen: options.clientListenUri,
          logger,
          interceptors: [serviceMetrics(metrics)],
          routes: (router) => {
            healthRoutes(router);
            buildInfoRoutes(router);
          },
        }),
      );
      const nodes = keep(new EvidenceNodes(config));
      const ledger =
        options.ledgerDb === undefined ? undefined : keep(new FollowedLedger(options.ledgerDb, logger));
      watcher = watcherOf(options, config, {
        db,
        nodes,
        log: logger,
        metrics,
        followedBlockCount: ledger?.blockCount,
      });
      const watching = watcher.run(stop, options.pollInterval * 1_000);
      keep({ close: () => watching });
      printLine(terminal, `Watching ${config.sources.length} archives (Ctrl-C to stop)`);
      return undefined;
    },
  });
}

async function report(
  options: { readonly watcherDb: string; readonly json?: boolean },
  terminal: Terminal,
): Promise<void> {
  await using db = new WatcherDb(options.watcherDb);
  const violations = [...db.violations()];
  if (violations.length > 0) process.exitCode = VIOLATIONS_FOUND;
  if (options.json) return printJson(terminal, { sources: sourcesOf(db), violations });
  printSources(terminal, db);
  printViolations(terminal, violations, "No rule violations are recorded.");
}

async function convert(source: string, directory: string, terminal: Terminal): Promise<void> {
  await runConversion((options) => convertWatcherDb(source, directory, options));
  await using db = new WatcherDb(directory);
  printLine(terminal, `${directory} now has a copy of the watcher database. To resume, watch the same URLs:`);
  printSources(terminal, db);
}

async function dump(watcherDb: string, terminal: Terminal): Promise<void> {
  await using db = new WatcherDb(watcherDb);
  const sources = sourcesOf(db);
  const width = Math.max(0, ...sources.map(({ url }) => url.length));
  printLine(terminal, "Last synced blocks:");
  for (const { url, lastSynced } of sources) {
    printLine(terminal, `${url.padEnd(width)}: ${lastSynced === null ? "None" : `Some(${lastSynced})`}`);
  }
  printLine(terminal, "\nSigners:");
  const signers = db.signers();
  for (const { url } of sources) {
    printLine(terminal, url);
    for (const { signer, firstBlock, lastBlock, evidence } of signers.filter(
      ({ sourceUrl }) => sourceUrl === url,
    )) {
      const reports = evidence.length === 0 ? "no reports" : "evidence available";
      printLine(terminal, ` - ${firstBlock} - ${lastBlock}: Some("${bytesToHex(signer)}") (${reports})`);
    }
    printLine(terminal);
  }
}

async function printBlock(index: bigint, watcherDb: string, terminal: Terminal): Promise<void> {
  await using db = new WatcherDb(watcherDb);
  const found = db.urls.flatMap((source) => {
    const data = db.blockData(index, source);
    return data === undefined ? [] : [{ archive: source, ...describeBlock(data) }];
  });
  if (found.length === 0) {
    throw new CliError(`the watcher has not stored block ${index}`, {
      advice: "the watcher stores full blocks only when it runs with --store-block-data",
    });
  }
  printJson(terminal, found);
}

async function verify(
  options: Pick<WatchOptions, "sourcesPath" | "watcherDb"> & { readonly json?: boolean },
  terminal: Terminal,
): Promise<void> {
  const { judgeEvidence } = await readConfig(options.sourcesPath, terminal);
  if (judgeEvidence === undefined) {
    throw new CliError(
      `cannot verify evidence: ${options.sourcesPath} does not specify any trusted enclaves`,
      {
        advice: "add [attestation] with trusted_identities; see: mobilecoin watcher verify --help",
      },
    );
  }
  await using db = new WatcherDb(options.watcherDb);
  const verdicts = db.signers().map((record) => ({ record, verdict: verdictFor(record, judgeEvidence) }));
  const rejectedCount = verdicts.filter(({ verdict }) => verdict !== "vouched for").length;
  if (rejectedCount > 0) process.exitCode = VIOLATIONS_FOUND;
  if (options.json) {
    return printJson(terminal, {
      signers: verdicts.map(({ record: { signer, evidence, ...record }, verdict }) => ({
        signer: bytesToHex(signer),
        ...record,
        evidence: evidence.length,
        verdict,
      })),
    });
  }
  printTable(terminal, [
    ["SIGNER", "BLOCKS", "ARCHIVE", "VERDICT"],
    ...verdicts.map(({ record, verdict }) => [
      bytesToHex(record.signer),
      `${record.firstBlock}-${record.lastBlock}`,
      record.sourceUrl,
      verdict,
    ]),
  ]);
  printLine(
    terminal,
    rejectedCount === 0
      ? `All ${verdicts.length} signers are attested by a trusted enclave.`
      : `${rejectedCount} of ${verdicts.length} signers are not attested by a trusted enclave.`,
  );
}

/**
 * Returns the attestation verdict for a block signer. The signer passes if at least one piece of valid evidence matches
 * its key.
 */
function verdictFor({ signer, evidence, firstSignedAt }: SignerRecord, judge: EvidenceJudge): string {
  let verdict: string = "no evidence";
  for (const entry of evidence) {
    try {
      if (compareBytes(judge(entry, firstSignedAt), signer) === 0) return "vouched for";
      verdict = "the evidence is for a different key";
    } catch (error) {
      verdict = reasonOf(error);
    }
  }
  return verdict;
}

async function readConfig(file: string, terminal: Terminal): Promise<WatcherConfig> {
  try {
    return await readWatcherConfig(file, {
      onWarning: (warning) => void terminal.err.write(`warning: ${warning}\n`),
    });
  } catch (cause) {
    throw new CliError("invalid watcher configuration", {
      cause,
      advice: "for the format, see: mobilecoin watcher --help",
    });
  }
}

function openDb(directory: string, { sources }: WatcherConfig): WatcherDb {
  return new WatcherDb(
    directory,
    sources.map(({ txSourceUrl }) => txSourceUrl),
  );
}

function watcherOf(
  { maxBlockHeight, storeBlockData = false }: WatchOptions,
  { sources, judgeEvidence, metadataSigners }: WatcherConfig,
  {
    nodes,
    ...parts
  }: Pick<WatcherOptions, "db" | "log" | "metrics" | "onViolation" | "followedBlockCount"> & {
    readonly nodes: EvidenceNodes;
  },
): Watcher {
  return new Watcher({
    ...parts,
    sources: sources.map(({ txSourceUrl }) => archiveSource(txSourceUrl)),
    evidenceSources: nodes.sources,
    storeBlockData,
    ...(judgeEvidence === undefined ? {} : { judgeEvidence }),
    ...(metadataSigners === undefined ? {} : { metadataSigners }),
    ...(maxBlockHeight === undefined ? {} : { maxBlockHeight }),
  });
}

function sourcesOf(db: WatcherDb) {
  return db.urls.map((url) => ({ url, lastSynced: db.lastSynced(url) ?? null }));
}

function printSources(terminal: Terminal, db: WatcherDb): void {
  printTable(terminal, [
    ["LAST BLOCK", "ARCHIVE"],
    ...sourcesOf(db).map(({ url, lastSynced }) => [lastSynced === null ? "none" : `${lastSynced}`, url]),
  ]);
}

function printViolations(terminal: Terminal, violations: readonly Violation[], none: string): void {
  if (violations.length === 0) printLine(terminal, none);
  else
    printTable(terminal, [
      ["BLOCK", "RULE", "ARCHIVE", "DETAIL"],
      ...violations.map(({ blockIndex, kind, sourceUrl, detail }) => [
        `${blockIndex}`,
        kind,
        sourceUrl,
        detail,
      ]),
    ]);
}

function parseWatcherUri(text: string): ServiceUri {
  try {
    return new ServiceUri("watcher", text);
  } catch (error) {
    throw new InvalidArgumentError(error instanceof Error ? error.message : "invalid watcher URI");
  }
}
