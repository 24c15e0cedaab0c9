import type { EnclaveSite } from "@mobilecoin-ts/enclave";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { ListenAddress, Logger, MetricsRegistry, Sleep } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";

/** The options for an ingest server. The defaults match the reference implementation (06 section 2.7.1). */
export interface IngestServerOptions {
  /** The responder id (`host:port`) by which peers identify this server. */
  readonly localNodeId: string;
  /** The listen address for operators. */
  readonly clientListen: ServiceUri | Omit<ListenAddress, "kind">;
  /** The listen address for peers. Restrict access to the cluster. */
  readonly peerListen: ServiceUri | Omit<ListenAddress, "kind">;
  /**
   * The cluster's token, which operators and peers need in order to change this server's state. Without one, only a
   * loopback listener accepts such calls. The value `off` accepts every caller.
   */
  readonly adminToken?: string | undefined;
  /** The URIs of all servers in the cluster, including this one. Defaults to this server only. */
  readonly peers?: readonly ServiceUri[];
  /** The source of blocks. The caller is responsible for closing both it and the database. */
  readonly blocks: BlockProvider;
  readonly database: RecoveryDatabase;
  readonly enclave: EnclaveSite;
  /** The number of additional enclave threads that process outputs. Defaults to 0. */
  readonly enclaveWorkers?: number;
  /** The directory that stores the enclave bundle. Defaults to a temporary directory. */
  readonly bundleFolder?: string;
  /** The file that persists the sealed ingress key and the server state. If omitted, nothing survives a restart. */
  readonly stateFile?: string;
  /**
   * Starts with a new key if the saved one cannot be unsealed, even if it is published. The caller must then report the
   * old key as lost. Use this only for development networks.
   */
  readonly discardsUnusableKey?: boolean;
  /** The report id that appears in users' addresses. Defaults to an empty string. */
  readonly fogReportId?: string;
  /** The number of outputs after which the egress key is rotated. Defaults to 16,777,216. */
  readonly userCapacity?: number;
  /** The maximum number of outputs per enclave call. Defaults to 100,000. */
  readonly maxTransactions?: number;
  /** The number of blocks for which a report is valid. Defaults to 10. */
  readonly pubkeyExpiryWindow?: bigint;
  /**
   * Whether the active server holds a lease in the database, and a backup takes over if it fails. Set it on every server
   * in the cluster. Defaults to false.
   */
  readonly automaticFailover?: boolean;
  /** @internal The time without a heartbeat after which a backup takes over. Defaults to 15 s. */
  readonly leaseTimeoutMs?: number;
  /** The interval between peer checks. Defaults to 60 s. */
  readonly peerCheckupPeriodMs?: number;
  /** How long to wait for a block's timestamp before logging a warning. Defaults to 5 s. */
  readonly watcherTimeoutMs?: number;
  /** The interval between polls for a new block. Defaults to 50 ms. */
  readonly pollIntervalMs?: number;
  /** @internal Replaces the timer between polls, so that an idle server can sleep until the next block. */
  readonly pollSleep?: Sleep;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
  /**
   * Called if the enclave exits, its user table breaks, or the state cannot be saved or belongs to another database. The
   * caller must still close the server.
   */
  readonly onFatal?: (error: unknown) => void;
  /** Aborts startup while it is waiting for attestation evidence. */
  readonly signal?: AbortSignal;
}

/**
 * The default number of outputs per egress key. Each rotation adds an invocation that phones query forever, so the table
 * is large: it grows to 2.5 GiB as its pages are first used.
 */
export const DEFAULT_USER_CAPACITY: number = 2 ** 24;
