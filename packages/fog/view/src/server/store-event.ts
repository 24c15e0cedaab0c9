import type { UserEvent } from "@mobilecoin-ts/recovery";
import type { StoreEvent } from "../enclave-api/index.ts";

/** Converts a recovery database event to the enclave's format. */
export function storeEventOf(event: UserEvent): StoreEvent {
  const { id } = event;
  switch (event.kind) {
    case "newInvocation": {
      const { invocation: invocationId, egressPublicKey: publicKey, rngVersion: version, startBlock } = event;
      return {
        id,
        event: { case: "rng", value: { invocationId, egressKey: { publicKey, version }, startBlock } },
      };
    }
    case "decommissioned": {
      const { invocation: invocationId, lastIngestedBlock: lastBlock } = event;
      return { id, event: { case: "endedInvocation", value: { invocationId, lastBlock } } };
    }
    case "missingBlocks": {
      const { startBlock, endBlock } = event;
      return { id, event: { case: "missedBlocks", value: { startBlock, endBlock } } };
    }
  }
}
