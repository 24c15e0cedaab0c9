export { type EvidenceSource, ledgerEvidence, watcherEvidence } from "./evidence/evidence-source.ts";
export { Explorer } from "./explorer.ts";
export type { RequestHandler } from "./http/api-handler.ts";
export type { KnownNode } from "./network/known-node.ts";
export { AskedNodes } from "./network/poll-nodes.ts";
export { startExplorerServer } from "./start-explorer-server.ts";
