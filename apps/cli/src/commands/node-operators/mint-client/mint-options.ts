/** The signing options of the `mobilecoin mint-client` subcommands. */
export interface SigningOptions {
  readonly signingKey: readonly string[];
  readonly signature: readonly string[];
}

export interface NodeOptions {
  readonly node: string;
  readonly chainId: string;
}

/** The transaction prefix fields that both kinds of mint transaction share. */
interface PrefixOptions {
  /** The nonce, as 128 hex digits. */
  readonly nonce?: string;
  readonly tombstone?: bigint;
}

export interface ConfigOptions extends PrefixOptions {
  readonly mintConfigTxFile: string;
}

/** The options for fetching and verifying the ingress key of a Fog recipient. */
export interface FogOptions {
  /** The SIGSTRUCT file of the ingest enclave. */
  readonly fogIngestEnclaveCss?: string;
  readonly attestationRoot?: string;
  readonly chainId?: string;
}

export interface MintOptions extends PrefixOptions, FogOptions {
  readonly recipient: string;
  readonly tokenId: bigint;
  readonly amount: bigint;
}

export interface GenerateOptions extends SigningOptions {
  readonly out: string;
  readonly tombstoneFromNode?: string;
  readonly chainId: string;
  readonly overwrite?: boolean;
}

export interface TxFileOptions {
  readonly txFile: string;
}

export interface ReviewOptions extends TxFileOptions {
  /** The address code that the transaction must mint to. */
  readonly recipient?: string;
}

/** The options of `check-sig`: either a transaction file, or a hash and one signature. */
export interface CheckOptions {
  readonly txFile?: string;
  /** The signed hash, as 64 hex digits. */
  readonly hash?: string;
  readonly signature?: string;
  readonly publicKey: readonly string[];
}

export interface SignOptions extends ReviewOptions, SigningOptions {
  readonly yes?: boolean;
  readonly out?: string;
  readonly overwrite?: boolean;
}

export interface SubmitOptions extends NodeOptions {
  readonly txFile: readonly string[];
}

export interface GovernorsOptions {
  readonly tokens: string;
  readonly signingKey: string;
  readonly outputJson?: string;
  readonly overwrite?: boolean;
}
