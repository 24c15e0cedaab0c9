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
import { UserError } from "@mobilecoin-ts/operations";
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
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { interruptible } from "../../../core/interruptible.ts";
import { describeBlock } from "../../../network/describe-block.ts";
import { runServer } from "../../../server/server-options.ts";
import { Progress } from "../../../terminal/progress.ts";
import { runConversion } from "../../../terminal/run-conversion.ts";
import { printJson, printLine, printTable, type Terminal } from "../../../terminal/terminal.ts";
import { SOURCE_FAILED, VIOLATIONS_FOUND } from "./exit-status.ts";
import { FollowedLedger } from "./followed-ledger.ts";

const RESUME_ADVICE = "progress is saved; run the same command again to resume";

export interface WatchOptions {
  readonly sourcesPath: string;
  readonly watcherDb: string;
  readonly maxBlockHeight?: bigint;
  readonly storeBlockData?: boolean;
  readonly log: string;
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

export async function sync(
  options: WatchOptions & { readonly json?: boolean },
  terminal: Terminal,
): Promise<void> {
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

export interface ServeOptions extends WatchOptions {
  readonly pollInterval: number;
  readonly ledgerDb?: string;
  readonly clientListenUri: ServiceUri;
  readonly adminListenUri?: ServiceUri;
}

export async function serve(options: ServeOptions, terminal: Terminal): Promise<void> {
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

export async function report(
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

export async function convert(source: string, directory: string, terminal: Terminal): Promise<void> {
  await runConversion((options) => convertWatcherDb(source, directory, options));
  await using db = new WatcherDb(directory);
  printLine(terminal, `${directory} now has a copy of the watcher database. To resume, watch the same URLs:`);
  printSources(terminal, db);
}

export async function dump(watcherDb: string, terminal: Terminal): Promise<void> {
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

export async function printBlock(index: bigint, watcherDb: string, terminal: Terminal): Promise<void> {
  await using db = new WatcherDb(watcherDb);
  const found = db.urls.flatMap((source) => {
    const data = db.blockData(index, source);
    return data === undefined ? [] : [{ archive: source, ...describeBlock(data) }];
  });
  if (found.length === 0) {
    throw new UserError(`the watcher has not stored block ${index}`, {
      advice: "the watcher stores full blocks only when it runs with --store-block-data",
    });
  }
  printJson(terminal, found);
}

export async function verify(
  options: Pick<WatchOptions, "sourcesPath" | "watcherDb"> & { readonly json?: boolean },
  terminal: Terminal,
): Promise<void> {
  const { judgeEvidence } = await readConfig(options.sourcesPath, terminal);
  if (judgeEvidence === undefined) {
    throw new UserError(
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
    throw new UserError("invalid watcher configuration", {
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
