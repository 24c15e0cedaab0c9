export * from "./access.ts";
export { DEFAULT_TOPOLOGY, DEVNET_BLOCK_VERSION } from "./choose-plan.ts";
export { commandDevnet, devnetStatus } from "./command-devnet.ts";
export { ControlServer } from "./control-server.ts";
export { Devnet } from "./devnet.ts";
export { OUTPUTS_PER_ACCOUNT } from "./devnet-ledger.ts";
export type { DevnetNodeStatus } from "./devnet-node-status.ts";
export type { DevnetOptions } from "./devnet-options.ts";
export { DevnetError, type DevnetErrorCode } from "./error.ts";
export { DevnetFog } from "./fog/devnet-fog.ts";
export { FOG_FAULTS, type FogFault } from "./fog/fog-fault.ts";
export type { ServiceUrls } from "./fog/service-urls.ts";
export { NetworkAccess } from "./network-access.ts";
export {
  DEFAULT_SNAPSHOT_NAME,
  MAX_MINED_BLOCKS,
  type MineOptions,
  type MineProgress,
  type NetworkCommand,
  type NetworkRules,
} from "./network-command.ts";
export { clientResponderId, nodeArchiveFolder, nodeLedgerFolder, peerResponderId } from "./network-plan.ts";
export type { NodeFaults, ProposalRefusal } from "./node-faults.ts";
export type { NodeHost, NodeStatus } from "./node-host.ts";
export type { NetworkPlan, NodePlan } from "./plan-types.ts";
export { removeNetwork } from "./remove-network.ts";
export { runNode } from "./run-node.ts";
export { governorKeyFile } from "./tokens-file.ts";
export { TOPOLOGIES, topologyOf } from "./topology.ts";
export { sigStructFile } from "./trusted-enclave.ts";
