import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { describeBlock } from "../../../network/describe-block.ts";
import { withEnvironment } from "../../../options/environment.ts";
import { parseBlockIndex } from "../../../options/shared-options.ts";
import { type Terminal, writeAndWait } from "../../../terminal/terminal.ts";

/** Adds `dump-ledger`, which prints all or part of a ledger as one JSON array. */
export function addDumpLedgerCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("dump-ledger"), {
    "--ledger-db": "MC_LEDGER_DB",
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
        const { openLedgerToRead } = await import("../../../terminal/kept-blocks.ts");
        await using store = openLedgerToRead(options.ledgerDb, terminal);
        await printBlocks(store, options.firstIndex, options.lastIndex ?? store.blockCount() - 1n, terminal);
      },
    );
}

/** Prints blocks one at a time and waits for a slow reader, so that memory use does not depend on the ledger's size. */
async function printBlocks(
  store: LedgerStore,
  first: bigint,
  last: bigint,
  { out }: Terminal,
): Promise<void> {
  for (let index = first; index <= last; index++) {
    const text = JSON.stringify(
      describeBlock(store.blockData(index)),
      (_, value) => (typeof value === "bigint" ? value.toString() : value),
      2,
    );
    await writeAndWait(out, `${index === first ? "[\n" : ",\n"}${text}`);
  }
  out.write(first > last ? "[]\n" : "\n]\n");
}
