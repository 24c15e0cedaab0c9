export type { MineOptions, MineProgress, NetworkRules } from "../control/network-command.ts";
export type { ProposalRefusal } from "../nodes/node-faults.ts";
export { createDevnet, type TestNetworkOptions } from "./create-devnet.ts";
export { type TestFault, TestNetwork } from "./test-network.ts";
export { useDevnet } from "./use-devnet.ts";
