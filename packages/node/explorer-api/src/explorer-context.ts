import type { ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import type { EvidenceSource } from "./evidence/evidence-source.ts";
import type { ExplorerIndex } from "./index/explorer-index.ts";
import type { LedgerReader } from "./index/ledger-reader.ts";
import type { NodeStatusCache } from "./network/node-status-cache.ts";

/**
 * The data from which the API's responses are built. All of it is read synchronously, except for the state of the
 * nodes.
 */
export interface ExplorerContext {
  readonly chainId: string | undefined;
  readonly ledger: () => LedgerReader;
  readonly index: ExplorerIndex;
  /** Returns the number of blocks that are in both the ledger and the index. */
  readonly blockCount: () => bigint;
  /** The speed and remaining time while the index is being built. */
  readonly indexing: Pick<ProgressMeter, "progress">;
  readonly sources: readonly EvidenceSource[];
  readonly nodes: NodeStatusCache;
  /** Whether the fee recipient's view key is known. */
  readonly hasFeeViewKey: boolean;
}
