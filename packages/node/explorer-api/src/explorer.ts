import type { Scalar } from "@mobilecoin-ts/curve";
import { systemClock } from "@mobilecoin-ts/runtime";
import { ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { type Logger, type MetricsRegistry, PeriodicTask, silentLogger } from "@mobilecoin-ts/service";
import { type ChainStatus, reportChainStatus } from "@mobilecoin-ts/service/internal";
import { ExplorerError } from "./error.ts";
import { type EvidenceSource, ledgerEvidence } from "./evidence/evidence-source.ts";
import type { ExplorerContext } from "./explorer-context.ts";
import { apiHandler, type RequestHandler } from "./http/api-handler.ts";
import { LiveBlocks, type LiveBlocksOptions } from "./http/live-blocks.ts";
import { ExplorerIndex } from "./index/explorer-index.ts";
import { extendIndex, extendSigners, isOfChain, subjectOf } from "./index/indexer.ts";
import type { LedgerReader } from "./index/ledger-reader.ts";
import { lesser } from "./lesser.ts";
import type { KnownNode } from "./network/known-node.ts";
import { NodeStatusCache } from "./network/node-status-cache.ts";
import { blockSummary } from "./responses/blocks.ts";
import { soon } from "./soon.ts";

export interface ExplorerOptions {
  /**
   * Returns the ledger. The explorer calls this function whenever it needs the ledger, so each call may return a
   * different copy of the same chain.
   */
  readonly ledger: () => LedgerReader;
  /** The directory that stores the explorer's index. The index is built if it does not exist. */
  readonly folder: string;
  /** The sources of signatures and metadata. Defaults to the ledger itself. */
  readonly sources?: readonly EvidenceSource[];
  /** Returns the nodes' current state. If the call fails, the explorer reports no nodes. */
  readonly nodes?: () => Promise<readonly KnownNode[]>;
  readonly chainId?: string;
  /** The fee recipient's view private key. Without it, fees are hidden. */
  readonly feeViewKey?: Scalar;
  /**
   * Whether this URL will always serve the same chain. Set it to false if the chain may be replaced, as on a local
   * network.
   */
  readonly isPermanent?: boolean;
  /** The polling interval for new blocks, in milliseconds. Defaults to 500. */
  readonly pollIntervalMs?: number;
  /** The maximum number of cached responses. Responses are cached until the next block arrives. Defaults to 256. */
  readonly maxKeptAnswers?: number;
  readonly live?: Pick<LiveBlocksOptions, "maxListeners" | "keepAliveMs">;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
}

const POLL_INTERVAL_MS = 500;
const MAX_CACHED_RESPONSES = 256;
/** How long `open` waits for the index to catch up, in milliseconds. */
const INITIAL_SYNC_MS = 3_000;

/** The explorer API for a ledger. It maintains an index and handles HTTP requests. */
export class Explorer implements AsyncDisposable {
  /** A handler for any Node.js HTTP server. It serves paths under `/api/v1/` and returns false for all others. */
  readonly handle: RequestHandler;
  readonly #parts: AsyncDisposableStack;

  private constructor(handle: RequestHandler, parts: AsyncDisposableStack) {
    this.handle = handle;
    this.#parts = parts;
  }

  /**
   * Opens the index and keeps it up to date as the ledger grows.
   *
   * @throws ExplorerError `InvalidConfig` if the ledger is empty, or LedgerError (area `store`) if the index directory
   * is unusable.
   */
  static async open(options: ExplorerOptions): Promise<Explorer> {
    const { ledger, folder, feeViewKey, chainId, logger = silentLogger, metrics } = options;
    if (ledger().blockCount() === 0n) {
      throw new ExplorerError(
        "InvalidConfig",
        "the ledger has no blocks yet; restart the explorer once it has some",
      );
    }
    await using parts = new AsyncDisposableStack();
    const index = parts.use(
      await ExplorerIndex.open(folder, subjectOf(ledger(), feeViewKey), (opened) =>
        isOfChain(opened, ledger()),
      ),
    );
    const sources = options.sources ?? [ledgerEvidence("ledger", ledger)];
    const indexing = new ProgressMeter(systemClock, { log: logger, task: "building the index" });
    const context: ExplorerContext = {
      indexing,
      chainId,
      ledger,
      index,
      blockCount: () => lesser(index.blockCount(), ledger().blockCount()),
      sources,
      nodes: new NodeStatusCache(options.nodes ?? (async () => []), logger),
      hasFeeViewKey: feeViewKey !== undefined,
    };
    const live = parts.use(
      new LiveBlocks({
        ...options.live,
        blockCount: context.blockCount,
        summary: (blockIndex) => blockSummary(context, blockIndex),
      }),
    );
    const initialSync = Promise.withResolvers<void>();
    parts.use(
      new PeriodicTask(
        async (signal) => {
          await extendIndex(index, ledger, feeViewKey, signal, indexing);
          live.announce();
          await extendSigners(index, sources, signal);
          initialSync.resolve();
        },
        { name: "explorer index", intervalMs: options.pollIntervalMs ?? POLL_INTERVAL_MS, logger },
      ),
    );
    // Also wait for the nodes to respond, so that permanently cached responses include the node names.
    await soon(Promise.all([initialSync.promise, context.nodes.all()]), INITIAL_SYNC_MS);
    metrics?.gauge({
      name: "explorer_blocks",
      help: "Number of blocks that can be queried",
      collect: (gauge) => gauge.set(Number(context.blockCount())),
    });
    metrics?.gauge({
      name: "explorer_ledger_blocks",
      help: "Number of blocks in the underlying ledger",
      collect: (gauge) => gauge.set(Number(ledger().blockCount())),
    });
    if (metrics !== undefined)
      parts.use(reportChainStatus(metrics, "explorer", () => readChainStatus(context)));
    const { isPermanent = true, maxKeptAnswers = MAX_CACHED_RESPONSES } = options;
    const handle = apiHandler({
      context,
      live,
      isPermanent,
      maxKeptAnswers,
      logger,
      ...(metrics === undefined ? {} : { metrics }),
    });
    return new Explorer(handle, parts.move());
  }

  async close(): Promise<void> {
    await this.#parts.disposeAsync();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function readChainStatus({ ledger, blockCount, nodes }: ExplorerContext): ChainStatus {
  const reader = ledger();
  const servedBlocks = blockCount();
  const visible = reader.blockCount();
  const sourceBlocks = visible + (reader.deferred?.count() ?? 0n);
  const networkBlocks = nodes.peekBlockCount();
  const isLedgerBehind = visible < sourceBlocks || visible < (networkBlocks ?? 0n);
  const waitingFor = isLedgerBehind && servedBlocks === visible ? "ledger" : undefined;
  return { servedBlocks, sourceBlocks, networkBlocks, waitingFor };
}
