import { list, optional, type Shape, struct, text, u64 } from "@mobilecoin-ts/documents";
import type { Payment } from "@mobilecoin-ts/sdk";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { ReadonlySignal } from "@preact/signals";
import type { Vault } from "../vault/vault.ts";
import type { PagePayment } from "./session.ts";
import { VaultRecord } from "./vault-record.ts";

/** A payment sent from this device, recorded for as long as the account is on the device. */
export interface OwnPayment {
  readonly id: string;
  readonly purpose: string;
  readonly tokenId: bigint;
  /** The block index, or undefined until the payment is in the ledger. */
  readonly blockIndex: bigint | undefined;
}

export interface OwnPayments {
  /** The first block from which this log covers every payment that this device sent. */
  readonly since: bigint | undefined;
  readonly payments: readonly OwnPayment[];
}

const ownPaymentsShape: Shape<OwnPayments> = struct<OwnPayments>({
  since: ["since", optional(u64)],
  payments: [
    "payments",
    list(
      struct<OwnPayment>({
        id: ["id", text],
        purpose: ["purpose", text],
        tokenId: ["token_id", u64],
        blockIndex: ["block_index", optional(u64)],
      }),
    ),
  ],
});

type PaymentState = Pick<Payment, "id" | "purpose" | "tokenId" | "status">;

/**
 * A log of the payments sent from this device, used to detect payments from other devices with the same recovery
 * phrase.
 */
export class OwnPaymentLog {
  readonly #record: VaultRecord<OwnPayments>;

  private constructor(record: VaultRecord<OwnPayments>) {
    this.#record = record;
  }

  /** Opens the log. `name` identifies the wallet by account and network. */
  static async open(vault: Vault, name: string): Promise<OwnPaymentLog> {
    const nothing: OwnPayments = { since: undefined, payments: [] };
    return new OwnPaymentLog(await VaultRecord.open(vault, `payments ${name}`, ownPaymentsShape, nothing));
  }

  get value(): ReadonlySignal<OwnPayments> {
    return this.#record.value;
  }

  /** Records the block count at the account's first sync. */
  async begin(blockCount: bigint): Promise<void> {
    if (this.value.value.since !== undefined) return;
    await this.#record.change((log) => ({ ...log, since: log.since ?? blockCount }));
  }

  /** Marks all payments in the first `blockCount` blocks as acknowledged by the user, whichever device sent them. */
  acceptUntil(blockCount: bigint): Promise<void> {
    return this.#record.change((log) => ({ ...log, since: blockCount }));
  }

  /** Records a pending or finished payment. Prepared and unsigned payments are ignored. */
  async note({ id, purpose, tokenId, status }: PaymentState): Promise<void> {
    if (status.state === "prepared" || status.state === "unsigned") return;
    const blockIndex = status.state === "paid" ? status.blockIndex : undefined;
    const known = this.value.value.payments.find((payment) => payment.id === id);
    const isOver = status.state === "void";
    if (isOver ? known === undefined : known !== undefined && known.blockIndex === blockIndex) return;
    await this.#record.change((log) => {
      const others = log.payments.filter((payment) => payment.id !== id);
      return { ...log, payments: isOver ? others : [...others, { id, purpose, tokenId, blockIndex }] };
    });
  }

  /** Updates the payments that were pending when the page last closed, and returns them. */
  async catchUp(wallet: Pick<PageWallet, "payment">): Promise<readonly PagePayment[]> {
    const caughtUp: PagePayment[] = [];
    for (const { id, blockIndex } of this.value.value.payments) {
      if (blockIndex !== undefined) continue;
      const payment = await wallet.payment(id);
      if (payment === undefined) continue;
      await this.note(payment);
      caughtUp.push(payment);
    }
    return caughtUp;
  }
}
