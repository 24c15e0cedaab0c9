import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Amount, OpenWallet } from "@mobilecoin-ts/sdk";
import { type PayoutKey, type PayoutKeys, readIntentId } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { PayoutRow } from "./read-list.ts";

export type KeyedRow = PayoutRow & PayoutKey;

/** A payment or a row, reduced to the fields that a memo records. */
export interface Transfer extends Amount {
  /** The block of a paid payment. */
  readonly blockIndex?: bigint;
  readonly paymentIntentId: bigint;
  /** The recipient's address hash, in hex. */
  readonly recipient: string;
}

/** Tracks a run's paid and open payments, and compares them with its rows, for as long as the wallet is open. */
export class RunPayments {
  readonly #wallet: OpenWallet;
  readonly #keys: PayoutKeys;
  readonly #rows: ReadonlyMap<bigint, Transfer>;
  /** The payments that the ledger's memos show, by payment intent id. */
  readonly #paid = new Map<bigint, Transfer>();
  readonly #verified = new Set<bigint>();

  constructor(wallet: OpenWallet, keys: PayoutKeys, rows: readonly KeyedRow[]) {
    this.#wallet = wallet;
    this.#keys = keys;
    this.#rows = new Map(
      rows.map(({ paymentIntentId, to, amount }) => [
        paymentIntentId,
        { ...amount, paymentIntentId, recipient: hashAddress(to) },
      ]),
    );
    wallet.watch({
      output: ({ state, output }) => {
        const memo = state === "unclaimed" ? undefined : output.memo;
        if (memo?.kind !== "destinationWithPaymentIntentId") return;
        const { paymentIntentId, recipientHash, totalOutlay, fee } = memo;
        if (!keys.includes(paymentIntentId)) return;
        this.#paid.set(paymentIntentId, {
          value: totalOutlay - fee,
          tokenId: output.amount.tokenId,
          paymentIntentId,
          recipient: bytesToHex(recipientHash),
          blockIndex: output.blockIndex,
        });
      },
      payment: () => {},
    });
  }

  /** The number of the run's payments in the synced blocks. */
  get paidCount(): number {
    return this.#paid.size;
  }

  /** Returns the ledger's payment with the row's id, whatever its address and amount. */
  findPaid({ paymentIntentId }: KeyedRow): Transfer | undefined {
    return this.#paid.get(paymentIntentId);
  }

  /** Records that the SDK found the row's payment. Its memo can have another hash, if the address has other Fog details. */
  markVerified({ paymentIntentId }: KeyedRow): void {
    this.#verified.add(paymentIntentId);
  }

  /** Returns the payments for which no row has the same id, address and amount. */
  listUnlisted(): readonly Transfer[] {
    return [...this.#paid.values(), ...this.#listOpen()].filter(
      ({ paymentIntentId, recipient, value, tokenId }) => {
        const row = this.#rows.get(paymentIntentId);
        const isListed = row?.recipient === recipient && row.value === value && row.tokenId === tokenId;
        return !isListed && !this.#verified.has(paymentIntentId);
      },
    );
  }

  /** Returns the rows that may have been paid under another identity, each with an unlisted payment to its address. */
  findRenamed<Row extends KeyedRow>(rows: readonly Row[]): ReadonlyMap<Row, Transfer> {
    const unlisted = new Map(this.listUnlisted().map((payment) => [payment.recipient, payment]));
    return new Map(
      rows.flatMap((row) => {
        const payment = unlisted.get(hashAddress(row.to));
        return payment === undefined ? [] : [[row, payment]];
      }),
    );
  }

  /** Returns the run's open payments, including the stopped ones that may still land. */
  #listOpen(): readonly Transfer[] {
    const { openPayments } = this.#wallet;
    const { abandonedPayments } = this.#wallet[INTERNALS];
    return [...openPayments, ...abandonedPayments].flatMap(({ id, recipients, amount: value, tokenId }) => {
      const paymentIntentId = readIntentId(id);
      if (paymentIntentId === undefined || !this.#keys.includes(paymentIntentId)) return [];
      return recipients.map((to) => ({ value, tokenId, paymentIntentId, recipient: hashAddress(to) }));
    });
  }
}

function hashAddress(address: PublicAddress): string {
  return bytesToHex(shortAddressHash(address));
}
