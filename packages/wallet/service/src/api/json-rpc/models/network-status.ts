import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  decimal,
  described,
  listOf,
  mapOf,
  object,
  text,
  type WrittenBy,
} from "../../shared/values/results.ts";
import type { MethodContext } from "../method.ts";

const fields = {
  networkBlockHeight: described(decimal, about.networkBlockHeight),
  localBlockHeight: described(decimal, about.localBlockHeight),
  localNumTxos: described(decimal, "The number of outputs in the ledger."),
  fees: described(mapOf(decimal), "The minimum fee of a transaction, in smallest units by token id."),
  blockVersion: described(decimal, about.blockVersion),
  maxTombstoneBlocks: described(
    decimal,
    "The largest number of blocks by which a transaction's tombstone block may be ahead of the ledger.",
  ),
  networkInfo: described(
    object({
      offline: described(bool, "Whether the service runs without a connection to the network."),
      chainId: described(text, "The network's name, which the nodes check in each request."),
      peers: described(listOf(text), "The URIs of the consensus nodes."),
      txSources: described(listOf(text), "The URLs of the block archives."),
    }),
    "The service's connection settings.",
  ),
};

export const networkStatusModel = object(fields);

/** Returns the block counts of the network and of the local ledger. Clients detect offline mode by a network height of 0. */
export function blockHeights({ engine: { heights }, facts }: MethodContext) {
  return {
    networkBlockHeight: facts.network.offline ? 0n : heights.network,
    localBlockHeight: heights.local,
  };
}

/** Queries the current state of the network. @throws SdkError `NodeUnavailable` */
export async function networkStatus({ engine, facts }: MethodContext): Promise<WrittenBy<typeof fields>> {
  const { blockCount, txOutCount, minimumFees, blockVersion } = await engine.networkState();
  const { offline = false } = facts.network;
  return {
    networkBlockHeight: offline ? 0n : blockCount,
    localBlockHeight: engine.heights.local,
    localNumTxos: txOutCount,
    fees: minimumFees,
    blockVersion,
    maxTombstoneBlocks: MAX_TOMBSTONE_BLOCKS,
    networkInfo: { ...facts.network, offline },
  };
}
