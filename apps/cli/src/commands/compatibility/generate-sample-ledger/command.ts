import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { compareKeyFileNames, parsePubFile } from "@mobilecoin-ts/account";
import { decodeText } from "@mobilecoin-ts/documents";
import { sampleLedger } from "@mobilecoin-ts/ledger";
import { UserError } from "@mobilecoin-ts/operations";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { writeOutput } from "../../../files/output-file.ts";
import { withEnvironment } from "../../../options/environment.ts";
import { parseSeed } from "../../../reference/key-generation.ts";
import { numberOptions } from "../../../server/server-options.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";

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
 * Adds `generate-sample-ledger`, which produces the same blocks as the reference implementation, given the same
 * addresses (03 section 2.10).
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
      number(
        "-k, --key-images <n>",
        "number of key images; recorded in conf.json but otherwise ignored, as in the reference implementation",
        "MC_KEY_IMAGES",
        1,
      ),
    )
    .option("-s, --seed <hex>", "seed for the outputs, 64 hex digits", parseSeed)
    .addOption(number("--max-token-id <n>", "highest token id to create outputs for", "MC_MAX_TOKEN_ID", 0))
    .action((options: SampleLedgerOptions) => makeSampleLedger(options, terminal));
}

async function makeSampleLedger(options: SampleLedgerOptions, terminal: Terminal): Promise<void> {
  const { LedgerStore } = await import("@mobilecoin-ts/ledger-store");
  const { outputDir, keysDir, txs, blocks, keyImages, seed, maxTokenId } = options;
  const names = readdirSync(keysDir).filter((name) => name.endsWith(".pub"));
  const recipients = names
    .sort(compareKeyFileNames)
    .map((name) => parsePubFile(new Uint8Array(readFileSync(join(keysDir, name)))));
  if (recipients.length === 0) {
    throw new UserError(`${keysDir} has no .pub files`, {
      advice: "generate them with: mobilecoin sample-keys",
    });
  }
  await using store = LedgerStore.open(outputDir, { create: true });
  if (store.blockCount() > 0n)
    throw new UserError(`${outputDir} already contains a ledger`, { advice: "choose another directory" });
  const ledgerOptions = { recipients, outputsPerRecipient: txs, blockCount: blocks, maxTokenId };
  for (const block of sampleLedger({ ...ledgerOptions, ...(seed === undefined ? {} : { seed }) }))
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
