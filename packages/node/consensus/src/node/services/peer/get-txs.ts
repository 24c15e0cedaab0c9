import { Code, ConnectError } from "@connectrpc/connect";
import { countThatFits, MAX_TXS_BYTES_HEADER } from "../../peers/tx-messages.ts";
import { internalError } from "./internal-error.ts";
import type { PeerRpc, PeerServiceOptions } from "./options.ts";

const TX_HASH_LENGTH = 32;

/** The maximum number of hashes in a request. The reference requests 100 at a time. */
const MAX_TX_HASHES = 1000;

/**
 * Handles `GetTxs`, which returns the requested transactions encrypted for the peer's enclave, or the hashes of any
 * that are missing.
 */
export function getTxs({ txManager }: Pick<PeerServiceOptions, "txManager">): PeerRpc<"getTxs"> {
  return async ({ channelId, txHashes }, { requestHeader }) => {
    if (txHashes.length > MAX_TX_HASHES || txHashes.some(({ length }) => length !== TX_HASH_LENGTH)) {
      throw new ConnectError("tx_hash: ", Code.InvalidArgument);
    }
    const missing = txManager.missing(txHashes);
    if (missing.length > 0) return { payload: { case: "txHashesNotInCache", value: { txHashes: missing } } };
    const maxBytes = Number(requestHeader.get(MAX_TXS_BYTES_HEADER) ?? Number.POSITIVE_INFINITY);
    const lengths = txHashes.map((txHash) => txManager.lengthOf(txHash));
    const fitting = txHashes.slice(0, countThatFits(lengths, maxBytes));
    try {
      const value = await txManager.encryptForPeer(fitting, new Uint8Array(0), channelId);
      return { payload: { case: "success", value } };
    } catch (error) {
      throw internalError(error);
    }
  };
}
