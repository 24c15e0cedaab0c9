import type { Funding } from "./invoice-filter.ts";
import type { Invoice } from "./invoices.ts";

type Terms = Pick<Invoice, "amount" | "expiresAt">;

/** Returns the sum of an invoice's deposits in its token, and how that compares with its terms. */
export function measureFunding(
  terms: Terms,
  deposits: Invoice["deposits"],
): { readonly received: bigint; readonly funding: Funding } {
  const { value, tokenId } = terms.amount;
  let [received, onTime] = [0n, 0n];
  for (const deposit of deposits) {
    if (deposit.amount.tokenId !== tokenId) continue;
    received += deposit.amount.value;
    if (!isLate(deposit, terms)) onTime += deposit.amount.value;
  }
  if (onTime >= value) return { received, funding: received > value ? "overpaid" : "paid" };
  return { received, funding: received >= value ? "paid_late" : "short" };
}

/** Returns whether a deposit's block was signed at or after the expiry or, without a timestamp, did not exist by then. */
export function isLate({ receivedAt, absentAt }: Invoice["deposits"][number], { expiresAt }: Terms): boolean {
  const time = receivedAt ?? absentAt;
  return time !== undefined && time >= expiresAt;
}
