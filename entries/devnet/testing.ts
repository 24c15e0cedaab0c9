export {
  createDevnet,
  type MineOptions,
  type MineProgress,
  type NetworkRules,
  type ProposalRefusal,
  type TestFault,
  type TestNetwork,
  type TestNetworkOptions,
  useDevnet,
} from "@mobilecoin-ts/devnet/testing";
