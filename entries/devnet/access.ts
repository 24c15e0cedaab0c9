export {
  connectDevnet,
  type DevnetConnection,
  devnetFogAccount,
  type FogConnection,
  type FogTrust,
  type FogUris,
  fogAccessOf,
  openFog,
  readFogInfo,
  readFogTrust,
  readNetworkPlan,
} from "@mobilecoin-ts/devnet/access";
