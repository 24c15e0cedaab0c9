/**
 * Determines whether an equivalent transaction paid the payees of an adopted one. Two builds of a payment have the same
 * payee outputs if they share an idempotency key or transaction private keys, so one can fail although its payees were
 * paid. Payments that the wallet built are recognized by their locks instead (see key-evidence.ts).
 */
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { Point } from "@mobilecoin-ts/curve";
import {
  decryptMemo,
  memoAuthentication,
  recoverSubaddressSpendKey,
  type TxOut,
  type TxPrefix,
} from "@mobilecoin-ts/transaction";
import { hasPaymentTag } from "../../account/outputs/lock-output.ts";
import { readMemo } from "../../account/outputs/wallet-tx-out.ts";
import { findReplacementRange } from "../../network/block-range.ts";
import { type AccountKeys, viewKeyOf } from "../../signing/account-keys.ts";
import type { Verdict } from "../journal/state.ts";
import { openOutput, otherOutput, type RecordedOutput } from "../model/outputs.ts";
import { isSameOutput } from "./attempt-evidence.ts";
import type { LedgerView } from "./ledger-reader.ts";

/**
 * Returns the synced block that contains all of a transaction's payee outputs, or undefined if there is none. If the
 * wallet uses Fog, the server learns the public key of one of those outputs, and of the change if it looks like one.
 */
export async function findEquivalentPayment(
  account: AccountKeys,
  ledger: LedgerView,
  { inputs, outputs, tombstoneBlock }: TxPrefix,
): Promise<Verdict["paid"]> {
  // Every taker of an offer creates the same outputs for its maker.
  if (inputs.some(({ inputRules }) => inputRules !== undefined)) return undefined;
  const roles = outputs.map((txOut) => inferRole(account, txOut));
  const hasPayee = roles.includes("payee");
  const hasChange = roles.includes("change");
  // Only the change may be missing, and a transaction has one change output. Of two candidates, one is therefore a payee.
  const anchors = outputs
    .filter((_, i) => roles[i] === (hasPayee ? "payee" : "payeeOrChange"))
    .slice(0, hasPayee || hasChange ? 1 : 2);
  for (const anchor of anchors) {
    const blockIndex = await ledger.locate(anchor.publicKey, findReplacementRange(tombstoneBlock));
    if (blockIndex === undefined) continue;
    const contents = await ledger.contentsOf(blockIndex);
    const paid: RecordedOutput[] = [];
    const missing: typeof roles = [];
    for (const [i, txOut] of outputs.entries()) {
      const role = roles[i]!;
      if (role === "change" || role === "lock") continue;
      if (isSameOutput(await contents(txOut.publicKey), txOut))
        paid.push(otherOutput("unknown", txOut.publicKey));
      else missing.push(role);
    }
    // Without a certain payee, the block could hold a mere copy of the change, unless the account spent in it.
    const mayLackChange =
      !hasChange && (hasPayee || (await ledger.owned.load([blockIndex])).maySpendIn(blockIndex));
    if (mayLackChange && missing[0] === "payeeOrChange") missing.shift();
    if (paid.length > 0 && missing.length === 0) return { blockIndex, outputs: paid, attemptId: undefined };
  }
  return undefined;
}

/** Returns an output's purpose, as far as its subaddress and memo show it. */
function inferRole(account: AccountKeys, txOut: TxOut): "payee" | "change" | "payeeOrChange" | "lock" {
  const opened = openOutput(txOut, account.viewPrivateKey);
  if (opened === undefined) return "payee";
  const payload = decryptMemo(txOut.eMemo, opened.sharedSecret);
  const kind = readMemo(payload, CHANGE_SUBADDRESS)?.kind;
  if (kind !== "unused") return kind && memoAuthentication(kind) === "changeSubaddress" ? "change" : "payee";
  if (hasPaymentTag(payload)) return opened.amount.value === 0n ? "lock" : "change";
  const spendKey = recoverSubaddressSpendKey(opened.sharedSecret, Point.decode(txOut.targetKey));
  return spendKey.equals(viewKeyOf(account).subaddressSpendPublicKey(CHANGE_SUBADDRESS))
    ? "change"
    : "payeeOrChange";
}
