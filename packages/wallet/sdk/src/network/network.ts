import type { TrustedIdentity } from "@mobilecoin-ts/attestation";

/** A token and the display format of its amounts. */
export interface Token {
  /** The number that identifies the token in the ledger. MOB is 0, and eUSD is 1. */
  readonly id: bigint;
  /** The symbol that follows an amount, such as `MOB`. */
  readonly symbol: string;
  /** The number of decimal places in a displayed amount. One display unit is 10^`decimals` smallest units. */
  readonly decimals: number;
}

/**
 * The Fog service details that are embedded in new accounts' addresses (see docs/protocol, chapter 01, section 2.14).
 */
export interface FogOfAddresses {
  /** The URI of the report server, such as `fog://fog.example.com`. */
  readonly reportUrl: string;
  /** The id that selects one of the report server's reports. It is usually an empty string. */
  readonly reportId: string;
  /**
   * The Fog authority's public key, as a DER SubjectPublicKeyInfo. This authority is the root of the report server's
   * certificate chain.
   */
  readonly authoritySpki: Uint8Array;
}

/**
 * A server that relays a wallet's calls, such as `mobilecoin gateway`. Service URIs, responder IDs and addresses are the
 * same with and without a gateway, and attested sessions still end in the enclaves.
 */
export interface NetworkGateway {
  /** The gateway's absolute HTTP or HTTPS URL, ending in a slash. A network file may specify a relative URL. */
  readonly url: string;
  /** The URIs of the Fog report servers that the gateway relays to. Recipients on other servers cannot be paid. */
  readonly reportServers: readonly string[];
}

/** The enclaves that a wallet relies on, either by connecting to them or by encrypting Fog hints with their keys. */
export type NetworkEnclave = "consensus" | "fogIngest" | "fogView" | "fogLedger";

/** The nodes that vouch for new blocks, for a process that syncs its own copy of the ledger. */
export interface NetworkQuorum {
  /** The number of nodes that must agree on a block. It must be more than half of them. */
  readonly threshold: number;
  /** The client URIs of the nodes. */
  readonly nodes: readonly string[];
}

/** The description of a network: the URIs of its services, its tokens, and the enclaves that a wallet trusts. */
export interface Network {
  /** The label to show to users. Servers identify the network by `chainId` instead. */
  readonly name: string;
  /** The chain id. If it is not empty, it must match the servers' chain id. */
  readonly chainId: string;
  /**
   * The date on which this description was current, such as `2026-12-01`. A later description supersedes an earlier
   * one.
   */
  readonly asOf: string;
  /**
   * The URIs of interchangeable consensus nodes, such as `mc://node1.example.com:443/` or
   * `insecure-mc://127.0.0.1:3223/`.
   */
  readonly consensus: readonly string[];
  /** The URIs of Fog view servers, such as `fog-view://fog.example.com:443/`. Empty if the network has no Fog. */
  readonly fogView: readonly string[];
  /** The URIs of Fog ledger servers, such as `fog-ledger://fog.example.com:443/`. Empty if the network has no Fog. */
  readonly fogLedger: readonly string[];
  /** The Fog information that new accounts include in their addresses. Absent if the network has no Fog. */
  readonly fog?: FogOfAddresses;
  /**
   * The URIs of other Fog operators' report servers, such as Signal's. Gateways and the web wallet allow connections to
   * them by default, so that their users can be paid. Their reports are verified like any others.
   */
  readonly reportServers?: readonly string[];
  /** The tokens that the network supports, with the symbols and decimals for displaying their amounts. */
  readonly tokens: readonly Token[];
  /**
   * The trusted identities for each enclave. An enclave must match an identity in its list, so an empty list means that
   * no enclave is trusted.
   */
  readonly trust: { readonly [Enclave in NetworkEnclave]: readonly TrustedIdentity[] };
  /**
   * Identities that also match later releases: an enclave signer, a product id and a minimum security version. The
   * wallet service and mobilecoind trust them in addition to `trust`. Wallets ignore them.
   */
  readonly signerTrust?: Network["trust"];
  /** The URLs of the block archives. Their contents are verified, so they do not need to be trusted. */
  readonly archives?: readonly string[];
  /** The quorum that a synced ledger follows. If it is absent, the default quorum of the `consensus` nodes applies. */
  readonly quorum?: NetworkQuorum;
  /** The DER root certificate for simulated attestation evidence. Only local networks have one. */
  readonly developmentRoot?: Uint8Array;
  /** The gateway through which the default transport sends all calls. If it is absent, calls go directly to the services. */
  readonly gateway?: NetworkGateway;
}
