import type { HandlerContext, ServiceImpl } from "@connectrpc/connect";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import type { BlockchainConfig } from "../../../config/blockchain-config.ts";
import type { ConsensusValue } from "../../../messages/index.ts";
import type { ConsensusEnclave } from "../../consensus-enclave.ts";
import type { MintManager } from "../../mint-manager.ts";
import type { NodeLog } from "../../node-log.ts";
import type { NodeMetrics } from "../../node-metrics.ts";
import type { TxManager } from "../../tx-manager.ts";
import type { ByzantineLedger } from "../../worker/byzantine-ledger.ts";

/** The keys and ids that `GetNodeConfig` returns. */
export interface NodeIdentity {
  readonly mintingTrustRoot: Uint8Array;
  readonly blockSigningKey: Uint8Array;
  readonly messageSigningKey: Uint8Array;
  readonly peerResponderId: string;
  readonly clientResponderId: string;
}

export interface ClientServiceOptions {
  readonly enclave: Pick<ConsensusEnclave, "clientTxPropose" | "clientDiscard">;
  readonly store: Pick<LedgerStore, "blockCount" | "activeMintConfigs">;
  readonly txManager: Pick<TxManager, "insert" | "refusalOf">;
  readonly mintManager: Pick<MintManager, "refusalOfMintConfigTx" | "refusalOfMintTx">;
  readonly worker: Pick<ByzantineLedger, "pendingValues" | "acceptsTransactions">;
  readonly config: BlockchainConfig;
  readonly identity: NodeIdentity;
  readonly checkChainId: (call: HandlerContext) => void;
  readonly authenticate: (call: HandlerContext) => unknown;
  /** Submits a validated value to the worker, and broadcasts it to peers if it is a transaction. */
  readonly submit: (value: ConsensusValue) => void;
  readonly trackedSessions: number;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
}

/** The handler type for one of the service's RPCs. */
export type ClientRpc<Name extends keyof ServiceImpl<typeof ConsensusClientAPI>> = ServiceImpl<
  typeof ConsensusClientAPI
>[Name];

/** Returns the block count and block version to include in a response. */
export function standing({ store, config }: Pick<ClientServiceOptions, "store" | "config">) {
  return { blockCount: store.blockCount(), blockVersion: config.blockVersion };
}
