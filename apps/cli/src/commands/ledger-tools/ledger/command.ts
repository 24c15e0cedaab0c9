import { existsSync, readdirSync, statSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  type ArchiveFetcher,
  type BlockData,
  type ChainSummary,
  LedgerError,
  verifyChain,
} from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { archiveUrl, UserError } from "@mobilecoin-ts/operations";
import type { Command } from "commander";
import { type CommandContext, dataDirFor } from "../../../context/command-context.ts";
import { interruptible } from "../../../core/interruptible.ts";
import { describeBlock } from "../../../network/describe-block.ts";
import {
  addDataDirOption,
  addJsonOption,
  examples,
  parseWholeNumber,
  type SharedOptions,
} from "../../../options/shared-options.ts";
import { Progress } from "../../../terminal/progress.ts";
import { runConversion } from "../../../terminal/run-conversion.ts";
import { printJson, printLine } from "../../../terminal/terminal.ts";

const RESUME_ADVICE = "run the same command again to resume";
const MAX_THREADS = 256;
/** How long to retry a failing object store. */
const STORE_RETRY_LIMIT_MS = 60_000;

const CONVERT_HELP = `
The copy needs its own disk space, and appears only once it is complete. If the command is interrupted, run it again.

To compact a version 1 ledger:
  1. Upgrade every program that opens the ledger, including readers such as Fog servers and the explorer.
  2. Stop a consensus node, so that the copy has every block that it signed. ledger-sync and the wallet service
     can keep running, and download the newer blocks again later.
  3. Convert the ledger, and check the copy with mobilecoin ledger verify.
  4. Stop the programs, replace the original directory with the copy, and start them again.`;

/** Adds `mobilecoin ledger` and its subcommands. */
export function addLedgerCommands(program: Command, context: CommandContext): void {
  const { terminal } = context;
  const ledger = program.command("ledger").description("verify, show, export and import ledgers");

  addJsonOption(addDataDirOption(ledger.command("verify [paths...]")))
    .description(
      "verify a ledger directory, an archive (directory or URL), or archive files in chain order; reports the first invalid or missing block",
    )
    .addHelpText(
      "after",
      examples(
        "mobilecoin ledger verify",
        "mobilecoin ledger verify path/to/ledger --threads 2",
        "mobilecoin ledger verify path/to/archive",
        "mobilecoin ledger verify https://example.com/archive/",
        "mobilecoin ledger verify 0000000000000001.pb 0000000000000002.pb",
      ),
    )
    .option(
      "--threads <n>",
      "number of threads for verifying a ledger directory (default: the number of cores)",
      parseWholeNumber(1, MAX_THREADS),
    )
    .action(async (paths: readonly string[], options: VerifyOptions) => {
      requireSingleSource(paths[0], options);
      using progress = new Progress();
      const summary = await interruptible("run the same command to start over", (signal) =>
        verify(context, paths, options, signal, (line) => progress.show(line)),
      );
      progress.done();
      if (summary.blocks === 0) {
        throw new UserError("there are no blocks to verify: the ledger is empty", {
          advice: "check the path, or fill the ledger with: mobilecoin ledger import",
        });
      }
      if (options.json) return printJson(terminal, jsonOf(summary));
      printLine(terminal, `Blocks ${summary.firstBlockIndex} to ${summary.lastBlockIndex} are valid.`);
      printLine(terminal, `  ${summary.txOuts} outputs, ${summary.keyImages} key images`);
      printLine(
        terminal,
        `  ${summary.signatures} block signatures and ${summary.metadata} metadata signatures are valid`,
      );
      printLine(terminal, `  ${summary.rootElements} root elements match the recomputed Merkle tree`);
      printLine(terminal, `  last block id ${bytesToHex(summary.lastBlockId!)}`);
    });

  addJsonOption(addDataDirOption(ledger.command("show <block> [ledger]")))
    .description('show a block by its index, or "latest"')
    .addHelpText(
      "after",
      examples("mobilecoin ledger show latest", "mobilecoin ledger show 3 path/to/ledger --json"),
    )
    .action(async (blockSelector: string, directory: string | undefined, options: SharedOptions) => {
      requireSingleSource(directory, options);
      const data = await blockAt(context, blockSelector, directory, options);
      if (options.json) return printJson(terminal, describeBlock(data));
      for (const [name, value] of Object.entries(describeBlock(data))) {
        if (!Array.isArray(value)) printLine(terminal, `${name}: ${value}`);
        else
          for (const entry of value)
            printLine(terminal, `${name}: ${typeof entry === "string" ? entry : JSON.stringify(entry)}`);
      }
    });

  addDataDirOption(ledger.command("export <archive> [ledger]"))
    .description(
      "export a ledger's blocks to an archive (a directory or s3://bucket/prefix), resuming any earlier export",
    )
    .option(
      "--merge-buckets <sizes>",
      "comma-separated sizes of the merged files, in blocks",
      "100,1000,10000",
    )
    .addHelpText("after", examples("mobilecoin ledger export ./archive"))
    .action(
      async (
        archive: string,
        directory: string | undefined,
        options: SharedOptions & { mergeBuckets: string },
      ) => {
        const { exportArchive } = await import("@mobilecoin-ts/ledger-store");
        const { LedgerPublisher, openDestination } = await import("@mobilecoin-ts/ledger-sync");
        requireSingleSource(directory, options);
        await using store = await openLedger(context, directory, options);
        using progress = new Progress();
        const mergeBuckets = options.mergeBuckets.split(",").filter(Boolean).map(readIndex);
        const show = (index: bigint) => progress.show(`block ${index} of ${store.blockCount()} written`);
        const written = await interruptible(RESUME_ADVICE, (signal) =>
          isAbsolute(archive)
            ? exportArchive(store, archive, {
                signal,
                mergeBuckets,
                onProgress: ({ blockIndex }) => show(blockIndex),
              })
            : new LedgerPublisher({
                store,
                destination: openDestination(archive, { giveUpAfterMs: STORE_RETRY_LIMIT_MS }),
                mergeBuckets,
                onPublished: show,
              }).publishNew(signal),
        );
        progress.done();
        printLine(terminal, `${written} blocks written to ${archive}.`);
      },
    );

  ledger
    .command("import <ledger> <archives...>")
    .description(
      "verify blocks from archive directories or URLs and append them after the ledger's last block",
    )
    .option("--blocks <n>", "stop when the ledger has this many blocks")
    .addHelpText(
      "after",
      examples(
        "mobilecoin ledger import ./ledger ./archive",
        "mobilecoin ledger import ./ledger https://example.com/archive/",
      ),
    )
    .action(async (directory: string, archives: readonly string[], options: { readonly blocks?: string }) => {
      const { LedgerStore } = await import("@mobilecoin-ts/ledger-store");
      const { archiveFetcher } = await import("@mobilecoin-ts/ledger-sync");
      const { importWithProgress } = await import("../../../terminal/import-with-progress.ts");
      const { describeKeptBlocks } = await import("../../../terminal/kept-blocks.ts");
      const blockCount = options.blocks === undefined ? undefined : readIndex(options.blocks);
      const fetcher = archiveFetcher(archives.map(archiveUrl));
      // Check the archives first, so that a typo does not leave an empty ledger behind.
      if (!isLedgerDirectory(directory))
        await interruptible(RESUME_ADVICE, (signal) =>
          requireOrigin(archiveFetcher(archives.map(archiveUrl), { mergeBuckets: [] }), signal),
        );
      await using store = LedgerStore.open(directory, { create: true });
      const before = store.blockCount();
      const appended = await interruptible(RESUME_ADVICE, (signal) =>
        importWithProgress(store, fetcher, { blockCount, signal }, terminal),
      ).catch((cause) => {
        if (!(cause instanceof LedgerError)) throw cause;
        const count = store.blockCount();
        throw new UserError(`the import stopped after ${count - before} blocks`, {
          cause,
          advice: `${describeKeptBlocks(store)}; fix the problem above or add another archive, then run the same command again`,
        });
      });
      printLine(terminal, `${appended} blocks appended; the ledger has ${store.blockCount()}.`);
    });

  ledger
    .command("convert <ledger> <folder>")
    .description(
      "write a compact copy of a ledger from an earlier release or from the reference programs (stop those first), leaving the original unchanged",
    )
    .option("--to-reference", "write a ledger for the reference programs, from either format version")
    .addHelpText("after", CONVERT_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin ledger convert /var/lib/consensus/ledger ./ledger",
        "mobilecoin ledger convert --to-reference ./ledger ./reference-ledger",
      ),
    )
    .action(async (origin: string, directory: string, options: ConvertOptions) => {
      const { convertLedgerToReference, LedgerStore } = await import("@mobilecoin-ts/ledger-store");
      const { convertLedger } = await import("@mobilecoin-ts/ledger-store/internal");
      await checkSource(context, origin);
      if (options.toReference) {
        await runConversion((conversion) => convertLedgerToReference(origin, directory, conversion));
        return printLine(terminal, `${directory} now has a copy of the ledger for the reference programs.`);
      }
      printLine(
        terminal,
        `Converting ${origin}. For a long chain, converting and verifying take about half an hour.`,
      );
      const wasCreated = await runConversion((conversion) => convertLedger(origin, directory, conversion));
      if (!wasCreated) {
        throw new UserError(`${directory} already contains a ledger`, {
          advice: "choose a directory that does not exist; nothing was changed",
        });
      }
      await using store = LedgerStore.open(directory, { readOnly: true });
      printLine(
        terminal,
        `${directory} now has all ${store.blockCount()} blocks. Check them with: mobilecoin ledger verify ${directory}`,
      );
    });
}

interface ConvertOptions {
  readonly toReference?: boolean;
}

function requireSingleSource(location: string | undefined, { dataDir }: SharedOptions): void {
  if (location === undefined || dataDir === undefined) return;
  throw new UserError(`${location} and --data-dir ${dataDir} specify two different sources`, {
    advice: "pass only one of them",
  });
}

async function openLedger(
  context: CommandContext,
  directory: string | undefined,
  options: SharedOptions,
): Promise<LedgerStore> {
  const { openLedgerToRead } = await import("../../../terminal/kept-blocks.ts");
  const path = directory ?? (await devnetLedgerDirectory(context, options));
  return openLedgerToRead(path, context.terminal);
}

/** Prints a warning if a conversion or verification would omit downloaded blocks. */
async function checkSource({ terminal }: CommandContext, directory: string): Promise<void> {
  const { openLedgerToRead } = await import("../../../terminal/kept-blocks.ts");
  try {
    await openLedgerToRead(directory, terminal).close();
  } catch (error) {
    // The command reports an unreadable ledger itself, and a conversion also accepts the reference's file format.
    if (!(error instanceof LedgerError)) throw error;
  }
}

/** Returns the ledger directory of the local network. */
async function devnetLedgerDirectory(context: CommandContext, options: SharedOptions): Promise<string> {
  const { hasNetworkPlan, newestLedgerFolder } = await import("@mobilecoin-ts/devnet/access");
  const dataDir = dataDirFor(context, options.dataDir);
  if (!hasNetworkPlan(dataDir)) {
    throw new UserError(`there is no ledger in ${dataDir}`, {
      advice: "pass a ledger directory, or create a local network with: mobilecoin devnet",
    });
  }
  return newestLedgerFolder(dataDir);
}

async function blockAt(
  context: CommandContext,
  blockSelector: string,
  directory: string | undefined,
  options: SharedOptions,
): Promise<BlockData> {
  const { archiveFetcher } = await import("@mobilecoin-ts/ledger-sync");
  if (directory === undefined || !isArchive(directory)) {
    await using store = await openLedger(context, directory, options);
    return store.blockData(blockSelector === "latest" ? store.latestBlock().index : readIndex(blockSelector));
  }
  if (blockSelector === "latest") {
    throw new UserError("an archive does not record its latest block", {
      advice: "specify the block by its index",
    });
  }
  const data = await interruptible(RESUME_ADVICE, (signal) =>
    archiveFetcher([archiveUrl(directory)], { mergeBuckets: [] }).block(readIndex(blockSelector), { signal }),
  );
  if (data === undefined)
    throw new UserError(`block ${blockSelector} was not found in the archive ${directory}`);
  return data;
}

interface VerifyOptions extends SharedOptions {
  readonly threads?: number;
}

async function verify(
  context: CommandContext,
  paths: readonly string[],
  options: VerifyOptions,
  signal: AbortSignal,
  show: (line: string) => void,
): Promise<ChainSummary> {
  const { readArchiveFiles, SpilledHistory, verifyLedgerFolder } = await import(
    "@mobilecoin-ts/ledger-store"
  );
  const { archiveFetcher } = await import("@mobilecoin-ts/ledger-sync");
  const verifyBlocks = async (blocks: AsyncIterable<BlockData>): Promise<ChainSummary> => {
    using history = new SpilledHistory({ signal });
    return await verifyChain(blocks, {
      signal,
      history,
      onProgress: ({ lastBlockIndex, txOuts }) => show(`block ${lastBlockIndex}: ${txOuts} outputs verified`),
    });
  };
  const [first, ...others] = paths;
  if (first !== undefined && (others.length > 0 || isFile(first)))
    return verifyBlocks(readArchiveFiles(paths));
  if (first !== undefined && isArchive(first))
    return verifyBlocks(archiveFetcher([archiveUrl(first)]).blocks(0n, { signal }));
  if (first !== undefined && !isLedgerDirectory(first)) {
    throw new UserError(
      existsSync(first)
        ? `${first} contains neither a ledger nor an archive`
        : `no such file or directory: ${first}`,
      { advice: "check the path" },
    );
  }
  const directory = first ?? (await devnetLedgerDirectory(context, options));
  await checkSource(context, directory);
  return verifyLedgerFolder(directory, {
    ...(options.threads === undefined ? {} : { threads: options.threads }),
    signal,
    onProgress: (share, { txOuts }) => show(`${Math.floor(100 * share)} %: ${txOuts} outputs verified`),
  });
}

/** Throws if the archives do not exist or do not start with the origin block. */
async function requireOrigin(archives: ArchiveFetcher, signal: AbortSignal): Promise<void> {
  if ((await archives.block(0n, { signal })) === undefined) await archives.requireEnd(0n, { signal });
}

function isLedgerDirectory(path: string): boolean {
  return existsSync(join(path, "data.mdb"));
}

/** Returns whether a location is a URL or a directory with the layout of an archive. */
function isArchive(location: string): boolean {
  if (!isAbsolute(location)) return true;
  const isDirectory = statSync(location, { throwIfNoEntry: false })?.isDirectory() === true;
  return isDirectory && readdirSync(location).some((name) => /^([0-9a-f]{2}|merged-\d+)$/.test(name));
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function readIndex(text: string): bigint {
  if (!/^\d{1,20}$/.test(text.trim())) {
    throw new UserError(`"${text}" is not a valid number of blocks`, {
      advice: "expected a non-negative integer",
    });
  }
  return BigInt(text);
}

function jsonOf(summary: ChainSummary): object {
  const { lastBlockId } = summary;
  return { ...summary, lastBlockId: lastBlockId === undefined ? null : bytesToHex(lastBlockId) };
}
