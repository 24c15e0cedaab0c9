import { decodeText } from "@mobilecoin-ts/documents";
import { DEFAULT_MERGE_BUCKETS } from "@mobilecoin-ts/ledger";
import type { StartFrom } from "@mobilecoin-ts/ledger-sync";
import { archiveUrl, UserError } from "@mobilecoin-ts/operations";
import { createLogger, type Logger, MetricsRegistry, startAdminServer } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { interruptible } from "../../../core/interruptible.ts";
import { requireFreeOutput } from "../../../files/output-file.ts";
import { logOption, withEnvironment } from "../../../options/environment.ts";
import { examples } from "../../../options/shared-options.ts";
import { adminOption } from "../../../server/server-options.ts";
import { watchServerResources } from "../../../server/server-resources.ts";
import { Progress } from "../../../terminal/progress.ts";
import { printLine } from "../../../terminal/terminal.ts";

/** The canned ACLs that S3 supports for objects. */
const ACCESS_LISTS = [
  "private",
  "public-read",
  "public-read-write",
  "authenticated-read",
  "aws-exec-read",
  "bucket-owner-read",
  "bucket-owner-full-control",
] as const;
/**
 * How long to retry a failing object store if `--once` is set, in milliseconds. Otherwise, retries continue
 * indefinitely, provided that the store has responded at least once.
 */
const ONCE_RETRY_LIMIT_MS = 60_000;

const S3_HELP = `
S3:
  Publishing needs s3:PutObject, s3:GetObject and s3:AbortMultipartUpload, and --acl also needs s3:PutObjectAcl.
  Write the region's standard name, such as eu-west-2, in --dest, AWS_REGION and AWS_DEFAULT_REGION. Unlike the
  reference, this command does not accept other spellings, such as euwest2.`;

interface DistributionOptions {
  readonly ledgerPath: string;
  readonly dest: string;
  readonly acl?: (typeof ACCESS_LISTS)[number];
  readonly startFrom?: StartFrom;
  readonly stateFile?: string;
  readonly mergeBuckets: readonly bigint[];
  readonly once: boolean;
  readonly adminListenUri?: ServiceUri;
  readonly log: string;
}

/** Adds `mobilecoin ledger-distribution`, which publishes a node's blocks as they are appended (03 section 2.8.2). */
export function addLedgerDistributionCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("ledger-distribution"), {
    "--ledger-path": "MC_LEDGER_PATH",
    "--dest": "MC_DEST",
  })
    .description("continuously publish a ledger's blocks to a directory or an S3-compatible store")
    .requiredOption("--ledger-path <folder>", "ledger directory; a node may be writing to it")
    .requiredOption(
      "--dest <archive>",
      "directory or s3://bucket/prefix?region=…&endpoint=…; the region and credentials are resolved as in the AWS tools",
    )
    .addOption(
      new Option(
        "--acl <name>",
        "canned ACL for S3 objects (default: none, because new buckets reject ACLs; grant read access with a bucket policy)",
      ).choices(ACCESS_LISTS),
    )
    .addOption(
      new Option(
        "--start-from <where>",
        "zero: the origin block; next: new blocks only; last: the position in the state file (default: after the last published block)",
      ).choices(["zero", "next", "last"]),
    )
    .option("--state-file <file>", "file that records publishing progress")
    .addOption(
      new Option("--merge-buckets <sizes>", "comma-separated sizes of the merged files, in blocks")
        .env("MC_MERGE_BUCKETS")
        .argParser(parseBuckets)
        .default(DEFAULT_MERGE_BUCKETS, DEFAULT_MERGE_BUCKETS.join()),
    )
    .option("--once", "publish the existing blocks and exit", false)
    .addOption(adminOption("MC_DISTRIBUTION_ADMIN_LISTEN_URI"))
    .addOption(logOption())
    .addHelpText("after", S3_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin ledger-distribution --ledger-path node1/ledger --dest /srv/blocks",
        "mobilecoin ledger-distribution --ledger-path node1/ledger --dest 's3://blocks/node1?region=eu-central-1'",
      ),
    )
    .action((options: DistributionOptions) => distribute(options, terminal));
}

async function distribute(options: DistributionOptions, terminal: CommandContext["terminal"]): Promise<void> {
  const { LedgerPublisher, observeLedger, openDestination } = await import("@mobilecoin-ts/ledger-sync");
  const { openLedgerToRead } = await import("../../../terminal/kept-blocks.ts");
  const { startFrom, stateFile, acl, once } = options;
  if (startFrom === "last" && stateFile === undefined) {
    throw new UserError("--start-from last requires --state-file", { exitCode: 2 });
  }
  const destination = archiveUrl(options.dest);
  if (acl !== undefined && !/^s3:/i.test(destination)) {
    throw new UserError(`--acl applies only to S3 destinations, got ${options.dest}`, { exitCode: 2 });
  }
  if (stateFile !== undefined) requireFreeOutput(stateFile, { isOwn: isStateFile });
  const logger = createLogger({ name: "mc_ledger_distribution", level: options.log });
  await using store = openLedgerToRead(options.ledgerPath, logger);
  const metrics = new MetricsRegistry({ program: "ledger_distribution", processMetrics: true });
  observeLedger(metrics, store);
  using _resources = watchServerResources(options, logger, metrics);
  using progress = new Progress();
  const publisher = new LedgerPublisher({
    store,
    destination: openDestination(destination, {
      log: logger,
      ...(acl === undefined ? {} : { accessList: acl }),
      ...(once ? { giveUpAfterMs: ONCE_RETRY_LIMIT_MS } : {}),
    }),
    mergeBuckets: options.mergeBuckets,
    log: logger,
    metrics,
    onPublished: (index) => {
      if (once) progress.show(`block ${index} of ${store.blockCount()} published`);
    },
    ...(startFrom === undefined ? {} : { startFrom }),
    ...(stateFile === undefined ? {} : { stateFile }),
  });
  await using _admin = await listenForOperators(options, metrics, logger);
  await interruptible("published blocks are kept; run the command again to resume", async (signal) => {
    if (!once) {
      printLine(terminal, `Publishing ${options.ledgerPath} to ${options.dest} (Ctrl-C to stop)`);
      return publisher.run(signal);
    }
    const published = await publisher.publishNew(signal);
    progress.done();
    printLine(terminal, `published ${published} blocks`);
  });
}

function listenForOperators(
  { adminListenUri, ledgerPath, dest }: DistributionOptions,
  metrics: MetricsRegistry,
  logger: Logger,
): Promise<AsyncDisposable> | undefined {
  if (adminListenUri === undefined) return undefined;
  const config = () => ({ ledger_path: ledgerPath, dest });
  return startAdminServer(adminListenUri, {
    name: "Ledger Distribution",
    id: dest,
    config,
    metrics,
    logger,
  });
}

function isStateFile(content: Uint8Array): boolean {
  return /^\s*\{\s*"next_block"\s*:\s*\d+\s*\}\s*$/.test(decodeText(content));
}

function parseBuckets(text: string): readonly bigint[] {
  const sizes = text.split(",").map((part) => part.trim());
  if (!sizes.every((size) => /^[0-9]{1,9}$/.test(size))) {
    throw new InvalidArgumentError("expected comma-separated sizes in blocks, such as 100,1000,10000");
  }
  return sizes.map(BigInt);
}
