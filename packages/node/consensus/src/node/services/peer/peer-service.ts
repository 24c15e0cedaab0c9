import type { ConnectRouter } from "@connectrpc/connect";
import { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import { getLatestMsg } from "./get-latest-msg.ts";
import { getTxs } from "./get-txs.ts";
import type { MessageIntake } from "./message-intake.ts";
import type { PeerServiceOptions } from "./options.ts";
import { peerTxPropose } from "./peer-tx-propose.ts";
import { sendConsensusMsg } from "./send-consensus-msg.ts";

/** Registers `consensus_peer.ConsensusPeerAPI` (04 section 2.9.3). */
export function addPeerService(
  router: ConnectRouter,
  options: PeerServiceOptions,
  messages: MessageIntake,
): void {
  router.service(ConsensusPeerAPI, {
    peerTxPropose: peerTxPropose(options),
    sendConsensusMsg: sendConsensusMsg(messages),
    getLatestMsg: getLatestMsg(options),
    getTxs: getTxs(options),
  });
}
