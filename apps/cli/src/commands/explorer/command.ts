import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { DEVNET_FEE_VIEW_KEY } from "@mobilecoin-ts/devnet/access";
import {
  AskedNodes,
  type EvidenceSource,
  Explorer,
  ledgerEvidence,
  startExplorerServer,
  watcherEvidence,
} from "@mobilecoin-ts/explorer-api";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { archiveSource, observeLedger, Watcher, WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { staticFiles } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Command } from "commander";
import type { CommandContext } from "../../context/command-context.ts";
import { CliError } from "../../core/cli-error.ts";
import { userPath } from "../../core/user-path.ts";
import { archiveUrl } from "../../network/archive-url.ts";
import { collectList, logOption, withEnvironment } from "../../options/environment.ts";
import { uriOf } from "../../options/service-options.ts";
import { examples, parseWholeNumber } from "../../options/shared-options.ts";
import { adminOption, runServer, type ServerRun } from "../../server/server-options.ts";
import { printLine } from "../../terminal/terminal.ts";
import { ChainGate } from "./chain-gate.ts";

interface ExplorerOptions {
  readonly ledgerDb: string;
  readonly indexDb: string;
  readonly watcherDb?: string;
  readonly txSourceUrl: readonly string[];
  readonly peer: readonly ServiceUri[];
  readonly chainId?: string;
  /**
   * The fee recipient's view key. It is validated after argument parsing, because the parser's errors would echo the
   * key.
   */
  readonly feeViewKey?: string;
  readonly pages?: string;
  readonly listenHost: string;
  readonly listenPort: number;
  readonly maxListeners: number;
  readonly adminListenUri?: ServiceUri;
  readonly log: string;
}

/** The explorer's web page, which is built together with the other web apps. */
const PAGES = fileURLToPath(new URL("../../generated/pages/explorer", import.meta.url));

/** The chains whose fee recipient has not published a view key. */
const HIDDEN_FEES = ["main", "test"];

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
      "directory of the explorer's index, which is rebuilt if missing",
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
      "consensus node to poll for status: a client URI (mc://), or an admin URI (mca://), which also reveals quorum sets; may be repeated",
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
      "maximum number of concurrent subscribers to new blocks",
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
`,
    )
    .action((options: ExplorerOptions) => run(options, terminal));
}

function collectUris(text: string, before: readonly ServiceUri[] = []): readonly ServiceUri[] {
  return [...before, ...text.split(",").map((uri) => uriOf("consensusClient", "admin")(uri.trim()))];
}

/** Returns the fee recipient's view key, or undefined if fees are not public. */
function feeViewKeyOf({ feeViewKey: text, chainId = "" }: ExplorerOptions): Scalar | undefined {
  if (text === undefined) return HIDDEN_FEES.includes(chainId) ? undefined : DEVNET_FEE_VIEW_KEY;
  if (/^[0-9a-f]{64}$/i.test(text)) return Scalar.fromBytesModOrder(hexToBytes(text));
  throw new CliError("invalid fee view key", { advice: "expected 32 bytes as 64 hex digits" });
}

async function run(options: ExplorerOptions, terminal: CommandContext["terminal"]): Promise<void> {
  const { ledgerDb, indexDb, chainId, peer, listenHost: host, listenPort: port } = options;
  const pages = pagesOf(options);
  const feeViewKey = feeViewKeyOf(options);
  await runServer({
    logName: "mc_explorer",
    name: "Explorer",
    id: ledgerDb,
    options,
    config: { chain_id: chainId ?? null, ledger_db: ledgerDb, index_db: indexDb, pages: pages ?? null },
    async start({ keep, stop, logger, metrics }) {
      const ledger = keep(LedgerStore.open(ledgerDb, { readOnly: true }));
      observeLedger(metrics, ledger);
      const chain = chainId === undefined ? {} : { chainId };
      const gate = keep(new ChainGate(ledger, peer, chain));
      await gate.requireSameChain();
      const nodes = keep(new AskedNodes({ uris: peer, logger, ...chain }));
      const explorer = keep(
        await Explorer.open({
          ...{ ledger: () => ledger, folder: indexDb, nodes: () => nodes.ask(), logger, metrics, ...chain },
          sources: [
            ...openSources(options, { keep, stop, logger, metrics }, ledger),
            ledgerEvidence("ledger", () => ledger),
          ],
          live: { maxListeners: options.maxListeners },
          ...(feeViewKey === undefined ? {} : { feeViewKey }),
        }),
      );
      const handlers = [gate.handle, explorer.handle, ...(pages === undefined ? [] : [staticFiles(pages)])];
      const server = keep(await startExplorerServer({ host, port, handlers, metrics, logger }));
      const label = pages === undefined ? "Explorer API" : "Explorer";
      printLine(
        terminal,
        `${label} at ${server.url}${pages === undefined ? "api/v1/" : ""} (Ctrl-C to stop)`,
      );
      return undefined;
    },
  });
}

function pagesOf({ pages }: ExplorerOptions): string | undefined {
  if (existsSync(join(pages ?? PAGES, "index.html"))) return pages ?? PAGES;
  if (pages === undefined) return undefined;
  throw new CliError(`${pages} does not contain a web page`, {
    advice: "pass the directory that contains index.html",
  });
}

/** Opens the sources of block signatures: an external watcher's database, a watcher in this process, or both. */
function openSources(
  { watcherDb, txSourceUrl, indexDb }: ExplorerOptions,
  { keep, stop, logger: log, metrics }: Omit<Parameters<ServerRun["start"]>[0], "onFatal">,
  ledger: LedgerStore,
): EvidenceSource[] {
  const watched = watcherDb === undefined ? [] : watcherEvidence(keep(new WatcherDb(watcherDb)));
  const urls = txSourceUrl.map(archiveUrl);
  if (urls.length === 0) return watched;
  const db = keep(new WatcherDb(join(indexDb, "watcher"), urls));
  const sources = urls.map((url) => archiveSource(url));
  const ledgerBlockCount = () => ledger.blockCount();
  const deferredBlockCount = () => ledger.deferred.count();
  const watching = new Watcher({ db, sources, log, metrics, ledgerBlockCount, deferredBlockCount }).run(stop);
  keep({ close: () => watching });
  return [...watched, ...watcherEvidence(db)];
}
