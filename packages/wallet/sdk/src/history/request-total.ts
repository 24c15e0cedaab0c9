/**
 * Adds up an account's payments to a request. Request ids are unique only for one payee, so a payment counts only if both
 * match. The ledger alone identifies an ordinary payment. A batch also needs the history, and a pending payment the journal.
 */
import {
  addressesEqual,
  CHANGE_SUBADDRESS,
  type PaymentRequest,
  type PublicAddress,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import { MemoReader, readChangeMemo, statedPayment } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { PaymentContext } from "../payments/context.ts";
import { readRequestId } from "../payments/journal/request-id.ts";
import { findOutcome } from "../payments/journal/state.ts";
import type { OfferLog } from "../swaps/offer-log.ts";
import { readBlockEntries } from "./block-entries.ts";
import { includesKey, sumFlows } from "./block-flows.ts";

/** @internal The account's payments to a request, without their fees. */
export interface RequestTotal {
  /** The amounts in the ledger, one for each token that was paid. */
  readonly paid: readonly Amount[];
  /** The amounts of this store's payments that may still land, one for each token. */
  readonly pending: readonly Amount[];
  /**
   * The most that is still unpaid. It is an upper bound, because other accounts may have paid too. It is undefined unless
   * the request's link states the original amount.
   */
  readonly remaining: Amount | undefined;
  /** Whether `paid` omits the payee's share of a batch, because only another store knows that share. */
  readonly hasUnknownShare: boolean;
  /** The time of the last payment in the ledger in Unix seconds, if known. */
  readonly lastPaidAt: bigint | undefined;
  /** The payments to the request's address that name no request, oldest first. An invoice counts them, but `paid` does not. */
  readonly byAddress: readonly AddressPayment[];
}

/** @internal A payment to one address that names no request. */
export interface AddressPayment extends Amount {
  /** The block's timestamp in Unix seconds, if known. */
  readonly time: bigint | undefined;
}

interface Query {
  readonly request: PaymentRequest;
  /** The original amount that the request's link states. */
  readonly total: bigint | undefined;
  /** The account's outputs whose memos have the request's id, oldest first. */
  readonly outputs: readonly UnverifiedTxOut[];
  /** The idempotency key of a payment that does not count as pending. */
  readonly exceptKey: string | undefined;
}

/** Returns the total that the account has paid to a request. Throws the same errors as `OpenWallet.history`. */
export async function sumRequestPayments(
  context: PaymentContext,
  offerLog: OfferLog,
  query: Query,
): Promise<Omit<RequestTotal, "byAddress">> {
  const { address } = query.request;
  const pending = listPending(context, query);
  const parts: Amount[] = [];
  let hasUnknownShare = false;
  let lastPaidAt: bigint | undefined;
  for (const output of query.outputs) {
    const sent = readSent(output, address) || (await readShare(context, offerLog, output, address));
    if (sent === 0n) continue;
    if (sent === "unknown") hasUnknownShare = true;
    else parts.push({ value: sent, tokenId: output.amount.tokenId });
    lastPaidAt = output.receivedAt;
  }
  const paid = sumByToken(parts);
  const remaining = findRemaining(query, paid);
  return { paid, pending: sumByToken(pending), remaining, hasUnknownShare, lastPaidAt };
}

/**
 * Returns `RequestTotal.remaining`. A requester may lower the amount under the same id after a payment, so the request's
 * own amount may or may not exclude `paid`. Only the original amount shows which.
 */
function findRemaining({ request, total }: Query, paid: readonly Amount[]): Amount | undefined {
  const { value, tokenId } = request;
  if (total === undefined || value === 0n || total < value) return undefined;
  const covered = paid.find((sum) => sum.tokenId === tokenId)?.value ?? 0n;
  const uncovered = covered < total ? total - covered : 0n;
  return { value: uncovered < value ? uncovered : value, tokenId };
}

/** Returns the amount paid if an output is the change of a payment to `payee` alone, and otherwise 0. */
function readSent(output: UnverifiedTxOut, payee: PublicAddress): bigint {
  const sent = readSolePayee(output);
  return sent !== undefined && equalBytes(sent.addressHash, shortAddressHash(payee)) ? sent.value : 0n;
}

/** Returns the payee and the amount if an output is the change of a payment to one payee, with a memo that cannot be forged. */
export function readSolePayee({ subaddressIndex, memo }: UnverifiedTxOut) {
  const stated = subaddressIndex === CHANGE_SUBADDRESS ? statedPayment(memo) : undefined;
  if (stated?.recipients !== 1 || stated.recipientHash === undefined) return undefined;
  return { addressHash: stated.recipientHash, value: stated.amount };
}

/**
 * Returns the amount that `payee` received if an output is the change of a batch, or change on an ordinary subaddress. The
 * history has the payees of a stored batch, and rejects a change memo that a sender has forged.
 */
async function readShare(
  context: PaymentContext,
  offerLog: OfferLog,
  change: UnverifiedTxOut,
  payee: PublicAddress,
): Promise<bigint | "unknown"> {
  const { blockIndex, subaddressIndex, txOut } = change;
  const stated = statedPayment(readChangeMemo(change));
  if (stated === undefined) return 0n;
  if (stated.recipients === 1 && subaddressIndex === CHANGE_SUBADDRESS) return 0n;
  const { outputs } = context.source;
  const blocks = await outputs.readBlocks({ from: blockIndex, to: blockIndex + 1n, limit: 1 });
  const memos = new MemoReader(context.account, new Map(), outputs.unverified);
  const entry = (await readBlockEntries(context, offerLog, memos, blocks))
    .flat()
    .find(({ fee, outputKeys }) => fee !== undefined && includesKey(outputKeys, txOut.publicKey));
  const payeeHash = shortAddressHash(payee);
  let share = 0n;
  for (const { addressHash, amount } of entry?.counterparties ?? []) {
    if (!equalBytes(addressHash, payeeHash)) continue;
    if (amount === undefined) return stated.recipients === 1 ? stated.amount : "unknown";
    share += amount.value;
  }
  return share;
}

/** Returns the amounts that the journal's open payments may still pay to a request. */
function listPending(context: PaymentContext, { request, outputs, exceptKey }: Query): readonly Amount[] {
  const landed = outputs.map(({ txOut }) => txOut.publicKey);
  return [...context.pipeline.journal.open.values()].flatMap((record) => {
    const attempt = record.attempts.findLast(({ failure }) => failure === undefined);
    if (attempt === undefined || record.id === exceptKey || findOutcome(record) !== "unknown") return [];
    // The sync finds a payment's change before the journal records that it is paid.
    if (record.attempts.some((one) => one.outputs.some(({ publicKey }) => includesKey(landed, publicKey))))
      return [];
    const amounts = attempt.outputs.flatMap(({ role, recipient, amount }) =>
      role === "payee" && recipient && amount && addressesEqual(recipient, request.address) ? amount : [],
    );
    return amounts.length > 0 && readRequestId(context.account, attempt) === request.paymentId ? amounts : [];
  });
}

function sumByToken(amounts: readonly Amount[]): readonly Amount[] {
  return sumFlows({ received: amounts.map((amount) => ({ amount })), spent: [] });
}
