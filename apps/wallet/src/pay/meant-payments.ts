import { list, type Shape, struct, text, u64 } from "@mobilecoin-ts/documents";
import { moment, type VaultData, VaultRecord } from "../session/vault-record.ts";

/** A payment that the user has confirmed. */
export interface MeantPayment {
  /** The idempotency key, which ensures that the payment is sent only once. */
  readonly id: string;
  /** The address or payment request being paid. */
  readonly code: string;
  readonly tokenId: bigint;
  /** The amount in smallest units, like `maxFee`. */
  readonly amount: bigint;
  readonly maxFee: bigint;
  /** The user's private note. */
  readonly note: string;
  /** The public memo for a burn. Empty for other payments. */
  readonly redemption: string;
  readonly at: Date;
}

const meantShape: Shape<readonly MeantPayment[]> = list(
  struct<MeantPayment>({
    id: ["id", text],
    code: ["code", text],
    tokenId: ["token_id", u64],
    amount: ["amount", u64],
    maxFee: ["max_fee", u64],
    note: ["note", text],
    redemption: ["redemption", text],
    at: ["at", moment],
  }),
);

/**
 * An account's confirmed payments whose outcome the user has not yet seen. They are persisted before submission, so
 * that after a crash the wallet resumes the same payment instead of sending a second one.
 */
export class MeantPayments {
  readonly #record: VaultRecord<readonly MeantPayment[]>;

  private constructor(record: VaultRecord<readonly MeantPayment[]>) {
    this.#record = record;
  }

  /** Opens the stored payments. `name` identifies the wallet by account and network. */
  static async open(vault: VaultData, name: string): Promise<MeantPayments> {
    return new MeantPayments(await VaultRecord.open(vault, `meant ${name}`, meantShape, []));
  }

  get all(): readonly MeantPayment[] {
    return this.#record.value.value;
  }

  add(payment: MeantPayment): Promise<void> {
    return this.#record.change((all) => [...all.filter(({ id }) => id !== payment.id), payment]);
  }

  /** Removes a payment whose outcome is known. */
  remove(id: string): Promise<void> {
    return this.#record.change((all) => all.filter((payment) => payment.id !== id));
  }
}
