/**
 * Describes the account's payments in one form, whether the journal has them or only a memo in the ledger does. A memo has
 * only the total, the number of payees and the last payee's address hash, so payments are compared by their *identities*:
 * two are equal if they share one.
 */
import { CHANGE_SUBADDRESS, type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { AccountBlock } from "../account/archive/account-blocks.ts";
import { paymentRequestIdOf, readChangeMemo, statedPayment } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import { identifyOrder, identifyPayment } from "../payments/calls/keyless-records.ts";
import type { PaymentSummary } from "../payments/journal/state.ts";
import { type PaymentTerms, payeesOf } from "../payments/model/terms.ts";
import type { RepeatOrder } from "../payments/plan/intent.ts";
import { includesKey } from "./block-flows.ts";
import type { HistoryEntry } from "./entry.ts";

/** The name of the recipient of every gift. */
const GIFT = "gift";

export interface EarlierPayment {
  /** See `Repeat.id`. */
  readonly id: string;
  readonly record?: PaymentSummary;
  readonly identities: readonly string[];
  readonly tokenId: bigint;
  /** The payees, each with one of the names from `nameRecipients`, and its amount if that is known. */
  readonly payees: readonly { readonly name: string; readonly value: bigint | undefined }[];
  /** The request id, or 0 if the payment names none. */
  readonly requestId: bigint;
  readonly blockIndex: BlockIndex | undefined;
  /** The block's timestamp in Unix seconds, if known. */
  readonly time: bigint | undefined;
  readonly paymentIntentId?: bigint | undefined;
}

/** Returns the payees of a stored payment. Addresses that differ only in their Fog details belong to the same recipient. */
export function listStoredPayees({ terms, cancels }: PaymentSummary): EarlierPayment["payees"] {
  if (terms.purpose === "fundGift") return [{ name: GIFT, value: terms.amount }];
  if (terms.purpose !== "pay" || cancels !== undefined) return [];
  return payeesOf(terms).map(({ recipient, amount }) => ({
    name: bytesToHex(recipient.spendPublicKey),
    value: amount.value,
  }));
}

/** Returns every name under which an earlier payment can list one of an order's recipients. */
export function nameRecipients({ terms, paymentRequestId }: RepeatOrder): readonly string[] {
  if (terms.purpose === "fundGift") return [GIFT];
  const names = terms.recipients.flatMap((to) => [bytesToHex(to.spendPublicKey), hashAddress(to)]);
  return [...new Set(names), ...(paymentRequestId ? [nameBatch(paymentRequestId)] : [])];
}

/** Returns the identities of an order. */
export function listIdentities(order: RepeatOrder): readonly string[] {
  const { terms, paymentRequestId = 0n } = order;
  const total = { value: terms.amount, tokenId: terms.tokenId };
  const count = terms.recipients.length;
  const memos = terms.recipients.map((to) => identifyMemo(total, count, hashAddress(to), paymentRequestId));
  return [identifyOrder(order), identifyPayment(order), identifyAnyRequest(terms), ...memos];
}

/** Returns the identity of a stored payment whose request id is unknown. */
export function identifyAnyRequest(terms: PaymentTerms): string {
  return `any request ${identifyPayment({ terms })}`;
}

/** Returns the payments that a block's memos describe. Those that the journal has are described more fully by their records. */
export function describeMemos(
  block: AccountBlock,
  entries: readonly HistoryEntry[],
): readonly EarlierPayment[] {
  const { blockIndex, time } = block;
  const gifts = entries.filter(({ kind, origin }) => kind === "giftFunded" && origin === "otherDevice");
  const payments: EarlierPayment[] = gifts.map(
    ({ id, paymentId, amount: { value, tokenId }, giftNote = "" }) => {
      const terms = {
        purpose: "fundGift",
        tokenId,
        amount: value,
        recipients: [],
        detail: giftNote,
      } as const;
      const identities = [identifyPayment({ terms })];
      const payees = [{ name: GIFT, value }];
      return { id: paymentId ?? id, identities, tokenId, payees, requestId: 0n, blockIndex, time };
    },
  );

  for (const output of block.received) {
    const stated = readStatedPayment(output);
    const entry = entries.find(({ outputKeys }) => includesKey(outputKeys, output.txOut.publicKey));
    // Any sender can forge a change memo on an ordinary subaddress. The history states a fee only if the block supports it.
    if (stated === undefined || (output.subaddressIndex !== CHANGE_SUBADDRESS && entry?.fee === undefined))
      continue;
    const { total, payeeCount, name, requestId, paymentIntentId } = stated;
    // Each payee of a batch has the same request id, so any of them may be the requester.
    const others =
      payeeCount > 1 && requestId !== 0n ? [{ name: nameBatch(requestId), value: undefined }] : [];
    payments.push({
      id: entry?.paymentId ?? bytesToHex(output.txOut.publicKey),
      identities: [identifyMemo(total, payeeCount, name, requestId)],
      tokenId: total.tokenId,
      payees: [{ name, value: payeeCount === 1 ? total.value : undefined }, ...others],
      requestId,
      blockIndex,
      time,
      paymentIntentId,
    });
  }
  return payments;
}

/** Returns the payment that an output's memo claims to be the change of, if it has a payee. The memo may be forged. */
export function readStatedPayment(output: UnverifiedTxOut) {
  const memo = readChangeMemo(output);
  const stated = statedPayment(memo);
  if (stated?.recipientHash === undefined) return undefined;
  return {
    total: { value: stated.amount, tokenId: output.amount.tokenId },
    payeeCount: stated.recipients,
    name: bytesToHex(stated.recipientHash),
    requestId: paymentRequestIdOf(memo).paymentRequestId ?? 0n,
    paymentIntentId: memo?.kind === "destinationWithPaymentIntentId" ? memo.paymentIntentId : undefined,
  };
}

export function hashAddress(address: PublicAddress): string {
  return bytesToHex(shortAddressHash(address));
}

function nameBatch(requestId: bigint): string {
  return `batch for ${requestId}`;
}

function identifyMemo(total: Amount, payeeCount: number, name: string, requestId: bigint): string {
  return ["memo", total.value, total.tokenId, payeeCount, name, requestId].join(" ");
}
