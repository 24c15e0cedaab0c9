/**
 * The ledger does not link inputs to outputs, so the transactions of another device or a lost store are reconstructed from
 * memos, which record less than the store:
 *
 * - A payment, burn, merge or gift is one entry with the same id. It has the last payee's address hash instead of the addresses.
 * - A payment to one of the account's own addresses is one `selfTransfer` with the same id. A batch that pays the account is a
 *   `sent` entry for the whole batch, and a `received` entry for each of the account's payees.
 * - A swap with another account is a `sent` and a `received` entry, until the maker passes the offer to `swaps.reserve`. A
 *   cancelled offer is a `selfTransfer`, and so is an own offer that the account took (see own-swap.ts).
 * - Spends without memos are one `sent` entry per block and token.
 *
 * A memo that claims more than the block spent is ignored. Any sender can forge a change memo on an ordinary subaddress, so such
 * memos count only if exactly one combination of them accounts for the block's remaining inputs. Otherwise, their outputs are
 * incomplete `received` entries, and the block's outflow without a memo is incomplete too. The exception is a block's only
 * output: if it exceeds the inputs, it is one incomplete `selfTransfer`. A payer who knows the exact inputs of a spend without a
 * memo can still forge a match, so deposits must not be credited from the history.
 *
 * Change that arrives in a block without a known spend is incomplete, and has the origin `unknown`. It is a `selfTransfer`, or
 * `received` if it has no memo or is on an ordinary subaddress, which anyone can pay.
 */
import { burnAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { giftCodeShortHash } from "@mobilecoin-ts/transaction";
import { hasChangeMemo, type MemoReader, type MemoReading, readChangeMemo } from "../account/memo-reader.ts";
import { isGift, type UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import { sumOf } from "../payments/plan/inputs.ts";
import { type Flows, locateEntry } from "./block-flows.ts";
import type { HistoryEntry, HistoryKind } from "./entry.ts";

const GIFT_KINDS = {
  funded: "giftFunded",
  claimed: "giftClaimed",
  cancelled: "giftCancelled",
  received: "giftReceived",
} as const;

/**
 * Explains flows from their memos alone, as a wallet without a store would.
 *
 * @param isAdopted Whether the flows are those of one transaction that the caller adopted as the account's own.
 */
export function readMemoEntries(memos: MemoReader, flows: Flows, isAdopted = false): HistoryEntry[] {
  const { blockIndex, time, received, spent } = flows;
  const tokenIds = new Set([...received, ...spent].map(({ amount }) => amount.tokenId));
  return [...tokenIds].flatMap((tokenId) => {
    const hasToken = ({ amount }: UnverifiedTxOut) => amount.tokenId === tokenId;
    const turnover = {
      blockIndex,
      time,
      tokenId,
      received: received.filter(hasToken),
      spent: spent.filter(hasToken),
    };
    const read = (trustsAllMemos: boolean) => memos.read(turnover, trustsAllMemos);
    const isUnverified = memos.mayHaveSpentMore(blockIndex, tokenId);
    // If only one output can be the change, its memo can show that the spend had more inputs than the wallet knows.
    const hasOneCandidate = turnover.spent.length > 0 && turnover.received.length === 1;
    const readings = read(isUnverified ? isAdopted : hasOneCandidate && read(true).some(hasUnseenInputs));
    const hasLooseChange = readings.some(
      ({ entry, created }) => entry.kind === "received" && created.some(hasChangeMemo),
    );
    return readings.map((reading) => {
      const entry = { ...toEntry(flows, reading), ...describeOwnPayee(memos, reading) };
      // The unexplained outflow may include change that is listed as received, because its memo could be forged.
      const mayIncludeChange = hasLooseChange && reading.source === undefined;
      return mayIncludeChange || lacksFunding(flows, reading) ? { ...entry, isIncomplete: true } : entry;
    });
  });
}

/** Returns whether an inflow comes from the account's own transaction, although no known input has paid for it. */
function lacksFunding({ received, spent }: Flows, { entry, source }: MemoReading): boolean {
  if (entry.kind !== "received") return false;
  // Only the account pays its change subaddress. A swap's outputs there have no memos, and its input can have another token.
  if (source === undefined) return spent.length === 0;
  if (!isGift(source)) return false;
  const hash = giftCodeShortHash(source.txOut.publicKey);
  return received.some(({ memo }) => memo?.kind === "giftCodeFunding" && equalBytes(memo.giftCodeHash, hash));
}

function toEntry(flows: Flows, reading: MemoReading): HistoryEntry {
  const { entry, source, created } = reading;
  const { tokenId, counterparty } = entry;
  const kind = classify(reading);
  const sent = entry.kind === "sent" ? entry : undefined;
  const isOwnSpend = sent !== undefined && kind !== "giftClaimed";
  const stated = isOwnSpend && source !== undefined ? sent : undefined;
  const change = sent === undefined ? entry.amount : -sent.amount - sent.fee;
  const isSweep = kind === "merge" || kind === "giftCancelled" || kind === "selfTransfer";
  // A claim pays its fee from the gift, so only its memo records the fee.
  const fee = source?.memo?.kind === "giftCodeSender" ? source.memo.fee : stated?.fee;
  const described: HistoryEntry = {
    ...locateEntry(flows, source?.txOut.publicKey ?? tokenId),
    kind,
    origin: isOwnSpend ? "otherDevice" : "thirdParty",
    amount: { value: isSweep && source ? source.amount.value : (entry.gift?.value ?? entry.amount), tokenId },
    fee: fee === undefined ? undefined : { value: fee, tokenId },
    balanceChanges: change === 0n ? [] : [{ value: change, tokenId }],
    counterparties: counterparty === undefined ? [] : [counterparty],
    payeeCount: stated?.recipients,
    subaddressIndex: entry.kind === "received" ? entry.subaddressIndex : undefined,
    paymentRequestId: entry.paymentRequestId,
    outputKeys: created.map(({ txOut }) => txOut.publicKey),
  };
  const isPartlyFunded = hasUnseenInputs(reading);
  if (!isPartlyFunded && (stated !== undefined || !created.some(hasChangeMemo))) return described;
  // The known inputs do not cover this change.
  if (sent !== undefined) return { ...described, isIncomplete: true };
  return {
    ...described,
    // A payer must not be able to disguise a payment to an ordinary subaddress by forging its memo.
    kind: source === undefined ? "selfTransfer" : kind,
    origin: isPartlyFunded ? "otherDevice" : "unknown",
    amount: { value: sumOf(created), tokenId },
    isIncomplete: true,
  };
}

/** Returns the amount and the payee of a payment to the account itself, as the store would report them. */
function describeOwnPayee(memos: MemoReader, { ownPayee, source }: MemoReading): Partial<HistoryEntry> {
  const memo = source && readChangeMemo(source);
  if (ownPayee === undefined || memo === undefined || !("recipientHash" in memo)) return {};
  const amount = { value: ownPayee.amount.value, tokenId: ownPayee.amount.tokenId };
  const payee = { ...memos.identify(memo.recipientHash), amount, subaddressIndex: ownPayee.subaddressIndex };
  return { amount, counterparties: [payee], payeeCount: 1 };
}

/** Returns whether a reading describes change that exceeds the inputs that the wallet has found. */
function hasUnseenInputs({ entry, created }: MemoReading): boolean {
  return entry.kind === "received" && sumOf(created) > entry.amount;
}

let burnHash: Uint8Array | undefined;

function classify({ entry, source }: MemoReading): HistoryKind {
  if (entry.gift !== undefined) return GIFT_KINDS[entry.gift.event];
  if (entry.kind === "received") return "received";
  if (source && readChangeMemo(source)?.kind === "defragmentation") return "merge";
  if (source?.memo?.kind === "giftCodeCancellation") return "giftCancelled";
  if (entry.recipients === 0 && entry.amount === 0n) return "selfTransfer";
  burnHash ??= shortAddressHash(burnAddress());
  const payee = entry.recipients === 1 ? entry.counterparty : undefined;
  return payee !== undefined && equalBytes(payee.addressHash, burnHash) ? "burn" : "sent";
}
