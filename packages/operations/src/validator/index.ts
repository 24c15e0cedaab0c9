export { type NodeStatus, parseNodeInfo, readNetwork } from "./node-info.ts";
export type { NodeSettings } from "./node-settings.ts";
export { describeQuorumSplit, findQuorumSplit } from "./quorum-split.ts";
export { readFeeRecipient, requireSafeFirstStart } from "./start-checks.ts";
