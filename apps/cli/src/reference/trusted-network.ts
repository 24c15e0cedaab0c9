import type { Network } from "@mobilecoin-ts/sdk";
import { Option } from "commander";
import { readSignerIdentity } from "../attest/trust-files.ts";
import { networkNamed } from "../wallet-service/network-source.ts";

export interface TrustedNetworkOptions {
  readonly chainId: string;
  readonly network?: string;
  readonly peer?: readonly string[];
  readonly fogIngestEnclaveCss?: string;
}

/**
 * `--network`: the reference's programs have it built into them which enclaves they trust. `MC_NETWORK` is the file of a consensus node's
 * peers, which may stand in the same environment.
 */
export function networkOption(): Option {
  return new Option(
    "--network <name>",
    "whose enclaves are trusted: mainnet, testnet, local, or a file that describes another (default: by the chain id)",
  ).env("MC_TRUSTED_NETWORK");
}

/** What is trusted, with the nodes that the options name. Throws as `networkNamed`; CliError for a file that states no enclave */
export async function trustedNetwork(options: TrustedNetworkOptions): Promise<Network> {
  const { chainId, network = ["main", "test"].includes(chainId) ? chainId : "local" } = options;
  return withOverrides(await networkNamed(network), options);
}

/** Returns a network with the chain id, nodes and Fog ingest enclave that the options specify. @throws CliError for an invalid SIGSTRUCT. */
export function withOverrides(known: Network, options: TrustedNetworkOptions): Network {
  const { chainId, peer = [], fogIngestEnclaveCss: css } = options;
  return {
    ...known,
    chainId,
    ...(peer.length === 0 ? {} : { consensus: peer }),
    ...(css === undefined ? {} : { trust: { ...known.trust, fogIngest: [readSignerIdentity(css)] } }),
  };
}
