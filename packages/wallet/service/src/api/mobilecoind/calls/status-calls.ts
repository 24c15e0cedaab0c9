import { equalBytes } from "@mobilecoin-ts/crypto";
import { findLifetime } from "@mobilecoin-ts/sdk/internal";
import { txOutHash, validateConfirmationNumber } from "@mobilecoin-ts/transaction";
import { TxStatus } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { findOutcome } from "../../../engine/payments/removed-payments.ts";
import type { TransactionLog, WalletEngine } from "../../../model/engine.ts";
import { invalidArgument } from "../../shared/grpc-errors.ts";
import { call, rpc } from "./calls.ts";

interface SenderReceipt {
  readonly publicKeys: readonly Uint8Array[];
  readonly keyImages: readonly Uint8Array[];
  readonly tombstone: bigint;
}

const SENDER_NOTES = [
  "The result is the [status of the whole payment](#receipts). A failed payment is `TransactionFailureKeyImageAlreadySpent` if one of its inputs is spent. Otherwise, it is `Unknown` until the tombstone block, and then `TombstoneBlockExceeded`.",
];

const RECEIVER_NOTES = [
  "The result is the [status of the whole payment](#receipts). A failed payment is `Unknown` until the tombstone block, and then `TombstoneBlockExceeded`.",
];

/**
 * The methods that report the status of a payment. A receipt of one of the service's payments has the status of
 * that payment, even if its transaction was replaced, and reveals nothing to Fog's operator. Any other receipt is looked
 * up in the ledger (03 section 2.16.8).
 */
export const statusCalls = [
  call(
    rpc.getTxStatusAsSender,
    { scope: "read", notes: SENDER_NOTES },
    async ({ senderTxReceipt, receiverTxReceiptList }, daemon) => {
      const { keyImageList = [], tombstone = 0n } = senderTxReceipt ?? {};
      if (keyImageList.length === 0) throw invalidArgument("sender_receipt.key_image_list");
      if (tombstone === 0n) throw invalidArgument("sender_receipt.tombstone");
      if (receiverTxReceiptList.length === 0) {
        throw invalidArgument("receiver_receipt.receiver_tx_receipt_list");
      }
      const { engine } = await daemon.opened();
      const receipt = {
        publicKeys: receiverTxReceiptList.map(({ txPublicKey }) => txPublicKey?.data ?? new Uint8Array(0)),
        keyImages: keyImageList.map(({ data }) => data),
        tombstone,
      };
      const log = await engine.reads.findLogOfReceipt(receipt);
      if (log === undefined)
        return {
          status: await readUnlogged(engine, receipt.publicKeys, tombstone, () =>
            readSenderStatus(engine, receipt),
          ),
        };
      const hasLostInput = log.status === "failed" && (await hasSpentInput(engine, log));
      return {
        status: hasLostInput
          ? TxStatus.TransactionFailureKeyImageAlreadySpent
          : toStatus(engine, log, tombstone),
      };
    },
  ),
  call(
    rpc.getTxStatusAsReceiver,
    { scope: "read", notes: RECEIVER_NOTES },
    async ({ receipt, monitorId }, daemon) => {
      const { txOutHash: hash, tombstone = 0n, txPublicKey, confirmationNumber } = receipt ?? {};
      if (hash?.length !== 32) throw invalidArgument("receipt.tx_out_hash");
      if (tombstone === 0n) throw invalidArgument("receipt.tombstone");
      const { engine, monitors } = await daemon.opened();
      const publicKey = txPublicKey?.data ?? new Uint8Array(0);
      const log = await engine.reads.findLogOfReceipt({ publicKeys: [publicKey], txOutHash: hash });
      const status = log
        ? toStatus(engine, log, tombstone)
        : await readUnlogged(engine, [publicKey], tombstone, () =>
            readReceiverStatus(engine, publicKey, hash, tombstone),
          );
      if (status !== TxStatus.Verified || monitorId.length === 0) return { status };
      if (monitorId.length !== 32) throw invalidArgument("monitor_id");
      const { viewPrivateKey } = monitors.keyOf(monitors.get(monitorId));
      if (confirmationNumber?.length !== 32) throw invalidArgument("receipt.confirmation_number");
      const isValid = validateConfirmationNumber(confirmationNumber, publicKey, viewPrivateKey);
      return { status: isValid ? TxStatus.Verified : TxStatus.InvalidConfirmationNumber };
    },
  ),
];

/** Converts a payment's status. The API has no general failure, so a failure is reported once the receipt has expired. */
function toStatus({ heights }: WalletEngine, { status }: TransactionLog, tombstone: bigint): TxStatus {
  if (status === "succeeded") return TxStatus.Verified;
  return status === "failed" && heights.local >= tombstone
    ? TxStatus.TombstoneBlockExceeded
    : TxStatus.Unknown;
}

async function hasSpentInput({ reads }: WalletEngine, { inputs }: TransactionLog): Promise<boolean> {
  for (const { txoId: id } of inputs) if ((await reads.findTxo({ id }))?.status === "spent") return true;
  return false;
}

/** Returns the status of a receipt that has no log. Its payment may have been removed with its account, or lost in a restore. */
async function readUnlogged(
  engine: WalletEngine,
  publicKeys: readonly Uint8Array[],
  tombstone: bigint,
  readLedger: () => Promise<TxStatus>,
): Promise<TxStatus> {
  const outcome = await findOutcome(engine.records, publicKeys);
  if (outcome === "succeeded") return TxStatus.Verified;
  const status = await readLedger();
  if (status === TxStatus.Verified || status === TxStatus.Unknown) return status;
  return outcome === "pending" || (await engine.mayBeReplaced(publicKeys, tombstone))
    ? TxStatus.Unknown
    : status;
}

async function readSenderStatus(
  { ledger, heights }: WalletEngine,
  { publicKeys, keyImages, tombstone }: SenderReceipt,
): Promise<TxStatus> {
  const range = findLifetime(tombstone);
  // Look up the key images first. Otherwise, a transaction that lands between the lookups would appear to have failed.
  const spends: (bigint | undefined)[] = [];
  for (const keyImage of keyImages) spends.push(await ledger.spentIn(keyImage, undefined, range));
  const blocks = new Set<bigint>();
  for (const publicKey of publicKeys) {
    const block = await ledger.blockOfTxOut(publicKey, undefined, range);
    if (block !== undefined) blocks.add(block);
  }
  const [block] = blocks;
  if (block === undefined) {
    const isSpent = spends.some((spend) => spend !== undefined);
    return isSpent ? TxStatus.TransactionFailureKeyImageAlreadySpent : TxStatus.Unknown;
  }
  if (blocks.size > 1) return TxStatus.PublicKeysInDifferentBlocks;
  let found = 0;
  for (const [i, keyImage] of keyImages.entries())
    if ((spends[i] ?? (await ledger.spentIn(keyImage, block + 1n, range))) === block) found++;
  if (found === keyImages.length) return TxStatus.Verified;
  if (found > 0) return TxStatus.TransactionFailureKeyImageBlockMismatch;
  return heights.local >= tombstone ? TxStatus.TombstoneBlockExceeded : TxStatus.Unknown;
}

async function readReceiverStatus(
  { ledger, heights }: WalletEngine,
  publicKey: Uint8Array,
  hash: Uint8Array,
  tombstone: bigint,
): Promise<TxStatus> {
  // Read the height first, so that an expiry is based only on blocks that the lookup covers.
  const hasExpired = heights.local >= tombstone;
  const block = await ledger.blockOfTxOut(publicKey, undefined, findLifetime(tombstone));
  const outputs = block === undefined ? [] : (await ledger.blockOutputs(block)).outputs;
  if (outputs.some((txOut) => equalBytes(txOut.publicKey, publicKey) && equalBytes(txOutHash(txOut), hash)))
    return TxStatus.Verified;
  return hasExpired ? TxStatus.TombstoneBlockExceeded : TxStatus.Unknown;
}
