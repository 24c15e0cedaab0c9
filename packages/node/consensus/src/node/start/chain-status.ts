import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import type { Consensus } from "./join-consensus.ts";
import type { NodeParts } from "./node-parts.ts";

/** Returns a validator's position on the chain. It is not ready whenever its client port reports NOT_SERVING. */
export function readChainStatus(parts: NodeParts, { worker }: Consensus): ChainStatus {
  const { store } = parts.options;
  const servedBlocks = store.blockCount();
  const { highestPeerBlock } = worker.status;
  const waitsForPeers = !parts.quorum.hasQuorum || (worker.isStalled && !worker.isBehind);
  return {
    servedBlocks,
    sourceBlocks: servedBlocks + store.deferred.count(),
    networkBlocks: highestPeerBlock === undefined ? undefined : highestPeerBlock + 1n,
    waitingFor: waitsForPeers ? "validators" : worker.isBehind ? "archives" : undefined,
    notReadyReason: worker.isServing ? undefined : explainNotServing(parts, worker),
  };
}

/** Returns the reason why a node reports NOT_SERVING. */
export function explainNotServing(
  { forkCheck, signerCheck, quorum }: NodeParts,
  worker: Consensus["worker"],
): string {
  if (forkCheck.isForked) return "forked";
  if (worker.isHalted) return "halted";
  if (worker.isBehind) return "catchingUp";
  if (signerCheck.isIsolated) return "unknownKeys";
  if (worker.waitReason !== undefined) return "storedVotes";
  if (!quorum.hasQuorum) return "noQuorum";
  return worker.isStalled ? "stalled" : "notVoting";
}
