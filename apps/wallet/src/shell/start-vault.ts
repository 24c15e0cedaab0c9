import type { Network } from "@mobilecoin-ts/sdk";
import { addedServers, allowConnections, servicesOf } from "../network/allow-connections.ts";
import { rateServices } from "../network/rates/rate-service.ts";
import { openVault, type Vault } from "../vault/index.ts";

/** Restricts connections to the network's services and those that the user added, then starts the vault. */
export function startVault(network: Network): Promise<Vault> {
  allowConnections([...servicesOf(network), ...rateServices(), ...addedServers()]);
  return openVault();
}
