import { sampleKeys } from "@mobilecoin-ts/account";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { parseWholeNumber } from "../../../options/shared-options.ts";
import { addKeyOptions, fogOf, type KeyOptions, writeKeyFiles } from "../../../reference/key-generation.ts";
import { printLine } from "../../../terminal/terminal.ts";

const MAX_KEYS = 1_000_000;

/** Adds `sample-keys`, which generates accounts for test networks. */
export function addSampleKeysCommand(program: Command, { terminal }: CommandContext): void {
  const command = addKeyOptions(program, "sample-keys");
  command
    .description(
      "write key files for test accounts, starting with account_keys_0; the default recovery phrases are public",
    )
    .addOption(
      command
        .createOption("-n, --num <n>", "number of accounts")
        .default(10)
        .argParser(parseWholeNumber(0, MAX_KEYS)),
    )
    .action(({ outputDir = "keys", num, ...options }: KeyOptions & { readonly num: number }) => {
      printLine(terminal, `Writing ${num} keys to ${JSON.stringify(outputDir)}`);
      for (const key of sampleKeys(num, fogOf(options), options.seed)) writeKeyFiles(outputDir, key);
    });
}
