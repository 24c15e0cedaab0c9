import type { Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import type { Records } from "../world/records.ts";

/** Yields each withdrawal event that contradicts the ledger. A failed withdrawal may be retried after its event. */
export function* checkEvents(transactions: readonly Transaction[], records: Records): Generator<string> {
  const coins = new Map(
    transactions.flatMap(({ blockIndex, outputs }) =>
      outputs.map((coin) => [coin.publicKey, { ...coin, blockIndex }] as const),
    ),
  );
  const ordered = new Set(records.orders.map(({ amount }) => amount.value));
  for (const { key, block, blockCount, payees } of records.withdrawalEvents.values()) {
    for (const { publicKey, amount } of payees) {
      const coin = coins.get(publicKey);
      // Restricted keys also pay addresses whose outputs no party can spend.
      if (coin === undefined && !ordered.has(amount.value)) continue;
      const isSame = coin?.amount.value === amount.value && coin.amount.tokenId === amount.tokenId;
      const paidIn = isSame ? coin.blockIndex : undefined;
      if (block !== undefined && block !== paidIn)
        yield `${key} was reported as paid in block ${block}, which lacks its output`;
      if (block === undefined && paidIn !== undefined && paidIn < blockCount)
        yield `${key} was reported as failed after block ${paidIn} had paid it`;
    }
  }
}
