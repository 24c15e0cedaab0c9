import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { ActivityEntry } from "@mobilecoin-ts/sdk";
import { amount, date, type Token } from "@mobilecoin-ts/ui/format";
import { timeOf } from "../home/entry-facts.ts";
import { messages } from "./messages.ts";

/** Returns the entry that already paid a payee's request. Request ids are unique only for one recipient. */
export function earlierPaymentOf(
  {
    asked,
    addressHash,
  }: { readonly asked?: { readonly id?: bigint | undefined } | undefined; readonly addressHash: string },
  history: readonly ActivityEntry[],
): ActivityEntry | undefined {
  if (asked?.id === undefined) return undefined;
  return history.find(
    ({ kind, paymentRequestId, counterparty }) =>
      kind === "sent" &&
      paymentRequestId === asked.id &&
      counterparty !== undefined &&
      bytesToHex(counterparty.addressHash) === addressHash,
  );
}

/** Returns the advice about an earlier payment, with its date if its block has a timestamp. */
export function describeEarlierPayment(entry: ActivityEntry, token: Token): string {
  const sent = amount(entry.amount, token);
  const time = timeOf(entry);
  return time === undefined
    ? messages.alreadyPaidUndatedAdvice(sent)
    : messages.alreadyPaidAdvice(sent, date(time));
}
