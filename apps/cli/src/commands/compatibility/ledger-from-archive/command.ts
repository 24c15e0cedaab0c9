import { archiveUrl, userPath } from "@mobilecoin-ts/operations";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { interruptible } from "../../../core/interruptible.ts";
import { collectList, withEnvironment } from "../../../options/environment.ts";
import { parseBlockIndex } from "../../../options/shared-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

/** Adds `ledger-from-archive`, the equivalent of `mobilecoin ledger import` with the reference program's options. */
export function addLedgerFromArchiveCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("ledger-from-archive"), {
    "--ledger-db": "MC_LEDGER_DB",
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
        const { LedgerStore } = await import("@mobilecoin-ts/ledger-store");
        const { archiveFetcher } = await import("@mobilecoin-ts/ledger-sync");
        const { importWithProgress } = await import("../../../terminal/import-with-progress.ts");
        const fetcher = archiveFetcher(options.txSourceUrl.map(archiveUrl));
        await using store = LedgerStore.open(options.ledgerDb, { create: true });
        await interruptible("appended blocks are kept; run the same command again to resume", (signal) =>
          importWithProgress(store, fetcher, { blockCount: options.numBlocks, signal }, terminal),
        );
        printLine(terminal, `Done fetching transactions for ${store.blockCount()} blocks`);
      },
    );
}
