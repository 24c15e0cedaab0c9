/** The MobileCoin Foundation's description of the network's tokens, exactly as published. */
export interface TokenMetadata {
  /** Whether the foundation's signature is valid. */
  readonly verified: boolean;
  /** The document, as JSON. */
  readonly metadata: string;
}

/** The information that the service reports about itself, in addition to the engine's data. */
export interface ServiceFacts {
  /** The version, such as `2.1.0`. */
  readonly version: string;
  /** The source commit, or an empty string if it is unknown. */
  readonly commit: string;
  /** The network details that `get_network_status` reports. */
  readonly network: NetworkFacts;
  /** Returns the document that describes the network's tokens. @throws RpcError */
  readonly tokenMetadata: () => Promise<TokenMetadata>;
}

export interface NetworkFacts {
  /** Whether the service runs without a connection to the network. */
  readonly offline?: boolean;
  readonly chainId: string;
  /** The URIs of the consensus nodes. */
  readonly peers: readonly string[];
  /** The URLs of the block archives. */
  readonly txSources: readonly string[];
}
