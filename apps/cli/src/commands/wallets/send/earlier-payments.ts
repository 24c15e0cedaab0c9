import { formatAmount } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { Terminal } from "../../../terminal/terminal.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import type { PaymentOrder } from "./review-payment.ts";

/** Prints a warning for each earlier payment to the order's address that the order may repeat by accident. */
export async function warnOfEarlierPayments(
  { err }: Terminal,
  { wallet, network, signal }: WalletSession,
  { to, tokenId, idempotencyKey }: PaymentOrder,
  value: bigint,
): Promise<void> {
  const query = { to, value, tokenId, idempotencyKey };
  const { payments, entries, historyFailure } = await wallet[INTERNALS].findPossibleRepeats(query, {
    signal,
  });
  if (historyFailure !== undefined)
    err.write(`warning: cannot check when earlier payments were confirmed: ${historyFailure}\n`);
  const paid = entries.map(({ amount: { value, tokenId }, blockIndex }) => ({
    amount: value,
    tokenId,
    status: { state: "paid", blockIndex } as const,
  }));
  for (const payment of [...paid, ...payments]) {
    const { status } = payment;
    const amount = formatAmount(payment, network);
    const fact =
      status.state === "paid"
        ? `this account already paid ${amount} to this address recently, in block ${status.blockIndex}`
        : `an earlier payment of ${amount} to this address has an unknown outcome, and may still complete`;
    err.write(`warning: ${fact}; this command makes an additional payment\n`);
  }
}
