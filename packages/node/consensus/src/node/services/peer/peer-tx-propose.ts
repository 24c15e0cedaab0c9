import { attestationRefusal } from "@mobilecoin-ts/enclave/grpc";
import { decodeTxProposeAad, type TxProposeAad } from "../../../messages/index.ts";
import { internalError } from "./internal-error.ts";
import type { PeerRpc, PeerServiceOptions } from "./options.ts";

/** The maximum number of acknowledged peer messages whose transactions have not been validated yet. */
const MAX_AHEAD = 64;

/** Handles `PeerTxPropose`, which receives transactions that a peer validated and encrypted for this enclave. */
export function peerTxPropose({
  enclave,
  store,
  txManager,
  accept,
}: Pick<PeerServiceOptions, "enclave" | "store" | "txManager" | "accept">): PeerRpc<"peerTxPropose"> {
  const unchecked: Promise<unknown>[] = [];
  return async ({ aad, channelId, data }) => {
    const route = routeOf(aad);
    const reading = enclave.peerTxPropose({ aad, channelId, data }).then(({ contexts }) => ({
      checked: Promise.all(contexts.map((context) => accept(context, route))),
    }));
    const { checked } = await txManager.arriving(reading).catch((error: unknown) => {
      throw attestationRefusal(error) ?? internalError(error);
    });
    // Respond before validation so that the peer can send its next batch, but apply backpressure if the backlog grows.
    if (unchecked.push(checked) > MAX_AHEAD) await unchecked.shift();
    return { blockCount: store.blockCount() };
  };
}

/**
 * Decodes a transaction's route. Returns undefined if the route is malformed, in which case the transaction is treated
 * as a local submission.
 */
function routeOf(aad: Uint8Array): TxProposeAad | undefined {
  try {
    return decodeTxProposeAad(aad);
  } catch {
    return undefined;
  }
}
