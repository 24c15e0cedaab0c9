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
import { archiveUrl, UserError } from "@mobilecoin-ts/operations";
import { staticFiles } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { CommandContext } from "../../../context/command-context.ts";
import { runServer, type ServerRun } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { ChainGate } from "./chain-gate.ts";

export interface ExplorerOptions {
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
const PAGES = fileURLToPath(new URL("../../../generated/pages/explorer", import.meta.url));

/** The chains whose fee recipient has not published a view key. */
const HIDDEN_FEES = ["main", "test"];

/** Returns the fee recipient's view key, or undefined if fees are not public. */
function feeViewKeyOf({ feeViewKey: text, chainId = "" }: ExplorerOptions): Scalar | undefined {
  if (text === undefined) return HIDDEN_FEES.includes(chainId) ? undefined : DEVNET_FEE_VIEW_KEY;
  if (/^[0-9a-f]{64}$/i.test(text)) return Scalar.fromBytesModOrder(hexToBytes(text));
  throw new UserError("invalid fee view key", { advice: "expected 32 bytes as 64 hex digits" });
}

/** Runs the explorer until the process is stopped. */
export async function runExplorer(
  options: ExplorerOptions,
  terminal: CommandContext["terminal"],
): Promise<void> {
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
  throw new UserError(`${pages} does not contain a web page`, {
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
