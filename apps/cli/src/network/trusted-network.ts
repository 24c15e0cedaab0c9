import { readSignerIdentity } from "@mobilecoin-ts/operations/trust";
import type { Network, NetworkEnclave } from "@mobilecoin-ts/sdk";
import { Option } from "commander";
import { NETWORK_NAMES } from "../options/shared-options.ts";

export interface TrustedNetworkOptions {
  readonly chainId: string;
  readonly network?: string;
  readonly peer?: readonly string[];
  readonly fogIngestEnclaveCss?: string;
  /** Whether to ignore the network's `signerTrust`, so that only the enclaves in its `trust` are accepted. */
  readonly pinEnclaves?: boolean;
}

/**
 * Returns the `--network` option, which specifies the trusted enclaves. The reference programs have no such option,
 * because their trusted enclaves are compiled in. The option does not read `MC_NETWORK`, because a consensus node in
 * the same environment may use that variable for its peer file.
 */
export function networkOption(): Option {
  return new Option(
    "--network <name>",
    `network that defines the trusted enclaves: ${NETWORK_NAMES} (default: inferred from the chain id)`,
  ).env("MC_TRUSTED_NETWORK");
}

/** Returns the `--pin-enclaves` option, which disables trust in the network's enclave signer. */
export function pinEnclavesOption(): Option {
  return new Option(
    "--pin-enclaves",
    "trust only the network's listed enclaves, and not later versions from their signer; payments then stop at an enclave upgrade",
  ).env("MC_PIN_ENCLAVES");
}

/**
 * Returns the trusted network, with any overrides from the options applied.
 *
 * @throws UserError if a SIGSTRUCT is invalid, or any error from `networkNamed`.
 */
export async function trustedNetwork(options: TrustedNetworkOptions): Promise<Network> {
  const { networkNamed } = await import("./named-network.ts");
  const { chainId, network = ["main", "test"].includes(chainId) ? chainId : "local" } = options;
  return withOverrides(await networkNamed(network), options);
}

/**
 * Returns a copy of a network with the chain id, nodes and Fog ingest enclave overridden by the options. Like the
 * reference's servers, it trusts the network's enclave signer, unless `pinEnclaves` is set.
 *
 * @throws UserError if a SIGSTRUCT is invalid.
 */
export function withOverrides(known: Network, options: TrustedNetworkOptions): Network {
  const { chainId, peer = [], fogIngestEnclaveCss: css, pinEnclaves = false } = options;
  const { quorum: _, ...withoutQuorum } = known;
  const trusted = (enclave: NetworkEnclave) => [
    ...known.trust[enclave],
    ...(pinEnclaves ? [] : (known.signerTrust?.[enclave] ?? [])),
  ];
  return {
    ...(peer.length === 0 ? known : { ...withoutQuorum, consensus: peer }),
    chainId,
    trust: {
      consensus: trusted("consensus"),
      fogIngest: css === undefined ? trusted("fogIngest") : [readSignerIdentity(css)],
      fogView: trusted("fogView"),
      fogLedger: trusted("fogLedger"),
    },
  };
}
