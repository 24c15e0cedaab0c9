export { FogNetwork, type FogNetworkOptions } from "@mobilecoin-ts/sdk/fog";
