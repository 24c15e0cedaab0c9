import { existsSync, readdirSync, statSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { hasNetworkPlan, newestLedgerFolder } from "@mobilecoin-ts/devnet/access";
import {
  type ArchiveFetcher,
  type BlockData,
  type ChainSummary,
  LedgerError,
  verifyChain,
} from "@mobilecoin-ts/ledger";
import {
  copyOriginLedger,
  exportArchive,
  importArchive,
  LedgerStore,
  readArchiveFiles,
  SpilledHistory,
  verifyLedgerFolder,
} from "@mobilecoin-ts/ledger-store";
import { archiveFetcher, LedgerPublisher, openDestination } from "@mobilecoin-ts/ledger-sync";
import type { Command } from "commander";
import { archiveUrl } from "../archive-url.ts";
import { CliError } from "../cli-error.ts";
import { type CommandContext, dataDirFor } from "../command-context.ts";
import { describeBlock } from "../describe-block.ts";
import { interruptible } from "../interruptible.ts";
import { Progress } from "../progress.ts";
import { printJson, printLine } from "../terminal.ts";
import {
  addDataDirOption,
  addJsonOption,
  examples,
  parseWholeNumber,
  type SharedOptions,
} from "./shared-options.ts";

const GO_ON = "run the same command again to go on";
const MOST_THREADS = 256;
/** How long a store that fails is tried again. */
const STORE_PATIENCE_MS = 60_000;

/** `mobilecoin ledger …` */
export function addLedgerCommands(program: Command, context: CommandContext): void {
  const { terminal } = context;
  const ledger = program.command("ledger").description("verify, show, export and import ledgers");

  addJsonOption(addDataDirOption(ledger.command("verify [paths...]")))
    .description(
      "verify a ledger folder, an archive (folder or URL), or archive files in chain order; names the first bad or missing block",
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
      "threads that verify a ledger folder (default: as many as there are processors)",
      parseWholeNumber(1, MOST_THREADS),
    )
    .action(async (paths: readonly string[], options: VerifyOptions) => {
      requireOnePlace(paths[0], options);
      using progress = new Progress();
      const summary = await interruptible("run the same command to begin again", (signal) =>
        verify(context, paths, options, signal, (line) => progress.show(line)),
      );
      progress.done();
      if (summary.blocks === 0) {
        throw new CliError("there is no block to verify: the ledger is empty", {
          advice: "check the path, or fill the ledger with: mobilecoin ledger import",
        });
      }
      if (options.json) return printJson(terminal, jsonOf(summary));
      printLine(terminal, `Blocks ${summary.firstBlockIndex} to ${summary.lastBlockIndex} are valid.`);
      printLine(terminal, `  ${summary.txOuts} outputs, ${summary.keyImages} key images`);
      printLine(
        terminal,
        `  ${summary.signatures} block signatures and ${summary.metadata} signed metadata hold`,
      );
      printLine(terminal, `  ${summary.rootElements} root elements agree with the recomputed tree`);
      printLine(terminal, `  last block id ${bytesToHex(summary.lastBlockId!)}`);
    });

  addJsonOption(addDataDirOption(ledger.command("show <block> [ledger]")))
    .description('show a block, or "latest"')
    .addHelpText(
      "after",
      examples("mobilecoin ledger show latest", "mobilecoin ledger show 3 path/to/ledger --json"),
    )
    .action(async (which: string, folder: string | undefined, options: SharedOptions) => {
      requireOnePlace(folder, options);
      const data = await blockAt(context, which, folder, options);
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
      "write a ledger's blocks to an archive, a folder or s3://bucket/prefix; goes on where an earlier export ended",
    )
    .option(
      "--merge-buckets <sizes>",
      "sizes of merged files, in blocks, separated by commas",
      "100,1000,10000",
    )
    .addHelpText("after", examples("mobilecoin ledger export ./archive"))
    .action(
      async (
        archive: string,
        folder: string | undefined,
        options: SharedOptions & { mergeBuckets: string },
      ) => {
        requireOnePlace(folder, options);
        await using store = await openLedger(context, folder, options);
        using progress = new Progress();
        const mergeBuckets = options.mergeBuckets.split(",").filter(Boolean).map(readIndex);
        const show = (index: bigint) => progress.show(`block ${index} of ${store.blockCount()} written`);
        const written = await interruptible(GO_ON, (signal) =>
          isAbsolute(archive)
            ? exportArchive(store, archive, {
                signal,
                mergeBuckets,
                onProgress: ({ blockIndex }) => show(blockIndex),
              })
            : new LedgerPublisher({
                store,
                destination: openDestination(archive, { giveUpAfterMs: STORE_PATIENCE_MS }),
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
      "append blocks from archive folders or URLs to a ledger, verifying each; goes on where the ledger ends",
    )
    .option("--blocks <n>", "stop when the ledger has this many blocks")
    .addHelpText(
      "after",
      examples(
        "mobilecoin ledger import ./ledger ./archive",
        "mobilecoin ledger import ./ledger https://example.com/archive/",
      ),
    )
    .action(async (folder: string, archives: readonly string[], options: { readonly blocks?: string }) => {
      const blockCount = options.blocks === undefined ? undefined : readIndex(options.blocks);
      const fetcher = archiveFetcher(archives.map(archiveUrl));
      using progress = new Progress();
      // Whoever mistypes an archive shall not find an empty ledger afterwards.
      if (!isLedgerFolder(folder)) await interruptible(GO_ON, (signal) => requireOrigin(fetcher, signal));
      await using store = LedgerStore.open(folder, { create: true });
      const before = store.blockCount();
      const appended = await interruptible(GO_ON, (signal) =>
        importArchive(store, fetcher, {
          signal,
          ...(blockCount === undefined ? {} : { blockCount }),
          onProgress: ({ blockIndex }) => progress.show(`block ${blockIndex} appended`),
        }),
      ).catch((cause) => {
        if (!(cause instanceof LedgerError)) throw cause;
        const count = store.blockCount();
        throw new CliError(`the import stopped after ${count - before} blocks`, {
          cause,
          advice: `the ledger has ${count}, all verified; mend what is named or add another archive, and run the same command again`,
        });
      });
      progress.done();
      printLine(terminal, `${appended} blocks appended; the ledger has ${store.blockCount()}.`);
    });

  ledger
    .command("convert <ledger> <folder>")
    .description(
      "make a ledger of one that the reference's programs wrote, which stays as it is; end them first",
    )
    .addHelpText("after", examples("mobilecoin ledger convert /var/lib/consensus/ledger ./ledger"))
    .action(async (origin: string, folder: string) => {
      printLine(terminal, `Converting ${origin}; of a long chain this takes minutes.`);
      const isMade = await interruptible(
        "nothing was changed; run the same command to begin again",
        (signal) => copyOriginLedger(folder, origin, { signal }),
      );
      if (!isMade) {
        throw new CliError(`${folder} holds a ledger already`, {
          advice: "name a folder that does not exist; nothing was changed",
        });
      }
      await using store = LedgerStore.open(folder, { readOnly: true });
      printLine(
        terminal,
        `${folder} has all ${store.blockCount()} blocks; check them with: mobilecoin ledger verify ${folder}`,
      );
    });
}

function requireOnePlace(place: string | undefined, { dataDir }: SharedOptions): void {
  if (place === undefined || dataDir === undefined) return;
  throw new CliError(`${place} and --data-dir ${dataDir} name two places to read from`, {
    advice: "give one of them",
  });
}

async function openLedger(
  context: CommandContext,
  folder: string | undefined,
  options: SharedOptions,
): Promise<LedgerStore> {
  return LedgerStore.open(folder ?? (await ownLedgerFolder(context, options)), { readOnly: true });
}

/** Of the local network. */
async function ownLedgerFolder(context: CommandContext, options: SharedOptions): Promise<string> {
  const dataDir = dataDirFor(context, options.dataDir);
  if (!hasNetworkPlan(dataDir)) {
    throw new CliError(`there is no ledger in ${dataDir}`, {
      advice: "name a ledger folder, or make a local network with: mobilecoin devnet",
    });
  }
  return newestLedgerFolder(dataDir);
}

async function blockAt(
  context: CommandContext,
  which: string,
  folder: string | undefined,
  options: SharedOptions,
): Promise<BlockData> {
  if (folder === undefined || !isArchive(folder)) {
    await using store = await openLedger(context, folder, options);
    return store.blockData(which === "latest" ? store.latestBlock().index : readIndex(which));
  }
  if (which === "latest") {
    throw new CliError("an archive does not say which block is its last", {
      advice: "name the block by its index",
    });
  }
  const data = await interruptible(GO_ON, (signal) =>
    archiveFetcher([archiveUrl(folder)], { mergeBuckets: [] }).block(readIndex(which), { signal }),
  );
  if (data === undefined) throw new CliError(`there is no block ${which} in the archive ${folder}`);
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
  if (first !== undefined && !isLedgerFolder(first)) {
    throw new CliError(
      existsSync(first)
        ? `${first} holds neither a ledger nor an archive`
        : `there is no file or folder ${first}`,
      { advice: "check the path" },
    );
  }
  return verifyLedgerFolder(first ?? (await ownLedgerFolder(context, options)), {
    ...(options.threads === undefined ? {} : { threads: options.threads }),
    signal,
    onProgress: (share, { txOuts }) => show(`${Math.floor(100 * share)} %: ${txOuts} outputs verified`),
  });
}

/** Rejects where there is no archive, or none that begins at the beginning. */
async function requireOrigin(archives: ArchiveFetcher, signal: AbortSignal): Promise<void> {
  if ((await archives.block(0n, { signal })) === undefined) await archives.requireEnd(0n, { signal });
}

function isLedgerFolder(path: string): boolean {
  return existsSync(join(path, "data.mdb"));
}

/** A URL, or a folder with the folders of an archive. */
function isArchive(place: string): boolean {
  if (!isAbsolute(place)) return true;
  const isFolder = statSync(place, { throwIfNoEntry: false })?.isDirectory() === true;
  return isFolder && readdirSync(place).some((name) => /^([0-9a-f]{2}|merged-\d+)$/.test(name));
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function readIndex(text: string): bigint {
  if (!/^\d{1,20}$/.test(text.trim())) {
    throw new CliError(`"${text}" is no number of blocks`, { advice: "give a whole number from 0 on" });
  }
  return BigInt(text);
}

function jsonOf(summary: ChainSummary): object {
  const { lastBlockId } = summary;
  return { ...summary, lastBlockId: lastBlockId === undefined ? null : bytesToHex(lastBlockId) };
}
