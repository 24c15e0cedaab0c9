import { UserError } from "@mobilecoin-ts/operations";
import { mainnet, type Network, testnet } from "@mobilecoin-ts/sdk";
import { withOverrides } from "../../../network/trusted-network.ts";

export interface ServiceNetworkOptions {
  readonly network?: string;
  readonly chainId?: string;
  readonly peer: readonly string[];
  readonly fogIngestEnclaveCss?: string;
  readonly pinEnclaves?: boolean;
}

/**
 * Infers the network from the chain id or the list of peers. Startup scripts for full-service do not specify a network,
 * because it is compiled into the full-service binary.
 */
export function impliedNetwork({ chainId, peer }: ServiceNetworkOptions): string | undefined {
  if (chainId) return ["main", "test", "local"].includes(chainId) ? chainId : undefined;
  const domains = new Set(peer.map(domainOf));
  return [mainnet, testnet].find(({ consensus }) => consensus.some((uri) => domains.has(domainOf(uri))))
    ?.chainId;
}

/** Returns the network to connect to. @throws UserError if `--chain-id` contradicts it; any error from `networkNamed`. */
export async function serviceNetwork(name: string, options: ServiceNetworkOptions): Promise<Network> {
  const { networkNamed } = await import("../../../network/named-network.ts");
  const network = await networkNamed(name);
  const chainId = options.chainId || network.chainId;
  if (network.chainId !== "" && network.chainId !== chainId) {
    throw new UserError(
      `the network ${network.name} has the chain id "${network.chainId}", but --chain-id is "${chainId}"`,
      {
        advice: "correct --network, or --chain-id (MC_CHAIN_ID)",
        exitCode: 2,
      },
    );
  }
  return withOverrides(network, { ...options, chainId });
}

/**
 * Returns the chain id to report in offline mode. A devnet is not queried, because fetching its description requires an
 * HTTP request.
 */
export async function offlineChainId({ network, chainId }: ServiceNetworkOptions): Promise<string> {
  const { networkNamed } = await import("../../../network/named-network.ts");
  if (chainId) return chainId;
  if (network === "local") return network;
  return network === undefined || /^https?:/.test(network) ? "" : (await networkNamed(network)).chainId;
}

/** Returns the parent domain of the host in a node's URI, such as `example.com` for `node1.example.com`. */
function domainOf(uri: string): string | undefined {
  return URL.parse(uri)?.hostname.replace(/^[^.]*\./, "");
}
