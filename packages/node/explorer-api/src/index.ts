export { ExplorerError, type ExplorerErrorCode } from "./error.ts";
export { type EvidenceSource, ledgerEvidence, watcherEvidence } from "./evidence/evidence-source.ts";
export { Explorer, type ExplorerOptions } from "./explorer.ts";
export type { RequestHandler } from "./http/api-handler.ts";
export type { LedgerReader } from "./index/ledger-reader.ts";
export type { KnownNode } from "./network/known-node.ts";
export { AskedNodes, type AskedNodesOptions } from "./network/poll-nodes.ts";
export {
  type ExplorerServer,
  type ExplorerServerOptions,
  startExplorerServer,
} from "./start-explorer-server.ts";
