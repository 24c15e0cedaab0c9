import type { TokenMetadata } from "./token-metadata.ts";

/** What the service tells of itself, beside what its engine knows. */
export interface ServiceFacts {
  /** `2.1.0` */
  readonly version: string;
  /** Of the source; empty where it is not known. */
  readonly commit: string;
  /** As `get_network_status` tells it. */
  readonly network: NetworkFacts;
  /** The document in which the network's tokens are described. @throws RpcError */
  readonly tokenMetadata: () => Promise<TokenMetadata>;
}

export interface NetworkFacts {
  /** Whether the service runs without a connection to the network. */
  readonly offline?: boolean;
  readonly chainId: string;
  /** URIs of the consensus nodes. */
  readonly peers: readonly string[];
  /** Archives of blocks. */
  readonly txSources: readonly string[];
}
