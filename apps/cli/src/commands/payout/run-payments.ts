import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { type PayoutKey, type PayoutKeys, readIntentId } from "../../wallet/payout-keys.ts";

/** Tracks a run's paid and open payments by payment intent id, for as long as the wallet is open. */
export class RunPayments {
  readonly #wallet: OpenWallet;
  readonly #keys: PayoutKeys;
  readonly #listed: ReadonlySet<bigint>;
  /** The recipient's address hash for each payment that the ledger's memos show. */
  readonly #paid = new Map<bigint, string>();

  /** @param rows The keys of the rows in the payout list. */
  constructor(wallet: OpenWallet, keys: PayoutKeys, rows: readonly PayoutKey[]) {
    this.#wallet = wallet;
    this.#keys = keys;
    this.#listed = new Set(rows.map(({ paymentIntentId }) => paymentIntentId));
    wallet.watch({
      output: ({ state, output }) => {
        const memo = state === "unclaimed" ? undefined : output.memo;
        if (memo?.kind === "destinationWithPaymentIntentId" && keys.includes(memo.paymentIntentId))
          this.#paid.set(memo.paymentIntentId, bytesToHex(memo.recipientHash));
      },
      payment: () => {},
    });
  }

  isPaid({ paymentIntentId }: PayoutKey): boolean {
    return this.#paid.has(paymentIntentId);
  }

  /** Returns the recipient's address hash for each payment that matches no row. */
  listUnlisted(): ReadonlyMap<bigint, string> {
    const payments = new Map(this.#paid);
    for (const { id, recipients } of this.#wallet.openPayments) {
      const intentId = readIntentId(id);
      if (intentId === undefined || !this.#keys.includes(intentId)) continue;
      for (const recipient of recipients) payments.set(intentId, hashAddress(recipient));
    }
    return new Map([...payments].filter(([intentId]) => !this.#listed.has(intentId)));
  }

  /** Returns a problem for each of these rows that may have been paid under another identity. */
  describeRenamed(rows: readonly { readonly number: number; readonly to: PublicAddress }[]): string[] {
    const recipients = new Set(this.listUnlisted().values());
    return rows
      .filter(({ to }) => recipients.has(hashAddress(to)))
      .map(
        ({ number }) =>
          `row ${number}: this run has a payment to the same address that matches no row, so the row's id or token may have changed`,
      );
  }
}

function hashAddress(address: PublicAddress): string {
  return bytesToHex(shortAddressHash(address));
}
