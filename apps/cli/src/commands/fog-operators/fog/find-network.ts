import { join } from "node:path";
import { DEVELOPMENT_CERTIFICATE_FILE } from "@mobilecoin-ts/attestation/files";
import { hasNetworkPlan, readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import { authorityFolder, describeNodes, nodeArchiveFolder } from "@mobilecoin-ts/devnet/internal";
import { UserError } from "@mobilecoin-ts/operations";
import type { NetworkLookup } from "@mobilecoin-ts/operations/fog-host/setup";
import { readRoot } from "@mobilecoin-ts/operations/trust";
import { dataDirOf } from "../../../core/data-dir.ts";
import { networkNamed } from "../../../network/named-network.ts";

export interface NetworkOptions {
  readonly network: string;
  readonly dataDir?: string;
  readonly developmentRoot?: string;
}

/** Returns the network that `--network` names. A devnet is read from its directory, with its archives. @throws UserError */
export async function findNetwork(options: NetworkOptions): ReturnType<NetworkLookup["findNetwork"]> {
  if (options.network !== "local") return { network: await networkNamed(options.network) };
  const dataDir = dataDirOf(options.dataDir);
  if (!hasNetworkPlan(dataDir)) {
    throw new UserError(`no devnet found in ${dataDir}`, {
      advice:
        "start one in this directory with mobilecoin devnet --no-fog, or pass its directory with --data-dir",
    });
  }
  const plan = readNetworkPlan(dataDir);
  const root = await readRoot(join(authorityFolder(dataDir), DEVELOPMENT_CERTIFICATE_FILE));
  return { network: describeNodes(plan, root.der), archives: plan.nodes.map(nodeArchiveFolder) };
}

/** Returns the directory of the development authority, which defaults to the devnet's. */
export function findAuthorityDirectory({ developmentRoot, dataDir }: NetworkOptions): string {
  return developmentRoot ?? authorityFolder(dataDirOf(dataDir));
}
