import type { LastBlockInfo } from "@mobilecoin-ts/connection";
import type { Network } from "@mobilecoin-ts/sdk";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Advice } from "../health/advice.ts";
import type { Sample } from "../health/samples.ts";
import type { Findings } from "./findings.ts";
import type { Protocol } from "./observations.ts";
import type { Secrets } from "./secrets.ts";

/** The settings that apply to the checks of all running servers. */
export interface CheckSettings {
  readonly chainId?: string | undefined;
  /** The network description that wallets use. Without it, any enclave and any Fog authority are accepted. */
  readonly network?: Network | undefined;
  /** The deadline for each call. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
  readonly secrets?: Secrets;
}

/** The check of one running server. */
export interface ServerCheck extends CheckSettings {
  /** The findings for this server only. */
  readonly findings: Findings;
  /** The server's address, without credentials. */
  readonly about: string;
  /** The transport to a service. Defaults to gRPC. */
  readonly protocol?: Protocol;
  /** Whether only ledger sync uses this node, so that no wallet attests it. */
  readonly isQuorumOnly?: boolean;
}

/** A gRPC service, or the base URL of an HTTP server without credentials. */
export type Server = ServiceUri | URL;

export interface ServerResult {
  readonly server: Server;
  readonly about: string;
  readonly findings: Findings;
  readonly state: ServerState;
}

/** The properties of a server that are compared with those of other servers. */
export interface ServerState {
  readonly height?: Height;
  /** The metrics of an admin port, on which the declared conditions are evaluated. */
  readonly samples?: readonly Sample[];
  readonly chain?: Chain | undefined;
  readonly lastBlock?: LastBlockInfo;
  /** Whether no call to the service succeeded. */
  readonly isSilent?: boolean;
  /** Whether the server or its proxy does not expose the gRPC health check. */
  readonly lacksHealthCheck?: boolean;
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

/** A consensus node's blocks. Ids are in hex. */
export interface Chain {
  readonly lastIndex: bigint;
  /** The id of the last block, if the node reports it on a port that serves no other blocks. */
  readonly lastId?: string;
  /** Returns the available ids of the given blocks, by index. The indexes include `lastIndex`. */
  readIds(indexes: readonly bigint[], settings: CheckSettings): Promise<ReadonlyMap<bigint, string>>;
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
  readonly advice: Advice;
  /** Whether the server reports its position in metrics, so that the declared conditions judge its lag. */
  readonly hasConditions?: boolean;
}

/** An ingest server's role and keys. Keys are in hex. */
interface IngestState {
  readonly isActive: boolean;
  readonly key: string;
  /** The keys in the server's database that still have blocks to scan. */
  readonly publishedKeys: readonly string[];
}
