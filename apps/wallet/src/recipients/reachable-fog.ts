import type { NetworkGateway } from "@mobilecoin-ts/sdk";
import { mayConnect } from "../network/allow-connections.ts";
import { hostOf } from "./servers.ts";

/** Returns whether the network's gateway relays to a Fog report server or, without a gateway, the page may contact it. */
export function canReachFog(
  { gateway }: { readonly gateway?: NetworkGateway | undefined },
  host: string,
): boolean {
  return gateway === undefined ? mayConnect(host) : gateway.reportServers.map(hostOf).includes(host);
}
