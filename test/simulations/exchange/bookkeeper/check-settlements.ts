import { hkdfSync } from "node:crypto";
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import type { LedgerEntry, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { HOT } from "../world/parties.ts";
import type { Records } from "../world/records.ts";
import { orderPaidBy } from "./check-books.ts";

const CHANGE_KEY = Point.decode(HOT.key.subaddress(CHANGE_SUBADDRESS).spendPublicKey);

/**
 * Checks that each withdrawal with an idempotency key is paid or refunded exactly once, and yields each violation. A
 * refund is also wrong if the key's lock was not in the ledger yet, even if no later request happened to pay it.
 *
 * @param isFinal Whether the run has ended. Until then, a withdrawal may be open.
 */
export function* checkSettlements(
  blocks: readonly (readonly LedgerEntry[])[],
  transactions: readonly Transaction[],
  records: Records,
  isFinal: boolean,
): Generator<string> {
  const blockIndices = new Map(
    blocks.flatMap((entries, index) =>
      entries.flatMap(({ outputs }) =>
        outputs.map(({ publicKey }) => [bytesToHex(publicKey), index] as const),
      ),
    ),
  );
  const sent = transactions.flatMap(({ inputs, outputs }) => (inputs[0]?.owner === HOT.key ? outputs : []));
  const payments = Map.groupBy(sent, (coin) => orderPaidBy(coin, records));
  for (const order of records.orders) {
    const { key, refunds } = order;
    if (key === undefined) continue;
    const paid = payments.get(order)?.length ?? 0;
    const total = paid + refunds.length;
    if (total > 1 || (isFinal && total === 0))
      yield `${key} was paid ${paid} times and refunded ${refunds.length} times`;
    for (const blockCount of refunds) {
      if ((blockIndices.get(deriveLock(key)) ?? blockCount) >= blockCount)
        yield `${key} was refunded at block ${blockCount}, although the ledger had no cancellation of it`;
    }
  }
}

/** Returns the hex public key of an idempotency key's first lock. No party in a run forces a payment to use a later one. */
function deriveLock(key: string): string {
  const secret = HOT.key.viewPrivateKey.toBytes();
  const bytes = hkdfSync("sha512", secret, "mobilecoin-ts payment made once", `change ${key}`, 64);
  return bytesToHex(CHANGE_KEY.multiply(Scalar.fromBytesWide(new Uint8Array(bytes))).encode());
}
