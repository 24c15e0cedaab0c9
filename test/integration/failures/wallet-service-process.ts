/** Runs the wallet service command against a devnet, configured by nothing but a network description. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { DEVELOPMENT_CERTIFICATE_FILE, readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { clientResponderId, DEVNET_CHAIN_ID, type Devnet, nodeArchiveFolder } from "@mobilecoin-ts/devnet";
import { formatNetwork, type Network } from "@mobilecoin-ts/sdk";
import { authorityFolder } from "../../../packages/devnet/src/data-directory.ts";
import { readTrustedEnclave } from "../../../packages/devnet/src/plan/trusted-enclave.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../testkit/cli/running-command.ts";

/** Returns the description of a devnet without Fog, including its archives. */
export async function describeDevnet({ plan: { nodes, dataDir } }: Devnet): Promise<Network> {
  const root = await readAttestationRoot(join(authorityFolder(dataDir), DEVELOPMENT_CERTIFICATE_FILE));
  const identities = [readTrustedEnclave(dataDir)];
  return {
    ...{
      name: "devnet",
      chainId: DEVNET_CHAIN_ID,
      asOf: "2026-12-01",
      fogView: [],
      fogLedger: [],
      tokens: [],
    },
    consensus: nodes.map((node) => `insecure-mc://${clientResponderId(node)}/`),
    archives: nodes.map((node) => `${pathToFileURL(nodeArchiveFolder(node))}/`),
    trust: { consensus: identities, fogIngest: identities, fogView: [], fogLedger: [] },
    developmentRoot: root.der,
  };
}

/** Writes `network.json` to the directory, starts the service there, and resolves once it listens. */
export async function startWalletServiceProcess(
  directory: string,
  network: Network,
  env = process.env,
): Promise<RunningCommand & { readonly url: string; readonly networkFile: string }> {
  const networkFile = join(directory, "network.json");
  await writeFile(networkFile, formatNetwork(network));
  const service = startMobilecoin(
    [
      ...["wallet-service", "--network", networkFile, "--wallet-db", join(directory, "wallet")],
      ...["--sync-ledger", "--listen-port", "0", "--no-mobilecoind", "--no-api-key"],
    ],
    { ...env, MC_PASSWORD: "practice" },
  );
  const [, url = ""] = await service.says(/at (http:\S+)\/wallet\/v2/);
  return { ...service, url, networkFile };
}
