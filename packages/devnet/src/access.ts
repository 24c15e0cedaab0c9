// The client-side entry point, which wallets use to access a network. It omits the code that runs a network, so it
// loads twice as fast as the main entry point.
export { connectDevnet, type DevnetConnection, newestLedgerFolder } from "./client/connect-devnet.ts";
export {
  type FogConnection,
  type FogTrust,
  type FogUris,
  fogAccessOf,
  openFog,
  readFogTrust,
} from "./fog/fog-access.ts";
export {
  DEVNET_FOG_ACCOUNT_COUNT,
  devnetFogAccount,
  devnetFogAccountName,
} from "./fog/fog-accounts.ts";
export { readFogInfo } from "./fog/fog-info.ts";
export {
  DEVNET_ACCOUNT_COUNT,
  DEVNET_FEE_VIEW_KEY,
  DEVNET_TEST_PHRASE,
  devnetAccount,
  devnetAccountName,
} from "./ledger/devnet-accounts.ts";
export { DEVNET_CHAIN_ID, hasNetworkPlan, readNetworkPlan } from "./plan/network-file.ts";
export { readRevertId } from "./state/revert-record.ts";
