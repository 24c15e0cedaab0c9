import type { EvidenceSource } from "./evidence/evidence-source.ts";
import type { ExplorerIndex } from "./index/explorer-index.ts";
import type { LedgerReader } from "./index/ledger-reader.ts";
import type { NodeStatusCache } from "./network/node-status-cache.ts";

/** The data from which responses are built. Only the nodes' state is read asynchronously. */
export interface ExplorerContext {
  readonly chainId: string | undefined;
  readonly ledger: () => LedgerReader;
  readonly index: ExplorerIndex;
  /** Returns the number of blocks that are in both the ledger and the index. */
  readonly blockCount: () => bigint;
  readonly sources: readonly EvidenceSource[];
  readonly nodes: NodeStatusCache;
  /** Whether the fee recipient's view key is known. */
  readonly hasFeeViewKey: boolean;
}
