import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { type BlockIndex, maskedAmountEquals } from "@mobilecoin-ts/transaction";
import type { LedgerReads } from "../ledger-reads.ts";
import type { LogRecord } from "./log-record.ts";

/**
 * Returns the index of the block in which another transaction created all of a log's payee outputs, if there is such a
 * block. Transactions built with the same idempotency key have the same payee outputs, so a saved transaction can fail
 * even though its payees were paid. This check is not possible over Fog.
 */
export async function blockOfEquivalentPayment(
  ledger: LedgerReads,
  { id, outputs }: LogRecord,
): Promise<BlockIndex | undefined> {
  if (ledger.isOverFog) return undefined;
  // If a log's id is not the public key of one of its outputs, the log is a duplicate, and the original log reports the
  // payment.
  const named = outputs.find(({ txOut }) => bytesToHex(txOut.publicKey) === id);
  const blockIndex = named && (await ledger.blockOfTxOut(named.txOut.publicKey));
  if (blockIndex === undefined) return undefined;
  const block = await ledger.block(blockIndex);
  const isPaid = outputs.every(({ txOut }) =>
    block.outputs.some(
      ({ publicKey, targetKey, maskedAmount }) =>
        equalBytes(publicKey, txOut.publicKey) &&
        equalBytes(targetKey, txOut.targetKey) &&
        maskedAmountEquals(maskedAmount, txOut.maskedAmount),
    ),
  );
  return isPaid ? blockIndex : undefined;
}
