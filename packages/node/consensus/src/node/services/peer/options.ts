import type { ServiceImpl } from "@connectrpc/connect";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import type { TxContext } from "../../../enclave-api/index.ts";
import type { TxProposeAad } from "../../../messages/index.ts";
import type { ConsensusEnclave } from "../../consensus-enclave.ts";
import type { Peers } from "../../peers/peers.ts";
import type { TxManager } from "../../tx-manager.ts";
import type { ByzantineLedger } from "../../worker/byzantine-ledger.ts";
import type { SignerCheck } from "../../worker/signer-check.ts";

export interface PeerServiceOptions {
  readonly enclave: Pick<ConsensusEnclave, "peerTxPropose">;
  readonly store: Pick<LedgerStore, "blockCount">;
  readonly txManager: Pick<TxManager, "arriving" | "missing" | "lengthOf" | "encryptForPeer">;
  readonly worker: Pick<ByzantineLedger, "receive" | "receiveAgain" | "highestIssuedMessage">;
  readonly peers: Pick<Peers, "has" | "isBlocked" | "heardFrom" | "pollSoon">;
  readonly signerCheck: Pick<SignerCheck, "hasUnknownKey">;
  /** Accepts a transaction from a peer. It never throws. */
  readonly accept: (context: TxContext, route: TxProposeAad | undefined) => Promise<void>;
}

/** The handler type for one of the service's RPCs. */
export type PeerRpc<Name extends keyof ServiceImpl<typeof ConsensusPeerAPI>> = ServiceImpl<
  typeof ConsensusPeerAPI
>[Name];
