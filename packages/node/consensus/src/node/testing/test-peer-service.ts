import { createClient, createRouterTransport } from "@connectrpc/connect";
import { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import { vi } from "vitest";
import type { ConsensusMessage } from "../../messages/index.ts";
import { messageIntake } from "../services/peer/message-intake.ts";
import type { PeerServiceOptions } from "../services/peer/options.ts";
import { addPeerService } from "../services/peer/peer-service.ts";
import { txContext } from "./tx-context.ts";

const NO_BYTES = new Uint8Array(0);

/** Returns the peer service of a node that has peers `b` and `c` and knows every transaction except number 9. */
export function testPeerService(parts: Partial<PeerServiceOptions> = {}) {
  const worker = {
    receive: vi.fn<PeerServiceOptions["worker"]["receive"]>(() => true),
    receiveAgain: vi.fn<PeerServiceOptions["worker"]["receiveAgain"]>(),
    highestIssuedMessage: undefined as ConsensusMessage | undefined,
  };
  const enclave = {
    peerTxPropose: vi.fn(async () => ({ aad: NO_BYTES, contexts: [txContext(1), txContext(2)] })),
  };
  const accept = vi.fn<PeerServiceOptions["accept"]>(async () => undefined);
  const heardFrom = vi.fn();
  const pollSoon = vi.fn();
  const txManager = {
    arriving: <T>(reading: Promise<T>) => reading,
    lengthOf: () => 1000,
    missing: (hashes: readonly Uint8Array[]) =>
      hashes.filter((hash) => hash.join() === txContext(9).txHash.join()),
    encryptForPeer: async (hashes: readonly Uint8Array[], aad: Uint8Array, channelId: Uint8Array) => ({
      aad,
      channelId,
      data: Uint8Array.of(hashes.length),
    }),
  };
  const options: PeerServiceOptions = {
    enclave,
    store: { blockCount: () => 7n },
    txManager,
    worker,
    peers: { has: (address) => /^[bc]\./.test(address), isBlocked: () => false, heardFrom, pollSoon },
    signerCheck: { hasUnknownKey: ({ responderId }) => responderId === "strange.test:8443" },
    accept,
    ...parts,
  };
  const intake = messageIntake(options);
  const transport = createRouterTransport((router) => addPeerService(router, options, intake));
  return {
    client: createClient(ConsensusPeerAPI, transport),
    intake,
    worker,
    enclave,
    accept,
    heardFrom,
    pollSoon,
  };
}
