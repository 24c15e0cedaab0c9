import type { FogInfo } from "@mobilecoin-ts/account";
import type { Network } from "@mobilecoin-ts/sdk";
import { findToken } from "@mobilecoin-ts/sdk/internal/values";
import { fogUrisOf, readFogTrust } from "../fog/fog-access.ts";
import { DEVNET_CHAIN_ID } from "../plan/network-file.ts";
import { clientResponderId } from "../plan/network-plan.ts";
import type { NetworkPlan, NodePlan } from "../plan/plan-types.ts";
import { readTokens } from "../plan/tokens-file.ts";
import { readTrustedEnclave } from "../plan/trusted-enclave.ts";

/**
 * Returns the network description that apps need to connect to a local network with Fog. The description stays valid as
 * long as the network is running.
 */
export async function servedNetwork(plan: NetworkPlan, fog: FogInfo): Promise<Network> {
  const { dataDir, services } = plan;
  if (services === undefined) throw new Error("the network plan has no URLs for the Fog services");
  const uris = fogUrisOf(services);
  const { root, view, ledger } = await readFogTrust(dataDir);
  const network = describeNodes(plan, root.der);
  return {
    ...network,
    fogView: [String(uris.view)],
    fogLedger: [String(uris.ledger)],
    fog,
    archives: plan.nodes.map((node) => `${services.app}/${formatArchivePath(node)}/`),
    trust: {
      ...network.trust,
      fogIngest: [readTrustedEnclave(dataDir, "fog-ingest")],
      fogView: view,
      fogLedger: ledger,
    },
  };
}

/** Returns the path, without outer slashes, at which the gateway serves a node's archive. */
export function formatArchivePath({ name }: NodePlan): string {
  return `archives/${name}`;
}

/** Returns the description of a local network without its Fog. */
export function describeNodes({ dataDir, nodes }: NetworkPlan, developmentRoot: Uint8Array): Network {
  return {
    name: "Local network",
    chainId: DEVNET_CHAIN_ID,
    asOf: new Date().toISOString().slice(0, 10),
    consensus: nodes.map((node) => `insecure-mc://${clientResponderId(node)}/`),
    fogView: [],
    fogLedger: [],
    tokens: [...readTokens(dataDir).fees.keys()].map(
      (id) => findToken(id, undefined) ?? { id, symbol: `T${id}`, decimals: 0 },
    ),
    trust: {
      consensus: [readTrustedEnclave(dataDir)],
      fogIngest: [],
      fogView: [],
      fogLedger: [],
    },
    developmentRoot,
  };
}
