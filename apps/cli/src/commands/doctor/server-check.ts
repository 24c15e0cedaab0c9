import type { Network } from "@mobilecoin-ts/sdk";
import type { Findings } from "./findings.ts";

/** The default deadline for each call, in seconds. */
export const DEFAULT_TIMEOUT_SECONDS = 5;

/** The settings that apply to the checks of all running servers. */
export interface CheckSettings {
  readonly chainId?: string | undefined;
  /** The network description that wallets use. Without it, any enclave and any Fog authority are accepted. */
  readonly network?: Network | undefined;
  /** The deadline for each call. */
  readonly timeoutMs: number;
}

/** The check of one running server. */
export interface ServerCheck extends CheckSettings {
  /** The findings for this server only. */
  readonly findings: Findings;
  /** The server's address, without credentials. */
  readonly about: string;
}

/** The properties of a server that are compared with those of other servers. */
export interface ServerState {
  readonly height?: Height;
  /** The block count at which each published Fog report expires, by report id. */
  readonly reportExpiries?: ReadonlyMap<string, bigint>;
  /** The settings that all consensus nodes in a network must share, as comparable strings. */
  readonly rules?: Readonly<Record<string, string>>;
  readonly ingest?: IngestState;
  /** Whether an ingest server holds each published key, by key in hex, according to its metrics. */
  readonly heldKeys?: ReadonlyMap<string, boolean>;
  /** Whether a wallet service holds its store or is waiting for it. */
  readonly walletRole?: "active" | "standby";
  /** Whether the server reported that it is not ready, which a healthy server may do briefly. */
  readonly isUnready?: boolean;
}

/** A server's progress through the blockchain. */
export interface Height {
  /** The server's name in a finding, such as `the node`. */
  readonly subject: string;
  /** The number of blocks that the server has processed. */
  readonly blockCount: bigint;
  /** The number of blocks that the server knows to exist, if it reports that separately. */
  readonly knownBlockCount?: bigint;
  /** The suggested fix if the server is behind. */
  readonly advice: string;
}

/** An ingest server's role and keys. Keys are in hex. */
interface IngestState {
  readonly isActive: boolean;
  readonly key: string;
  /** The keys in the server's database that still have blocks to scan. */
  readonly publishedKeys: readonly string[];
}
