import { hasNetworkPlan, readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import { userPath } from "@mobilecoin-ts/operations";
import { localNetwork, mainnet, type Network, testnet } from "@mobilecoin-ts/sdk";
import { dataDirOf } from "../core/data-dir.ts";
import { readNetworkFile } from "../files/network-files.ts";

/**
 * Resolves a network by name.
 *
 * @param name `local`, `testnet`, `mainnet`, the URL of a devnet, or a description file.
 * @param dataDir The `--data-dir` option, which selects the devnet that `local` refers to.
 */
export async function networkNamed(name: string, dataDir?: string): Promise<Network> {
  if (name === "local") return findDevnet(dataDir);
  if (name === "testnet" || name === "test") return testnet;
  if (name === "mainnet" || name === "main") return mainnet;
  return isDownloaded(name) ? localNetwork({ url: name }) : readNetworkFile(userPath(name)).network;
}

/** Returns whether `networkNamed` downloads the description of a network. */
export function isDownloaded(name: string): boolean {
  return name === "local" || /^https?:/.test(name);
}

/** Returns the devnet of the data directory. If the directory has none, returns the devnet on the default port. */
async function findDevnet(option: string | undefined): Promise<Network> {
  const dataDir = dataDirOf(option);
  const url = hasNetworkPlan(dataDir) ? readNetworkPlan(dataDir).services?.app : undefined;
  if (url === undefined) return localNetwork();
  const network = localNetwork({ url: `${url}/network.json` });
  // A stopped devnet in the default directory must not hide a running one, because the user did not select it.
  return option || process.env.MOBILECOIN_DATA_DIR ? network : network.catch(() => localNetwork());
}
