/** Stores the description of a network that was downloaded from a URL, so that `cancel` can open a wallet offline. */
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { formatNetwork, type Network } from "@mobilecoin-ts/sdk";
import { readNetworkFile } from "../files/network-files.ts";
import { isDownloaded } from "../network/named-network.ts";
import { networkCopyPath } from "./wallet-stores.ts";

/** Stores the network that `--network <name>` resolved to, if resolving it needs a download. */
export function saveNetworkCopy(dataDir: string, name: string, network: Network): void {
  if (isDownloaded(name))
    writeFileAtomicallySync(networkCopyPath(dataDir, name), formatNetwork(network), { secret: true });
}

/** Returns the network that `saveNetworkCopy` last stored under a name, if any. */
export function findNetworkCopy(dataDir: string, name: string): Network | undefined {
  const path = networkCopyPath(dataDir, name);
  return pathExists(path) ? readNetworkFile(path).network : undefined;
}
