import type { Interceptor } from "@connectrpc/connect";
import type { QuotingProvider, SealedKeyFile } from "@mobilecoin-ts/enclave";
import type { Block } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { Authenticator, CorsPolicy, Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { BlockchainConfig } from "../config/blockchain-config.ts";
import type { ResolvedNetwork } from "../config/network-config.ts";
import type { ConsensusEnclave } from "./consensus-enclave.ts";

export interface ConsensusNodeOptions {
  readonly chainId: string;
  /** The `host:port` that peers use to connect to this node. */
  readonly peerResponderId: string;
  /** The `host:port` that clients use to connect to this node. */
  readonly clientResponderId: string;
  /** The Ed25519 seed (32 bytes) of the key that signs consensus messages and block metadata. */
  readonly messageSigningSeed: Uint8Array;
  readonly network: ResolvedNetwork;
  /** The URLs of the peers' archives, from which the node fetches block contents to catch up. */
  readonly txSourceUrls: readonly string[];
  readonly config: BlockchainConfig;
  /** The node's ledger, which must contain at least the origin block. The caller is responsible for closing it. */
  readonly store: LedgerStore;
  /** The node's enclave, started but not yet initialized. The caller is responsible for closing it. */
  readonly enclave: ConsensusEnclave;
  /** The number of validation threads in the enclave, in addition to its main thread. Defaults to 0. */
  readonly enclaveWorkers?: number;
  /** The provider that turns the enclave's reports into attestation evidence. */
  readonly quoting: QuotingProvider;
  readonly sealedKeyFile: SealedKeyFile;
  /** The recipient of fees. Defaults to the network's standard recipient. */
  readonly feeRecipient?: { readonly viewPublicKey: Uint8Array; readonly spendPublicKey: Uint8Array };
  readonly mintingTrustRoot?: Uint8Array;
  readonly peerListenUri: ServiceUri;
  readonly clientListenUri: ServiceUri;
  readonly adminListenUri?: ServiceUri;
  /** The authenticator for the client listener. By default, any client can call it. */
  readonly authenticator?: Authenticator;
  /** The web origins that can call the client listener. By default, none can. */
  readonly cors?: CorsPolicy;
  /** The interceptors that wrap each call to the client listener. */
  readonly clientInterceptors?: readonly Interceptor[];
  readonly trackedSessions?: number;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  /** A custom source of timestamps and intervals. Its `now` must return milliseconds since the Unix epoch. */
  readonly clock?: Clock;
  readonly behindGraceMs?: number;
  /** The index of the last block. Once the ledger has it, the node rejects transactions and casts no later vote. */
  readonly haltAtBlock?: bigint | undefined;
  /** Whether the node has voted before and has lost its disk. It then waits before it votes, unless it has stored votes. */
  readonly lostVotes?: boolean | undefined;
  /** The directory in which to log all consensus messages (see `ScpLog`). By default, they are not logged. */
  readonly scpLogFolder?: string;
  /** Returns the configuration to include in the admin service's `GetInfo` response. */
  readonly describeConfig?: () => object;
  readonly onBlock?: (block: Block) => void;
  /** A signal that aborts startup while the node is waiting for its first attestation evidence. */
  readonly signal?: AbortSignal;
  /** Called when the node cannot continue. The caller must then close it. */
  readonly onFatal: (error: unknown) => void;
}
