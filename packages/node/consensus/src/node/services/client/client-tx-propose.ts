import { bytesToHex, releaseBytes } from "@mobilecoin-ts/crypto";
import { LruSet } from "@mobilecoin-ts/runtime";
import { ProposeTxResult } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { toProposeRejection } from "../../enclave-failure.ts";
import { NodeError } from "../../error.ts";
import { type ClientRpc, type ClientServiceOptions, standing } from "./options.ts";
import { unavailableError } from "./serving.ts";
import { statusOf } from "./status-of.ts";

const CHANNEL_ID_LENGTH = 64;

/**
 * The maximum total size of the requests that wait for the enclave, in bytes. The listener's limit does not cover a
 * request whose client has cancelled it.
 */
const MAX_QUEUED_BYTES = 64 * 2 ** 20;

/** Handles `ClientTxPropose`, which validates an encrypted transaction and submits it to consensus. */
export function clientTxPropose(options: ClientServiceOptions): ClientRpc<"clientTxPropose"> {
  const { enclave, txManager, metrics, log } = options;
  const sessions = new LruSet(options.trackedSessions);
  let queuedBytes = 0;
  /** Runs an enclave call if the queue has room. Otherwise, the client has to attest again after the error. */
  const enqueue = async <T>(bytes: number, call: () => Promise<T>): Promise<T> => {
    if (queuedBytes + bytes > MAX_QUEUED_BYTES)
      throw new NodeError("OverCapacity", "too many transactions are waiting for the enclave");
    queuedBytes += bytes;
    return call().finally(() => {
      queuedBytes -= bytes;
    });
  };
  return async ({ aad, channelId, data }, context) => {
    // The request has not been validated yet. Track only ids of the right length, so that callers cannot exhaust
    // memory.
    if (channelId.length === CHANNEL_ID_LENGTH) sessions.add(bytesToHex(channelId));
    metrics.count("add_tx_initiated");
    options.checkChainId(context);
    options.authenticate(context);
    const message = { aad, channelId, data };
    const bytes = aad.length + channelId.length + data.length;
    const unavailable = unavailableError(options);
    if (unavailable !== undefined) {
      // The cipher's counter must still stay synchronized with the client's.
      await enqueue(bytes, () => enclave.clientDiscard(message)).catch((error: unknown) => {
        throw statusOf(error);
      });
      throw unavailable;
    }
    try {
      const txContext = await enqueue(bytes, () => enclave.clientTxPropose(message));
      // Both copies would otherwise outlive validation, after which only a full garbage collection frees them.
      releaseBytes(data);
      await txManager.insert(txContext);
      releaseBytes(txContext.locallyEncryptedTx);
      const rejected = txManager.refusalOf(txContext.txHash);
      if (rejected !== undefined) throw new NodeError("TransactionRefused", rejected, { result: rejected });
      options.submit({ kind: "txHash", hash: txContext.txHash });
      metrics.count("add_tx");
      return standing(options);
    } catch (error) {
      const rejection = toProposeRejection(error);
      if (rejection === undefined) throw statusOf(error);
      metrics.countRejection(rejection.result);
      log.debug({ result: rejection.result }, "rejected a proposed transaction");
      return { ...standing(options), result: ProposeTxResult[rejection.result], errMsg: rejection.message };
    }
  };
}
