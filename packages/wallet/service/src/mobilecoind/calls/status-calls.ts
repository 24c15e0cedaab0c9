import { equalBytes } from "@mobilecoin-ts/crypto";
import { txOutHash, validateConfirmationNumber } from "@mobilecoin-ts/transaction";
import { TxStatus } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import type { LedgerReads } from "../../engine/ledger-reads.ts";
import type { Daemon } from "../daemon.ts";
import { invalidArgument } from "../errors.ts";
import type { Calls } from "./calls.ts";

/** Returns the handlers that report the status of a payment (03 section 2.16.8). */
export function statusCalls(daemon: Daemon) {
  return {
    async getTxStatusAsSender({ senderTxReceipt, receiverTxReceiptList }) {
      const { keyImageList = [], tombstone = 0n } = senderTxReceipt ?? {};
      if (keyImageList.length === 0) throw invalidArgument("sender_receipt.key_image_list");
      if (tombstone === 0n) throw invalidArgument("sender_receipt.tombstone");
      if (receiverTxReceiptList.length === 0) {
        throw invalidArgument("receiver_receipt.receiver_tx_receipt_list");
      }
      const { ledger, heights } = (await daemon.opened()).engine;
      const keyImages = keyImageList.map(({ data }) => data);
      const publicKeys = receiverTxReceiptList.map(
        ({ txPublicKey }) => txPublicKey?.data ?? new Uint8Array(0),
      );
      const blocks = new Set<bigint>();
      for (const publicKey of publicKeys) {
        const block = await ledger.blockOfTxOut(publicKey);
        if (block !== undefined) blocks.add(block);
      }
      const [block] = blocks;
      if (block === undefined) {
        const isSpent = await anySpent(ledger, keyImages);
        return { status: isSpent ? TxStatus.TransactionFailureKeyImageAlreadySpent : TxStatus.Unknown };
      }
      if (blocks.size > 1) return { status: TxStatus.PublicKeysInDifferentBlocks };
      const spent = (await ledger.block(block)).keyImages;
      const found = keyImages.filter((keyImage) => spent.some((other) => equalBytes(other, keyImage)));
      if (found.length === keyImages.length) return { status: TxStatus.Verified };
      if (found.length > 0) return { status: TxStatus.TransactionFailureKeyImageBlockMismatch };
      return { status: heights.local >= tombstone ? TxStatus.TombstoneBlockExceeded : TxStatus.Unknown };
    },

    async getTxStatusAsReceiver({ receipt, monitorId }) {
      const { txOutHash: hash, tombstone = 0n, txPublicKey, confirmationNumber } = receipt ?? {};
      if (hash?.length !== 32) throw invalidArgument("receipt.tx_out_hash");
      if (tombstone === 0n) throw invalidArgument("receipt.tombstone");
      const { engine, monitors } = await daemon.opened();
      const publicKey = txPublicKey?.data ?? new Uint8Array(0);
      if (!(await hasTxOut(engine.ledger, publicKey, hash))) {
        const isOver = engine.heights.local >= tombstone;
        return { status: isOver ? TxStatus.TombstoneBlockExceeded : TxStatus.Unknown };
      }
      if (monitorId.length === 0) return { status: TxStatus.Verified };
      if (monitorId.length !== 32) throw invalidArgument("monitor_id");
      const { viewPrivateKey } = monitors.keyOf(monitors.get(monitorId));
      if (confirmationNumber?.length !== 32) throw invalidArgument("receipt.confirmation_number");
      const isValid = validateConfirmationNumber(confirmationNumber, publicKey, viewPrivateKey);
      return { status: isValid ? TxStatus.Verified : TxStatus.InvalidConfirmationNumber };
    },
  } satisfies Calls;
}

async function anySpent(ledger: LedgerReads, keyImages: readonly Uint8Array[]): Promise<boolean> {
  for (const keyImage of keyImages) {
    if ((await ledger.spentIn(keyImage)) !== undefined) return true;
  }
  return false;
}

/** Returns whether the ledger has the output with this public key and hash. */
async function hasTxOut(ledger: LedgerReads, publicKey: Uint8Array, hash: Uint8Array): Promise<boolean> {
  const block = await ledger.blockOfTxOut(publicKey);
  if (block === undefined) return false;
  const { outputs } = await ledger.block(block);
  return outputs.some(
    (txOut) => equalBytes(txOut.publicKey, publicKey) && equalBytes(txOutHash(txOut), hash),
  );
}
