import { userPath } from "@mobilecoin-ts/operations";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { collectList, logOption, withEnvironment } from "../../../options/environment.ts";
import { uriOf } from "../../../options/service-options.ts";
import { examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { adminOption } from "../../../server/server-options.ts";
import type { ExplorerOptions } from "./run-explorer.ts";

/** Adds `mobilecoin explorer`, which serves the block explorer and its public API. */
export function addExplorerCommand(program: Command, { terminal }: CommandContext): void {
  const command = withEnvironment(program.command("explorer"), {
    "--ledger-db": "MC_LEDGER_DB",
    "--index-db": "MC_INDEX_DB",
    "--watcher-db": "MC_WATCHER_DB",
    "--tx-source-url": "MC_TX_SOURCE_URL",
    "--peer": "MC_PEER",
    "--chain-id": "MC_CHAIN_ID",
    "--fee-view-key": "MC_FEE_VIEW_KEY",
    "--pages": "MC_PAGES",
    "--listen-host": "MC_LISTEN_HOST",
    "--listen-port": "MC_LISTEN_PORT",
    "--max-listeners": "MC_MAX_LISTENERS",
  });
  command
    .description(
      "serve a public block explorer for blocks, outputs, signatures, tokens and nodes, as a web page and a JSON API",
    )
    .requiredOption("--ledger-db <folder>", "ledger directory; a node or ledger-sync may be writing to it")
    .option(
      "--index-db <folder>",
      "directory of the explorer's index, which is rebuilt if it is missing, or is from another version or chain",
      "explorer-index",
    )
    .option(
      "--watcher-db <folder>",
      "watcher database that supplies each archive's signatures and rule violations",
    )
    .option(
      "--tx-source-url <archive...>",
      "archive to read signatures and evidence from if no watcher covers it; may be repeated",
      collectList(userPath),
      [],
    )
    .option(
      "--peer <uri...>",
      "consensus node to poll for its status and minimum fees: a client URI (mc://), or an admin URI (mca://), which also reveals quorum sets; may be repeated",
      collectUris,
      [],
    )
    .option("--chain-id <id>", "chain id to send to the nodes, such as main or test")
    .option(
      "--fee-view-key <hex>",
      "view private key of the fee recipient (default: the published development key, except on main and test)",
    )
    .option("--pages <folder>", "directory of the built explorer web page (default: the bundled page)")
    .option("--listen-host <host>", "address to listen on", "127.0.0.1")
    .option(
      "--listen-port <port>",
      "port to listen on (0 picks a free port)",
      parseWholeNumber(0, 65_535),
      9080,
    )
    .option(
      "--max-listeners <n>",
      "maximum number of concurrent subscribers to new blocks; further browsers poll",
      parseWholeNumber(0, 100_000),
      1000,
    )
    .addOption(adminOption("MC_EXPLORER_ADMIN_LISTEN_URI"))
    .addOption(logOption())
    .addHelpText(
      "after",
      `${examples(
        "mobilecoin explorer --ledger-db devnet-data/nodes/node0/ledger --peer insecure-mc://localhost:3200",
        "mobilecoin explorer --chain-id main --ledger-db /srv/ledger --watcher-db /srv/watcher --listen-host 0.0.0.0",
      )}
The API is described at /api/v1/openapi.json. The same port also serves /health and /metrics.
The API accepts requests from any origin, and a proxy may cache its final blocks.

A ledger copy has no signatures, so its blocks have no timestamps without
--watcher-db or --tx-source-url. Each --tx-source-url is read from its first block
in the background, which takes about as long as a first sync. Without --peer, nodes
and quorum sets come from block metadata. Without a fee view key, fees are hidden.

You can kill the explorer at any time, and delete its index while it is stopped.
Until the index is complete, /api/v1/status reports "indexing".
`,
    )
    .action(async (options: ExplorerOptions) => {
      const { runExplorer } = await import("./run-explorer.ts");
      return runExplorer(options, terminal);
    });
}

function collectUris(text: string, before: readonly ServiceUri[] = []): readonly ServiceUri[] {
  return [...before, ...text.split(",").map((uri) => uriOf("consensusClient", "admin")(uri.trim()))];
}
