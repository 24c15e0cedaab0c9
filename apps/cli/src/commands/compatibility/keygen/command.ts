import { sampleKeys } from "@mobilecoin-ts/account";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { addKeyOptions, fogOf, type KeyOptions, writeKeyFiles } from "../../../reference/key-generation.ts";
import { printLine } from "../../../terminal/terminal.ts";

const PUBLIC_SEED =
  "without --seed, the recovery phrase is public, so anyone can spend this account's funds; for real funds, use: mobilecoin account new";

/** Adds `keygen`, which derives the key files of one account from a seed (01 section 2.12.4). */
export function addKeygenCommand(program: Command, { terminal }: CommandContext): void {
  addKeyOptions(program, "keygen")
    .description(
      "write an account's recovery phrase and address to NAME.json, NAME.pub and NAME.b58pub; anyone who knows the seed controls the account",
    )
    .argument("<name>", "base name of the files")
    .action((name: string, { outputDir = ".", ...options }: KeyOptions, command: Command) => {
      // Scripts for the reference rely on the default seed.
      if (command.getOptionValueSource("seed") === "default") terminal.err.write(`warning: ${PUBLIC_SEED}\n`);
      printLine(terminal, `Writing to ${JSON.stringify(outputDir)}`);
      for (const { file } of sampleKeys(1, fogOf(options), options.seed))
        writeKeyFiles(outputDir, { name, file });
    });
}
