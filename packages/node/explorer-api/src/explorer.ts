import type { Scalar } from "@mobilecoin-ts/curve";
import { type Logger, type MetricsRegistry, PeriodicTask, silentLogger } from "@mobilecoin-ts/service";
import { ExplorerError } from "./error.ts";
import { type EvidenceSource, ledgerEvidence } from "./evidence/evidence-source.ts";
import type { ExplorerContext } from "./explorer-context.ts";
import { apiHandler, type RequestHandler } from "./http/api-handler.ts";
import { LiveBlocks, type LiveBlocksOptions } from "./http/live-blocks.ts";
import { ExplorerIndex } from "./index/explorer-index.ts";
import { extendIndex, extendSigners, isOfChain, type LedgerReader, subjectOf } from "./index/indexer.ts";
import { lesser } from "./lesser.ts";
import { HeardNodes } from "./network/heard-nodes.ts";
import type { KnownNode } from "./network/known-node.ts";
import { blockSummary } from "./responses/blocks.ts";
import { soon } from "./soon.ts";

export interface ExplorerOptions {
  /** Asked again and again, so that it may be another one of the same chain each time. */
  readonly ledger: () => LedgerReader;
  /** For the explorer's index, which is made anew where there is none. */
  readonly folder: string;
  /** Whose signatures and metadata are shown; the ledger's own unless given. */
  readonly sources?: readonly EvidenceSource[];
  /** Asks nodes how they are; where it fails, none are known. */
  readonly nodes?: () => Promise<readonly KnownNode[]>;
  readonly chainId?: string;
  /** View private key of whom fees are paid to; without it fees are hidden. */
  readonly feeViewKey?: Scalar;
  /** False where another chain may come under the same address, as those of local networks do. */
  readonly isPermanent?: boolean;
  /** Milliseconds between looks for new blocks; 500 unless given. */
  readonly pollIntervalMs?: number;
  /** Answers that are given again until there is a new block; 256 unless given. */
  readonly maxKeptAnswers?: number;
  readonly live?: Pick<LiveBlocksOptions, "maxListeners" | "keepAliveMs">;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
}

const POLL_INTERVAL_MS = 500;
const MAX_KEPT_ANSWERS = 256;
/** An index that is nearly whole is waited for. */
const FIRST_LOOK_MS = 3_000;

/** The explorer's API over a ledger: it keeps its index, and answers requests. */
export class Explorer implements AsyncDisposable {
  /** For any server of Node.js's: answers what is below `/api/v1/`, and gives false for all else. */
  readonly handle: RequestHandler;
  readonly #parts: AsyncDisposableStack;

  private constructor(handle: RequestHandler, parts: AsyncDisposableStack) {
    this.handle = handle;
    this.#parts = parts;
  }

  /**
   * Opens the index and goes on with it as the ledger grows.
   *
   * @throws ExplorerError `InvalidConfig` for a ledger without blocks; LedgerError area `store` where the folder for the
   * index cannot be used
   */
  static async open(options: ExplorerOptions): Promise<Explorer> {
    const { ledger, folder, feeViewKey, chainId, logger = silentLogger, metrics } = options;
    if (ledger().blockCount() === 0n) {
      throw new ExplorerError("InvalidConfig", "the ledger has no blocks yet; start again when it has some");
    }
    await using parts = new AsyncDisposableStack();
    const index = parts.use(
      await ExplorerIndex.open(folder, subjectOf(ledger(), feeViewKey), (opened) =>
        isOfChain(opened, ledger()),
      ),
    );
    const sources = options.sources ?? [ledgerEvidence("ledger", ledger)];
    const context: ExplorerContext = {
      chainId,
      ledger,
      index,
      blockCount: () => lesser(index.blockCount(), ledger().blockCount()),
      sources,
      nodes: new HeardNodes(options.nodes ?? (async () => []), logger),
      tellsFees: feeViewKey !== undefined,
    };
    const live = parts.use(
      new LiveBlocks({
        ...options.live,
        blockCount: context.blockCount,
        summary: (blockIndex) => blockSummary(context, blockIndex),
      }),
    );
    const firstLook = Promise.withResolvers<void>();
    parts.use(
      new PeriodicTask(
        async (signal) => {
          await extendIndex(index, ledger, feeViewKey, signal);
          live.announce();
          await extendSigners(index, sources, signal);
          firstLook.resolve();
        },
        { name: "explorer index", intervalMs: options.pollIntervalMs ?? POLL_INTERVAL_MS, logger },
      ),
    );
    // Answers that are kept for ever should name the nodes.
    await soon(Promise.all([firstLook.promise, context.nodes.all()]), FIRST_LOOK_MS);
    metrics?.gauge({
      name: "explorer_blocks",
      help: "Blocks that can be asked for",
      collect: (gauge) => gauge.set(Number(context.blockCount())),
    });
    metrics?.gauge({
      name: "explorer_ledger_blocks",
      help: "Blocks in the ledger that is read",
      collect: (gauge) => gauge.set(Number(ledger().blockCount())),
    });
    const { isPermanent = true, maxKeptAnswers = MAX_KEPT_ANSWERS } = options;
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
