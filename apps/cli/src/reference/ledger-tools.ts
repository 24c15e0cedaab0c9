import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { compareKeyFileNames, parsePubFile } from "@mobilecoin-ts/account";
import { decodeText } from "@mobilecoin-ts/documents";
import { sampleLedger } from "@mobilecoin-ts/ledger";
import { importArchive, LEDGER_FORMAT_VERSION, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { archiveFetcher } from "@mobilecoin-ts/ledger-sync";
import { type Command, Option } from "commander";
import { archiveUrl } from "../archive-url.ts";
import { CliError } from "../cli-error.ts";
import type { CommandContext } from "../command-context.ts";
import { numberOptions } from "../commands/server-options.ts";
import { parseBlockIndex } from "../commands/shared-options.ts";
import { describeBlock } from "../describe-block.ts";
import { collectList, withEnvironment } from "../environment.ts";
import { interruptible } from "../interruptible.ts";
import { writeOutput } from "../output-file.ts";
import { printLine, type Terminal } from "../terminal.ts";
import { userPath } from "../user-path.ts";
import { parseSeed } from "./key-files.ts";

const LEDGER_DB = { "--ledger-db": "MC_LEDGER_DB" };

/** Adds `ledger-from-archive`, the equivalent of `mobilecoin ledger import` with the reference options. */
export function addLedgerFromArchiveCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("ledger-from-archive"), {
    ...LEDGER_DB,
    "--tx-source-url": "MC_TX_SOURCE_URL",
    "--num-blocks": "MC_NUM_BLOCKS",
  })
    .description("create or update a ledger from archives, verifying every block")
    .option("--ledger-db <folder>", "ledger directory; created if missing", "/tmp/ledgerdb")
    .requiredOption(
      "--tx-source-url <archive...>",
      "archive directory, or an http:, https: or s3: URL; may be repeated",
      collectList(userPath),
    )
    .option("--num-blocks <n>", "stop when the ledger has this many blocks", parseBlockIndex)
    .action(
      async (options: {
        readonly ledgerDb: string;
        readonly txSourceUrl: readonly string[];
        readonly numBlocks?: bigint;
      }) => {
        const fetcher = archiveFetcher(options.txSourceUrl.map(archiveUrl));
        await using store = LedgerStore.open(options.ledgerDb, { create: true });
        const blockCount = options.numBlocks === undefined ? {} : { blockCount: options.numBlocks };
        await interruptible("appended blocks are kept; run the same command again to resume", (signal) =>
          importArchive(store, fetcher, { signal, ...blockCount }),
        );
        printLine(terminal, `Done fetching transactions for ${store.blockCount()} blocks`);
      },
    );
}

/** Adds `dump-ledger`, which prints all or part of a ledger as one JSON array. */
export function addDumpLedgerCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("dump-ledger"), {
    ...LEDGER_DB,
    "--last-index": "MC_LAST_INDEX",
  })
    .description("print the blocks of a ledger as JSON, in the format of mobilecoin ledger show")
    .requiredOption("--ledger-db <folder>", "ledger directory; a node may be writing to it")
    .addOption(
      new Option("-f, --first-index <n>", "first block")
        .env("MC_FIRST_INDEX")
        .default(0n, "0")
        .argParser(parseBlockIndex),
    )
    .option("-l, --last-index <n>", "last block (default: the latest block)", parseBlockIndex)
    .action(
      async (options: {
        readonly ledgerDb: string;
        readonly firstIndex: bigint;
        readonly lastIndex?: bigint;
      }) => {
        await using store = LedgerStore.open(options.ledgerDb, { readOnly: true });
        printBlocks(store, options.firstIndex, options.lastIndex ?? store.blockCount() - 1n, terminal);
      },
    );
}

/** Prints blocks one at a time, because a whole ledger exceeds the maximum string length. */
function printBlocks(store: LedgerStore, first: bigint, last: bigint, { out }: Terminal): void {
  for (let index = first; index <= last; index++) {
    const text = JSON.stringify(
      describeBlock(store.blockData(index)),
      (_, value) => (typeof value === "bigint" ? value.toString() : value),
      2,
    );
    out.write(`${index === first ? "[\n" : ",\n"}${text}`);
  }
  out.write(first > last ? "[]\n" : "\n]\n");
}

/** Adds `mc-ledger-migration`. An unreadable ledger fails with advice, such as to run `mobilecoin ledger convert`. */
export function addLedgerMigrationCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("mc-ledger-migration"), LEDGER_DB)
    .description(
      "check whether this program can read a ledger, without changing it; to migrate a reference ledger, use: mobilecoin ledger convert",
    )
    .requiredOption("--ledger-db <folder>", "ledger directory")
    .action(async ({ ledgerDb }: { readonly ledgerDb: string }) => {
      await using store = LedgerStore.open(ledgerDb, { readOnly: true });
      printLine(
        terminal,
        `Ledger db is compatible with latest version: ${LEDGER_FORMAT_VERSION}, ${store.blockCount()} blocks`,
      );
    });
}

interface SampleLedgerOptions {
  readonly outputDir: string;
  readonly keysDir: string;
  readonly txs: number;
  readonly blocks: number;
  readonly keyImages: number;
  readonly seed?: Uint8Array;
  readonly maxTokenId: number;
}

/**
 * Adds `generate-sample-ledger`, which produces the same blocks as the reference for the same addresses (03 section
 * 2.10).
 */
export function addSampleLedgerCommand(program: Command, { terminal }: CommandContext): void {
  const number = numberOptions(0);
  withEnvironment(program.command("generate-sample-ledger"), {
    "--output-dir": "MC_OUTPUT_DIR",
    "--keys-dir": "MC_KEYS_DIR",
    "--seed": "MC_SEED",
  })
    .description("generate a test ledger that splits the total supply evenly among the accounts")
    .option("-o, --output-dir <folder>", "directory of the new ledger", "ledger")
    .option(
      "--keys-dir <folder>",
      "directory with the accounts' .pub files, as written by sample-keys",
      "keys",
    )
    .addOption(number("-t, --txs <n>", "number of outputs per account, token and block", "MC_TXS", 100))
    .addOption(number("-b, --blocks <n>", "number of blocks", "MC_BLOCKS", 1))
    .addOption(
      number("-k, --key-images <n>", "only recorded in conf.json, as in the reference", "MC_KEY_IMAGES", 1),
    )
    .option("-s, --seed <hex>", "seed for the outputs, 64 hex digits", parseSeed)
    .addOption(number("--max-token-id <n>", "highest token id to create outputs for", "MC_MAX_TOKEN_ID", 0))
    .action((options: SampleLedgerOptions) => makeSampleLedger(options, terminal));
}

async function makeSampleLedger(options: SampleLedgerOptions, terminal: Terminal): Promise<void> {
  const { outputDir, keysDir, txs, blocks, keyImages, seed, maxTokenId } = options;
  const names = readdirSync(keysDir).filter((name) => name.endsWith(".pub"));
  const recipients = names
    .sort(compareKeyFileNames)
    .map((name) => parsePubFile(new Uint8Array(readFileSync(join(keysDir, name)))));
  if (recipients.length === 0) {
    throw new CliError(`${keysDir} has no .pub files`, {
      advice: "generate them with: mobilecoin sample-keys",
    });
  }
  await using store = LedgerStore.open(outputDir, { create: true });
  if (store.blockCount() > 0n)
    throw new CliError(`${outputDir} already contains a ledger`, { advice: "choose another directory" });
  const shape = { recipients, outputsPerRecipient: txs, blockCount: blocks, maxTokenId };
  for (const block of sampleLedger({ ...shape, ...(seed === undefined ? {} : { seed }) }))
    store.appendBlock(block);
  const summary = {
    NUM_KEYS: recipients.length,
    NUM_UTXOS_PER_ACCOUNT: txs,
    NUM_BLOCKS: blocks,
    NUM_EXTRA_KEY_IMAGES_PER_BLOCK: keyImages,
  };
  writeOutput("conf.json", JSON.stringify(summary), {
    isOwn: (old) => "NUM_UTXOS_PER_ACCOUNT" in JSON.parse(decodeText(old)),
  });
  printLine(terminal, `Wrote ${blocks} blocks for ${recipients.length} accounts to ${outputDir}.`);
}
