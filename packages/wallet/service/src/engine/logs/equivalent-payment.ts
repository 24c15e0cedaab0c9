import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { type BlockIndex, maskedAmountEquals } from "@mobilecoin-ts/transaction";
import type { LedgerReads } from "../ledger-reads.ts";
import type { LogRecord } from "./log-record.ts";

/**
 * Returns the block in which another transaction created all payee outputs of a log, if there is one. Transactions that were
 * built under one idempotency key share those outputs, so a saved one can fail although its payees were paid. Over Fog, this cannot be checked.
 */
export async function blockOfEquivalentPayment(
  ledger: LedgerReads,
  { id, outputs }: LogRecord,
): Promise<BlockIndex | undefined> {
  if (ledger.isOverFog) return undefined;
  // A log that is not named after one of its outputs is a duplicate, and the other log reports the payment.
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
