import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { z } from "zod";
import type { WalletEngine, WithdrawalEvent } from "../../../model/engine.ts";
import { printableAddress } from "../../../model/shapes.ts";
import type { withdrawalJson } from "../../shared/feed-items.ts";
import { toAmountJson } from "../../shared/values/amount-json.ts";
import { formatLogTimes } from "../../shared/values/log-times.ts";
import type { FeedSource } from "./feed-source.ts";

/** Returns the feed of the outcomes of an engine's withdrawals. */
export function withdrawalSource({ withdrawals }: WalletEngine): FeedSource {
  return {
    name: "withdrawal",
    read: async (after, limit) =>
      (await withdrawals.read(after, limit)).map((event) => ({
        id: event.id,
        cursor: event.cursor,
        json: JSON.stringify(toWithdrawalJson(event)),
      })),
    last: () => withdrawals.lastCursor,
    next: (after, signal) => withdrawals.next(after, signal),
  };
}

function toWithdrawalJson({ id, cursor, log }: WithdrawalEvent): z.output<typeof withdrawalJson> {
  const isPaid = log.outcome === "paid";
  const times = formatLogTimes(log);
  return {
    id,
    cursor,
    account_id: log.accountId,
    idempotency_key: log.idempotencyKey,
    transaction_log_id: log.id,
    status: isPaid ? "succeeded" : "failed",
    outcome: isPaid ? "paid" : "unpaid",
    failure_reason: log.failureReason ?? null,
    payees: log.outputs.map(({ recipient, amount, publicKey }) => ({
      address: printableAddress(recipient),
      amount: toAmountJson(amount),
      public_key: bytesToHex(publicKey),
    })),
    fee: isPaid && !log.isFeeUnknown ? toAmountJson(log.fee) : null,
    block_index: log.finalizedBlockIndex?.toString() ?? null,
    comment: log.comment,
    created_at: times.createdAt,
    submitted_at: times.submittedAt,
    finalized_at: times.finalizedAt,
  };
}
